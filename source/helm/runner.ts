import {rm} from 'node:fs/promises';
import process from 'node:process';
import {execa, type Result as ExecaResult} from 'execa';
import {describeFileError} from '../shared/files.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {isSupportedHelmVersion, locateHelm, parseHelmVersion, type HelmLocation} from './binary.ts';
import {findCharts} from './find-charts.ts';
import {
	followLines,
	listRunningHelmProcesses,
	openOutput,
	redactOrphanedOutputs,
	redactOutputFile,
	renameWithPid,
	type OutputFile,
} from './output.ts';
import {sweepKubeconfigs, withKubeconfig, writePrivateKubeconfig} from './private-kubeconfig.ts';
import type {HelmBinary, HelmExit, HelmKubeconfig, HelmRunner} from './types.ts';
import {createWorkspace, replacePlaceholders, type Workspace} from './workspace.ts';
import {captureHelm, fetchChart, renderRelease, templateChart} from './render.ts';

const signalGracePeriodMs = 10_000;

/** Signals a process group, ignoring one that has already exited. */
const signalGroup = (pid: number, signal: NodeJS.Signals): void => {
	try {
		// Windows has no process groups, and any signal terminates the process at once.
		process.kill(process.platform === 'win32' ? pid : -pid, signal);
	} catch {
		// The process has already exited.
	}
};

/**
 * Sends SIGINT to a detached process, then SIGTERM and SIGKILL after one grace period each.
 * Returns a function that cancels the remaining signals. Call it when the process exits.
 */
const interruptProcess = (pid: number, gracePeriodMs = signalGracePeriodMs): (() => void) => {
	const timers = [
		setTimeout(signalGroup, gracePeriodMs, pid, 'SIGTERM'),
		setTimeout(signalGroup, 2 * gracePeriodMs, pid, 'SIGKILL'),
	];
	signalGroup(pid, 'SIGINT');
	return () => {
		for (const timer of timers) {
			clearTimeout(timer);
		}
	};
};

export type HelmRunnerOptions = {
	/** The value of `--helm`. */
	readonly helm: string | null;
	/** This process's environment, used for PATH and, when running as a plugin, HELM_BIN. */
	readonly environment: Readonly<Record<string, string | undefined>>;
	/** Helm's complete environment, without the variables that select a cluster. */
	readonly helmEnvironment: Readonly<Record<string, string>>;
	/** Returns the session's connection, so that Helm writes to the cluster that was read. */
	readonly kubeconfig: (signal: AbortSignal) => Promise<Result<HelmKubeconfig>>;
	/** The directory for Helm's output, with one file per run. */
	readonly outputFolder: string;
	/** Redacts secrets from the output after Helm exits. */
	readonly redact: (text: string) => string;
	/** The grace period in milliseconds before an interrupt escalates to the next signal. */
	readonly signalGracePeriodMs?: number;
};

const maxOutputTailLength = 64 * 1024;
const versionTimeoutMs = 10_000;

/** Disables color and plugins. A broken plugin makes every Helm 4 command fail. */
const buildRunEnvironment = (base: Readonly<Record<string, string>>): Record<string, string> => ({
	...base,
	HELM_NO_PLUGINS: '1',
	NO_COLOR: '1',
});

const describeVersionFailure = ({
	timedOut,
	exitCode,
	code,
}: Pick<ExecaResult, 'timedOut' | 'exitCode' | 'code'>): string => {
	if (timedOut) {
		return `did not respond within ${versionTimeoutMs / 1000} s`;
	}

	if (exitCode === undefined) {
		return `could not be started (${code ?? 'unknown error'})`;
	}

	return exitCode === 0 ? 'printed no version' : `exited with code ${exitCode}`;
};

/** Unsets HELM_DRIVER, because an unknown driver breaks even `helm version` (verified on 3.22.0 and 4.3.1). */
const detectHelmVersion = async (
	{file, shown: displayName}: HelmLocation,
	options: HelmRunnerOptions,
	signal: AbortSignal,
): Promise<Result<HelmBinary>> => {
	const {HELM_DRIVER: _, ...environment} = buildRunEnvironment(options.helmEnvironment);
	const result = await execa(file, ['version', '--template', '{{.Version}}'], {
		env: environment,
		extendEnv: false,
		stdin: 'ignore',
		reject: false,
		timeout: versionTimeoutMs,
		cancelSignal: signal,
		killDescendants: true,
		maxBuffer: 64 * 1024,
	});
	if (result.isCanceled) {
		return fail('interrupted', 'Interrupted while checking the Helm version.');
	}

	const version = result.failed ? null : parseHelmVersion(result.stdout);
	return version === null
		? fail(
				'helm-unsupported',
				`Cannot determine the Helm version: ${displayName} ${describeVersionFailure(result)}.`,
				'Use --helm PATH to select Helm 3.14 or newer, or Helm 4.',
			)
		: ok({path: displayName, ...version, supported: isSupportedHelmVersion(version)});
};

/** Helm is never started without an output file. Errors: `state-unwritable`. */
const tryOpenOutput = async (folder: string): Promise<Result<OutputFile>> => {
	try {
		return ok(await openOutput(folder));
	} catch (error) {
		return fail(
			'state-unwritable',
			`Cannot create a file for Helm's output in ${folder}: ${describeFileError(error)}.`,
			'Set XDG_STATE_HOME to a writable directory. Helm was not started.',
		);
	}
};

