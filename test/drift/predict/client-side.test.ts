import {describe, expect, it} from 'vitest';
import {wording} from '../../support/wording.ts';
import {buildApplyContext, formatOutcomes, predictAt, withFieldOwners, type Fields} from './context.ts';

const configMap = (data: Fields, kind = 'ConfigMap'): Fields => ({
	apiVersion: 'v1',
	kind,
	metadata: {name: 'a', labels: {app: 'a'}},
	data,
});
const deployment = (container: Fields, spec: Fields = {}, podSpec: Fields = {}): Fields => ({
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	spec: {template: {spec: {containers: [{name: 'web', ...container}], ...podSpec}}, ...spec},
});
const container = ['spec', 'template', 'spec', 'containers', {keys: [['name', 'web']]}] as const;

describe('client-side apply of built-in kinds', () => {
	const stored = configMap({a: '1', b: '2'});
	const context = buildApplyContext(stored, withFieldOwners(configMap({a: 'by hand', c: '3'}), []));

	it('restores changed and deleted manifest fields regardless of owner', () => {
		expect(predictAt(context, 'data', 'a').upgrade).toEqual({outcome: 'restored', reason: wording()});
		expect(formatOutcomes(predictAt(context, 'data', 'b'))).toBe('restored restored');
	});

	it('keeps fields added by others', () => {
		expect(predictAt(context, 'data', 'c').upgrade).toEqual({outcome: 'survives', reason: wording()});
	});

	it('predicts a rollback from the target revision', () => {
		const back = (data: Fields) =>
			predictAt(
				buildApplyContext(stored, withFieldOwners(configMap({a: 'by hand', b: '2'}), []), {
					target: configMap(data),
				}),
				'data',
				'a',
			).rollback;
		expect(back({a: '0'}).outcome).toBe('restored');
		expect(back({a: 'by hand'})).toEqual({outcome: 'survives', reason: wording('revision 3')});
		expect(back({b: '2'})).toEqual({outcome: 'restored', reason: wording()});
		expect(
			predictAt(
				buildApplyContext(stored, withFieldOwners(configMap({a: '1'}), []), {target: configMap({a: '1'})}),
				'data',
				'b',
			).rollback,
		).toEqual({outcome: 'survives', reason: wording('revision 3')});
	});

	it('removes a subtree that is in the deployed revision but not the latest one', () => {
		const live = withFieldOwners({...configMap({a: '1'}), extra: {deep: {x: 1}}}, []);
		expect(
			predictAt(
				buildApplyContext(configMap({a: '1'}), live, {
					previous: {...configMap({a: '1'}), extra: {deep: {y: 2}}},
				}),
				'extra',
				'deep',
				'x',
			).upgrade.outcome,
		).toBe('restored');
	});

	it('removes extra fields on rollback when the latest revision lacks the resource', () => {
		const found = buildApplyContext(null, withFieldOwners(configMap({a: '1', c: '3'}), []), {
			target: configMap({a: '1'}),
		});
		expect(predictAt(found, 'data', 'c').rollback.outcome).toBe('restored');
	});

	it('keeps fields added by others when an upgrade adopts the resource', () => {
		const ownershipMetadata = {
			labels: {'app.kubernetes.io/managed-by': 'Helm'},
			annotations: {'meta.helm.sh/release-name': 'a', 'meta.helm.sh/release-namespace': 'b'},
		};
		const adopted = buildApplyContext(
			{...configMap({a: '1'}), metadata: ownershipMetadata},
			withFieldOwners({...configMap({a: '2', c: '3'}), metadata: ownershipMetadata}, []),
			{previous: null},
		);
		expect(predictAt(adopted, 'data', 'c').upgrade.outcome).toBe('survives');
		expect(predictAt(adopted, 'data', 'a').upgrade.outcome).toBe('restored');
	});

	it('replaces lists without merge keys and keeps added items in lists with them', () => {
		const listed = buildApplyContext(
			deployment({args: ['a']}),
			withFieldOwners(deployment({args: ['a', 'b'], env: [{name: 'X', value: '1'}]}), []),
		);
		expect(formatOutcomes(predictAt(listed, ...container, 'args', 1))).toBe('restored restored');
		expect(formatOutcomes(predictAt(listed, ...container, 'env', {keys: [['name', 'X']]}))).toBe(
			'survives survives',
		);
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext({...configMap({}), data: 'text'}, withFieldOwners(configMap({a: '1'}), [])),
					'data',
					'a',
				),
			),
		).toBe('restored restored');
	});

	it('removes a field that the manifest sets to null', () => {
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext(configMap({a: null}), withFieldOwners(configMap({a: '1'}), []), {
						previous: configMap({}),
					}),
					'data',
					'a',
				),
			),
		).toBe('restored restored');
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext({...configMap({}), data: null}, withFieldOwners(configMap({a: '1'}), [])),
					'data',
					'a',
				),
			),
		).toBe('restored restored');
	});

	it('compares stringData with the resulting Secret data', () => {
		const secret = {...configMap({}, 'Secret'), stringData: {a: 'one'}};
		const edited = buildApplyContext(secret, withFieldOwners(configMap({a: 'dHdv'}, 'Secret'), []));
		expect(formatOutcomes(predictAt(edited, 'data', 'a'))).toBe('restored restored');
		expect(formatOutcomes(predictAt(edited, 'stringData', 'a'))).toBe('restored restored');
		const same = buildApplyContext(secret, withFieldOwners(configMap({a: 'b25l'}, 'Secret'), []));
		expect(formatOutcomes(predictAt(same, 'stringData', 'a'))).toBe('survives survives');
	});

	it('drops extra keys from a strategy or volume only when it is patched (retainKeys)', () => {
		const strategy = (live: Fields) =>
			buildApplyContext(
				deployment({}, {strategy: {type: 'Recreate'}}),
				withFieldOwners(deployment({}, {strategy: live}), []),
			);
		expect(
			formatOutcomes(
				predictAt(strategy({type: 'RollingUpdate', rollingUpdate: {}}), 'spec', 'strategy', 'rollingUpdate'),
			),
		).toBe('restored restored');
		const volume = ['spec', 'template', 'spec', 'volumes', {keys: [['name', 'v']]}] as const;
		const swapped = buildApplyContext(
			deployment({}, {}, {volumes: [{name: 'v', configMap: {name: 'q'}}]}),
			withFieldOwners(deployment({}, {}, {volumes: [{name: 'v', emptyDir: {}}]}), []),
		);
		expect(formatOutcomes(predictAt(swapped, ...volume, 'emptyDir'))).toBe('restored restored');
		const added = buildApplyContext(
			deployment({}, {}, {volumes: [{name: 'v', configMap: {name: 'q'}}]}),
			withFieldOwners(
				deployment({}, {}, {volumes: [{name: 'v', configMap: {name: 'q', defaultMode: 420}, odd: 1}]}),
				[],
			),
		);
		expect(formatOutcomes(predictAt(added, ...volume, 'configMap', 'defaultMode'))).toBe('survives survives');
	});
});

