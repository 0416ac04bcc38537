import {describe, expect, it} from 'vitest';
import {wording} from '../../support/wording.ts';
import {
	buildApplyContext,
	formatOutcomes,
	predictAt,
	withFieldOwners,
	type FieldOwner,
	type Fields,
} from './context.ts';

const configMap = (data: Fields, metadata: Fields = {}): Fields => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata,
	data,
});
const ownsDataKeys = (manager: string, operation: FieldOwner[1], ...names: readonly string[]): FieldOwner => [
	manager,
	operation,
	{'f:data': Object.fromEntries(names.map(name => [`f:${name}`, {}]))},
];

const stored = configMap({a: '1', b: '2'});
const server = {method: 'ssa'} as const;

describe('server-side apply', () => {
	it('fails on a field conflict and names the other manager', () => {
		const context = buildApplyContext(
			stored,
			withFieldOwners(configMap({a: 'by hand', b: '2', c: '3'}), [
				ownsDataKeys('helm', 'Apply', 'b'),
				ownsDataKeys('kubectl-edit', 'Update', 'a', 'c'),
			]),
			server,
		);
		expect(predictAt(context, 'data', 'a').upgrade).toEqual({
			outcome: 'fails',
			reason: wording(),
			ownership: expect.objectContaining({manager: 'kubectl-edit'}) as unknown,
		});
		expect(predictAt(context, 'data', 'c').upgrade).toEqual({outcome: 'fails', reason: wording('data.a')});
		expect(formatOutcomes(predictAt(context, 'data', 'a'))).toBe('fails fails');
	});

	it('restores an unowned field', () => {
		const context = buildApplyContext(
			stored,
			withFieldOwners(configMap({a: '1'}), [ownsDataKeys('helm', 'Apply', 'a')]),
			server,
		);
		expect(predictAt(context, 'data', 'b').upgrade).toEqual({outcome: 'restored', reason: wording()});
	});

	it('reports conflicts with subresource, unknown and unnamed managers', () => {
		const replicas = (value: number): Fields => ({
			apiVersion: 'apps/v1',
			kind: 'Deployment',
			spec: {replicas: value},
		});
		const fields = {'f:spec': {'f:replicas': {}}};
		const reason = (manager: string, subresource?: string) =>
			predictAt(
				buildApplyContext(
					replicas(1),
					withFieldOwners(replicas(3), [[manager, 'Update', fields, subresource]]),
					server,
				),
				'spec',
				'replicas',
			).upgrade.reason;
		expect(reason('kube-controller-manager', 'scale')).toMatchInlineSnapshot(
			`"Owned by a HorizontalPodAutoscaler (kube-controller-manager), so server-side apply fails with a conflict."`,
		);
		expect(reason('ops')).toMatchInlineSnapshot(`"Owned by ops, so server-side apply fails with a conflict."`);
		expect(reason('')).toMatchInlineSnapshot(
			`"Owned by an unnamed field manager, so server-side apply fails with a conflict."`,
		);
	});

	it('takes ownership with --force-conflicts', () => {
		const context = buildApplyContext(
			stored,
			withFieldOwners(configMap({a: 'by hand', b: '2', c: '3'}), [
				ownsDataKeys('helm', 'Apply', 'b'),
				ownsDataKeys('kubectl-edit', 'Update', 'a', 'c'),
			]),
			{...server, forced: true},
		);
		expect(predictAt(context, 'data', 'a').upgrade).toEqual({
			outcome: 'restored',
			reason: wording('--force-conflicts'),
		});
		expect(predictAt(context, 'data', 'c').upgrade).toEqual({
			outcome: 'survives',
			reason: wording(),
			ownership: expect.objectContaining({manager: 'kubectl-edit'}) as unknown,
		});
	});

	it('fails a rollback that changes a field shared with another manager', () => {
		const context = buildApplyContext(
			stored,
			withFieldOwners(configMap({a: '1'}), [
				ownsDataKeys('helm', 'Apply', 'a'),
				ownsDataKeys('ops', 'Apply', 'a'),
			]),
			{...server, target: configMap({a: '0', b: '2'})},
		);
		expect(formatOutcomes(predictAt(context, 'data', 'b'))).toBe('restored fails');
	});

	it('conflicts on an equal quantity in a different notation', () => {
		const limits = (cpu: string, memory?: string): Fields => ({
			apiVersion: 'v1',
			kind: 'LimitRange',
			spec: {cpu, ...(memory !== undefined && {memory})},
		});
		const context = buildApplyContext(
			limits('0.1', '1Gi'),
			withFieldOwners(limits('100m'), [['ops', 'Apply', {'f:spec': {'f:cpu': {}}}]]),
			server,
		);
		expect(predictAt(context, 'spec', 'memory').upgrade.outcome).toBe('fails');
	});

	it('conflicts on stringData but not on status', () => {
		const secret = (rest: Fields): Fields => ({apiVersion: 'v1', kind: 'Secret', ...rest});
		const text = {'f:stringData': {'f:a': {}}};
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext(
						secret({stringData: {a: 'one'}}),
						withFieldOwners(secret({data: {a: 'dHdv'}}), [['ops', 'Apply', text]]),
						server,
					),
					'stringData',
					'a',
				),
			),
		).toBe('fails fails');
		const patched = buildApplyContext(
			secret({stringData: {a: 'one'}}),
			withFieldOwners(secret({data: {a: 'dHdv'}}), [
				['helm', 'Apply', text],
				['kubectl-edit', 'Update', {'f:data': {'f:a': {}}}],
			]),
			server,
		);
		expect(formatOutcomes(predictAt(patched, 'data', 'a'))).toBe('restored restored');
		const withStatus = buildApplyContext(
			{...stored, status: {ready: false}},
			withFieldOwners({...configMap({a: '1'}), status: {ready: true}}, [
				['kubelet', 'Update', {'f:status': {'f:ready': {}}}, 'status'],
			]),
			server,
		);
		expect(formatOutcomes(predictAt(withStatus, 'data', 'b'))).toBe('restored restored');
	});

	it("can fill another manager's empty mapping but not its empty selector", () => {
		const policy = (spec: Fields): Fields => ({apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', spec});
		const ownedByOps = (name: string): FieldOwner => ['ops', 'Update', {'f:spec': {[`f:${name}`]: {}}}];
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext(
						policy({box: {a: '1'}}),
						withFieldOwners(policy({box: {}}), [ownedByOps('box')]),
						server,
					),
					'spec',
					'box',
					'a',
				),
			),
		).toBe('restored restored');
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext(
						policy({podSelector: {a: '1'}}),
						withFieldOwners(policy({podSelector: {}}), [ownedByOps('podSelector')]),
						server,
					),
					'spec',
					'podSelector',
					'a',
				),
			),
		).toBe('fails fails');
	});

	it('drops additions by others from atomic maps and lists', () => {
		const service = (selector: Fields): Fields => ({apiVersion: 'v1', kind: 'Service', spec: {selector}});
		const atomicOwner: FieldOwner = ['helm', 'Apply', {'f:spec': {'f:selector': {}}}];
		expect(
			predictAt(
				buildApplyContext(
					service({app: 'a'}),
					withFieldOwners(service({app: 'a', zone: 'b'}), [atomicOwner]),
					server,
				),
				'spec',
				'selector',
				'zone',
			).upgrade,
		).toEqual({outcome: 'restored', reason: wording()});
		const list = (items: readonly string[]): Fields => ({
			apiVersion: 'example.test/v1',
			kind: 'Gadget',
			spec: {list: items},
		});
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext(
						list(['a']),
						withFieldOwners(list(['a', 'b']), [['helm', 'Apply', {'f:spec': {'f:list': {}}}]]),
						{...server, typed: false},
					),
					'spec',
					'list',
					1,
				),
			),
		).toBe('restored restored');
		const set: FieldOwner = ['helm', 'Apply', {'f:spec': {'f:list': {'v:"a"': {}}}}];
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext(list(['a']), withFieldOwners(list(['a', 'b']), [set]), {...server, typed: false}),
					'spec',
					'list',
					1,
				),
			),
		).toBe('survives survives');
	});

	it('applies null to an atomic field but ignores it on a granular one', () => {
		const gadget = (spec: Fields): Fields => ({apiVersion: 'example.test/v1', kind: 'Gadget', spec});
		const verdict = (wanted: Fields, live: Fields, fields: Fields, force: boolean) =>
			formatOutcomes(
				predictAt(
					buildApplyContext(
						gadget(wanted),
						withFieldOwners(gadget(live), [['ops', 'Update', {'f:spec': fields}]]),
						{...server, typed: false, forced: force},
					),
					'spec',
					'box',
					'a',
				),
			);
		expect(verdict({box: null}, {box: {a: 1}}, {'f:box': {}}, false)).toBe('fails fails');
		expect(verdict({box: null}, {box: {a: 1}}, {'f:box': {}}, true)).toBe('restored restored');
		expect(verdict({box: null}, {box: {a: 1}}, {'f:box': {'f:a': {}}}, false)).toBe('survives survives');
		expect(verdict({box: {a: null}}, {box: {a: 1}}, {'f:box': {'f:a': {}}}, false)).toBe('fails fails');
	});

	it('removes a field that only Helm owns once it leaves the manifest', () => {
		const extra = configMap({a: '1', b: '2', c: '3'});
		const one = buildApplyContext(
			stored,
			withFieldOwners(extra, [ownsDataKeys('helm', 'Apply', 'a', 'b', 'c')]),
			server,
		);
		expect(predictAt(one, 'data', 'c').upgrade).toEqual({outcome: 'restored', reason: wording()});
		expect(
			formatOutcomes(
				predictAt(
					buildApplyContext(
						stored,
						withFieldOwners(extra, [
							ownsDataKeys('helm', 'Apply', 'a', 'b', 'c'),
							ownsDataKeys('ops', 'Apply', 'c'),
						]),
						server,
					),
					'data',
					'c',
				),
			),
		).toBe('survives survives');
		expect(
			predictAt(
				buildApplyContext(stored, withFieldOwners(extra, [ownsDataKeys('helm', 'Apply', 'a', 'b')]), server),
				'data',
				'c',
			).upgrade,
		).toEqual({outcome: 'survives', reason: wording()});
	});

	it("treats Helm's client-side fields as its own only after migrating them", () => {
		const extra = withFieldOwners(configMap({a: '1', b: '2', c: '3'}), [
			ownsDataKeys('helm', 'Apply', 'a', 'b'),
			ownsDataKeys('helm', 'Update', 'c'),
		]);
		expect(formatOutcomes(predictAt(buildApplyContext(stored, extra, server), 'data', 'c'))).toBe(
			'survives restored',
		);
		expect(
			formatOutcomes(predictAt(buildApplyContext(stored, extra, {...server, migrates: true}), 'data', 'c')),
		).toBe('restored restored');
		const changed = withFieldOwners(configMap({a: '9', b: '2'}), [
			ownsDataKeys('helm', 'Apply', 'b'),
			ownsDataKeys('helm', 'Update', 'a'),
		]);
		expect(formatOutcomes(predictAt(buildApplyContext(stored, changed, server), 'data', 'a'))).toBe(
			'fails restored',
		);
	});

	it("applies as the release's field manager", () => {
		const live = withFieldOwners(configMap({a: '9', b: '2'}), [ownsDataKeys('helm-controller', 'Apply', 'a', 'b')]);
		expect(
			formatOutcomes(
				predictAt(buildApplyContext(stored, live, {...server, releaseManager: 'helm-controller'}), 'data', 'a'),
			),
		).toBe('restored restored');
		expect(
			formatOutcomes(predictAt(buildApplyContext(stored, live, {...server, releaseManager: null}), 'data', 'a')),
		).toBe('fails fails');
	});

	it('returns unknown when the live resource has no managedFields', () => {
		const withoutManagedFields = buildApplyContext(stored, configMap({a: '9', c: '3'}), server);
		expect(predictAt(withoutManagedFields, 'data', 'a').upgrade).toEqual({
			outcome: 'unknown',
			reason: wording('managedFields'),
		});
		const forced = buildApplyContext(stored, configMap({a: '9', c: '3'}), {...server, forced: true});
		expect(formatOutcomes(predictAt(forced, 'data', 'a'))).toBe('restored restored');
	});
});

