import {parseRevision} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';

/** A release given on the command line. Omitted parts are null. */
export type ReleaseArgument = {
	readonly namespace: string | null;
	readonly name: string;
	readonly revision: number | null;
};

/**
 * Parses `NAME`, `NAMESPACE/NAME` and, if revisions are allowed, `NAME@REV`. A namespace in the argument must match
 * `-n`.
 * Helm's naming rules are not enforced, because users need to inspect records that Helm would reject. Error: `usage`.
 */
export const parseReleaseArgument = (argument: string, {namespace, revisions}: {readonly namespace: string | null; readonly revisions: boolean}): Result<ReleaseArgument> => {
	const slashIndex = argument.indexOf('/');
	const inlineNamespace = slashIndex === -1 ? null : argument.slice(0, slashIndex);
	const rest = argument.slice(slashIndex + 1);
	const atSignIndex = revisions ? rest.lastIndexOf('@') : -1;
	const name = atSignIndex === -1 ? rest : rest.slice(0, atSignIndex);

	if (name === '' || inlineNamespace === '' || name.includes('/')) {
		return fail('usage', `Invalid release name "${argument}".`, revisions ? 'Write NAME, NAMESPACE/NAME or NAME@REVISION.' : 'Write NAME or NAMESPACE/NAME.');
	}

	if (inlineNamespace !== null && namespace !== null && inlineNamespace !== namespace) {
		return fail('usage', `Namespace ${inlineNamespace} in "${argument}" conflicts with --namespace ${namespace}.`, 'Specify the namespace once.');
	}

	if (atSignIndex === -1) {
		return ok({namespace: inlineNamespace ?? namespace, name, revision: null});
	}

	const revision = parseRevision(rest.slice(atSignIndex + 1));
	return revision.ok ? ok({namespace: inlineNamespace ?? namespace, name, revision: revision.value}) : revision;
};
