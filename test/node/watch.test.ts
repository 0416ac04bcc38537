import {readFile} from 'node:fs/promises';
import path from 'node:path';
import {describe, expect, it} from 'vitest';
import {runCli} from '../cli/host.ts';
import {inTrial} from '../cluster/harness/start-trial.ts';
import {majors} from '../cluster/harness/trial.ts';
import {failingDeploys, prepareFailingDeploy} from './harness/failing-deploys.ts';

describe.each(majors)('watch with Helm %i', major => {
	it.concurrent.each(Object.keys(failingDeploys))('keeps the evidence of a failed %s', async name =>
		inTrial(async trial => {
			const command = await prepareFailingDeploy(trial, major, name, '60s');
			const [summary, snapshot] = [path.join(trial.home, 'summary.md'), path.join(trial.home, 'failure.tar.gz')];
			const options = {environment: {HOME: trial.home, XDG_STATE_HOME: trial.home}};
			const {code, stderr} = await runCli(
				['watch', 'web', `--summary=${summary}`, `--snapshot=${snapshot}`, '--', ...command],
				options,
			);

			expect(code).toBe(1);
			expect(stderr).toMatch(/(?:is now at revision 3: deployed|is not installed).*no such queue/sv);
			expect(stderr).not.toMatch(/::stop-commands::|##\[/v);
			expect(await readFile(summary, 'utf8')).toContain('no such queue');
			if (!name.startsWith('hook')) {
				const replayed = await runCli(
					['triage', `${trial.namespace}/web`, '--full', `--from=${snapshot}`],
					options,
				);
				expect(replayed.stdout).toContain('no such queue');
			}
		})(),
	);
});
