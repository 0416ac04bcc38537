import {describe, expect, it} from 'vitest';
import type {ReleaseHealth} from '../../source/health/releases/evaluate.ts';
import type {RowWithHealth} from '../../source/health/releases/rows.ts';
import {decideRowState, decideState} from '../../source/triage/state.ts';
import type {Finding, Impact} from '../../source/triage/types.ts';
import {createReleaseRow} from '../tui/root/rows.ts';

function createFinding(row: Finding['row'], level: Impact['level'], code?: string, kind = 'Deployment'): Finding {
	return {
		row,
		severity: level === 'info' ? 'info' : 'warning',
		confidence: 'certain',
		title: '',
		meaning: '',
		evidence: [],
		options: [],
		recommended: null,
		avoid: [],
		impact: {level, summary: ''},
		...(code !== undefined && {
			cause: {code, reason: null, summary: '', resource: {kind, namespace: 'shop', name: 'web'}},
		}),
	};
}

describe('the state of a triaged release', () => {
	it.each([
		['down', 'OOMKilled', createFinding('not-ready', 'outage', 'oom-killed')],
		['degraded', 'crash loop', createFinding('pending-rollback', 'degraded', 'crash-loop')],
		['degraded', 'crash loop', createFinding('not-ready', 'risk', 'crash-loop')],
		['degraded', 'Job failed', createFinding('not-ready', 'blocked', 'job-failed', 'CronJob')],
		['blocked', 'image pull', createFinding('not-ready', 'blocked', 'image-pull')],
		['blocked', 'stale lock', createFinding('stale-upgrade-lock', 'blocked', 'pod-not-ready')],
		['blocked', 'locked', createFinding('operation-in-progress', 'info')],
		['blocked', 'rollout deadlock', createFinding('rollout-stalled', 'blocked', 'rollout-deadlock')],
		['at-risk', 'rollout paused', createFinding('rollout-stalled', 'blocked', 'deployment-paused')],
		['at-risk', 'stale config', createFinding('stale-config', 'blocked', 'config-not-reloaded')],
		['at-risk', 'ignored values', createFinding('values-ineffective', 'blocked', 'value-no-longer-read')],
		['at-risk', 'drift', createFinding('drift', 'risk')],
		['working', '', createFinding('huge-ledger', 'info')],
	])('is %s with %j', (name, problem, finding) => {
		expect(decideState([finding], true, null)).toEqual({name, problem});
	});

	it('is that of the worst finding, whichever comes first', () => {
		const findings = [createFinding('removed-api', 'blocked'), createFinding('not-ready', 'outage', 'crash-loop')];
		expect(decideState(findings, true, null).name).toBe('down');
	});

	it('is blocked if the same cause made the deploy fail', () => {
		expect(decideState([createFinding('crd-outdated', 'blocked')], false, null).name).toBe('blocked');
	});

	it('is unknown without evidence that it works', () => {
		expect(decideState([], true, 'just started')).toEqual({name: 'unknown', problem: 'just started'});
	});
});

describe('the state of a release before triage', () => {
	/** One hour after the rows were written. */
	const clock = {now: Date.parse('2026-11-30T02:00:00Z'), nowIsFloor: false, staleAfter: 900};
	const row = createReleaseRow('api');
	const withHealth = (health: Partial<ReleaseHealth>) => ({health: {...row.health, ...health}});
	const stuckRollout = withHealth({status: 'degraded', code: 'image-pull', isSurge: true});

	it.each([
		['unknown', '', {}],
		['unknown', 'rolling out', withHealth({status: 'progressing'})],
		['unknown', 'uninstalled', {status: 'uninstalled'}],
		['unknown', 'Helm 2 record', {errors: [{code: 'helm2', message: ''}]}],
		['at-risk', 'record mismatch', {errors: [{code: 'several-deployed', message: ''}]}],
		['blocked', 'deploy failed', {status: 'failed'}],
		['blocked', 'uninstall stuck', {status: 'uninstalling'}],
		['blocked', 'locked', {status: 'pending-upgrade', created: '2026-11-30T01:58:00Z'}],
		['blocked', 'stale lock', {status: 'pending-upgrade', ...stuckRollout}],
		['blocked', 'image pull', stuckRollout],
		['degraded', 'OOMKilled', withHealth({status: 'degraded', code: 'oom-killed', desired: 2})],
		['down', 'OOMKilled', {status: 'pending-upgrade', ...withHealth({status: 'down', code: 'oom-killed'})}],
	] satisfies ReadonlyArray<[string, string, Partial<RowWithHealth>]>)('is %s with %j', (name, problem, changes) => {
		expect(decideRowState({...row, ...changes}, clock)).toEqual({name, problem});
	});

	it('does not call a lock stale if its age is unknown', () => {
		const pending = {...row, status: 'pending-upgrade', created: '2026-11-30T01:58:00Z'};
		expect(decideRowState(pending, {...clock, nowIsFloor: true}).problem).toBe('locked');
	});
});
