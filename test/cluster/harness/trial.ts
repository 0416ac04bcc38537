/** A trial is one test's sandbox: a namespace and a home directory, with Helm 3, Helm 4 and kubectl bound to them. */
import {randomBytes} from 'node:crypto';
import {mkdtempSync} from 'node:fs';
import {rm} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {execa} from 'execa';
import {findClusterFolder, registerClient} from './clients.ts';
import {goGcEnvironment} from './go-gc.ts';
import type {Programs} from './tool-list.ts';

export type Major = 3 | 4;
export const majors: readonly Major[] = [3, 4];

type CommandResult = {readonly exitCode: number | null; readonly stdout: string; readonly stderr: string};

/** A running Helm process. `kill` resolves once it has exited. */
type RunningHelm = {
	readonly kill: (signal: 'SIGKILL' | 'SIGTERM' | 'SIGINT') => Promise<void>;
	readonly ended: Promise<unknown>;
};

type FailedCommand = {readonly command: string; readonly exitCode: number | null; readonly stderr: string};

type RunOptions = {
	readonly mayFail?: boolean;
	readonly input?: string;
	readonly environment?: Readonly<Record<string, string>>;
	/** Overrides the test's namespace. */
	readonly namespace?: string;
};

export type Trial = {
	readonly kubeconfig: string;
	readonly namespace: string;
	readonly home: string;
	/** Returns the path of a Helm binary. */
	readonly program: (major: Major) => string;
	/** Runs Helm. Throws with its output on failure, unless `mayFail` is set. */
	readonly helm: (major: Major, arguments_: readonly string[], options?: RunOptions) => Promise<CommandResult>;
	/** Starts Helm in the background. */
	readonly startHelm: (major: Major, arguments_: readonly string[], options?: RunOptions) => RunningHelm;
	readonly kubectl: (arguments_: readonly string[], options?: RunOptions) => Promise<CommandResult>;
	/** Deletes Helm's API discovery cache. */
	readonly forgetDiscovery: () => Promise<void>;
	/** The Helm commands that failed so far. */
	readonly refusals: () => readonly FailedCommand[];
	/** Registers a cleanup function. They run in reverse order. */
	readonly atEnd: (cleanup: () => Promise<unknown>) => void;
	readonly end: () => Promise<void>;
};

/** Polls a condition. Each check usually starts a process, so polling faster would be expensive. */
export const until = async (
	what: string,
	condition: () => Promise<boolean>,
	seconds = 60,
	intervalMs = 200,
): Promise<void> => {
	const deadline = performance.now() + seconds * 1000;
	while (!(await condition())) {
		if (performance.now() > deadline) {
			throw new Error(`waited ${seconds} s for: ${what}`);
		}

		await new Promise(resolve => {
			setTimeout(resolve, intervalMs);
		});
	}
};

/** Each test gets a separate home directory, because Helm caches API discovery there. */
export const openTrial = async (programs: Programs, kubeconfig: string): Promise<Trial> => {
	const namespace = `trial-${randomBytes(4).toString('hex')}`;
	const home = mkdtempSync(path.join(findClusterFolder(kubeconfig) ?? os.tmpdir(), 'helm-triage-home-'));
	const environment = {...goGcEnvironment, PATH: process.env['PATH'], HOME: home, KUBECONFIG: kubeconfig};
	const program = (major: Major): string => (major === 3 ? programs.helm3 : programs.helm4);

	const runCommand = async (
		file: string,
		arguments_: readonly string[],
		options: RunOptions,
	): Promise<CommandResult> => {
		const child = execa(file, [...arguments_], {
			env: {...environment, ...options.environment},
			extendEnv: false,
			reject: false,
			...(options.input !== undefined && {input: options.input}),
		});
		const unregister = registerClient(kubeconfig, child.pid);
		const result = await child;
		unregister();
		if (result.failed && options.mayFail !== true) {
			throw new Error(`${path.basename(file)} ${arguments_.join(' ')}\n${result.stdout}\n${result.stderr}`);
		}

		return {exitCode: result.exitCode ?? null, stdout: result.stdout, stderr: result.stderr};
	};

	const refusals: FailedCommand[] = [];
	const cleanups: Array<() => Promise<unknown>> = [];

	const trial: Trial = {
		kubeconfig,
		namespace,
		home,
		program,
		async helm(major, arguments_, options = {}) {
			const result = await runCommand(
				program(major),
				[...arguments_, `--namespace=${options.namespace ?? namespace}`],
				options,
			);
			if (result.exitCode !== 0) {
				refusals.push({
					command: [
						'helm',
						...arguments_.map(argument => (path.isAbsolute(argument) ? path.basename(argument) : argument)),
					].join(' '),
					exitCode: result.exitCode,
					stderr: result.stderr,
				});
			}

			return result;
		},
		startHelm(major, arguments_, options) {
			const child = execa(program(major), [...arguments_, `--namespace=${namespace}`], {
				env: {...environment, ...options?.environment},
				extendEnv: false,
				reject: false,
			});
			void child.then(registerClient(kubeconfig, child.pid));
			return {
				async kill(signal) {
					child.nodeChildProcess.kill(signal);
					await child;
				},
				ended: child,
			};
		},
		kubectl: async (arguments_, options = {}) =>
			runCommand(programs.kubectl, [`--namespace=${namespace}`, ...arguments_], options),
		forgetDiscovery: async () => rm(path.join(home, '.kube'), {recursive: true, force: true}),
		refusals: () => refusals,
		atEnd(cleanup) {
			cleanups.push(cleanup);
		},
		async end() {
			for (const cleanup of cleanups.toReversed()) {
				await cleanup();
			}

			await rm(home, {recursive: true, force: true});
			await trial.kubectl(
				['delete', 'namespace', namespace, `${namespace}-copy`, '--ignore-not-found', '--wait=false'],
				{mayFail: true},
			);
		},
	};
	await trial.kubectl(['create', 'namespace', namespace]);
	return trial;
};

/** Returns the path of a fixture chart. */
export const chart = (name: string): string => path.join(import.meta.dirname, '../../../fixtures/charts', name);

/** Runs `kubectl apply`. */
export const apply = async (trial: Trial, ...objects: unknown[]): Promise<void> => {
	await trial.kubectl(['apply', '-f', '-'], {input: objects.map(object => JSON.stringify(object)).join('\n---\n')});
};

/** Returns a record's status label, or an empty string if the record does not exist. */
export const recordStatus = async (trial: Trial, release: string, revision: number): Promise<string> => {
	const {stdout} = await trial.kubectl([
		'get',
		'secret',
		`sh.helm.release.v1.${release}.v${revision}`,
		'--ignore-not-found',
		'-o',
		'jsonpath={.metadata.labels.status}',
	]);
	return stdout;
};
