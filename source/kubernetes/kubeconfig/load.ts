import {existsSync, readFileSync, statSync} from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type {Environment} from '../../shared/directories.ts';
import {describeFileError, getFileErrorCode} from '../../shared/files.ts';
import {asNonEmptyString} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {ClusterAccess, KubeconfigOverrides} from './access.ts';
import {
	emptyKubeconfigCluster,
	emptyKubeconfigUser,
	mergeKubeconfigs,
	parseKubeconfig,
	type ExecPlugin,
	type Kubeconfig,
} from './parse.ts';

export const serviceAccountFolder = '/var/run/secrets/kubernetes.io/serviceaccount';

const isFile = (file: string): boolean => {
	try {
		return !statSync(file).isDirectory();
	} catch {
		return false;
	}
};

/** Detects a pod with a service account, as client-go does (`Possible` in `tools/clientcmd/client_config.go`). */
export const isRunningInCluster = (environment: Environment, folder: string): boolean =>
	(environment['KUBERNETES_SERVICE_HOST'] ?? '') !== '' &&
	(environment['KUBERNETES_SERVICE_PORT'] ?? '') !== '' &&
	isFile(path.join(folder, 'token'));

/** Reads `POD_NAMESPACE`, falling back to the service account's namespace file. Returns null if neither is set. */
export const readInClusterNamespace = (environment: Environment, folder: string): string | null => {
	const fromEnvironment = environment['POD_NAMESPACE'] ?? '';
	if (fromEnvironment !== '') {
		return fromEnvironment;
	}

	try {
		return asNonEmptyString(readFileSync(path.join(folder, 'namespace'), 'utf8').trim());
	} catch {
		return null;
	}
};

/**
 * Builds connection settings from the pod's service account. Only the token, CA file and impersonation overrides apply.
 */
export const buildInClusterAccess = (
	environment: Environment,
	folder: string,
	overrides: KubeconfigOverrides,
): ClusterAccess => {
	const host = environment['KUBERNETES_SERVICE_HOST']!;
	const server = `https://${host.includes(':') ? `[${host}]` : host}:${environment['KUBERNETES_SERVICE_PORT']!}`;
	const caFile = path.join(folder, 'ca.crt');
	return {
		server,
		cluster: {...emptyKubeconfigCluster, server, caFile: overrides.caFile ?? (existsSync(caFile) ? caFile : null)},
		user: {
			...emptyKubeconfigUser,
			token: overrides.token,
			tokenFile: overrides.token === null ? path.join(folder, 'token') : null,
			impersonate: {...emptyKubeconfigUser.impersonate, user: overrides.asUser, groups: overrides.asGroups},
		},
		username: null,
	};
};

/** The kubeconfig paths that kubectl and Helm would use, and the setting they came from. */
export type KubeconfigSource = {
	readonly from: '--kubeconfig' | 'KUBECONFIG' | 'home';
	readonly paths: readonly string[];
};

/** The merged kubeconfig. `files` has the absolute paths of the files that exist, in load order. */
type LoadedKubeconfig = {
	readonly config: Kubeconfig;
	readonly files: readonly string[];
	readonly missing: readonly string[];
};

/** On Windows client-go takes the first home folder that has a kubeconfig (`util/homedir`). */
const findHomeKubeconfig = (environment: Environment, platform: NodeJS.Platform): string | undefined => {
	const {HOME: home = '', HOMEDRIVE: drive = '', HOMEPATH: folder = '', USERPROFILE: profile = ''} = environment;
	const homes = platform === 'win32' ? [home, drive === '' || folder === '' ? '' : drive + folder, profile] : [home];
	const files = homes.filter(name => name !== '').map(name => path.join(name, '.kube', 'config'));
	return files.find(file => existsSync(file)) ?? files.at(-1);
};

/** Kubeconfigs that came through a pipe, as in `--kubeconfig <(…)`. A pipe can be read only once per process. */
const pipedKubeconfigs = new Map<string, string>();

