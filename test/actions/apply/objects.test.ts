/** Tests how a rollback plan accounts for live resources: field changes, rejections, autoscalers and images. */
import {describe, expect, it} from 'vitest';
import {formatPlanPolicy} from '../../../source/actions/plan/policy.ts';
import type {PlannedObject, RollbackPlan} from '../../../source/actions/plan/types.ts';
import {inferRejectionFromDryRun, type DryRunResult} from '../../../source/actions/preflight/dry-run-result.ts';
import {getPolicyFlags} from '../../../source/config/policy.ts';
import {defaultPolicyValues} from '../../../source/helm/options.ts';
import {predictPrunedRecords} from '../../../source/release/history/revisions.ts';
import {formatFieldPath} from '../../../source/shared/field-path.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {toKnown} from '../../../source/shared/result.ts';
import {buildRollbackPolicy} from '../../support/builders/policy.ts';
import {
	buildManifestDocument,
	buildApplyFacts,
	buildStoredHook,
	buildTestHistory,
	configMaps,
	liveEntry,
	type RevisionSpec,
	type RollbackFactOverrides,
} from '../plan/release.ts';
import {buildRollbackPlan} from '../rollback/setup.ts';
import {wording} from '../../support/wording.ts';

const deployment = (replicas: number, image = 'registry.example.test/web:1'): string =>
	buildManifestDocument(
		'apps/v1',
		'Deployment',
		'web',
		`spec:\n  replicas: ${replicas}\n  selector: {matchLabels: {app: web}}\n  template:\n    metadata: {labels: {app: web}}\n    spec: {containers: [{name: web, image: "${image}"}]}\n`,
	);

const address = 'Deployment.apps/shop/web';

const managedFieldsEntry = (
	manager: string,
	operation: string,
	fields: JsonValue,
	subresource: string | null = null,
): JsonValue => ({
	manager,
	operation,
	apiVersion: 'apps/v1',
	time: '2026-11-02T03:05:00Z',
	fieldsType: 'FieldsV1',
	fieldsV1: fields,
	...(subresource !== null && {subresource}),
});

/** Builds a live Deployment of the release with the given managedFields entries. */
const running = (replicas: number, image: string, ...managedFields: readonly JsonValue[]) =>
	liveEntry(address, undefined, {
		metadata: {managedFields},
		spec: {
			replicas,
			selector: {matchLabels: {app: 'web'}},
			template: {metadata: {labels: {app: 'web'}}, spec: {containers: [{name: 'web', image}]}},
		},
	});

const buildRevisions = (applyMethod: string | undefined): readonly RevisionSpec[] => [
	{revision: 1, status: 'superseded', manifest: deployment(2), ...(applyMethod !== undefined && {applyMethod})},
	{
		revision: 2,
		status: 'failed',
		manifest: deployment(2, 'registry.example.test/web:2') + configMaps('dropped'),
		...(applyMethod !== undefined && {applyMethod}),
	},
];

const buildPlan = (records: readonly RevisionSpec[], changes: RollbackFactOverrides): RollbackPlan => {
	const history = buildTestHistory(...records);
	return buildRollbackPlan(buildApplyFacts(history, 1, changes));
};

const findPlannedObject = ({objects}: RollbackPlan, wanted = address): PlannedObject =>
	objects.find(object => object.address === wanted)!;

const formatFields = (plan: RollbackPlan): readonly string[] =>
	findPlannedObject(plan).fields.map(
		({path, before, after, outcome}) =>
			`${formatFieldPath(path)} ${JSON.stringify(before)} ${JSON.stringify(after)} ${outcome}`,
	);

const getBlockerCodes = ({reasons}: RollbackPlan): readonly string[] => reasons.map(({code}) => code);

const image =
	'spec.template.spec.containers[name=web].image "registry.example.test/web:2" "registry.example.test/web:1"';
