import {Buffer} from 'node:buffer';
import {mkdir, mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type {Writable} from 'node:stream';
import pLimit from 'p-limit';
import type {ChartFiles, HelmInputs} from './types.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {chartPlaceholder, valuesPlaceholder} from './command.ts';
import {describeFileError} from '../shared/files.ts';
import {printYaml} from '../shared/print-yaml.ts';
import {startCleaner} from './private-kubeconfig.ts';

/** A private temporary directory for a chart and its values, which may contain secrets. */
export type Workspace = {
	readonly directory: string;
	readonly chart: string;
	readonly values: string;
	/** The directory is removed once every process that has this pipe open is gone, even if it was killed. */
	readonly lease: Writable | null;
	readonly remove: () => Promise<void>;
};

/** Chart file names are untrusted: anyone who can write the release record controls them. */
export const isSafeFileName = (name: string): boolean =>
	!/[\p{Control}\\]/u.test(name) && name.split('/').every(segment => segment !== '' && segment !== '..');

const maxConcurrentWrites = 32;

/** Creates the folders first, so that no write can recreate one after a failure has removed the workspace. */
const writeChart = async (directory: string, chart: ChartFiles): Promise<void> => {
	for (const folder of new Set(Object.keys(chart).map(name => path.dirname(name)))) {
		await mkdir(path.join(directory, folder), {recursive: true, mode: 0o700});
	}

	await pLimit(maxConcurrentWrites).map(Object.entries(chart), async ([name, data]) =>
		writeFile(path.join(directory, name), Buffer.from(data, 'base64'), {mode: 0o600}),
	);
};

export const createWorkspace = async ({chart = {}, values = {}}: Partial<HelmInputs>): Promise<Result<Workspace>> => {
	const unsafe = Object.keys(chart).find(name => !isSafeFileName(name));
	if (unsafe !== undefined) {
		return fail(
			'usage',
			`The chart has an unsafe file name: ${JSON.stringify(unsafe)}.`,
			'Pass a chart that you trust with --chart.',
		);
	}

	let workspace: Workspace | undefined;
	try {
		const directory = await mkdtemp(path.join(os.tmpdir(), 'helm-triage-'));
		const lease = startCleaner(directory);
		workspace = {
			directory,
			chart: path.join(directory, 'chart'),
			values: path.join(directory, 'values.yaml'),
			lease,
			async remove() {
				await rm(directory, {recursive: true, force: true, maxRetries: 3});
				lease?.destroy();
			},
		};
		await writeFile(workspace.values, printYaml(values), {mode: 0o600});
		await writeChart(workspace.chart, chart);
		return ok(workspace);
	} catch (error) {
		await workspace?.remove();
		return fail(
			'state-unwritable',
			`Cannot write temporary files in ${os.tmpdir()}: ${describeFileError(error)}.`,
			'Set TMPDIR to a writable directory. Helm was not started.',
		);
	}
};

export const withWorkspace = async <T>(
	inputs: Partial<HelmInputs>,
	work: (workspace: Workspace) => Promise<Result<T>>,
): Promise<Result<T>> => {
	const workspace = await createWorkspace(inputs);
	if (!workspace.ok) {
		return workspace;
	}

	try {
		return await work(workspace.value);
	} finally {
		await workspace.value.remove();
	}
};

export const replacePlaceholders = (arguments_: readonly string[], {chart, values}: Workspace): readonly string[] =>
	arguments_.map(argument =>
		argument === chartPlaceholder ? chart : argument === valuesPlaceholder ? `--values=${values}` : argument,
	);
