import path from 'node:path';
import type {SessionOptions} from '../../ports/session-options.ts';

/** Settings from flags and `HELM_KUBE*` variables that override the kubeconfig. Unset values are null or empty. */
export type Overrides = {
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

const trueWords: ReadonlySet<string> = new Set(['1', 't', 'T', 'true', 'TRUE', 'True']);

const trimmed = (list: string): string => {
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
export const readOverrides = ({context, asUser, asGroups = []}: Pick<SessionOptions, 'context' | 'asUser' | 'asGroups'>, environment: Environment): Overrides => {
	const said = (name: string): string | null => {
		const value = environment[name] ?? '';
		return value === '' ? null : value;
	};

	const caFile = said('HELM_KUBECAFILE');
	const groups = trimmed(environment['HELM_KUBEASGROUPS'] ?? '');
	return {
		context: context === null || context === '' ? said('HELM_KUBECONTEXT') : context,
		server: said('HELM_KUBEAPISERVER'),
		token: said('HELM_KUBETOKEN'),
		asUser: (asUser === '' ? null : asUser) ?? said('HELM_KUBEASUSER'),
		asGroups: asGroups.length > 0 || groups === '' ? asGroups : groups.split(','),
		caFile: caFile === null ? null : path.resolve(caFile),
		insecure: trueWords.has(environment['HELM_KUBEINSECURE_SKIP_TLS_VERIFY'] ?? ''),
		tlsServerName: said('HELM_KUBETLS_SERVER_NAME'),
	};
};