const imagePath = {
	'f:spec': {
		'f:template': {'f:spec': {'f:containers': {'k:{"name":"web"}': {'.': {}, 'f:name': {}, 'f:image': {}}}}},
	},
};
const live = (replicas: number, ...managed: readonly JsonValue[]): RollbackFactOverrides => ({
	live: new Map([running(replicas, 'registry.example.test/web:2', ...managed), liveEntry('ConfigMap/shop/dropped')]),
});

describe('planned field changes', () => {
	it('lists each changed field with its live value, target value and field manager', () => {
		const plan = buildPlan(buildRevisions(undefined), live(2, managedFieldsEntry('helm', 'Update', imagePath)));
		expect(formatFields(plan)).toEqual([`${image} restored`]);
		expect(findPlannedObject(plan)).toMatchObject({
			change: 'patch',
			owner: 'shop/web',
			uid: 'uid of web',
			refusal: null,
		});
		expect(findPlannedObject(plan).fields[0]!.owner).toMatchObject({manager: 'helm', operation: 'Update'});
		expect(plan).toMatchObject({verdict: 'go', method: 'csa'});
	});

	it('lists no changes when the live resource already matches the target', () => {
		const plan = buildPlan(buildRevisions(undefined), {live: new Map([running(2, 'registry.example.test/web:1')])});
		expect(findPlannedObject(plan)).toMatchObject({change: 'same', fields: []});
	});

	it('warns before overwriting a field set outside Helm', () => {
		const {live: objects} = live(
			5,
			managedFieldsEntry('kube-controller-manager', 'Update', {'f:spec': {'f:replicas': {}}}, 'scale'),
		) as {live: ReadonlyMap<string, never>};
		const plan = buildPlan(buildRevisions(undefined), {live: objects});
		expect(formatFields(plan)).toEqual(['spec.replicas 5 2 restored', `${image} restored`]);
		expect(plan.notes.join('\n')).toEqual(
			wording('spec.replicas', 'Deployment.apps/shop/web', 'HorizontalPodAutoscaler'),
		);
	});

	it('omits fields that a server-side dry run leaves unchanged', () => {
		const answer: DryRunResult = {
			kind: 'applied',
			value: {spec: {template: {spec: {containers: [{name: 'web', image: 'registry.example.test/web:2'}]}}}},
			conflicts: [],
		};
		expect(
			findPlannedObject(
				buildPlan(buildRevisions('ssa'), {...live(2), dryRunResult: new Map([[address, answer]])}),
			),
		).toMatchObject({change: 'same'});
	});

	it('warns that drift in a custom resource remains when both revisions agree', () => {
		const widget = buildManifestDocument('example.test/v1', 'Widget', 'web', 'spec: {size: 3}\n');
		const plan = buildPlan(
			[
				{revision: 1, status: 'superseded', manifest: widget},
				{revision: 2, status: 'failed', manifest: widget},
			],
			{live: new Map([liveEntry('Widget.example.test/shop/web', undefined, {spec: {size: 9}})])},
		);
		expect(findPlannedObject(plan, 'Widget.example.test/shop/web')).toMatchObject({
			change: 'same',
			fields: [{before: 9, after: 3, outcome: 'survives'}],
		});
		expect(plan.notes.join('\n')).toEqual(wording('revision 1', 'spec.size', 'Widget.example.test/shop/web'));
	});
});

