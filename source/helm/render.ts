/** Helm commands that do not change the cluster. Their output stays in memory. */
import {readdir, readFile, stat} from 'node:fs/promises';
import path from 'node:path';
import {execa} from 'execa';
import {fail, ok, type AppErrorCode, type Result} from '../shared/result.ts';
import type {ChartFiles, ChartRequest, HelmKubeconfig, RenderRequest, TemplateRequest} from './types.ts';
import {describeFileError} from '../shared/files.ts';
import {locateHelm} from './binary.ts';
import {withKubeconfig, writePrivateKubeconfig} from './private-kubeconfig.ts';
import {withWorkspace} from './workspace.ts';

export type LocalHelm = {
	/** The value of `--helm`. */
	readonly helm: string | null;
	readonly environment: Readonly<Record<string, string | undefined>>;
	/** Defaults to `environment`. */
	readonly helmEnvironment?: Readonly<Record<string, string>>;
};

const classifyHelmError = (message: string): AppErrorCode => {
	if (/cluster unreachable/iu.test(message)) {
		return 'unreachable';
	}

	return message.includes(' is forbidden: User ') ? 'forbidden' : 'usage';
};

export const captureHelm = async (
	{helm, environment, helmEnvironment}: LocalHelm,
	arguments_: readonly string[],
	signal: AbortSignal,
): Promise<Result<string>> => {
	const binary = locateHelm(helm, environment);
	if (!binary.ok) {
		return binary;
	}

	const result = await execa(binary.value.file, arguments_, {
		env: {...(helmEnvironment ?? environment), HELM_NO_PLUGINS: '1', HELM_DEBUG: 'false', NO_COLOR: '1'},
		extendEnv: false,
		stdin: 'ignore',
		reject: false,
		cancelSignal: signal,
		// Helm catches SIGTERM and finishes the render first.
		killSignal: arguments_[0] === 'template' ? 'SIGKILL' : 'SIGTERM',
	});
	if (result.isCanceled) {
		return fail('interrupted', 'Interrupted. Nothing was changed.');
	}

	if (!result.failed) {
		return ok(result.stdout);
	}

	const message =
		/^Error: (?:(?:UPGRADE|INSTALLATION) FAILED: )?(?<text>.+)/msu.exec(result.stderr)?.groups?.['text'] ??
		`${result.stderr} (exit status ${result.exitCode ?? result.signal ?? result.code})`;
	const helmError = message.trim();
	return {
		ok: false,
		problem: {code: classifyHelmError(helmError), message: `Helm failed: ${helmError}`, hint: null, helmError},
	};
};

/** Runs `helm template` on a chart's path or files, without a cluster. */
export const templateChart = async (
	helm: LocalHelm,
	{chart, release, namespace, flags, values}: Omit<TemplateRequest, 'chart'> & {readonly chart: string | ChartFiles},
	signal: AbortSignal,
): Promise<Result<string>> =>
	withWorkspace(typeof chart === 'string' ? {values} : {chart, values}, async workspace => {
		const options = [`--namespace=${namespace}`, `--values=${workspace.values}`, ...flags];
		const location = typeof chart === 'string' ? path.resolve(chart) : workspace.chart;
		return captureHelm(helm, ['template', ...options, '--', release, location], signal);
	});

export const renderRelease = async (
	helm: LocalHelm,
	connection: HelmKubeconfig,
	request: RenderRequest,
	signal: AbortSignal,
): Promise<Result<string>> =>
	withWorkspace(request, async ({directory, chart, values}) => {
		const kubeconfig = await writePrivateKubeconfig(path.join(directory, 'helm-'), connection);
		if (!kubeconfig.ok) {
			return kubeconfig;
		}

		const {operation, release, namespace, flags} = request;
		const command = [
			operation,
			`--namespace=${namespace}`,
			`--values=${values}`,
			...flags,
			'--dry-run=server',
			'--output=json',
			'--',
			release,
			chart,
		];
		try {
			return await captureHelm(helm, withKubeconfig(command, kubeconfig.value.file), signal);
		} finally {
			await kubeconfig.value.remove();
			kubeconfig.value.lease?.destroy();
		}
	});

const readChartArchive = async (file: string): Promise<Result<Uint8Array>> => {
	try {
		return ok(await readFile(file));
	} catch (error) {
		return fail('input-unreadable', `Cannot read the chart ${file}: ${describeFileError(error)}.`);
	}
};

/** Matches `oci://host:5000/web:1.2.3` and `oci://host/web@sha256:…`, but not a port alone. */
const pinnedReferencePattern = /^oci:\/\/[^/]+\/.+:[^/]+$/u;

/** A directory goes through `helm package`, so that Helm applies `.helmignore` and checks the dependencies. */
export const fetchChart = async (
	helm: LocalHelm,
	{source, version, dependencyUpdate}: ChartRequest,
	signal: AbortSignal,
): Promise<Result<Uint8Array>> =>
	withWorkspace(typeof source === 'string' ? {} : {chart: source}, async ({directory, chart}) => {
		const location = typeof source === 'string' ? source : chart;
		const local = await stat(location).catch(() => null);
		if (local?.isFile() === true) {
			return readChartArchive(location);
		}

		const isPinned = pinnedReferencePattern.test(location);
		const isExact = isPinned || version !== null;
		if (local === null && (!isExact || location.startsWith('.') || path.isAbsolute(location))) {
			return fail(
				'usage',
				`There is no chart at ${location}.`,
				'Check the path. REPO/NAME needs an exact --version, and oci://… needs that, a tag or a digest.',
			);
		}

		const command =
			local === null
				? ['pull', ...(isPinned ? [] : [`--version=${version}`])]
				: ['package', ...(dependencyUpdate ? ['--dependency-update'] : [])];
		const fetched = await captureHelm(helm, [...command, `--destination=${directory}`, '--', location], signal);
		if (!fetched.ok) {
			const {code, message} = fetched.problem;
			return fail(
				code,
				message,
				message.includes('missing in charts/')
					? 'Add --dependency-update to fetch the dependencies.'
					: 'Check the chart, its version and your access to its repositories.',
			);
		}

		const names = await readdir(directory);
		return readChartArchive(
			path.join(directory, names.find(name => name !== 'values.yaml' && name !== 'chart') ?? 'chart.tgz'),
		);
	});
