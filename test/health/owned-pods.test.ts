import {describe, expect, it} from 'vitest';
import {findLatestJob} from '../../source/health/jobs.ts';
import {createDependentsFinder, findLatestReplicaSet} from '../../source/health/owned-pods.ts';
import {matchesWorkloadSelector} from '../../source/kubernetes/selectors.ts';
import {at, liveResource, ownedBy, pod, type JsonObject} from './build.ts';

const getNames = (objects: readonly unknown[]): readonly string[] =>
	objects.map(object => (object as {readonly metadata: {readonly name: string}}).metadata.name);
const owner = (kind: string, metadata: JsonObject = {}, spec: JsonObject = {}): JsonObject =>
	liveResource('apps/v1', kind, {...metadata, spec});
const createPod = (name: string, metadata: JsonObject = {}): JsonObject =>
	pod({metadata: {name, uid: `uid-${name}`, ...metadata}});
const replicaSet = (name: string, metadata: JsonObject = {}): JsonObject =>
	owner('ReplicaSet', {name, uid: `uid-${name}`, ...metadata});
const findPodNames = (
	object: JsonObject,
	pods: readonly JsonObject[],
	between: readonly JsonObject[] = [],
): readonly string[] => getNames(createDependentsFinder(pods, between)(object).pods);

const web = owner('Deployment', {}, {selector: {matchLabels: {app: 'web'}}});
const ownedByWeb = ownedBy('Deployment', 'web', 'uid-Deployment');

describe('createDependentsFinder', () => {
	it('finds pods by owner reference', () => {
		const stateful = owner('StatefulSet');
		expect(
			findPodNames(stateful, [
				createPod('web-0', ownedBy('StatefulSet', 'web', 'uid-StatefulSet')),
				createPod('other'),
			]),
		).toEqual(['web-0']);
	});

	it('follows and returns intermediate ReplicaSets and Jobs', () => {
		const sets = [
			replicaSet('web-1', ownedByWeb),
			replicaSet('web-2', ownedByWeb),
			replicaSet('api-1', ownedBy('Deployment', 'api', 'uid-api')),
		];
		const pods = [
			createPod('a', ownedBy('ReplicaSet', 'web-1', 'uid-web-1')),
			createPod('b', ownedBy('ReplicaSet', 'web-2', 'uid-web-2')),
			createPod('c', ownedBy('ReplicaSet', 'api-1', 'uid-api-1')),
		];
		const dependents = createDependentsFinder(pods, sets)(web);
		expect(getNames(dependents.pods).toSorted()).toEqual(['a', 'b']);
		expect(getNames(dependents.between)).toEqual(['web-1', 'web-2']);

		const cron = liveResource('batch/v1', 'CronJob');
		const job = liveResource('batch/v1', 'Job', {
			name: 'web-1',
			uid: 'uid-job',
			...ownedBy('CronJob', 'web', 'uid-CronJob'),
		});
		expect(findPodNames(cron, [createPod('d', ownedBy('Job', 'web-1', 'uid-job'))], [job])).toEqual(['d']);
	});

	it('finds pods owned by a custom resource', () => {
		expect(
			findPodNames(liveResource('db.example.test/v1', 'Cluster'), [
				createPod('db-1', ownedBy('Cluster', 'web', 'uid-Cluster')),
			]),
		).toEqual(['db-1']);
	});

	it('ignores pods of an earlier owner with the same name', () => {
		expect(
			findPodNames(owner('StatefulSet'), [createPod('web-0', ownedBy('StatefulSet', 'web', 'uid-before'))]),
		).toEqual([]);
	});

	it('matches by kind and name when UIDs are missing', () => {
		const cleaned = owner('StatefulSet', {uid: null});
		expect(
			findPodNames(cleaned, [
				createPod('web-0', ownedBy('StatefulSet', 'web', 'uid-StatefulSet')),
				createPod('x', ownedBy('DaemonSet', 'web', 'u')),
				createPod('y', {namespace: 'other', ...ownedBy('StatefulSet', 'web', 'u')}),
			]),
		).toEqual(['web-0']);
		expect(
			findPodNames(owner('StatefulSet'), [
				createPod('web-0', {ownerReferences: [{kind: 'StatefulSet', name: 'web'}]}),
			]),
		).toEqual(['web-0']);
	});

	it('falls back to the selector when no owner reference matches', () => {
		const labels = {app: 'web'};
		const pods = [
			createPod('free', {labels}),
			createPod('of-unread-set', {labels, ...ownedBy('ReplicaSet', 'web-7b6d89978', 'uid-unread')}),
			createPod('of-another', {labels, ...ownedBy('ReplicaSet', 'api-7b6d89978', 'uid-unread')}),
			createPod('of-a-job', {labels, ...ownedBy('Job', 'web-1', 'uid-unread')}),
			createPod('elsewhere', {labels, namespace: 'other'}),
			createPod('unlike', {labels: {app: 'api'}}),
		];
		expect(findPodNames(web, pods)).toEqual(['free', 'of-unread-set']);
		expect(
			findPodNames(web, pods.slice(1, 2), [
				replicaSet('web-7b6d89978', {uid: 'uid-unread', ...ownedBy('Deployment', 'web', 'uid-before')}),
			]),
		).toEqual([]);
	});

	it('ignores the selector when owned pods exist', () => {
		expect(
			findPodNames(owner('StatefulSet', {}, {selector: {matchLabels: {app: 'web'}}}), [
				createPod('web-0', {labels: {app: 'web'}, ...ownedBy('StatefulSet', 'web', 'uid-StatefulSet')}),
				createPod('free', {labels: {app: 'web'}}),
			]),
		).toEqual(['web-0']);
	});

	it('handles cyclic owner references', () => {
		const cycle = [
			replicaSet('one', ownedBy('ReplicaSet', 'two', 'uid-two')),
			replicaSet('two', ownedBy('ReplicaSet', 'one', 'uid-one')),
		];
		expect(findPodNames(cycle[0]!, [createPod('a', ownedBy('ReplicaSet', 'two', 'uid-two'))], cycle)).toEqual([
			'a',
		]);
	});
});