describe('resources that the API server would reject', () => {
	const manualEdit = managedFieldsEntry('kubectl-set', 'Update', imagePath);

	it('blocks on a field manager conflict and describes the partial rollback', () => {
		const plan = buildPlan(buildRevisions('ssa'), live(2, manualEdit));
		expect(plan.reasons).toMatchObject([{code: 'conflict', object: address, acknowledge: null}]);
		expect(plan.reasons[0]!.message).toEqual(
			wording('spec.template.spec.containers[name=web].image', 'revision 2'),
		);
		expect(formatFields(plan)).toEqual([`${image} fails`]);
		expect(plan.steps[1]!.effect).toMatchInlineSnapshot(`"Helm creates revision 3, fails on 1 resource"`);
	});

	it('lists each field that --force-conflicts takes over', () => {
		const plan = buildPlan(buildRevisions('ssa'), {
			...live(2, manualEdit),
			policy: buildRollbackPolicy({forceConflicts: true}),
		});
		expect(plan.verdict).toBe('go');
		expect(findPlannedObject(plan).fields).toMatchObject([{outcome: 'restored', taken: true}]);
		expect(plan.notes.join('\n')).toEqual(
			wording('--force-conflicts', 'spec.template.spec.containers[name=web].image', 'Deployment.apps/shop/web'),
		);
		expect(plan.steps[1]!.command).toContain('--force-conflicts');
	});

	it("does not block when the dry run conflicts only with Helm's own field manager", () => {
		const answer: DryRunResult = {
			kind: 'applied',
			value: {},
			conflicts: [{manager: 'helm', subresource: null, path: '.spec.replicas'}],
		};
		expect(
			getBlockerCodes(
				buildPlan(buildRevisions('ssa'), {...live(2, manualEdit), dryRunResult: new Map([[address, answer]])}),
			),
		).toEqual([]);
	});

	it('blocks --force-conflicts with client-side apply', () => {
		expect(
			getBlockerCodes(
				buildPlan(buildRevisions('csa'), {...live(2), policy: buildRollbackPolicy({forceConflicts: true})}),
			),
		).toEqual(['force-not-server-side']);
	});

	it('blocks a change to an immutable field', () => {
		const records: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded', manifest: deployment(2)},
			{revision: 2, status: 'failed', manifest: deployment(2)},
		];
		const [, deployed] = running(2, 'registry.example.test/web:1');
		const other = deployed.known
			? {
					...(deployed.value as Record<string, JsonValue>),
					spec: {replicas: 2, selector: {matchLabels: {app: 'other'}}},
				}
			: null;
		expect(getBlockerCodes(buildPlan(records, {live: new Map([[address, toKnown(other)]])}))).toEqual(['refused']);
	});

	it("blocks with the API server's message when the dry run is rejected", () => {
		const answer: DryRunResult = {
			kind: 'refused',
			code: 'invalid',
			message: 'Deployment.apps "web" is invalid: spec.x: Required value',
			verb: null,
		};
		const plan = buildPlan(buildRevisions('ssa'), {...live(2), dryRunResult: new Map([[address, answer]])});
		expect(plan.reasons).toMatchObject([
			{code: 'refused', message: expect.stringContaining('spec.x: Required value') as string},
		]);
	});

	it('warns that Helm stops at a resource it cannot create', () => {
		const answer: DryRunResult = {kind: 'refused', code: 'forbidden', message: 'exceeded quota: small', verb: null};
		const records: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded', manifest: configMaps('web')},
			{revision: 2, status: 'failed'},
		];
		const plan = buildPlan(records, {
			live: new Map([['ConfigMap/shop/web', toKnown(null)]]),
			dryRunResult: new Map([['ConfigMap/shop/web', answer]]),
		});
		expect(plan.reasons[0]).toMatchObject({code: 'refused', message: wording()});
	});
});

