import {Buffer} from 'node:buffer';
import {readFileSync} from 'node:fs';
import {describeFileError} from '../../core/problem/file-error.ts';
import {fail, type Result} from '../../core/problem/problem.ts';
import type {ClusterAccess} from './access.ts';
import {parseExecCredential, type Credential} from './exec-credential.ts';
import type {ExecPlugin, KubeconfigCluster} from './kubeconfig.ts';
import {runCredentialPlugin, type PluginRunResult, type PluginTerminal} from './run-plugin.ts';

const supportedExecApiVersions: ReadonlySet<string> = new Set(['client.authentication.k8s.io/v1', 'client.authentication.k8s.io/v1beta1']);

const readClusterCaData = (cluster: KubeconfigCluster): string | null => cluster.caData ?? (cluster.caFile === null ? null : Buffer.from(readFileSync(cluster.caFile)).toString('base64'));

/**
 * Builds `KUBERNETES_EXEC_INFO`, with cluster details if `provideClusterInfo` is set. The keys follow `ExecCredential`
 * in client-go 0.37.2.
 */
const buildExecInfo = (apiVersion: string, plugin: ExecPlugin, {server, cluster}: ClusterAccess, interactive: boolean): string => {
	const caData = plugin.provideClusterInfo ? readClusterCaData(cluster) : null;
	return JSON.stringify({
		kind: 'ExecCredential',
		apiVersion,
		spec: {
			...plugin.provideClusterInfo && {
				cluster: {
					server,
					...cluster.tlsServerName !== null && {'tls-server-name': cluster.tlsServerName},
					...cluster.insecure && {'insecure-skip-tls-verify': true},
					...caData !== null && {'certificate-authority-data': caData},
					...cluster.proxyUrl !== null && {'proxy-url': cluster.proxyUrl},
					...cluster.disableCompression && {'disable-compression': true},
					...cluster.execConfig !== null && {config: cluster.execConfig},
				},
			},
			interactive,
		},
	});
};

const pluginSignInHint = 'Follow the plugin\'s instructions to sign in, then try again.';

const createPluginError = (run: Exclude<PluginRunResult, {readonly end: 'exited'; readonly code: 0}>, command: string, plugin: ExecPlugin): ReturnType<typeof fail> => {
	switch (run.end) {
		case 'aborted': {
			return fail('interrupted', `The credential plugin ${command} was interrupted.`);
		}

		case 'too-much-output': {
			return fail('unauthorized', `The credential plugin ${command} printed more than 4 MiB and was stopped.`, 'Check the exec command in the kubeconfig.');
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
			return fail('unauthorized', `The credential plugin ${command} failed (${run.code === null ? `terminated by ${run.signal}` : `exit code ${run.code}`})${stderr === '' ? '.' : `: ${stderr}`}`, pluginSignInHint);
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
export const fetchExecCredential = async (access: ClusterAccess, plugin: ExecPlugin, {environment, terminal, signal}: {
	readonly environment: Readonly<Record<string, string | undefined>>;
	readonly terminal: PluginTerminal;
	readonly signal: AbortSignal;
}): Promise<Result<Credential>> => {
	const {apiVersion, command} = plugin;
	if (command === null) {
		return fail('kubeconfig-invalid', `The credential plugin of user ${access.username ?? ''} has no command.`, 'Correct the kubeconfig.');
	}

	if (apiVersion === null || !supportedExecApiVersions.has(apiVersion)) {
		return fail(
			'kubeconfig-invalid',
			`The credential plugin ${command} is configured with ${apiVersion === null ? 'no apiVersion' : `apiVersion ${apiVersion}`}, which kubectl also rejects.`,
			'Get a new kubeconfig that uses client.authentication.k8s.io/v1 or v1beta1.',
		);
	}

	const mode = plugin.interactiveMode ?? 'IfAvailable';
	if (!['Never', 'IfAvailable', 'Always'].includes(mode)) {
		return fail('kubeconfig-invalid', `The credential plugin ${command} has an invalid interactiveMode "${mode}".`, 'Set it to Never, IfAvailable or Always.');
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
		return fail('kubeconfig-invalid', `Cannot read the certificate authority ${access.cluster.caFile}: ${describeFileError(error)}.`, 'Correct the kubeconfig.');
	}

	const run = await runCredentialPlugin({
		command,
		args: plugin.args,
		environment: {...environment, ...Object.fromEntries(plugin.env.map(({name, value}) => [name, value])), KUBERNETES_EXEC_INFO: info},
		interactive,
		terminal,
		signal,
	});
	if (run.end !== 'exited' || run.code !== 0) {
		return createPluginError(run, command, plugin);
	}

	const credential = parseExecCredential(run.stdout, apiVersion);
	return credential.ok ? credential : fail('unauthorized', `The credential plugin ${command} returned no credential: ${credential.problem.message}.`, pluginSignInHint);
};
