import {describe, expect, it} from 'vitest';
import type {RollbackPlan} from '../../../source/actions/plan/types.ts';
import type {DryRunResult, LiveHookResource} from '../../../source/actions/preflight/dry-run-result.ts';
import {buildRollbackPlan} from '../../../source/actions/rollback/plan.ts';
import type {JsonValue} from '../../../source/shared/json.ts';
import {toKnown, type MaybeKnown} from '../../../source/shared/result.ts';
import {policyOf} from '../../support/builders/policy.ts';
import {configMaps, factsOf, historyOf, hookOf, objectOf, type Changes} from '../plan/release.ts';

const address = 'Job.batch/shop/migrate';

type HookChoice = {
	readonly policies?: readonly string[];
	readonly events?: readonly string[];
	readonly kind?: 'Job' | 'ConfigMap';
};

const hook = ({policies = ['hook-failed'], events = ['pre-rollback'], kind = 'Job'}: HookChoice): unknown => ({
	...(hookOf('migrate', events[0]!) as Readonly<Record<string, unknown>>),
	kind,
	events,
	manifest: objectOf(kind === 'Job' ? 'batch/v1' : 'v1', kind, 'migrate'),
	delete_policies: policies,
});

const job = (status: JsonValue): JsonValue => ({
	apiVersion: 'batch/v1',
	kind: 'Job',
	metadata: {name: 'migrate', namespace: 'shop', uid: 'u'},
	status,
});

const ended = (type: string): JsonValue => job({conditions: [{type, status: 'True'}]});

const there = (
	live: JsonValue,
	tried: DryRunResult | null = null,
	at = address,
): ReadonlyMap<string, LiveHookResource> => new Map([[at, {live: toKnown(live), dryRunResult: tried}]]);

/** Plans a rollback to revision 1, which has the given hook. */
const planOf = (choice: HookChoice, applyMethod: 'ssa' | 'csa', changes: Changes = {}): RollbackPlan =>
	buildRollbackPlan(
		factsOf(
			historyOf(
				{revision: 1, status: 'superseded', applyMethod, hooks: [hook(choice)], manifest: configMaps('web')},
				{revision: 2, status: 'failed', applyMethod, manifest: configMaps('web', 'new')},
			),
			1,
			changes,
		),
	);

const codesOf = (plan: RollbackPlan): readonly string[] =>
	plan.reasons
		.filter(({code}) => code.startsWith('hook-object') || code === 'object-unread')
		.map(({code, object}) => `${code} ${object}`);

const messageOf = ({reasons}: RollbackPlan): string | undefined =>
	reasons.find(({code}) => code.startsWith('hook-object'))?.message;

const applied: DryRunResult = {kind: 'applied', value: null, conflicts: []};

describe('leftover hook resources', () => {
	it('predicts a hook failure for any kind with client-side apply', () => {
		const plan = planOf({}, 'csa', {hookObjects: there(ended('Complete'))});
		expect(codesOf(plan)).toEqual([`hook-object-fails ${address}`]);
		expect(plan.verdict).toBe('stop');
		expect(messageOf(plan)).toContain('nothing is applied, and the release stays pending-rollback');
		expect(
			codesOf(
				planOf({kind: 'ConfigMap'}, 'csa', {
					hookObjects: there({apiVersion: 'v1', kind: 'ConfigMap'}, null, 'ConfigMap/shop/migrate'),
				}),
			),
		).toEqual(['hook-object-fails ConfigMap/shop/migrate']);
	});

	it('warns that server-side apply does not rerun a completed Job', () => {
		const plan = planOf({}, 'ssa', {hookObjects: there(ended('Complete'), applied)});
		expect(codesOf(plan)).toEqual([`hook-object-exists ${address}`]);
		expect(messageOf(plan)).toContain('treats the hook as successful');
		const accepted = planOf({}, 'ssa', {
			hookObjects: there(ended('Complete'), applied),
			acknowledge: ['hook-object-exists'],
		});
		expect(accepted.reasons.filter(({code}) => code === 'hook-object-exists')).toMatchObject([
			{acknowledged: true},
		]);
	});

	it.each<readonly [string, JsonValue, DryRunResult, string]>([
		['failed', ended('Failed'), applied, 'hook-object-fails'],
		['still running', job({active: 1}), applied, 'hook-object-exists'],
		[
			'based on another template',
			ended('Complete'),
			{kind: 'refused', code: 'invalid', message: 'spec.template: field is immutable', verb: null},
			'hook-object-fails',
		],
		[
			'owned by another field manager',
			ended('Complete'),
			{
				kind: 'applied',
				value: null,
				conflicts: [{manager: 'kubectl-create', subresource: null, path: '.spec.backoffLimit'}],
			},
			'hook-object-fails',
		],
	])('blocks server-side apply when the leftover Job is %s', (_, live, tried, code) => {
		expect(codesOf(planOf({}, 'ssa', {hookObjects: there(live, tried)}))).toEqual([`${code} ${address}`]);
	});

	it('does not block when the hook resource is absent, deleted first, skipped or not awaited', () => {
		const live = there(ended('Complete'), applied);
		expect(codesOf(planOf({}, 'csa', {hookObjects: there(null)}))).toEqual([]);
		expect(codesOf(planOf({}, 'csa'))).toEqual([]);
		expect(codesOf(planOf({policies: []}, 'csa', {hookObjects: live}))).toEqual([]);
		expect(
			codesOf(planOf({policies: ['before-hook-creation', 'hook-failed']}, 'ssa', {hookObjects: live})),
		).toEqual([]);
		expect(codesOf(planOf({}, 'csa', {hookObjects: live, policy: policyOf({noHooks: true})}))).toEqual([]);
		expect(codesOf(planOf({events: ['pre-upgrade']}, 'csa', {hookObjects: live}))).toEqual([]);
		expect(
			codesOf(
				planOf({kind: 'ConfigMap'}, 'ssa', {
					hookObjects: there({apiVersion: 'v1', kind: 'ConfigMap'}, applied, 'ConfigMap/shop/migrate'),
				}),
			),
		).toEqual([]);
	});

	it('detects a hook that collides with itself by running both pre- and post-rollback', () => {
		const both = {events: ['pre-rollback', 'post-rollback']};
		const nothing = {hookObjects: there(null)};
		const plan = planOf(both, 'csa', nothing);
		expect(codesOf(plan)).toEqual([`hook-object-fails ${address}`]);
		expect(messageOf(plan)).toContain('all resources are already applied');
		expect(codesOf(planOf(both, 'ssa', nothing))).toEqual([`hook-object-exists ${address}`]);
		expect(codesOf(planOf({...both, policies: ['hook-succeeded']}, 'csa', nothing))).toEqual([]);
		// A resource that already blocks the first run is reported only once.
		expect(codesOf(planOf(both, 'csa', {hookObjects: there(ended('Complete'))}))).toEqual([
			`hook-object-fails ${address}`,
		]);
	});

	it('does not treat an unreadable hook resource as absent', () => {
		const unread: MaybeKnown<JsonValue> = {known: false, why: 'forbidden', verb: 'get Job'};
		expect(
			codesOf(planOf({}, 'ssa', {hookObjects: new Map([[address, {live: unread, dryRunResult: null}]])})),
		).toEqual([`object-unread ${address}`]);
	});
});
