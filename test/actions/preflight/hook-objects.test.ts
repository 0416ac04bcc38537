import {describe, expect, it} from 'vitest';
import type {RollbackPlan} from '../../../source/actions/plan/types.ts';
import type {DryRunResult, LiveHookResource} from '../../../source/actions/preflight/dry-run-result.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {toKnown, type MaybeKnown} from '../../../source/shared/result.ts';
import {buildRollbackPolicy} from '../../support/builders/policy.ts';
import {
	buildManifestDocument,
	buildApplyFacts,
	buildStoredHook,
	buildTestHistory,
	configMaps,
	type RollbackFactOverrides,
} from '../plan/release.ts';
import {buildRollbackPlan} from '../rollback/setup.ts';
import {wording} from '../../support/wording.ts';

const address = 'Job.batch/shop/migrate';

type HookOptions = {
	readonly policies?: readonly string[];
	readonly events?: readonly string[];
	readonly kind?: 'Job' | 'ConfigMap';
};

const hook = ({policies = ['hook-failed'], events = ['pre-rollback'], kind = 'Job'}: HookOptions): unknown => ({
	...(buildStoredHook('migrate', events[0]!) as Readonly<Record<string, unknown>>),
	kind,
	events,
	manifest: buildManifestDocument(kind === 'Job' ? 'batch/v1' : 'v1', kind, 'migrate'),
	delete_policies: policies,
});

const job = (status: JsonValue): JsonValue => ({
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name: 'migrate', namespace: 'shop', uid: 'u'},
	status,
});

const finishedJob = (type: string): JsonValue => job({conditions: [{type, status: 'True'}]});

const liveHooks = (
	live: JsonValue,
	dryRunResult: DryRunResult | null = null,
	at = address,
): ReadonlyMap<string, LiveHookResource> => new Map([[at, {live: toKnown(live), dryRunResult}]]);

/** Plans a rollback to revision 1, which has the given hook. */
const buildPlan = (
	choice: HookOptions,
	applyMethod: 'ssa' | 'csa',
	changes: RollbackFactOverrides = {},
): RollbackPlan =>
	buildRollbackPlan(
		buildApplyFacts(
			buildTestHistory(
				{revision: 1, status: 'superseded', applyMethod, hooks: [hook(choice)], manifest: configMaps('web')},
				{revision: 2, status: 'failed', applyMethod, manifest: configMaps('web', 'new')},
			),
			1,
			changes,
		),
	);

const getHookBlockers = (plan: RollbackPlan): readonly string[] =>
	plan.reasons
		.filter(({code}) => code.startsWith('hook-object') || code === 'object-unread')
		.map(({code, object}) => `${code} ${object}`);

const getHookMessage = ({reasons}: RollbackPlan): string | undefined =>
	reasons.find(({code}) => code.startsWith('hook-object'))?.message;

const applied: DryRunResult = {kind: 'applied', value: null, conflicts: []};

