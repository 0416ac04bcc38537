/** Runs every upgrade as a real container. */
import process from 'node:process';
import {isPodReady, listAt, objectAt} from '../../source/kubernetes/fields.ts';
import {mapConcurrently} from '../../source/shared/concurrency.ts';
import type {ApiObject} from '../../source/shared/json.ts';
import {clientTools, ensureTools} from '../../test/cluster/harness/tools.ts';
import {apply, openTrial, type Trial} from '../../test/cluster/harness/trial.ts';
import {eventually, workload} from '../../test/node/harness/applications.ts';
import {openNode} from '../../test/node/harness/start.ts';
import {redis} from '../../test/node/incidents/programs.ts';
import {resource} from '../../test/support/builders/manifests.ts';
import {commonHarmlessChanges, render} from './changes.ts';
import {programs} from './programs.ts';
import {listUpgrades, type Recording, type Run, type Upgrade} from './upgrades.ts';

const maxConcurrentPods = 4;

/** Returns null if the container becomes ready. */
async function runPod(trial: Trial, {name, program, changes}: Omit<Upgrade, 'fault'>): Promise<Run | null> {
	const {config, spec} = render(name, program, changes);
	await apply(trial, config, resource('v1', 'Pod', name, {spec: {...spec, restartPolicy: 'Never'}}));
	let terminated: ApiObject = {};
	let readySamples = 0;
	await eventually(`pod ${name} to exit or stay ready`, async () => {
		const {stdout} = await trial.kubectl(['get', 'pod', name, '-o=json']);
		const pod = JSON.parse(stdout) as ApiObject;
		terminated = objectAt(listAt(pod, 'status.containerStatuses')[0], 'state.terminated');
		readySamples += Number(isPodReady(pod));
		return 'exitCode' in terminated || readySamples === 3;
	});
	const {stdout} = await trial.kubectl(['logs', name]);
	await trial.kubectl(['delete', 'pod', name, '--wait=false']);
	return 'exitCode' in terminated
		? {exitCode: Number(terminated['exitCode']), reason: String(terminated['reason']), log: stdout.split('\n')}
		: null;
}

async function runAll(trial: Trial, seed: string): Promise<Recording> {
	await apply(trial, ...workload('cache', redis(6379, '--requirepass', programs['python']!.env!['CACHE_PASSWORD']!)));
	await trial.kubectl(['rollout', 'status', 'deployment/cache']);
	const controls = Object.entries(programs).map(([name, program]) => ({
		name,
		program,
		changes: [...commonHarmlessChanges, ...program.harmless],
	}));
	const pods = [...controls, ...listUpgrades(seed)];
	const runs: Record<string, Run> = {};
	const runAndStore = async (pod: Omit<Upgrade, 'fault'>): Promise<void> => {
		const run = await runPod(trial, pod);
		if (run !== null) {
			runs[pod.name] = run;
		}
	};

	for await (const {done} of mapConcurrently(
		pods,
		{limit: maxConcurrentPods, what: 'pods'},
		runAndStore,
		() => false,
	)) {
		process.stderr.write(`\r${done}/${pods.length} pods`);
	}

	const mislabelled = pods.filter(pod => 'fault' in pod !== pod.name in runs);
	if (mislabelled.length > 0) {
		const details = mislabelled.map(({name}) => `${name}: ${runs[name]?.log.join('\n') ?? 'became ready'}`);
		throw new Error(`A harmless change failed, or a fault did not:\n${details.join('\n')}`);
	}

	return {seed, runs};
}

export async function recordRuns(seed: string): Promise<Recording> {
	const tools = await ensureTools(line => {
		process.stderr.write(`${line}\n`);
	}, clientTools);
	const node = await openNode();
	const trial = await openTrial(tools, node.kubeconfig);
	try {
		return await runAll(trial, seed);
	} finally {
		await trial.end();
		await node.stop();
	}
}