describe('latest dependent', () => {
	it('selects the ReplicaSet with the highest revision', () => {
		const revision = (name: string, number: string): JsonObject =>
			replicaSet(name, {annotations: {'deployment.kubernetes.io/revision': number}});
		expect(getNames([findLatestReplicaSet([revision('a', '9'), revision('b', '10'), replicaSet('c')])])).toEqual([
			'b',
		]);
		expect(findLatestReplicaSet([])).toBeNull();
	});

	it('selects the most recently created Job', () => {
		const job = (name: string, seconds: number): JsonObject =>
			liveResource('batch/v1', 'Job', {name, creationTimestamp: at(seconds)});
		expect(getNames([findLatestJob([job('a', 10), job('b', 20), replicaSet('c')])])).toEqual(['b']);
		expect(findLatestJob([replicaSet('c')])).toBeNull();
	});
});

describe('matchesWorkloadSelector', () => {
	const matches = (selector: JsonObject, labels: Readonly<Record<string, string>>): boolean =>
		matchesWorkloadSelector(owner('Deployment', {}, {selector}), labels);
	const expression = (operator: string, ...values: readonly string[]): JsonObject => ({
		matchExpressions: [{key: 'track', operator, values}],
	});

	it.each([
		['labels', {matchLabels: {app: 'web', track: 'a'}}, {app: 'web', track: 'a', more: 'b'}, true],
		['one mismatched label', {matchLabels: {app: 'web', track: 'a'}}, {app: 'web', track: 'b'}, false],
		['a plain mapping', {app: 'web'}, {app: 'web'}, true],
		['In', expression('In', 'a', 'b'), {track: 'b'}, true],
		['In, without the label', expression('In', 'a'), {}, false],
		['NotIn', expression('NotIn', 'a'), {track: 'a'}, false],
		['NotIn, without the label', expression('NotIn', 'a'), {}, true],
		['Exists', expression('Exists'), {track: ''}, true],
		['DoesNotExist', expression('DoesNotExist'), {track: ''}, false],
		['an unknown operator', expression('Near', 'a'), {track: 'a'}, false],
		[
			'matching labels and a failing expression',
			{matchLabels: {app: 'web'}, ...expression('Exists')},
			{app: 'web'},
			false,
		],
		['nothing', {}, {app: 'web'}, false],
		['empty labels', {matchLabels: {}}, {app: 'web'}, false],
		['a label named after an Object.prototype property', {matchLabels: {constructor: 'x'}}, {}, false],
	])('evaluates a selector with %s', (_what, selector, labels, expected) => {
		expect(matches(selector as JsonObject, labels as Record<string, string>)).toBe(expected);
	});
});