async function* runHelm(
	{file, shown: displayName}: HelmLocation,
	arguments_: readonly string[],
	options: HelmRunnerOptions & {readonly workspace?: Workspace},
	signal: AbortSignal,
): AsyncGenerator<string, Result<HelmExit>, void> {
	const connection = await options.kubeconfig(signal);
	if (!connection.ok) {
		return connection;
	}

	const output = await tryOpenOutput(options.outputFolder);
	if (!output.ok) {
		return output;
	}

	const {handle, close} = output.value;
	const written = await writePrivateKubeconfig(output.value.file, connection.value);
	if (!written.ok) {
		await close();
		await rm(output.value.file, {force: true});
		return written;
	}

	const kubeconfig = written.value;
	// Helm writes directly to the file, because a pipe would kill it when this process exits. The cast is needed
	// because execa's types only allow descriptors up to 9.
	const descriptor = handle.fd as 3;
	const child = execa(file, withKubeconfig(arguments_, kubeconfig.file), {
		detached: true,
		cleanup: false,
		stdio: ['ignore', descriptor, descriptor, kubeconfig.lease ?? 'ignore', options.workspace?.lease ?? 'ignore'],
		buffer: false,
		env: {...buildRunEnvironment(options.helmEnvironment), KUBECONFIG: kubeconfig.file},
		extendEnv: false,
		reject: false,
	});
	let hasExited = false;
	let cancelEscalation: (() => void) | null = null;
	const onAbort = (): void => {
		cancelEscalation ??= child.pid === undefined ? null : interruptProcess(child.pid, options.signalGracePeriodMs);
	};

	try {
		const settled = (async () => {
			const result = await child;
			hasExited = true;
			return result;
		})();
		const rawFile = child.pid === undefined ? output.value.file : await renameWithPid(output.value.file, child.pid);
		signal.addEventListener('abort', onAbort);
		if (signal.aborted) {
			onAbort();
		}

		let tail = '';
		for await (const line of followLines(handle, () => hasExited)) {
			tail = `${tail}${line}\n`.slice(-maxOutputTailLength);
			yield line;
		}

		const result = await settled;
		await kubeconfig.remove();
		if (result.exitCode === undefined && result.signal === undefined) {
			await redactOutputFile(rawFile, options.redact);
			return fail(
				'helm-missing',
				`${displayName} could not be started: ${result.code ?? 'unknown error'}.`,
				'Use --helm PATH to select another Helm binary.',
			);
		}

		return ok({
			exitCode: result.exitCode ?? null,
			signal: result.signal ?? null,
			output: tail,
			outputFile: await redactOutputFile(rawFile, options.redact),
		});
	} finally {
		(cancelEscalation as (() => void) | null)?.();
		signal.removeEventListener('abort', onAbort);
		// Helm keeps running if the caller stops reading. Only the abort signal interrupts it.
		child.nodeChildProcess.unref();
		kubeconfig.lease?.destroy();
		await close();
	}
}

/**
 * Runs the local Helm binary.
 * Helm runs detached and writes directly to a file with mode 0600, so it survives a lost terminal or a crash of this
 * process. The file is redacted when Helm exits, or at the next start at the latest.
 */
export const createHelmRunner = (options: HelmRunnerOptions): HelmRunner => {
	let detected: Result<HelmBinary> | null = null;
	return {
		async find(signal) {
			if (detected?.ok) {
				return detected;
			}

			await redactOrphanedOutputs(options.outputFolder, options.redact).catch(() => undefined);
			await sweepKubeconfigs(options.outputFolder).catch(() => undefined);
			const binary = locateHelm(options.helm, options.environment);
			detected = binary.ok ? await detectHelmVersion(binary.value, options, signal) : binary;
			return detected;
		},
		running: async () => listRunningHelmProcesses(options.outputFolder),
		async *run(arguments_, signal, inputs) {
			const binary = locateHelm(options.helm, options.environment);
			if (!binary.ok || inputs === undefined) {
				return binary.ok ? yield* runHelm(binary.value, arguments_, options, signal) : binary;
			}

			const created = await createWorkspace(inputs);
			if (!created.ok) {
				return created;
			}

			const workspace = created.value;
			try {
				const exit = yield* runHelm(
					binary.value,
					replacePlaceholders(arguments_, workspace),
					{...options, workspace},
					signal,
				);
				await workspace.remove();
				return exit;
			} finally {
				// If the caller stopped reading, Helm still needs the files.
				workspace.lease?.destroy();
			}
		},
		async render(request, signal) {
			const connection = await options.kubeconfig(signal);
			return connection.ok ? renderRelease(options, connection.value, request, signal) : connection;
		},
		async help(subcommand, signal) {
			const text = await captureHelm(options, [subcommand, '--help'], signal);
			return text.ok ? text.value : '';
		},
		template: async (request, signal) => templateChart(options, request, signal),
		findCharts: async (query, signal) => findCharts(options, query, signal),
		fetchChart: async (request, signal) => fetchChart(options, request, signal),
	};
};
