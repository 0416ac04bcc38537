/** Replays the recordings that `RECORD=1` saves from `test/node/evidence.test.ts`. */
import {expect, it} from 'vitest';
import {runCli} from '../../cli/host.ts';
import {evidenceIncidents, type Answer} from '../../node/incidents/evidence.ts';

const recorded = Object.entries(evidenceIncidents).filter(([, {isUnrecorded}]) => !isUnrecorded);

it.each(recorded)('shows the deciding fact of %s', async (name, {check, fix, isHealthy}) => {
	const {code, stdout, stderr} = await runCli(['triage', 'payments/shop', `--from=fixtures/real/${name}`, '-o=json']);
	expect(code, stderr).toBe(isHealthy ? 0 : 3);
	const answer = JSON.parse(stdout) as Answer;
	check(answer);
	expect(stdout).not.toContain('-Pw-');
	expect(answer.findings[0]?.options.map(({id}) => id) ?? []).toEqual(expect.arrayContaining(fix ? [fix] : []));
});