describe('inferRejectionFromDryRun', () => {
	const refused = (
		code: Extract<DryRunResult, {kind: 'refused'}>['code'],
		message: string,
		verb: string | null = null,
	): DryRunResult => ({kind: 'refused', code, message, verb});

	it.each([
		[
			'reports a missing patch permission with server-side apply',
			refused('forbidden', 'no', 'patch configmaps'),
			'ssa',
			true,
			'may-not-write',
		],
		[
			'reports a missing patch permission with client-side apply',
			refused('forbidden', 'no', 'patch configmaps'),
			'csa',
			true,
			'may-not-write',
		],
		[
			'ignores a missing patch permission for a client-side create',
			refused('forbidden', 'no', 'patch configmaps'),
			'csa',
			false,
			null,
		],
		['reports an admission denial', refused('forbidden', 'denied the request'), 'csa', true, 'refused'],
		[
			'reports an immutable field with client-side apply',
			refused('invalid', 'spec.selector: Invalid value: {}: field is immutable'),
			'csa',
			true,
			'refused',
		],
		[
			'ignores a validation error that a client-side patch may avoid',
			refused('invalid', 'may not specify more than 1 volume type'),
			'csa',
			true,
			null,
		],
		[
			'reports a validation error with server-side apply',
			refused('invalid', 'may not specify more than 1 volume type'),
			'ssa',
			true,
			'refused',
		],
		[
			'reports an invalid new resource',
			refused('invalid', 'Service "a" is invalid: spec.ports: Required value'),
			'csa',
			false,
			'refused',
		],
		[
			'ignores an unknown field with client-side apply',
			refused('invalid', 'failed to create typed patch object: field not declared in schema'),
			'csa',
			false,
			null,
		],
		[
			'reports a missing namespace with server-side apply',
			refused('not-found', 'namespaces "x" not found'),
			'ssa',
			false,
			'refused',
		],
		[
			'ignores an unserved kind, which has its own blocker',
			refused('not-found', 'no matches for kind "Gadget" in version "a/v1"'),
			'ssa',
			false,
			null,
		],
		[
			'ignores a webhook that does not support dry runs',
			refused('dry-run-forbidden', 'does not support dry run'),
			'ssa',
			true,
			null,
		],
		[
			'reports a failing webhook for client-side apply too',
			refused('other', 'Internal error occurred: failed calling webhook "a": x509: expired'),
			'csa',
			true,
			'may-be-refused',
		],
		['ignores a dry run that was not attempted', {kind: 'not-tried', why: 'no server'} as const, 'ssa', true, null],
	] as const)('%s', (...[, dryRunResult, method, exists, code]) => {
		expect(inferRejectionFromDryRun(dryRunResult, method, exists)?.code ?? null).toBe(code);
	});
});

describe('autoscaled workloads', () => {
	const scaled = managedFieldsEntry('kube-controller-manager', 'Update', {'f:spec': {'f:replicas': {}}}, 'scale');

	it('requires acknowledgment to reduce replicas that an autoscaler added', () => {
		const clusterContext = {scaledByAutoscaler: () => 'HorizontalPodAutoscaler web'};
		const message = wording('HorizontalPodAutoscaler web', '6 replicas', 'to 2');
		expect(buildPlan(buildRevisions(undefined), {...live(6), clusterContext}).reasons).toMatchObject([
			{code: 'autoscaled', object: address, acknowledge: 'autoscaled', message},
		]);
		expect(getBlockerCodes(buildPlan(buildRevisions(undefined), live(6, scaled)))).toEqual(['autoscaled']);
		expect(buildPlan(buildRevisions(undefined), {...live(6, scaled), acknowledge: ['autoscaled']}).verdict).toBe(
			'go',
		);
	});

	it('does not block after a scale-down or manual scaling', () => {
		expect(getBlockerCodes(buildPlan(buildRevisions(undefined), live(1, scaled)))).toEqual([]);
		expect(
			getBlockerCodes(
				buildPlan(
					buildRevisions(undefined),
					live(6, managedFieldsEntry('kubectl', 'Update', {'f:spec': {'f:replicas': {}}}, 'scale')),
				),
			),
		).toEqual([]);
	});
});

describe('resource ownership', () => {
	it('blocks deleting or overwriting a resource without ownership metadata', () => {
		const unmarked = liveEntry('ConfigMap/shop/dropped', {});
		expect(
			getBlockerCodes(
				buildPlan(buildRevisions(undefined), {
					live: new Map([running(2, 'registry.example.test/web:1'), unmarked]),
				}),
			),
		).toEqual(['deletes-unmarked']);
		const fresh: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded', manifest: configMaps('web')},
			{revision: 2, status: 'failed', manifest: configMaps('other')},
		];
		expect(
			getBlockerCodes(
				buildPlan(fresh, {
					live: new Map([liveEntry('ConfigMap/shop/web', {}), liveEntry('ConfigMap/shop/other')]),
				}),
			),
		).toEqual(['takes-over']);
	});

	it('reports only the read error for an unreadable resource', () => {
		const unread = {known: false, why: 'forbidden', verb: 'get Deployment'} as const;
		const plan = buildPlan(buildRevisions(undefined), {
			live: new Map([[address, unread], liveEntry('ConfigMap/shop/dropped')]),
		});
		expect(plan.reasons).toMatchObject([
			{code: 'object-unread', object: address, acknowledge: 'object-unread', message: wording()},
		]);
	});
});

