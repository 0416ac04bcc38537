/**
 * `npm run bench upgrade [RESOURCES [RUNS]]` compares `upgrade --dry-run` with the three Helm dry runs that it needs,
 * run concurrently as it does. Reports medians of interleaved runs.
 */
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {startCluster} from '../test/cluster/harness/start.ts';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {chart, majors, openTrial} from '../test/cluster/harness/trial.ts';

const [resources = 30, runs = 5] = process.argv.slice(2).map(Number);
const targetMs = 1000;
const cli = path.join(import.meta.dirname, '../distribution/cli.js');

const time = async (work: () => Promise<unknown>): Promise<number> => {
	const start = performance.now();
	await work();
	return Math.round(performance.now() - start);
};

const median = (numbers: readonly number[]): number =>
	numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)]!;

const programs = await ensureTools(line => {
	process.stderr.write(`${line}\n`);
});
const cluster = await startCluster(programs);
try {
	for (const major of majors) {
		const trial = await openTrial(programs, cluster.kubeconfigs.admin);
		const extra = Array.from({length: Math.max(resources - 3, 1)}, (_, index) => `extra-${index}`);
		const release = ['web', chart('fixable'), `--set=extra={${extra.join(',')}}`, `--namespace=${trial.namespace}`];
		await trial.helm(major, ['install', ...release]);
		const run = execa({
			env: {PATH: process.env['PATH'], HOME: trial.home, KUBECONFIG: trial.kubeconfig},
			extendEnv: false,
		});
		const render = async (): Promise<unknown> =>
			run(trial.program(major), ['upgrade', ...release, '--set=tag=2', '--dry-run=server', '--output=json']);
		const preview = async (): Promise<unknown> =>
			run(process.execPath, [
				cli,
				'upgrade',
				`${trial.namespace}/web`,
				'--set=tag=2',
				'--dry-run',
				`--helm=${trial.program(major)}`,
			]);
		const renders: number[] = [];
		const previews: number[] = [];
		for (let round = 0; round < runs; round++) {
			renders.push(await time(async () => Promise.all([render(), render(), render()])));
			previews.push(await time(preview));
		}

		const overhead = median(previews) - median(renders);
		process.stdout.write(
			`Helm ${major}, ${extra.length + 3} resources: preview ${median(previews)} ms, renders ${median(renders)} ms, ` +
				`overhead ${overhead} ms (${(overhead / targetMs).toFixed(2)}× the target)\n`,
		);
		await trial.end();
	}
} finally {
	await cluster.stop();
}
