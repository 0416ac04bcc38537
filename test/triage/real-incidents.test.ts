/** Replays the recordings that `RECORD=1` saves from `test/node/incidents.test.ts`. */
import {expect, it} from 'vitest';
import {runCli} from '../cli/host.ts';
import {expectAnswer} from '../node/incidents/expect-answer.ts';
import {incidents} from '../node/incidents/incidents.ts';

it.each(Object.entries(incidents))('diagnoses %s from real containers', async (name, incident) => {
	const {code, stdout, stderr} = await runCli([
		'triage',
		'payments/shop',
		`--from=fixtures/real/${name}`,
		'-o',
		'json',
	]);
	expect(code, stderr).toBe(3);
	expectAnswer(stdout, incident);
});
