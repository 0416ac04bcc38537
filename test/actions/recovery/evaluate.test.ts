import {expect, it} from 'vitest';
import {assessRecovery, captureSymptoms} from '../../../source/actions/recovery/evaluate.ts';
import type {Sample} from '../../../source/actions/recovery/types.ts';
import {toKnown} from '../../../source/shared/result.ts';
import {triage} from '../../../source/triage/evaluate.ts';
import type {Finding} from '../../../source/triage/types.ts';
import {findRevisionFailure} from '../../../source/triage/verdict.ts';
import {buildFacts} from '../../support/builders/facts.ts';
import {buildTestHistory} from '../plan/release.ts';

const hook = (event: string, phase: string) => ({name: 'seed', kind: 'Job', events: [event], last_run: {phase}});

it.each([
	['upgrade', 'post-install', 'Failed', '', 'not-recovered'],
	['upgrade', 'post-install', '', '', 'not-recovered'],
	['rollback', 'post-install', 'Failed', 'Failed', 'not-recovered'],
	['upgrade', 'post-install', 'Failed', 'Succeeded', 'recovered'],
	['upgrade', 'post-install', 'Succeeded', '', 'recovered'],
	['upgrade', 'pre-upgrade', 'Failed', '', 'not-recovered'],
	['rollback', 'pre-upgrade', 'Failed', '', 'recovered'],
	['upgrade', 'test', 'Failed', '', 'recovered'],
])('%s with a %s hook that was "%s" and is now "%s" is %s', (...[action, event, before, after, verdict]) => {
	const from = event === 'post-install' ? 1 : 2;
	const history = buildTestHistory(
		...(from === 1 ? [] : [{revision: 1, status: 'superseded'}]),
		{revision: from, status: 'failed', hooks: [hook(event, before)]},
		{revision: from + 1, status: 'deployed', hooks: [hook(event, after)]},
	);
	const facts = buildFacts(history, {health: toKnown({objects: [], hooks: [], workloads: []})});
	const symptoms = {findings: [{row: 'hook-failed' as const}], survivedSeconds: {}, podUids: []};
	const expectation = {symptoms, action, from, revision: from + 1, settleSeconds: 10};
	expect(assessRecovery({facts, triage: {findings: []}, pods: null}, expectation).verdict).toBe(verdict);
});

it.each([
	['recovered', []],
	['not-recovered', [hook('post-install', '')]],
])('an install that was unlocked as failed is %s with the hooks %j', (verdict, hooks) => {
	const description = 'Marked failed by helm-triage, was pending-install';
	const history = buildTestHistory({revision: 1, status: 'failed', description, hooks});
	const facts = buildFacts(history, {health: toKnown({objects: [], hooks: [], workloads: []})});
	const symptoms = {findings: [{row: 'first-install-stuck' as const}], survivedSeconds: {}, podUids: []};
	const expectation = {symptoms, action: 'unlock', from: 1, revision: 1, settleSeconds: 10};
	expect(assessRecovery({facts, triage: triage(facts), pods: null}, expectation).verdict).toBe(verdict);
});

it.each([
	[2, 'not-recovered'],
	[40, 'not-confirmed'],
])('a ready pod whose last logged error is %i seconds old is %s', (age, verdict) => {
	const base = buildFacts(buildTestHistory({revision: 1, status: 'deployed'}));
	const lines = Array.from(
		{length: 10},
		(_, index) =>
			`${new Date(base.now! - (age + 9 - index) * 1000).toISOString().replace('Z', '000000Z')} ERROR connection timed out`,
	);
	const resource = {kind: 'Deployment', namespace: 'shop', name: 'web'};
	const workload = {
		...resource,
		health: {status: 'ready'},
		pods: [],
		logs: [{lines, purpose: 'sample', source: {container: 'main'}}],
	};
	const facts = {...base, health: toKnown({objects: [], hooks: [], workloads: [workload]})};
	const finding = {row: 'log-errors', severity: 'critical', cause: {resource}, evidence: [{kind: 'log'}]};
	const symptoms = {findings: [], survivedSeconds: {}, podUids: []};
	const expectation = {symptoms, action: 'restart', from: 1, revision: 1, settleSeconds: 10};
	const sample = {facts, triage: {findings: [finding]}, pods: null} as unknown as Sample;
	expect(assessRecovery(sample, expectation).verdict).toBe(verdict);
});

