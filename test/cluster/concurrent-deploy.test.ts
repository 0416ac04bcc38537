import {writeFile} from 'node:fs/promises';
import path from 'node:path';
import {expect, it} from 'vitest';
import {quoteCommand} from '../../source/helm/command.ts';
import {createCommandLine} from './harness/in-process.ts';
import {inTrial} from './harness/start-trial.ts';
import {chart, majors} from './harness/trial.ts';

it.each(majors)('names the revision that an upgrade overwrote with Helm %i', async major =>
	inTrial(async trial => {
		const helm = trial.program(major);
		await trial.helm(major, ['install', 'web', chart('fixable')]);
		// The other deploy comes after the last check, and its values include ours.
		const other = [
			helm,
			'upgrade',
			'web',
			chart('fixable'),
			'--set=tag=2,memory=2Gi',
			`--kubeconfig=${trial.kubeconfig}`,
			`--namespace=${trial.namespace}`,
		];
		const wrapper = path.join(trial.home, 'racing-helm');
		const script = `#!/bin/sh
case "$*" in *--dry-run*|*--help*) ;; upgrade*) ${quoteCommand(other)} >/dev/null;; esac
exec ${quoteCommand([helm])} "$@"
`;
		await writeFile(wrapper, script, {mode: 0o700});
		const cli = createCommandLine({...trial, program: () => wrapper}, major);
		const line = ['upgrade', 'web', '--set=tag=2', '--wait=hookOnly'];
		const {plan} = await cli.json<{plan: {digest: string}}>(...line, '--dry-run');
		const {code, stderr} = await cli.run(...line, '--confirm=web', `--digest=${plan.digest}`);
		const report = await cli.run('report', 'web');

		expect(code).toBe(9);
		expect(stderr).toContain('This upgrade created revision 3 and overwrote revision 2.');
		expect(report.stdout).toMatch(/- \[ \] Another client created revision 2 .* overwrote revision 2/v);
		expect(stderr + report.stdout).not.toContain('client created revision 3');
	})(),
);
