import type {Socket} from 'node:net';
import process from 'node:process';
import {setImmediate as nextTurn, setTimeout as delay} from 'node:timers/promises';
import type {Environment} from '../../shared/directories.ts';
import {describeFileError} from '../../shared/files.ts';
import {fail, type Result} from '../../shared/result.ts';
import type {ClusterAccess} from '../kubeconfig/access.ts';
import {readPem} from '../kubeconfig/load.ts';
import type {ExecPlugin} from '../kubeconfig/parse.ts';
import {parseExecCredential, type Credential} from './exec-credential.ts';

/** How a credential plugin's process ended. `stderr` is empty when it went straight to the terminal. */
type PluginRunResult =
	| {
			readonly end: 'exited';
			readonly code: number | null;
			readonly signal: string | null;
			readonly stdout: string;
			readonly stderr: string;
	  }
	| {readonly end: 'not-started'; readonly error: unknown}
	| {readonly end: 'too-much-output'}
	| {readonly end: 'aborted'};

/** What a credential plugin may use to talk to the user. */
export type PluginTerminal = {
	readonly stdinIsTerminal: boolean;
	/** `inherit` shares our stderr. A function receives the text as it comes, and errors quote it as well. */
	readonly stderr: 'inherit' | ((text: string) => void);
};

type PluginRunOptions = {
	readonly command: string;
	readonly args: readonly string[];
	readonly environment: Environment;
	readonly interactive: boolean;
	readonly terminal: PluginTerminal;
	readonly signal: AbortSignal;
};

const maxStdoutLength = 4 * 1024 * 1024;
const maxStderrLength = 64 * 1024;
const killGracePeriodMs = 1000;

/** How long output is still read after the plugin exits, when a background child keeps the pipes open. */
const outputDrainMs = 100;

/**
 * Runs a credential plugin in our process group, so that it can open the terminal. There is no time limit: it may be
 * waiting for the user.
 */
const runCredentialPlugin = async ({
	command,
	args,
	environment,
	interactive,
	terminal,
	signal,
}: PluginRunOptions): Promise<PluginRunResult> => {
	const {execa} = await import('execa');
	if (signal.aborted) {
		return {end: 'aborted'};
	}

	const subprocess = execa(command, args, {
		env: environment,
		extendEnv: false,
		stdin: interactive ? 'inherit' : 'ignore',
		stderr: terminal.stderr === 'inherit' ? 'inherit' : 'pipe',
		buffer: false,
		reject: false,
		forceKillAfterDelay: killGracePeriodMs,
	});
	const child = subprocess.nodeChildProcess;
	if (child.pid === undefined) {
		const {cause} = await subprocess;
		return {end: 'not-started', error: cause};
	}

	const outcome = Promise.withResolvers<PluginRunResult>();
	let stdout = '';
	let stderr = '';
	const abort = (): void => {
		outcome.resolve({end: 'aborted'});
	};

	const onStderr = (text: string): void => {
		stderr = (stderr + text).slice(-maxStderrLength);
		if (terminal.stderr !== 'inherit') {
			terminal.stderr(text);
		}
	};

	child.stderr?.setEncoding('utf8').on('data', onStderr);
	child.stdout?.setEncoding('utf8').on('data', (text: string) => {
		stdout += text;
		if (stdout.length > maxStdoutLength) {
			child.stdout?.destroy();
			outcome.resolve({end: 'too-much-output'});
		}
	});
	const onExit = async (code: number | null, exitSignal: NodeJS.Signals | null): Promise<void> => {
		await Promise.race([subprocess, delay(outputDrainMs, undefined, {ref: false})]);
		await nextTurn();
		outcome.resolve(
			exitSignal === 'SIGINT' ? {end: 'aborted'} : {end: 'exited', code, signal: exitSignal, stdout, stderr},
		);
	};

	child.once('exit', (code, exitSignal) => {
		void onExit(code, exitSignal);
	});
	signal.addEventListener('abort', abort);
	// Ctrl-C at a prompt cancels the login, not the whole UI.
	process.once('SIGINT', abort);
	try {
		return await outcome.promise;
	} finally {
		signal.removeEventListener('abort', abort);
		process.off('SIGINT', abort);
		subprocess.kill();
		child.stderr?.off('data', onStderr);
		// Closing the pipes would kill a background child, such as a token agent, with SIGPIPE.
		for (const pipe of [child.stdout, child.stderr]) {
			(pipe as Socket | null)?.unref();
		}
	}
};

const supportedExecApiVersions: ReadonlySet<string> = new Set([
	'client.authentication.k8s.io/v1',
	'client.authentication.k8s.io/v1beta1',
]);

/**
 * Builds `KUBERNETES_EXEC_INFO`, with cluster details if `provideClusterInfo` is set. The keys follow `ExecCredential`
 * in client-go 0.37.2.
 */
