import {describe, expect, it} from 'vitest';
import {contextOf, judge, liveOf, words, type Parts} from './context.ts';

const config = (data: Parts, kind = 'ConfigMap'): Parts => ({
	apiVersion: 'v1',
	kind,
	metadata: {name: 'a', labels: {app: 'a'}},
	data,
});
const deployment = (container: Parts, spec: Parts = {}, podSpec: Parts = {}): Parts => ({
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	spec: {template: {spec: {containers: [{name: 'web', ...container}], ...podSpec}}, ...spec},
});
const container = ['spec', 'template', 'spec', 'containers', {keys: [['name', 'web']]}] as const;

describe('client-side apply of built-in kinds', () => {
	const stored = config({a: '1', b: '2'});
	const context = contextOf(stored, liveOf(config({a: 'by hand', c: '3'}), []));

	it('restores changed and deleted manifest fields regardless of owner', () => {
		expect(judge(context, 'data', 'a').upgrade).toEqual({
			outcome: 'restored',
			reason: "Helm's three-way merge restores the manifest value.",
		});
		expect(words(judge(context, 'data', 'b'))).toBe('restored restored');
	});

	it('keeps fields added by others', () => {
		expect(judge(context, 'data', 'c').upgrade).toEqual({
			outcome: 'survives',
			reason: 'Helm does not set this field, and client-side apply keeps fields added by others.',
		});
	});

	it('predicts a rollback from the target revision', () => {
		const back = (data: Parts) =>
			judge(contextOf(stored, liveOf(config({a: 'by hand', b: '2'}), []), {target: config(data)}), 'data', 'a')
				.rollback;
		expect(back({a: '0'}).outcome).toBe('restored');
		expect(back({a: 'by hand'})).toEqual({outcome: 'survives', reason: 'Revision 3 has the live value.'});
		expect(back({b: '2'})).toEqual({
			outcome: 'restored',
			reason: 'The field is in the previous manifest but not the new one, so Helm removes it.',
		});
		expect(
			judge(contextOf(stored, liveOf(config({a: '1'}), []), {target: config({a: '1'})}), 'data', 'b').rollback,
		).toEqual({outcome: 'survives', reason: 'Revision 3 has no such field.'});
	});

	it('removes a subtree that is in the deployed revision but not the latest one', () => {
		const live = liveOf({...config({a: '1'}), extra: {deep: {x: 1}}}, []);
		expect(
			judge(
				contextOf(config({a: '1'}), live, {previous: {...config({a: '1'}), extra: {deep: {y: 2}}}}),
				'extra',
				'deep',
				'x',
			).upgrade.outcome,
		).toBe('restored');
	});

	it('removes extra fields on rollback when the latest revision lacks the resource', () => {
		const found = contextOf(null, liveOf(config({a: '1', c: '3'}), []), {target: config({a: '1'})});
		expect(judge(found, 'data', 'c').rollback.outcome).toBe('restored');
	});

	it('keeps fields added by others when an upgrade adopts the resource', () => {
		const marks = {
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
			annotations: {'meta.helm.sh/release-name': 'a', 'meta.helm.sh/release-namespace': 'b'},
		};
		const taken = contextOf(
			{...config({a: '1'}), metadata: marks},
			liveOf({...config({a: '2', c: '3'}), metadata: marks}, []),
			{previous: null},
		);
		expect(judge(taken, 'data', 'c').upgrade.outcome).toBe('survives');
		expect(judge(taken, 'data', 'a').upgrade.outcome).toBe('restored');
	});

	it('replaces lists without merge keys and keeps added items in lists with them', () => {
		const listed = contextOf(
			deployment({args: ['a']}),
			liveOf(deployment({args: ['a', 'b'], env: [{name: 'X', value: '1'}]}), []),
		);
		expect(words(judge(listed, ...container, 'args', 1))).toBe('restored restored');
		expect(words(judge(listed, ...container, 'env', {keys: [['name', 'X']]}))).toBe('survives survives');
		expect(words(judge(contextOf({...config({}), data: 'text'}, liveOf(config({a: '1'}), [])), 'data', 'a'))).toBe(
			'restored restored',
		);
	});

	it('removes a field that the manifest sets to null', () => {
		expect(
			words(
				judge(contextOf(config({a: null}), liveOf(config({a: '1'}), []), {previous: config({})}), 'data', 'a'),
			),
		).toBe('restored restored');
		expect(words(judge(contextOf({...config({}), data: null}, liveOf(config({a: '1'}), [])), 'data', 'a'))).toBe(
			'restored restored',
		);
	});

	it('compares stringData with the resulting Secret data', () => {
		const secret = {...config({}, 'Secret'), stringData: {a: 'one'}};
		const edited = contextOf(secret, liveOf(config({a: 'dHdv'}, 'Secret'), []));
		expect(words(judge(edited, 'data', 'a'))).toBe('restored restored');
		expect(words(judge(edited, 'stringData', 'a'))).toBe('restored restored');
		const same = contextOf(secret, liveOf(config({a: 'b25l'}, 'Secret'), []));
		expect(words(judge(same, 'stringData', 'a'))).toBe('survives survives');
	});

	it('drops extra keys from a strategy or volume only when it is patched (retainKeys)', () => {
		const strategy = (live: Parts) =>
			contextOf(deployment({}, {strategy: {type: 'Recreate'}}), liveOf(deployment({}, {strategy: live}), []));
		expect(
			words(judge(strategy({type: 'RollingUpdate', rollingUpdate: {}}), 'spec', 'strategy', 'rollingUpdate')),
		).toBe('restored restored');
		const volume = ['spec', 'template', 'spec', 'volumes', {keys: [['name', 'v']]}] as const;
		const swapped = contextOf(
			deployment({}, {}, {volumes: [{name: 'v', configMap: {name: 'q'}}]}),
			liveOf(deployment({}, {}, {volumes: [{name: 'v', emptyDir: {}}]}), []),
		);
		expect(words(judge(swapped, ...volume, 'emptyDir'))).toBe('restored restored');
		const added = contextOf(
			deployment({}, {}, {volumes: [{name: 'v', configMap: {name: 'q'}}]}),
			liveOf(deployment({}, {}, {volumes: [{name: 'v', configMap: {name: 'q', defaultMode: 420}, odd: 1}]}), []),
		);
		expect(words(judge(added, ...volume, 'configMap', 'defaultMode'))).toBe('survives survives');
	});
});

