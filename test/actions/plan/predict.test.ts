import {describe, expect, it} from 'vitest';
import {compareWithManifest, predictState} from '../../../source/actions/plan/predict.ts';
import {predictRollout} from '../../../source/actions/plan/rollout.ts';
import type {RelatedLookup} from '../../../source/consequences/types.ts';
import {formatFieldPath} from '../../../source/shared/field-path.ts';
import type {Mapping} from '../../../source/shared/json.ts';

const toTemplate = (spec: Mapping, labels = {}) => ({metadata: {labels: {app: 'web', ...labels}}, spec});
const toDeployment = (spec: Mapping, rest: Mapping = {}) => ({
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	metadata: {name: 'web', namespace: 'shop', uid: 'web'},
	spec: {replicas: 2, selector: {matchLabels: {app: 'web'}}, template: toTemplate(spec), ...rest},
});
const withContainer = (container: Mapping) => ({containers: [{name: 'web', ...container}]});
const toVolumes = (...names: string[]) => ({volumes: names.map(name => ({name, emptyDir: {}}))});

describe('predicted state', () => {
	it('compares a list as one field when its items shift', () => {
		const {fields} = compareWithManifest(
			toDeployment(withContainer({args: ['a', 'c']})),
			toDeployment(withContainer({args: ['a', 'b', 'c']})),
		);
		expect(fields).toMatchObject([{before: ['a', 'b', 'c'], after: ['a', 'c']}]);
	});

	it('lists a change of order beside a removal, and keeps an added item that is not removed', () => {
		const difference = compareWithManifest(
			toDeployment(toVolumes('a', 'x', 'b')),
			toDeployment(toVolumes('b', 'a')),
		);
		expect(difference.fields.map(({path}) => formatFieldPath(path))).toEqual([
			'spec.template.spec.volumes',
			'spec.template.spec.volumes[name=x]',
		]);
		expect(predictState(difference, [difference.fields[0]!.path])).toEqual(toDeployment(toVolumes('b', 'a', 'x')));
	});
});

describe('predicted rollout', () => {
	const toOwner = (kind: string, name: string) => [{apiVersion: 'apps/v1', kind, name, uid: name, controller: true}];
	const toReplicaSet = (image: string) => ({
		apiVersion: 'apps/v1',
		kind: 'ReplicaSet',
		metadata: {
			name: `web-${image}`,
			namespace: 'shop',
			uid: `web-${image}`,
			ownerReferences: toOwner('Deployment', 'web'),
		},
		spec: {template: toTemplate(withContainer({image}), {'pod-template-hash': image})},
	});
	const toPod = (image: string, index: number) => ({
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: {
			name: `web-${image}-${index}`,
			namespace: 'shop',
			labels: {app: 'web', 'pod-template-hash': image},
			ownerReferences: toOwner('ReplicaSet', `web-${image}`),
		},
		status: {phase: 'Running'},
	});
	const predict = (pods: readonly string[], target: string, rest: Mapping = {}) => {
		const objects = [toReplicaSet('old'), toReplicaSet('new'), ...pods.map((image, index) => toPod(image, index))];
		const related: RelatedLookup = ({kind}) => objects.filter(object => object.kind === kind);
		const [live, predicted] = ['new', target].map(image => toDeployment(withContainer({image}), rest));
		const {pods: replaced, keptPods = 0} = predictRollout(related, live!, predicted!);
		return {replaced, keptPods};
	};

	it.each([
		['a finished rollout', ['new', 'new'], 'old', {replaced: 2, keptPods: 0}],
		['a stuck rollout', ['old', 'old', 'new'], 'old', {replaced: 0, keptPods: 2}],
		['a half-finished rollout', ['old', 'new', 'new'], 'old', {replaced: 1, keptPods: 1}],
		['an unchanged template', ['new', 'new'], 'new', {replaced: 0, keptPods: 0}],
	])('counts the replaced pods of %s', (_title, pods, target, expected) => {
		expect(predict(pods, target)).toEqual(expected);
	});

	it('replaces no pod of a paused Deployment', () => {
		expect(predict(['new', 'new'], 'old', {paused: true}).replaced).toBe(0);
	});
});