const buildExecInfo = (
	apiVersion: string,
	plugin: ExecPlugin,
	{server, cluster}: ClusterAccess,
	interactive: boolean,
): string => {
	const caData = plugin.provideClusterInfo ? readPem(cluster.caData, cluster.caFile) : null;
	return JSON.stringify({
		kind: 'ExecCredential',
		apiVersion,
		spec: {
			...(plugin.provideClusterInfo && {
				cluster: {
					server,
					...(cluster.tlsServerName !== null && {'tls-server-name': cluster.tlsServerName}),
					...(cluster.insecure && {'insecure-skip-tls-verify': true}),
					...(caData !== null && {'certificate-authority-data': caData}),
					...(cluster.proxyUrl !== null && {'proxy-url': cluster.proxyUrl}),
					...(cluster.disableCompression && {'disable-compression': true}),
					...(cluster.execConfig !== null && {config: cluster.execConfig}),
				},
			}),
			interactive,
		},
	});
};

const pluginSignInHint = "Follow the plugin's instructions to sign in, then try again.";

const createPluginError = (
	run: Exclude<PluginRunResult, {readonly end: 'exited'; readonly code: 0}>,
	command: string,
	plugin: ExecPlugin,
): ReturnType<typeof fail> => {
	switch (run.end) {
		case 'aborted': {
			return fail('interrupted', `The credential plugin ${command} was interrupted.`);
		}

		case 'too-much-output': {
			return fail(
				'unauthorized',
				`The credential plugin ${command} printed more than 4 MiB and was stopped.`,
				'Check the exec command in the kubeconfig.',
			);
		}

		case 'not-started': {
			return fail(
				'kubeconfig-invalid',
				`Cannot start the kubeconfig's credential plugin ${command}: ${describeFileError(run.error)}.`,
				plugin.installHint ?? 'Install it, or correct the command in the kubeconfig.',
			);
		}

		case 'exited': {
			const stderr = run.stderr.trim();
			return fail(
				'unauthorized',
				`The credential plugin ${command} failed ` +
					`(${run.code === null ? `terminated by ${run.signal}` : `exit code ${run.code}`})${stderr === '' ? '.' : `: ${stderr}`}`,
				pluginSignInHint,
			);
		}
	}
};

/**
 * Gets a credential from the kubeconfig's exec plugin, using the `client.authentication.k8s.io` protocol.
 *
 * The plugin receives its configured `env` and `KUBERNETES_EXEC_INFO`. It inherits stdin if that is a terminal and
 * `interactiveMode` allows it.
 *
 * Errors: `kubeconfig-invalid` (missing program, unsupported version, or no terminal when one is required),
 * `unauthorized` (the plugin failed or returned no credential), `interrupted`.
 */
export const fetchExecCredential = async (
	access: ClusterAccess,
	plugin: ExecPlugin,
	{environment, terminal, signal}: Pick<PluginRunOptions, 'environment' | 'terminal' | 'signal'>,
): Promise<Result<Credential>> => {
	const {apiVersion, command} = plugin;
	if (command === null) {
		return fail(
			'kubeconfig-invalid',
			`The credential plugin of user ${access.username ?? ''} has no command.`,
			'Correct the kubeconfig.',
		);
	}

	if (apiVersion === null || !supportedExecApiVersions.has(apiVersion)) {
		return fail(
			'kubeconfig-invalid',
			`The credential plugin ${command} is configured with ` +
				`${apiVersion === null ? 'no apiVersion' : `apiVersion ${apiVersion}`}, which kubectl also rejects.`,
			'Get a new kubeconfig that uses client.authentication.k8s.io/v1 or v1beta1.',
		);
	}

	const mode = plugin.interactiveMode ?? 'IfAvailable';
	if (!['Never', 'IfAvailable', 'Always'].includes(mode)) {
		return fail(
			'kubeconfig-invalid',
			`The credential plugin ${command} has an invalid interactiveMode "${mode}".`,
			'Set it to Never, IfAvailable or Always.',
		);
	}

	const interactive = mode !== 'Never' && terminal.stdinIsTerminal;
	if (mode === 'Always' && !interactive) {
		return fail(
			'kubeconfig-invalid',
			`The credential plugin ${command} needs a terminal (interactiveMode: Always), but standard input is not one.`,
			'Run the command in a terminal without redirecting its input, or use a kubeconfig with a token.',
		);
	}

	let info: string;
	try {
		info = buildExecInfo(apiVersion, plugin, access, interactive);
	} catch (error) {
		return fail(
			'kubeconfig-invalid',
			`Cannot read the certificate authority ${access.cluster.caFile}: ${describeFileError(error)}.`,
			'Correct the kubeconfig.',
		);
	}

	const run = await runCredentialPlugin({
		command,
		args: plugin.args,
		environment: {
			...environment,
			...Object.fromEntries(plugin.env.map(({name, value}) => [name, value])),
			KUBERNETES_EXEC_INFO: info,
		},
		interactive,
		terminal,
		signal,
	});
	if (run.end !== 'exited' || run.code !== 0) {
		return createPluginError(run, command, plugin);
	}

	const credential = parseExecCredential(run.stdout, apiVersion);
	return credential.ok
		? credential
		: fail(
				'unauthorized',
				`The credential plugin ${command} returned no credential: ${credential.problem.message}.`,
				pluginSignInHint,
			);
};
