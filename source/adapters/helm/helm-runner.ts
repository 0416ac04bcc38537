import {rm} from 'node:fs/promises';
import {execa} from 'execa';
import type {HelmFound} from '../../core/helm/found.ts';
import {fileErrorWords} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {HelmExit, HelmKubeconfig, HelmRunner} from '../../ports/helm-runner.ts';
import {followLines} from './follow.ts';
import {interrupt, patience} from './interrupt.ts';
import {locateHelm, type Located} from './locate.ts';
import {nameForWriter, openOutput, replaceByRedacted, runningOutputs, sweepOutputs, type OutputFile} from './output-file.ts';
import {sweepKubeconfigs, withKubeconfig, writePrivateKubeconfig} from './private-kubeconfig.ts';
import {isSupported, parseVersion} from './version.ts';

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
	readonly patience?: number;
};

const longestTail = 64 * 1024;
const versionTimeout = 10_000;

/** Disables color and plugins. A broken plugin makes every Helm 4 command fail. */
const environmentOf = (base: Readonly<Record<string, string>>): Record<string, string> => ({...base, HELM_NO_PLUGINS: '1', NO_COLOR: '1'});

type Answer = {readonly timedOut: boolean; readonly exitCode?: number | undefined; readonly code?: string | undefined};

const whyNoVersion = ({timedOut, exitCode, code}: Answer): string => {
	if (timedOut) {
		return `did not respond within ${versionTimeout / 1000} s`;
	}

	if (exitCode === undefined) {
		return `could not be started (${code ?? 'unknown error'})`;
	}

	return exitCode === 0 ? 'printed no version' : `exited with code ${exitCode}`;
};

/** Unsets HELM_DRIVER, because an unknown driver breaks even `helm version` (verified on 3.22.0 and 4.3.1). */
const askVersion = async ({file, shown}: Located, options: HelmRunnerOptions, signal: AbortSignal): Promise<Result<HelmFound>> => {
	const {HELM_DRIVER: _, ...environment} = environmentOf(options.helmEnvironment);
	const answer = await execa(file, ['version', '--template', '{{.Version}}'], {
		env: environment,
		extendEnv: false,
		stdin: 'ignore',
		reject: false,
		timeout: versionTimeout,
		cancelSignal: signal,
		killDescendants: true,
		maxBuffer: 64 * 1024,
	});
	if (answer.isCanceled) {
		return fail('interrupted', 'Interrupted while checking the Helm version.');
	}

	const version = answer.failed ? null : parseVersion(answer.stdout);
	return version === null ? fail('helm-unsupported', `Cannot determine the Helm version: ${shown} ${whyNoVersion(answer)}.`, 'Use --helm PATH to select Helm 3.14 or newer, or Helm 4.') : ok({path: shown, ...version, supported: isSupported(version)});
};

/** Helm is never started without an output file. Errors: `state-unwritable`. */
const open = async (folder: string): Promise<Result<OutputFile>> => {
	try {
		return ok(await openOutput(folder));
	} catch (error) {
		return fail('state-unwritable', `Cannot create a file for Helm's output in ${folder}: ${fileErrorWords(error)}.`, 'Set XDG_STATE_HOME to a writable directory. Helm was not started.');
	}
};

async function * runHelm({file, shown}: Located, arguments_: readonly string[], options: HelmRunnerOptions, signal: AbortSignal): AsyncGenerator<string, Result<HelmExit>, void> {
	const connection = await options.kubeconfig(signal);
	if (!connection.ok) {
		return connection;
	}

	const output = await open(options.outputFolder);
	if (!output.ok) {
		return output;
	}

	const {handle} = output.value;
	const written = await writePrivateKubeconfig(output.value.file, connection.value);
	if (!written.ok) {
		await handle.close();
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
		stdio: ['ignore', descriptor, descriptor, kubeconfig.lease ?? 'ignore'],
		buffer: false,
		env: {...environmentOf(options.helmEnvironment), KUBECONFIG: kubeconfig.file},
		extendEnv: false,
		reject: false,
	});
	let ended = false;
	let calmDown: (() => void) | null = null;
	const stop = (): void => {
		calmDown ??= child.pid === undefined ? null : interrupt(child.pid, options.patience ?? patience);
	};

	try {
		const settled = (async () => {
			const result = await child;
			ended = true;
			return result;
		})();
		const raw = child.pid === undefined ? output.value.file : await nameForWriter(output.value.file, child.pid);
		signal.addEventListener('abort', stop);
		if (signal.aborted) {
			stop();
		}

		let tail = '';
		for await (const line of followLines(handle, () => ended)) {
			tail = `${tail}${line}\n`.slice(-longestTail);
			yield line;
		}

		const result = await settled;
		await kubeconfig.remove();
		if (result.exitCode === undefined && result.signal === undefined) {
			await replaceByRedacted(raw, options.redact);
			return fail('helm-missing', `${shown} could not be started: ${result.code ?? 'unknown error'}.`, 'Use --helm PATH to select another Helm binary.');
		}

		return ok({
			exitCode: result.exitCode ?? null,
			signal: result.signal ?? null,
			output: tail,
			outputFile: await replaceByRedacted(raw, options.redact),
		});
	} finally {
		(calmDown as (() => void) | null)?.();
		signal.removeEventListener('abort', stop);
		// Helm keeps running if the caller stops reading. Only the abort signal interrupts it.
		child.nodeChildProcess.unref();
		kubeconfig.lease?.destroy();
		await handle.close();
	}
}

/**
 * Runs the local Helm binary.
 * Helm runs detached and writes directly to a file with mode 0600, so it survives a lost terminal or a crash of this
 * process. The file is redacted when Helm exits, or at the next start at the latest.
 */
export const createHelmRunner = (options: HelmRunnerOptions): HelmRunner => {
	let found: Result<HelmFound> | null = null;
	return {
		async find(signal) {
			if (found?.ok) {
				return found;
			}

			await sweepOutputs(options.outputFolder, options.redact).catch(() => undefined);
			await sweepKubeconfigs(options.outputFolder).catch(() => undefined);
			const located = locateHelm(options.helm, options.environment);
			found = located.ok ? await askVersion(located.value, options, signal) : located;
			return found;
		},
		running: async () => runningOutputs(options.outputFolder),
		async * run(arguments_, signal) {
			const located = locateHelm(options.helm, options.environment);
			return located.ok ? (yield * runHelm(located.value, arguments_, options, signal)) : located;
		},
	};
};