describe('client-side apply of custom resources', () => {
	const gadget = (spec: Parts): Parts => ({apiVersion: 'example.test/v1', kind: 'Gadget', spec});
	const stored = gadget({size: 2, color: 'red', list: ['a'], box: {x: 1}});
	const context = contextOf(stored, liveOf(gadget({size: 9, color: 'green', list: ['a', 'b'], extra: 1}), []), {
		typed: false,
		target: gadget({size: 1, color: 'red', list: ['z'], box: {x: 1}}),
	});

	it('keeps manual changes, deletions and additions', () => {
		expect(judge(context, 'spec', 'color').upgrade).toEqual({
			outcome: 'survives',
			reason: 'For this kind, Helm patches only fields that change between the old and new manifests, and this one does not.',
		});
		expect(words(judge(context, 'spec', 'box'))).toBe('survives survives');
		expect(words(judge(context, 'spec', 'box', 'x'))).toBe('survives survives');
		expect(words(judge(context, 'spec', 'extra'))).toBe('survives survives');
	});

	it('patches fields that differ between manifests and replaces whole lists', () => {
		expect(words(judge(context, 'spec', 'size'))).toBe('survives restored');
		expect(words(judge(context, 'spec', 'list', 1))).toBe('survives restored');
		const previous = contextOf(stored, context.live, {
			typed: false,
			previous: gadget({size: 2, color: 'blue', list: ['a'], box: {x: 1}}),
		});
		expect(judge(previous, 'spec', 'color').upgrade).toEqual({
			outcome: 'restored',
			reason: 'The old and new manifests differ here, so Helm patches this field.',
		});
	});

	it('restores ownership metadata, which stored manifests do not contain', () => {
		const marked = {...stored, metadata: {annotations: {'meta.helm.sh/release-name': 'a'}}};
		const stolen = contextOf(
			marked,
			liveOf({...stored, metadata: {annotations: {'meta.helm.sh/release-name': 'b'}}}, []),
			{typed: false, previous: stored},
		);
		expect(judge(stolen, 'metadata', 'annotations', 'meta.helm.sh/release-name').upgrade.outcome).toBe('restored');
	});

	it('diffs a rollback against the live resource when the latest revision lacks it', () => {
		const back = contextOf(null, liveOf(gadget({size: 9, extra: 1}), []), {
			typed: false,
			target: gadget({size: 1}),
		});
		expect(judge(back, 'spec', 'size').rollback.outcome).toBe('restored');
		expect(judge(back, 'spec', 'extra').rollback.outcome).toBe('restored');
	});
});