/** Reads UTF-8, or UTF-16 with a byte order mark as Windows PowerShell writes it. */
export const readKubeconfigText = (file: string): string => {
	const piped = pipedKubeconfigs.get(file);
	if (piped !== undefined) {
		return piped;
	}

	const isPipe = !statSync(file).isFile() || /^\/dev\/(?:stdin|fd\/)/u.test(file);
	const bytes = readFileSync(file);
	const text = new TextDecoder({fffe: 'utf-16le', feff: 'utf-16be'}[bytes.toString('hex', 0, 2)]).decode(bytes);
	if (isPipe) {
		pipedKubeconfigs.set(file, text);
	}

	return text;
};

/** Uses `--kubeconfig`, then the list in `KUBECONFIG`, then `~/.kube/config`. */
export const resolveKubeconfigSource = (
	explicitPath: string | null,
	environment: Environment,
	platform: NodeJS.Platform = process.platform,
): KubeconfigSource => {
	if (explicitPath !== null && explicitPath !== '') {
		return {from: '--kubeconfig', paths: [path.resolve(explicitPath)]};
	}

	const pathList = environment['KUBECONFIG'] ?? '';
	if (pathList !== '') {
		return {
			from: 'KUBECONFIG',
			paths: [
				...new Set(
					pathList
						.split(path.delimiter)
						.filter(name => name !== '')
						.map(name => path.resolve(name)),
				),
			],
		};
	}

	const file = findHomeKubeconfig(environment, platform);
	return {from: 'home', paths: file === undefined ? [] : [file]};
};

/**
 * A plugin path is relative to the kubeconfig; a bare command name is looked up in PATH (`tools/clientcmd/loader.go`).
 */
const resolveExecCommand = (
	exec: ExecPlugin | null,
	resolvePath: (name: string | null) => string | null,
): ExecPlugin | null =>
	exec === null || path.basename(exec.command ?? '') === (exec.command ?? '')
		? exec
		: {...exec, command: resolvePath(exec.command)};

/** Paths in a kubeconfig are relative to its directory. */
const withAbsolutePaths = (config: Kubeconfig, file: string): Kubeconfig => {
	const resolvePath = (name: string | null): string | null =>
		name === null ? null : path.resolve(path.dirname(file), name);
	return {
		...config,
		clusters: new Map(
			[...config.clusters].map(([name, cluster]) => [name, {...cluster, caFile: resolvePath(cluster.caFile)}]),
		),
		users: new Map(
			[...config.users].map(([name, user]) => [
				name,
				{
					...user,
					tokenFile: resolvePath(user.tokenFile),
					certFile: resolvePath(user.certFile),
					keyFile: resolvePath(user.keyFile),
					exec: resolveExecCommand(user.exec, resolvePath),
					authProvider:
						user.authProvider === null
							? null
							: {...user.authProvider, file: pipedKubeconfigs.has(file) ? null : file},
				},
			]),
		),
	};
};

/**
 * Loads and merges kubeconfig files. As in kubectl, a missing file is skipped unless it was passed with `--kubeconfig`.
 *
 * Fails with `kubeconfig-invalid` for an unreadable or invalid file.
 */
export const loadKubeconfig = (source: KubeconfigSource): Result<LoadedKubeconfig> => {
	const configs: Kubeconfig[] = [];
	const files: string[] = [];
	const missing: string[] = [];
	for (const file of source.paths) {
		let contents: string;
		try {
			contents = readKubeconfigText(file);
		} catch (error) {
			if (getFileErrorCode(error) === 'ENOENT' && source.from !== '--kubeconfig') {
				missing.push(file);
				continue;
			}

			return fail(
				'kubeconfig-invalid',
				`Cannot read the kubeconfig ${file}: ${describeFileError(error)}.`,
				source.from === 'home' ? 'Pass another file with --kubeconfig.' : `Check the path in ${source.from}.`,
			);
		}

		const parsed = parseKubeconfig(contents);
		if (!parsed.ok) {
			return fail(
				'kubeconfig-invalid',
				`Cannot use the kubeconfig ${file}: ${parsed.problem.message}.`,
				'Correct the file, or pass another one with --kubeconfig.',
			);
		}

		configs.push(withAbsolutePaths(parsed.value, file));
		files.push(file);
	}

	return ok({config: mergeKubeconfigs(configs), files, missing});
};

/** Base64 of a certificate or key that a kubeconfig holds inline or names by path. Throws if the file is unreadable. */
export const readPem = (data: string | null, file: string | null): string | null =>
	data ?? (file === null ? null : readFileSync(file, 'base64'));