describe('unknown apply method', () => {
	const live = withFieldOwners(configMap({a: '9', c: '3'}), [
		ownsDataKeys('helm', 'Apply', 'b'),
		ownsDataKeys('kubectl-edit', 'Update', 'a'),
	]);

	it('predicts an outcome only when both methods agree', () => {
		const conflicting = buildApplyContext(stored, live, {method: null});
		expect(predictAt(conflicting, 'data', 'a').upgrade).toEqual({outcome: 'unknown', reason: wording()});
		const conflictFree = buildApplyContext(
			stored,
			withFieldOwners(configMap({a: '1', c: '3'}), [
				ownsDataKeys('helm', 'Apply', 'a'),
				ownsDataKeys('ops', 'Update', 'c'),
			]),
			{method: null},
		);
		expect(formatOutcomes(predictAt(conflictFree, 'data', 'b'))).toBe('restored restored');
		expect(formatOutcomes(predictAt(conflictFree, 'data', 'c'))).toBe('survives survives');
	});

	it('returns unknown for a rollback without a target revision', () => {
		const {rollback} = predictAt({...buildApplyContext(stored, live), rollback: null}, 'data', 'a');
		expect(rollback).toEqual({outcome: 'unknown', reason: wording(), lacksTarget: true});
	});
});
