/**
 * `npm run bench watch [RUNS]` measures the time from a real container's first crash until `watch` prints its error,
 * and until Helm gives up. The node must share this machine's clock.
 */
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {ensureTools} from '../test/cluster/harness/tools.ts';
import {majors, openTrial, type Major, type Trial} from '../test/cluster/harness/trial.ts';
import {failingDeploys, prepareFailingDeploy} from '../test/node/harness/failing-deploys.ts';
import {openNode} from '../test/node/harness/start.ts';

const [runs = 3] = process.argv.slice(2).map(Number);
const targetSeconds = 5;

/** A container that only stays unready has no crash to measure from. */
const crashingDeploys = Object.keys(failingDeploys).filter(name => name !== 'wait for readiness');
const cli = path.join(import.meta.dirname, '../distribution/cli.js');

/** Kubernetes truncates `finishedAt` to seconds, so the result is up to a second too high. */
const measure = async (trial: Trial, major: Major, name: string): Promise<{watch: number; helm: number}> => {
	const command = await prepareFailingDeploy(trial, major, name, '45s');
	const run = execa({env: {HOME: trial.home, KUBECONFIG: trial.kubeconfig}, extendEnv: false, reject: false});
	const exits = run(programs.kubectl, [
		'get',
		'pods',
		'--watch',
		`--namespace=${trial.namespace}`,
		'-o=jsonpath={..finishedAt}{" "}',
	]);
	let [causeAt, helmAt] = [Infinity, Infinity];
	for await (const text of run(process.execPath, [cli, 'watch', 'web', '--', ...command]).iterable({
		from: 'stderr',
	})) {
		causeAt = text.includes('no such queue') ? Math.min(causeAt, Date.now()) : causeAt;
		helmAt = text.startsWith('Error: ') ? Date.now() : helmAt;
	}

	exits.kill();
	const {stdout} = await exits;
	const crashedAt = Date.parse(/\d\S+/v.exec(stdout)?.[0] ?? '');
	return {watch: (causeAt - crashedAt) / 1000, helm: (helmAt - crashedAt) / 1000};
};

const programs = await ensureTools(text => {
	process.stderr.write(`${text}\n`);
});
const node = await openNode();

const measureInTrial = async (major: Major, name: string): ReturnType<typeof measure> => {
	const trial = await openTrial(programs, node.kubeconfig);
	try {
		return await measure(trial, major, name);
	} finally {
		await trial.end();
	}
};

try {
	for (const major of majors) {
		for (const name of crashingDeploys) {
			const results = [];
			for (let run = 0; run < runs; run++) {
				results.push(await measureInTrial(major, name));
			}

			const verdict = results.every(({watch}) => watch <= targetSeconds) ? 'met' : 'missed';
			const times = results
				.map(({watch, helm}) => `${watch.toFixed(1)} s (Helm ${helm.toFixed(1)} s)`)
				.join(', ');
			process.stdout.write(`Helm ${major}, ${name}: ${times}; target of ${targetSeconds} s ${verdict}\n`);
		}
	}
} finally {
	await node.stop();
}