describe('rollback hooks', () => {
	const hooks = [
		buildStoredHook('check', 'pre-rollback', {lastRun: {started_at: '2026-11-02T03:02:00Z', phase: 'Running'}}),
		buildStoredHook('after', 'post-rollback'),
	];
	const stuck: readonly RevisionSpec[] = [
		{revision: 1, status: 'superseded'},
		{revision: 2, status: 'deployed', manifest: configMaps('web', 'new')},
		{revision: 3, status: 'pending-rollback', hooks},
	];

	it('blocks on a hook that stalled the previous rollback, unless --no-hooks is set', () => {
		const reason = buildPlan(stuck, {}).reasons.find(({code}) => code === 'hook-failed-before');
		expect(reason).toMatchObject({
			object: 'Job/check',
			acknowledge: 'hook-failed-before',
			message: expect.stringContaining('pre-rollback Job/check') as string,
		});
		expect(getBlockerCodes(buildPlan(stuck, {policy: buildRollbackPolicy({noHooks: true})}))).not.toContain(
			'hook-failed-before',
		);
		expect(
			getBlockerCodes(buildPlan([...stuck.slice(0, 2), {...stuck[2]!, description: 'Rollback to 2'}], {})),
		).not.toContain('hook-failed-before');
	});
});

describe('missing RBAC permissions', () => {
	const helm3 = {path: 'helm', version: 'v3.22.0', major: 3, minor: 22, supported: true};
	const denied = (verb: 'create' | 'update' | 'delete', of: string | null): RollbackFactOverrides => ({
		...live(2),
		denied: [{verb, address: of}],
	});

	it('blocks when the user cannot create or update release records', () => {
		expect(buildPlan(buildRevisions(undefined), denied('create', null)).reasons).toMatchObject([
			{code: 'may-not-write', acknowledge: null, message: wording()},
		]);
		expect(buildPlan(buildRevisions(undefined), denied('update', null)).reasons).toMatchObject([
			{code: 'may-not-write', message: wording('pending-rollback')},
		]);
	});

	it('blocks on a missing delete permission, which can be acknowledged with Helm 3', () => {
		const dropped = denied('delete', 'ConfigMap/shop/dropped');
		expect(buildPlan(buildRevisions(undefined), dropped).reasons).toMatchObject([
			{code: 'may-not-write', object: 'ConfigMap/shop/dropped'},
		]);
		expect(buildPlan(buildRevisions(undefined), {...dropped, helm: helm3}).reasons).toMatchObject([
			{code: 'may-not-delete', acknowledge: 'may-not-delete'},
		]);
	});

	it('blocks when the user cannot create a missing resource', () => {
		const records: readonly RevisionSpec[] = [
			{revision: 1, status: 'superseded', manifest: configMaps('web')},
			{revision: 2, status: 'failed'},
		];
		const absent = {live: new Map([['ConfigMap/shop/web', toKnown(null)]])};
		expect(
			getBlockerCodes(buildPlan(records, {...absent, denied: [{verb: 'create', address: 'ConfigMap/shop/web'}]})),
		).toEqual(['may-not-write']);
		expect(
			getBlockerCodes(
				buildPlan(records, {...absent, denied: [{verb: 'create', address: 'ConfigMap/shop/other'}]}),
			),
		).toEqual([]);
	});
});

