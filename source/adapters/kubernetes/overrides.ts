import path from 'node:path';
import type {SessionOptions} from '../../ports/session-options.ts';

/** Settings from flags and `HELM_KUBE*` variables that override the kubeconfig. Unset values are null or empty. */
export type KubeconfigOverrides = {
	readonly context: string | null;
	readonly server: string | null;
	readonly token: string | null;
	readonly asUser: string | null;
	readonly asGroups: readonly string[];
	/** An absolute path. */
	readonly caFile: string | null;
	readonly insecure: boolean;
	readonly tlsServerName: string | null;
};

type Environment = Readonly<Record<string, string | undefined>>;

const goTrueValues: ReadonlySet<string> = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);

const trimCommasAndSpaces = (list: string): string => {
	const parts = list.split(',');
	const first = parts.findIndex(part => part.trim() !== '');
	const last = parts.findLastIndex(part => part.trim() !== '');
	return first === -1 ? '' : parts.slice(first, last + 1).join(',').trim();
};

/**
 * Reads `HELM_KUBE*` as Helm 3.22.0 does (`pkg/cli/environment.go`): empty variables are ignored, groups are
 * comma-separated, and a boolean that Go cannot parse is false.
 *
 * Flags take precedence over variables.
 */
export const readKubeconfigOverrides = ({context, asUser, asGroups = []}: Pick<SessionOptions, 'context' | 'asUser' | 'asGroups'>, environment: Environment): KubeconfigOverrides => {
	const readVariable = (name: string): string | null => {
		const value = environment[name] ?? '';
		return value === '' ? null : value;
	};

	const caFile = readVariable('HELM_KUBECAFILE');
	const groups = trimCommasAndSpaces(environment['HELM_KUBEASGROUPS'] ?? '');
	return {
		context: context === null || context === '' ? readVariable('HELM_KUBECONTEXT') : context,
		server: readVariable('HELM_KUBEAPISERVER'),
		token: readVariable('HELM_KUBETOKEN'),
		asUser: (asUser === '' ? null : asUser) ?? readVariable('HELM_KUBEASUSER'),
		asGroups: asGroups.length > 0 || groups === '' ? asGroups : groups.split(','),
		caFile: caFile === null ? null : path.resolve(caFile),
		insecure: goTrueValues.has(environment['HELM_KUBEINSECURE_SKIP_TLS_VERIFY'] ?? ''),
		tlsServerName: readVariable('HELM_KUBETLS_SERVER_NAME'),
	};
};
