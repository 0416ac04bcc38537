import {defineValueFlag, parseRevision} from '../../shared/flags.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {CommandError} from '../command-error.ts';
import type {Command, CommandContext, Flag} from '../command.ts';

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
export const parseReleaseArgument = (
	argument: string,
	{namespace, revisions}: {readonly namespace: string | null; readonly revisions: boolean},
): Result<ReleaseArgument> => {
	const slashIndex = argument.indexOf('/');
	const inlineNamespace = slashIndex === -1 ? null : argument.slice(0, slashIndex);
	const rest = argument.slice(slashIndex + 1);
	const atSignIndex = revisions ? rest.lastIndexOf('@') : -1;
	const name = atSignIndex === -1 ? rest : rest.slice(0, atSignIndex);

	if (name === '' || inlineNamespace === '' || name.includes('/')) {
		return fail(
			'usage',
			`Invalid release name "${argument}".`,
			revisions ? 'Write NAME, NAMESPACE/NAME or NAME@REVISION.' : 'Write NAME or NAMESPACE/NAME.',
		);
	}

	if (inlineNamespace !== null && namespace !== null && inlineNamespace !== namespace) {
		return fail(
			'usage',
			`Namespace ${inlineNamespace} in "${argument}" conflicts with --namespace ${namespace}.`,
			'Specify the namespace once.',
		);
	}

	if (atSignIndex === -1) {
		return ok({namespace: inlineNamespace ?? namespace, name, revision: null});
	}

	const revision = parseRevision(rest.slice(atSignIndex + 1));
	return revision.ok ? ok({namespace: inlineNamespace ?? namespace, name, revision: revision.value}) : revision;
};

export const checkArgumentCount = (
	positionals: readonly string[],
	minCount: number,
	maxCount: number,
	{name, usage}: Pick<Command, 'name' | 'usage'>,
): readonly string[] => {
	const hint = `Usage: ${usage.map(line => `\`helm-triage ${line}\``).join(' or ')}.`;
	if (positionals.length < minCount) {
		const lack = positionals.length === 0 ? 'is missing a required argument' : 'requires another argument';
		throw new CommandError('usage', `${name} ${lack}.`, hint);
	}

	if (positionals.length > maxCount) {
		throw new CommandError('usage', `Unexpected argument "${positionals[maxCount]!}" for ${name}.`, hint);
	}

	return positionals;
};

export const revisionFlag: Flag = defineValueFlag('revision N', 'text', 'Revision to use; same as NAME@N');

type ReleaseArgumentOptions = {
	/** Maximum number of positional arguments, including the release. */
	readonly maxPositionals?: number;
	/**
	 * Whether the command uses a revision. A read-only command about the whole release can `ignore` one, with a
	 * warning. Actions must not: `uninstall api@3` would remove far more than it appears to.
	 */
	readonly revisions?: boolean | 'ignore';
};

/** Reads the release from the first positional argument, and its revision from `NAME@N` or `--revision N`. */
export const resolveReleaseArgument = (
	context: Pick<CommandContext, 'positionals' | 'options' | 'flags' | 'output'>,
	command: Pick<Command, 'name' | 'usage'>,
	{maxPositionals = 1, revisions = false}: ReleaseArgumentOptions = {},
): Result<ReleaseArgument> => {
	const {flags, options, output} = context;
	const positionals = checkArgumentCount(context.positionals, 1, maxPositionals, command);
	const release = parseReleaseArgument(positionals[0]!, {namespace: options.namespace, revisions: true});
	if (!release.ok) {
		return release;
	}

	const {name, revision} = release.value;
	if (revision !== null && revisions !== true) {
		const message = `${command.name} applies to the whole release, not only to revision ${revision}.`;
		if (revisions === false) {
			return fail('usage', message, `Remove @${revision} to continue.`);
		}

		output.remark(output.line(`${message} Use \`show\`, \`diff\` or \`drift\` to inspect that revision.`));
		return ok({...release.value, revision: null});
	}

	const requested = flags.given('revision') ? flags.text('revision') : null;
	// In Helm, --revision 0 selects the default.
	if (requested === null || requested === '0') {
		return release;
	}

	const parsed = parseRevision(requested);
	if (!parsed.ok) {
		return parsed;
	}

	return revision === null || revision === parsed.value
		? ok({...release.value, revision: parsed.value})
		: fail('usage', `${name}@${revision} conflicts with --revision ${parsed.value}.`, 'Specify the revision once.');
};