it.each([
	['a stuck rollout', {row: 'not-ready', impact: {level: 'blocked'}}, true],
	['a manual edit', {row: 'not-ready', impact: {level: 'outage'}, changes: [{revision: null}]}, false],
	['an unexplained CronJob failure', {row: 'not-ready', impact: {}, cause: {resource: {kind: 'CronJob'}}}, false],
	['a failed dependency', {row: 'dependency-failed', impact: {level: 'outage'}}, false],
])('decides whether %s counts against the revision', (_, fields, counts) => {
	const finding = {severity: 'warning', cause: {resource: {}}, ...fields} as Finding;
	expect(findRevisionFailure({findings: [finding]}) === finding).toBe(counts);
});

it.each([
	['log-errors', 'not-confirmed'],
	['stale-upgrade-lock', 'recovered'],
] as const)('a release that had %s and whose logs cannot be read is %s', (row, verdict) => {
	const base = buildFacts(buildTestHistory({revision: 1, status: 'deployed'}));
	const readErrors = [{what: 'log of web: no answer within 5s', verb: null}];
	const workload = {kind: 'Deployment', name: 'web', health: {status: 'ready'}, pods: [], logs: []};
	const facts = {...base, health: toKnown({objects: [], hooks: [], workloads: [workload], readErrors})};
	const symptoms = {findings: [{row}], survivedSeconds: {}, podUids: []};
	const expectation = {symptoms, action: 'restart', from: 1, revision: 1, settleSeconds: 10};
	const sample = {facts, triage: {findings: []}, pods: null} as unknown as Sample;
	expect(assessRecovery(sample, expectation).verdict).toBe(verdict);
});

it.each([
	['Deployment', 'not-confirmed'],
	['Service', 'not-confirmed'],
	['ServiceAccount', 'recovered'],
])('a release that had a broken Service and whose %s cannot be read is %s', (kind, verdict) => {
	const base = buildFacts(buildTestHistory({revision: 1, status: 'deployed'}));
	const apiVersion = kind === 'Deployment' ? 'apps/v1' : 'v1';
	const objects = [{apiVersion, kind, namespace: 'shop', name: 'web', state: 'unknown'}];
	const facts = {...base, drift: toKnown({report: {objects}}), health: toKnown({hooks: [], workloads: []})};
	const cause = {code: 'service-no-endpoints', resource: {kind: 'Service', namespace: 'shop', name: 'web'}};
	const symptoms = {findings: [{row: 'not-ready' as const, cause}], survivedSeconds: {}, podUids: []};
	const expectation = {symptoms, action: 'rollback', from: 1, revision: 1, settleSeconds: 10};
	const sample = {facts, triage: {findings: []}, pods: null} as unknown as Sample;
	expect(assessRecovery(sample, expectation).verdict).toBe(verdict);
});

it.each([
	['unreadable', 'not-confirmed', null],
	['readable', 'recovered', []],
])('a ready workload whose pods were %s before the action is %s', (_, verdict, podsBefore) => {
	const base = buildFacts(buildTestHistory({revision: 1, status: 'deployed'}));
	const takeSample = (pods: unknown) => {
		const workload = {kind: 'Deployment', name: 'web', health: {status: 'ready'}, pods, logs: []};
		const facts = {...base, health: toKnown({objects: [], hooks: [], workloads: [workload]})};
		return {facts, triage: {findings: []}, pods: null} as unknown as Sample;
	};

	const symptoms = captureSymptoms(takeSample(podsBefore));
	const expectation = {symptoms, action: 'rollback', from: 1, revision: 1, settleSeconds: 10};
	expect(assessRecovery(takeSample([]), expectation).verdict).toBe(verdict);
});
