import {parseRevision, defineValueFlag} from '../../core/command/flags.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Command, CommandContext, Flag} from '../command.ts';
import {parseReleaseArgument, type ReleaseArgument} from './release-name.ts';
import {checkArgumentCount} from './words.ts';

export const revisionFlag: Flag = defineValueFlag('revision N', 'text', 'Revision to use; same as NAME@N');

type ReleaseArgumentOptions = {
	/** Maximum number of positional arguments, including the release. */
	readonly maxPositionals?: number;
	/**
	Whether the command uses a revision. A read-only command about the whole release can `ignore` one, with a warning.
	Actions must not: `uninstall api@3` would remove far more than it appears to.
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
	const release = positionals.ok ? parseReleaseArgument(positionals.value[0]!, {namespace: options.namespace, revisions: true}) : positionals;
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
