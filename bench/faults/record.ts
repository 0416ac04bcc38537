/** Records the runs of a seed that are still missing, several namespaces at a time. */
import {copyFile, mkdir, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import pLimit from 'p-limit';
import {clientTools, ensureTools} from '../../test/cluster/harness/tools.ts';
import {openTrial} from '../../test/cluster/harness/trial.ts';
import {openApi} from '../../test/node/harness/api.ts';
import {openNode} from '../../test/node/harness/start.ts';
import {applications as ownApplications, type Application} from './applications.ts';
import {startJudge} from './judge.ts';
import {preparePublicCharts} from './public-charts.ts';
import {getRunFile, readRuns, type Run} from './runs.ts';
import {followRecommendation, install, mutate, type Context} from './trial.ts';

type RecordOptions = {
	readonly seed: string;
	/** The project's cache, which has the public charts and the node's images. */
	readonly cache: string;
	readonly folder: string;
	readonly count: number;
	/** In how many broken runs the recommended command is run. */
	readonly recoveries: number;
	readonly parallel: number;
};

const log = (line: string): void => {
	process.stderr.write(`${line}\n`);
};

async function recordMissing(
	shared: Pick<Context, 'api' | 'judge' | 'tools'>,
	kubeconfig: string,
	applications: readonly Application[],
	{seed, folder, count, recoveries, parallel}: RecordOptions,
): Promise<void> {
	const recorded = readRuns(folder);
	let recoveriesLeft = recoveries - recorded.filter(({recovery}) => typeof recovery?.command === 'string').length;
	let done = recorded.length;

	const recordRun = async (index: number, runFolder: string): Promise<void> => {
		const trial = await openTrial(shared.tools, kubeconfig);
		const context = {...shared, trial, application: applications[index % applications.length]!};
		try {
			await install(context);
			let run: Run = await mutate(context, `${seed} ${index}`, runFolder);
			if (run.judgement.state !== 'working' && recoveriesLeft > 0) {
				recoveriesLeft--;
				run = {...run, recovery: await followRecommendation(context)};
				recoveriesLeft += Number(run.recovery?.command === null);
			}

			await writeFile(getRunFile(runFolder), `${JSON.stringify(run, null, '\t')}\n`);
			log(`Recorded ${++done} of ${count} runs`);
		} catch (error) {
			log(`Run ${index} was not recorded, and is repeated next time: ${String(error)}`);
		} finally {
			await trial.end();
		}
	};

	await pLimit(parallel).map(Array.from({length: count}).keys(), async index => {
		const runFolder = path.join(folder, String(index).padStart(3, '0'));
		if (!recorded.some(run => run.folder === runFolder)) {
			await recordRun(index, runFolder);
		}
	});
}

export async function recordSeed(options: RecordOptions): Promise<void> {
	await mkdir(options.folder, {recursive: true});
	await copyFile(
		path.join(import.meta.dirname, '../../fixtures/discovery.json'),
		path.join(options.folder, '../discovery.json'),
	);
	const tools = await ensureTools(log, clientTools);
	const applications = [...ownApplications, ...(await preparePublicCharts(options.cache, tools.helm4))];
	const node = await openNode();
	const api = await openApi(node.kubeconfig);
	const trial = await openTrial(tools, node.kubeconfig);
	try {
		await recordMissing({api, tools, judge: await startJudge(api, trial)}, node.kubeconfig, applications, options);
	} finally {
		await trial.end();
		await node.stop();
	}
}
