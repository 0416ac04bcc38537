import {expect, it} from 'vitest';
import {triage} from '../../source/triage/evaluate.ts';
import {formatNeeds} from '../../source/triage/prerequisites.ts';
import type {LiveHook} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildLive} from '../support/builders/live.ts';
import {at, buildHistory} from '../support/builders/record.ts';
import {wording} from '../support/wording.ts';

const timeout = 'timed out waiting for the condition';

function diagnose(error: string, outcome: LiveHook['outcome']) {
	const hook = {name: 'migrate', events: ['pre-upgrade']};
	const history = buildHistory(
		{revision: 1},
		{
			revision: 2,
			status: 'failed',
			description: `Upgrade "web" failed: pre-upgrade hooks failed: 1 error occurred:\n\t* ${error}\n\n`,
			hooks: [{...hook, phase: 'Failed', startedAt: at(5)}],
		},
	);
	const live = buildLive([], [{...hook, kind: 'Job', outcome, created: Date.parse(at(5))}]);
	return triage(buildFacts(history, live));
}

it.each(['succeeded', 'running'] as const)('asks for a longer timeout if the hook is %s', outcome => {
	const {findings, recommended} = diagnose(timeout, outcome);
	expect(findings[0]?.title).toEqual(wording('Job/migrate'));
	expect(formatNeeds(recommended?.needs)).toContain('--timeout');
});

it.each([
	[timeout, 'failed'],
	[timeout, 'absent'],
	['job migrate failed: BackoffLimitExceeded', 'succeeded'],
] as const)('asks for a fix after "%s" if the hook is %s', (error, outcome) => {
	expect(formatNeeds(diagnose(error, outcome).recommended?.needs)).toEqual(wording());
});