describe('client-side apply of custom resources', () => {
	const gadget = (spec: Fields): Fields => ({apiVersion: 'example.test/v1', kind: 'Gadget', spec});
	const stored = gadget({size: 2, color: 'red', list: ['a'], box: {x: 1}});
	const context = buildApplyContext(
		stored,
		withFieldOwners(gadget({size: 9, color: 'green', list: ['a', 'b'], extra: 1}), []),
		{typed: false, target: gadget({size: 1, color: 'red', list: ['z'], box: {x: 1}})},
	);

	it('keeps manual changes, deletions and additions', () => {
		expect(predictAt(context, 'spec', 'color').upgrade).toEqual({outcome: 'survives', reason: wording()});
		expect(formatOutcomes(predictAt(context, 'spec', 'box'))).toBe('survives survives');
		expect(formatOutcomes(predictAt(context, 'spec', 'box', 'x'))).toBe('survives survives');
		expect(formatOutcomes(predictAt(context, 'spec', 'extra'))).toBe('survives survives');
	});

	it('patches fields that differ between manifests and replaces whole lists', () => {
		expect(formatOutcomes(predictAt(context, 'spec', 'size'))).toBe('survives restored');
		expect(formatOutcomes(predictAt(context, 'spec', 'list', 1))).toBe('survives restored');
		const previous = buildApplyContext(stored, context.live, {
			typed: false,
			previous: gadget({size: 2, color: 'blue', list: ['a'], box: {x: 1}}),
		});
		expect(predictAt(previous, 'spec', 'color').upgrade).toEqual({outcome: 'restored', reason: wording()});
	});

	it('restores ownership metadata, which stored manifests do not contain', () => {
		const marked = {...stored, metadata: {annotations: {'meta.helm.sh/release-name': 'a'}}};
		const stolen = buildApplyContext(
			marked,
			withFieldOwners({...stored, metadata: {annotations: {'meta.helm.sh/release-name': 'b'}}}, []),
			{typed: false, previous: stored},
		);
		expect(predictAt(stolen, 'metadata', 'annotations', 'meta.helm.sh/release-name').upgrade.outcome).toBe(
			'restored',
		);
	});

	it('diffs a rollback against the live resource when the latest revision lacks it', () => {
		const back = buildApplyContext(null, withFieldOwners(gadget({size: 9, extra: 1}), []), {
			typed: false,
			target: gadget({size: 1}),
		});
		expect(predictAt(back, 'spec', 'size').rollback.outcome).toBe('restored');
		expect(predictAt(back, 'spec', 'extra').rollback.outcome).toBe('restored');
	});
});