describe('leftover hook resources', () => {
	it('predicts a hook failure for any kind with client-side apply', () => {
		const plan = buildPlan({}, 'csa', {hookObjects: liveHooks(finishedJob('Complete'))});
		expect(getHookBlockers(plan)).toEqual([`hook-object-fails ${address}`]);
		expect(plan.verdict).toBe('stop');
		expect(getHookMessage(plan)).toEqual(wording('pending-rollback'));
		expect(
			getHookBlockers(
				buildPlan({kind: 'ConfigMap'}, 'csa', {
					hookObjects: liveHooks({apiVersion: 'v1', kind: 'ConfigMap'}, null, 'ConfigMap/shop/migrate'),
				}),
			),
		).toEqual(['hook-object-fails ConfigMap/shop/migrate']);
	});

	it('warns that server-side apply does not rerun a completed Job', () => {
		const plan = buildPlan({}, 'ssa', {hookObjects: liveHooks(finishedJob('Complete'), applied)});
		expect(getHookBlockers(plan)).toEqual([`hook-object-exists ${address}`]);
		expect(getHookMessage(plan)).toEqual(wording());
		const accepted = buildPlan({}, 'ssa', {
			hookObjects: liveHooks(finishedJob('Complete'), applied),
			acknowledge: ['hook-object-exists'],
		});
		expect(accepted.reasons.filter(({code}) => code === 'hook-object-exists')).toMatchObject([
			{acknowledged: true},
		]);
	});

	it.each<readonly [string, JsonValue, DryRunResult, string]>([
		['failed', finishedJob('Failed'), applied, 'hook-object-fails'],
		['still running', job({active: 1}), applied, 'hook-object-exists'],
		[
			'based on another template',
			finishedJob('Complete'),
			{kind: 'refused', code: 'invalid', message: 'spec.template: field is immutable', verb: null},
			'hook-object-fails',
		],
		[
			'owned by another field manager',
			finishedJob('Complete'),
			{
				kind: 'applied',
				value: null,
				conflicts: [{manager: 'kubectl-create', subresource: null, path: '.spec.backoffLimit'}],
			},
			'hook-object-fails',
		],
	])('blocks server-side apply when the leftover Job is %s', (_, live, dryRunResult, code) => {
		expect(getHookBlockers(buildPlan({}, 'ssa', {hookObjects: liveHooks(live, dryRunResult)}))).toEqual([
			`${code} ${address}`,
		]);
	});

	it('does not block when the hook resource is absent, deleted first, skipped or not awaited', () => {
		const live = liveHooks(finishedJob('Complete'), applied);
		expect(getHookBlockers(buildPlan({}, 'csa', {hookObjects: liveHooks(null)}))).toEqual([]);
		expect(getHookBlockers(buildPlan({}, 'csa'))).toEqual([]);
		expect(getHookBlockers(buildPlan({policies: []}, 'csa', {hookObjects: live}))).toEqual([]);
		expect(
			getHookBlockers(buildPlan({policies: ['before-hook-creation', 'hook-failed']}, 'ssa', {hookObjects: live})),
		).toEqual([]);
		expect(
			getHookBlockers(buildPlan({}, 'csa', {hookObjects: live, policy: buildRollbackPolicy({noHooks: true})})),
		).toEqual([]);
		expect(getHookBlockers(buildPlan({events: ['pre-upgrade']}, 'csa', {hookObjects: live}))).toEqual([]);
		expect(
			getHookBlockers(
				buildPlan({kind: 'ConfigMap'}, 'ssa', {
					hookObjects: liveHooks({apiVersion: 'v1', kind: 'ConfigMap'}, applied, 'ConfigMap/shop/migrate'),
				}),
			),
		).toEqual([]);
	});

	it('detects a hook that collides with itself by running both pre- and post-rollback', () => {
		const both = {events: ['pre-rollback', 'post-rollback']};
		const nothing = {hookObjects: liveHooks(null)};
		const plan = buildPlan(both, 'csa', nothing);
		expect(getHookBlockers(plan)).toEqual([`hook-object-fails ${address}`]);
		expect(getHookMessage(plan)).toEqual(wording());
		expect(getHookBlockers(buildPlan(both, 'ssa', nothing))).toEqual([`hook-object-exists ${address}`]);
		expect(getHookBlockers(buildPlan({...both, policies: ['hook-succeeded']}, 'csa', nothing))).toEqual([]);
		// A resource that already blocks the first run is reported only once.
		expect(getHookBlockers(buildPlan(both, 'csa', {hookObjects: liveHooks(finishedJob('Complete'))}))).toEqual([
			`hook-object-fails ${address}`,
		]);
	});

	it('does not treat an unreadable hook resource as absent', () => {
		const unread: MaybeKnown<JsonValue> = {known: false, why: 'forbidden', verb: 'get Job'};
		expect(
			getHookBlockers(
				buildPlan({}, 'ssa', {hookObjects: new Map([[address, {live: unread, dryRunResult: null}]])}),
			),
		).toEqual([`object-unread ${address}`]);
	});
});