describe('images of the target revision', () => {
	it('warns about an image that no pod or ReplicaSet uses', () => {
		const planWithImages = (pods: readonly string[], replicaSets: readonly string[]): RollbackPlan =>
			buildPlan(buildRevisions(undefined), {
				...live(2),
				running: toKnown({pods: new Set(pods), replicaSets: new Set(replicaSets)}),
			});
		const wanted = 'registry.example.test/web:1';
		expect(planWithImages([wanted], []).images).toEqual([{image: wanted, seen: 'running'}]);
		expect(planWithImages([], [wanted]).images).toEqual([{image: wanted, seen: 'kept'}]);
		const nowhere = planWithImages([], []);
		expect(nowhere.images).toEqual([{image: wanted, seen: 'nowhere'}]);
		expect(nowhere.notes.join('\n')).toEqual(wording('ReplicaSet'));
		expect(buildPlan(buildRevisions(undefined), live(2)).images).toEqual([{image: wanted, seen: 'unknown'}]);
	});
});

describe('history pruning', () => {
	const history = buildTestHistory(
		...[1, 2, 3, 4].map((revision): RevisionSpec => ({revision, status: revision === 1 ? 'deployed' : 'failed'})),
	);

	it('prunes nothing while the history is within the limit', () => {
		expect(predictPrunedRecords(history, 0)).toEqual([]);
		expect(predictPrunedRecords(history, 5)).toEqual([]);
	});

	it('prunes the oldest revisions but never the latest deployed one', () => {
		expect(predictPrunedRecords(history, 4).map(({revision}) => revision)).toEqual([2]);
		expect(predictPrunedRecords(history, 2).map(({revision}) => revision)).toEqual([2, 3, 4]);
	});

	it('warns when --history-max deletes the rollback target', () => {
		const {notes, prunes} = buildPlan(
			[
				{revision: 1, status: 'superseded'},
				{revision: 2, status: 'deployed', manifest: configMaps('a')},
			],
			{policy: buildRollbackPolicy({historyMax: 2})},
		);
		expect(prunes).toMatchObject([{revision: 1}]);
		expect(notes.join('\n')).toEqual(wording('revision 1', '--history-max=2'));
	});
});

describe('rollback policy', () => {
	it('overrides defaults with flags and shows the source of each value', () => {
		const policy = buildRollbackPolicy({timeout: 60, historyMax: 0});
		expect(policy).toMatchObject({
			timeout: {value: 60, source: {kind: 'flag', name: '--timeout'}},
			historyMax: {value: 0, source: {kind: 'flag', name: '--history-max'}},
			wait: {value: defaultPolicyValues.wait, source: {kind: 'built-in'}},
		});
		expect(getPolicyFlags(policy)).toEqual({timeout: 60, historyMax: 0});
		expect(formatPlanPolicy(buildRollbackPolicy({}), {method: 'csa', action: 'rollback'})).toMatchInlineSnapshot(
			`"timeout 5m 0s, waits until ready, all revisions kept, client-side apply"`,
		);
		expect(
			formatPlanPolicy(buildRollbackPolicy({timeout: 60, historyMax: 3, noHooks: false, forceConflicts: true}), {
				method: 'ssa',
				action: 'rollback',
			}),
		).toMatchInlineSnapshot(
			`"timeout 1m 0s (flag --timeout), waits until ready, 3 revisions kept (flag --history-max), hooks run (flag --no-hooks), field conflicts forced (flag --force-conflicts), server-side apply"`,
		);
	});
});

describe('plan digest', () => {
	const getDigest = (changes: RollbackFactOverrides): string => {
		const {digest} = buildPlan(buildRevisions(undefined), changes);
		return digest;
	};

	const edited = (value: JsonValue, uid = 'u'): RollbackFactOverrides => ({
		live: new Map([
			running(2, 'registry.example.test/web:2'),
			liveEntry('ConfigMap/shop/dropped', undefined, {metadata: {uid}, data: value}),
		]),
	});

	it('covers resource UIDs and only the live fields that the plan changes', () => {
		const digest = getDigest(live(2));
		expect(
			getDigest({
				live: new Map([running(2, 'registry.example.test/web:3'), liveEntry('ConfigMap/shop/dropped')]),
			}),
		).not.toBe(digest);
		expect(getDigest(live(3))).not.toBe(digest);
		expect(getDigest(edited({a: '1'}))).toBe(getDigest(edited({a: '2'})));
		expect(getDigest(edited({a: '1'}))).not.toBe(getDigest(edited({a: '1'}, 'another')));
	});
});
