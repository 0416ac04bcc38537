import {describe, expect, it} from 'vitest';
import {getLiveHookOutcome, getPostHookStatus} from '../../source/triage/facts/hook-runs.ts';
import type {LiveHook} from '../../source/triage/types.ts';
import {at, buildHistory, type HookInput} from '../support/builders/record.ts';

const job = (type: string | null) => ({
	kind: 'Job',
	status: {conditions: type === null ? [] : [{type, status: 'True'}]},
});

describe('getLiveHookOutcome', () => {
	it.each([
		[job('Complete'), 'succeeded'],
		[job('Failed'), 'failed'],
		[job(null), 'running'],
		[{kind: 'Job'}, 'running'],
		[{kind: 'Pod', status: {phase: 'Succeeded'}}, 'succeeded'],
		[{kind: 'Pod', status: {phase: 'Failed'}}, 'failed'],
		[{kind: 'Pod', status: {phase: 'Pending'}}, 'running'],
		[{kind: 'Pod', status: {phase: 'Odd'}}, 'unknown'],
		[{kind: 'Pod'}, 'unknown'],
		[{kind: 'ConfigMap'}, 'succeeded'],
		['no object', 'unknown'],
	] as const)('reads %j as %s', (live, outcome) => {
		expect(getLiveHookOutcome(live)).toBe(outcome);
	});
});

const evaluatePostHook = (
	hook: Partial<HookInput>,
	outcome: LiveHook['outcome'] | null,
	created: number | null = 120,
) => {
	const history = buildHistory(
		{revision: 1},
		{
			revision: 2,
			status: 'pending-upgrade',
			created: 100,
			hooks: [{name: 'seed', events: ['post-upgrade'], ...hook}],
		},
	);
	const live: readonly LiveHook[] =
		outcome === null
			? []
			: [
					{
						kind: 'Job',
						name: 'seed',
						events: ['post-upgrade'],
						outcome,
						created: created === null ? null : Date.parse(at(created)),
					},
				];
	return getPostHookStatus(history, history.revisions[0]!, live);
};

describe('getPostHookStatus', () => {
	it.each([
		['a release without post hooks', evaluatePostHook({events: ['pre-upgrade']}, null), 'none'],
		['a successful Job that the record does not reflect', evaluatePostHook({}, 'succeeded'), 'done'],
		['a failed Job', evaluatePostHook({startedAt: at(110)}, 'failed'), 'open'],
		['a running Job', evaluatePostHook({startedAt: at(110)}, 'running'), 'open'],
		['a Job left over from an earlier run', evaluatePostHook({}, 'succeeded', 50), 'open'],
		['a hook that never started', evaluatePostHook({}, 'absent', null), 'open'],
		['a started hook whose Job is gone', evaluatePostHook({startedAt: at(110)}, 'absent', null), 'unknown'],
		['an unreadable Job', evaluatePostHook({startedAt: at(110)}, 'unknown', null), 'unknown'],
		['a Job that was not checked', evaluatePostHook({startedAt: at(110)}, null), 'unknown'],
	])('classifies %s as %s', (_, found, expected) => {
		expect(found).toBe(expected);
	});
});
