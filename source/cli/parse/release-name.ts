import {parseRevision} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';

/** A release given on the command line. Omitted parts are null. */
export type NamedRelease = {
	readonly namespace: string | null;
	readonly name: string;
	readonly revision: number | null;
};

/**
 * Parses `NAME`, `NAMESPACE/NAME` and, if revisions are allowed, `NAME@REV`. A namespace in the argument must match
 * `-n`.
 * Helm's naming rules are not enforced, because users need to inspect records that Helm would reject. Error: `usage`.
 */
export const parseRelease = (word: string, {namespace, revisions}: {readonly namespace: string | null; readonly revisions: boolean}): Result<NamedRelease> => {
	const slash = word.indexOf('/');
	const own = slash === -1 ? null : word.slice(0, slash);
	const rest = word.slice(slash + 1);
	const at = revisions ? rest.lastIndexOf('@') : -1;
	const name = at === -1 ? rest : rest.slice(0, at);

	if (name === '' || own === '' || name.includes('/')) {
		return fail('usage', `Invalid release name "${word}".`, revisions ? 'Write NAME, NAMESPACE/NAME or NAME@REVISION.' : 'Write NAME or NAMESPACE/NAME.');
	}

	if (own !== null && namespace !== null && own !== namespace) {
		return fail('usage', `Namespace ${own} in "${word}" conflicts with --namespace ${namespace}.`, 'Specify the namespace once.');
	}

	if (at === -1) {
		return ok({namespace: own ?? namespace, name, revision: null});
	}

	const revision = parseRevision(rest.slice(at + 1));
	return revision.ok ? ok({namespace: own ?? namespace, name, revision: revision.value}) : revision;
};
