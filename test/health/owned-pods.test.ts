import {describe, expect, it} from 'vitest';
import {createDependentsFinder, findLatestJob, findLatestReplicaSet} from '../../source/health/owned-pods.ts';
import {matchesWorkloadSelector} from '../../source/kubernetes/selectors.ts';
import {at, live, ownedBy, pod, type JsonObject} from './build.ts';

const named = (objects: readonly unknown[]): readonly string[] =>
	objects.map(object => (object as {readonly metadata: {readonly name: string}}).metadata.name);
const owner = (kind: string, metadata: JsonObject = {}, spec: JsonObject = {}): JsonObject =>
	live('apps/v1', kind, {...metadata, spec});
const podOf = (name: string, metadata: JsonObject = {}): JsonObject =>
	pod({metadata: {name, uid: `uid-${name}`, ...metadata}});
const set = (name: string, metadata: JsonObject = {}): JsonObject =>
	owner('ReplicaSet', {name, uid: `uid-${name}`, ...metadata});
const behind = (
	object: JsonObject,
	pods: readonly JsonObject[],
	between: readonly JsonObject[] = [],
): readonly string[] => named(createDependentsFinder(pods, between)(object).pods);

const web = owner('Deployment', {}, {selector: {matchLabels: {app: 'web'}}});
const ofWeb = ownedBy('Deployment', 'web', 'uid-Deployment');

describe('createDependentsFinder', () => {
	it('finds pods by owner reference', () => {
		const stateful = owner('StatefulSet');
		expect(
			behind(stateful, [podOf('web-0', ownedBy('StatefulSet', 'web', 'uid-StatefulSet')), podOf('other')]),
		).toEqual(['web-0']);
	});

	it('follows and returns intermediate ReplicaSets and Jobs', () => {
		const sets = [set('web-1', ofWeb), set('web-2', ofWeb), set('api-1', ownedBy('Deployment', 'api', 'uid-api'))];
		const pods = [
			podOf('a', ownedBy('ReplicaSet', 'web-1', 'uid-web-1')),
			podOf('b', ownedBy('ReplicaSet', 'web-2', 'uid-web-2')),
			podOf('c', ownedBy('ReplicaSet', 'api-1', 'uid-api-1')),
		];
		const family = createDependentsFinder(pods, sets)(web);
		expect(named(family.pods).toSorted()).toEqual(['a', 'b']);
		expect(named(family.between)).toEqual(['web-1', 'web-2']);

		const cron = live('batch/v1', 'CronJob');
		const job = live('batch/v1', 'Job', {
			name: 'web-1',
			uid: 'uid-job',
			...ownedBy('CronJob', 'web', 'uid-CronJob'),
		});
		expect(behind(cron, [podOf('d', ownedBy('Job', 'web-1', 'uid-job'))], [job])).toEqual(['d']);
	});

	it('finds pods owned by a custom resource', () => {
		expect(
			behind(live('db.example.test/v1', 'Cluster'), [podOf('db-1', ownedBy('Cluster', 'web', 'uid-Cluster'))]),
		).toEqual(['db-1']);
	});

	it('ignores pods of an earlier owner with the same name', () => {
		expect(behind(owner('StatefulSet'), [podOf('web-0', ownedBy('StatefulSet', 'web', 'uid-before'))])).toEqual([]);
	});

	it('matches by kind and name when UIDs are missing', () => {
		const cleaned = owner('StatefulSet', {uid: null});
		expect(
			behind(cleaned, [
				podOf('web-0', ownedBy('StatefulSet', 'web', 'uid-StatefulSet')),
				podOf('x', ownedBy('DaemonSet', 'web', 'u')),
				podOf('y', {namespace: 'other', ...ownedBy('StatefulSet', 'web', 'u')}),
			]),
		).toEqual(['web-0']);
		expect(
			behind(owner('StatefulSet'), [podOf('web-0', {ownerReferences: [{kind: 'StatefulSet', name: 'web'}]})]),
		).toEqual(['web-0']);
	});

	it('falls back to the selector when no owner reference matches', () => {
		const labels = {app: 'web'};
		const pods = [
			podOf('free', {labels}),
			podOf('of-unread-set', {labels, ...ownedBy('ReplicaSet', 'web-7b6d89978', 'uid-unread')}),
			podOf('of-another', {labels, ...ownedBy('ReplicaSet', 'api-7b6d89978', 'uid-unread')}),
			podOf('of-a-job', {labels, ...ownedBy('Job', 'web-1', 'uid-unread')}),
			podOf('elsewhere', {labels, namespace: 'other'}),
			podOf('unlike', {labels: {app: 'api'}}),
		];
		expect(behind(web, pods)).toEqual(['free', 'of-unread-set']);
		expect(
			behind(web, pods.slice(1, 2), [
				set('web-7b6d89978', {uid: 'uid-unread', ...ownedBy('Deployment', 'web', 'uid-before')}),
			]),
		).toEqual([]);
	});

	it('ignores the selector when owned pods exist', () => {
		expect(
			behind(owner('StatefulSet', {}, {selector: {matchLabels: {app: 'web'}}}), [
				podOf('web-0', {labels: {app: 'web'}, ...ownedBy('StatefulSet', 'web', 'uid-StatefulSet')}),
				podOf('free', {labels: {app: 'web'}}),
			]),
		).toEqual(['web-0']);
	});

	it('handles cyclic owner references', () => {
		const round = [
			set('one', ownedBy('ReplicaSet', 'two', 'uid-two')),
			set('two', ownedBy('ReplicaSet', 'one', 'uid-one')),
		];
		expect(behind(round[0]!, [podOf('a', ownedBy('ReplicaSet', 'two', 'uid-two'))], round)).toEqual(['a']);
	});
});

describe('latest dependent', () => {
	it('selects the ReplicaSet with the highest revision', () => {
		const revision = (name: string, number: string): JsonObject =>
			set(name, {annotations: {'deployment.kubernetes.io/revision': number}});
		expect(named([findLatestReplicaSet([revision('a', '9'), revision('b', '10'), set('c')])])).toEqual(['b']);
		expect(findLatestReplicaSet([])).toBeNull();
	});

	it('selects the most recently created Job', () => {
		const job = (name: string, seconds: number): JsonObject =>
			live('batch/v1', 'Job', {name, creationTimestamp: at(seconds)});
		expect(named([findLatestJob([job('a', 10), job('b', 20), set('c')])])).toEqual(['b']);
		expect(findLatestJob([set('c')])).toBeNull();
	});
});

describe('matchesWorkloadSelector', () => {
	const takes = (selector: JsonObject, labels: Readonly<Record<string, string>>): boolean =>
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
		expect(takes(selector as JsonObject, labels as Record<string, string>)).toBe(expected);
	});
});
