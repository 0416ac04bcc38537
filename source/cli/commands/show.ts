import {readReleasePart, recoverValues, releaseParts, type ReleasePart} from '../../session/show-part.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {formatSafeCount} from '../../shared/format.ts';
import {fail, ok, type ExitCode, type Result} from '../../shared/result.ts';
import {safeLiteral, safeText} from '../../shared/safe-text.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {parseRecordPart, printRecordPart, recordRevealInJournal} from '../output/record-part.ts';
import {checkArgumentCount, resolveReleaseArgument, revisionFlag, type ReleaseArgument} from '../parse/arguments.ts';

/** Writes a revision's values to a file. Exits 8 if the values were recovered from a corrupt record. */
const runRecoverValues = async (
	release: ReleaseArgument,
	file: string,
	{open, output, flags, format, options: {environment}, signal}: CommandContext,
): Promise<ExitCode> => {
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(
		recoverValues(
			session.value,
			{
				...release,
				file,
				overwrite: flags.isSet('overwrite'),
				person: environment['USER'] ?? environment['LOGNAME'] ?? null,
			},
			signal,
		),
	);

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {release: recoveredRelease, file: outputFile, keys, fault: decodeError} = result.value;

	if (format === 'json') {
		output.json({
			release: serializeReleaseReference(recoveredRelease, output),
			part: safeLiteral('values'),
			file: output.text(outputFile),
			keys,
		});
	} else {
		output.print(
			safeText`${formatReleaseReference(recoveredRelease, output)}: wrote the values of revision ${recoveredRelease.revision ?? 0} (${formatSafeCount(keys, 'key')}) to ${output.line(outputFile)}. The file is unredacted and readable only by you.`,
		);
	}

	return decodeError === null
		? 0
		: output.problem(fail('record-fault', decodeError.message, decodeError.hint).problem);
};

/** Exits 8 if the release record is corrupt. */
export const showCommand: Command = {
	name: 'show',
	summary: 'Print the values, manifest or another part of a revision',
	usage: ['show NAME PART', 'show NAMESPACE/NAME@REVISION PART'],
	examples: ['show payments/api values', 'show payments/api@3 manifest --redacted'],
	notes: [
		'PART is values, manifest, hooks, crds, notes, metadata or record. The default revision is the latest that Helm can read.',
		'Secrets are replaced with fingerprints; equal values have equal fingerprints. ' +
			'So that nobody applies fingerprints by mistake, piping or redirecting values, manifest, hooks, crds or ' +
			'record requires --reveal, --redacted or -o json.',
		'--recover saves values for `helm upgrade -f`. With --demo, nothing is written to disk.',
	],
	flags: [
		revisionFlag,
		defineBooleanFlag('all', "Include the chart's default values", 'a'),
		defineBooleanFlag('reveal', 'Print secrets unredacted; recorded in the journal'),
		defineBooleanFlag('redacted', 'Allow redacted output to a file or pipe'),
		defineValueFlag(
			'recover FILE',
			'text',
			'Write unredacted values to a new file with mode 0600; recorded in the journal',
		),
		defineBooleanFlag('overwrite', 'Let --recover replace an existing file'),
	],
	outputs: ['text', 'json', 'yaml'],
	run: async context => runShow(showCommand, context),
};

export const getCommand: Command = {
	...showCommand,
	name: 'get',
	summary: 'Same as show, with the argument order of `helm get`',
	usage: ['get PART NAME', 'get PART NAMESPACE/NAME@REVISION'],
	examples: ['get values api -n payments', 'get manifest api --revision 3'],
	async run(context) {
		const [part, name, ...rest] = context.positionals;
		const positionals =
			part === undefined || name === undefined
				? context.positionals
				: [name, part === 'all' ? 'record' : part, ...rest];
		return runShow(getCommand, {...context, positionals});
	},
};

type ShowArguments = {
	readonly release: ReleaseArgument;
	readonly part: ReleasePart;
	readonly reveal: boolean;
	readonly all: boolean;
};

const isPart = (argument: string | undefined): boolean => (releaseParts as readonly unknown[]).includes(argument);

const runShow = async (command: Command, context: CommandContext): Promise<ExitCode> => {
	const {positionals, flags, format, output} = context;
	const isSwapped = positionals.length === 2 && isPart(positionals[0]) && !isPart(positionals[1]);
	const parsedArguments = parseShowArguments(
		command,
		isSwapped ? {...context, positionals: positionals.toReversed()} : context,
	);
	if (!parsedArguments.ok) {
		return output.problem(parsedArguments.problem);
	}

	const file = flags.text('recover');
	return file === null
		? showReleasePart(parsedArguments.value, context)
		: runRecoverValues(parsedArguments.value.release, file, {
				...context,
				format: format === 'yaml' ? 'json' : format,
			});
};

/** Validates the arguments before anything is read. */
const parseShowArguments = (command: Command, context: CommandContext): Result<ShowArguments> => {
	const {positionals, flags} = context;
	const checkedArguments = checkArgumentCount(positionals, 2, 2, command);

	if (!checkedArguments.ok) {
		return checkedArguments;
	}

	const parsed = parseRecordPart(
		checkedArguments.value[1]!,
		context,
		!flags.given('recover') && !flags.isSet('overwrite'),
	);
	if (!parsed.ok) {
		return parsed;
	}

	const part = parsed.value;
	const recoverCheck = checkRecoverFlags(part, flags);
	if (!recoverCheck.ok) {
		return recoverCheck;
	}

	const release = resolveReleaseArgument(context, command, {maxPositionals: 2, revisions: true});
	return release.ok
		? ok({release: release.value, part, reveal: flags.isSet('reveal'), all: flags.isSet('all')})
		: release;
};

/** `--recover` applies only to user-supplied values, and excludes flags that change how they are printed. */
const checkRecoverFlags = (part: ReleasePart, flags: CommandContext['flags']): Result<null> => {
	const file = flags.text('recover');

	if (file === null) {
		return flags.isSet('overwrite') ? fail('usage', '--overwrite requires --recover FILE.', null) : ok(null);
	}

	const conflictingFlag = ['all', 'reveal', 'redacted'].find(name => flags.isSet(name));

	if (part !== 'values' || conflictingFlag !== undefined) {
		return part === 'values'
			? fail(
					'usage',
					`--recover writes the user-supplied values as stored, so it cannot be combined with --${conflictingFlag!}.`,
					'Remove one of the flags.',
				)
			: fail('usage', `--recover applies only to values, not to ${part}.`, null);
	}

	return file === '-'
		? fail(
				'usage',
				'--recover cannot write to standard output.',
				'Pass a file name, or use --reveal to print the values.',
			)
		: ok(null);
};

export const showReleasePart = async (
	{release, part, reveal, all}: ShowArguments,
	context: CommandContext,
): Promise<ExitCode> => {
	const {output, open, format, signal} = context;
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(
		readReleasePart(session.value, {...release, part, reveal, all, contents: format === 'json'}, signal),
	);

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const journaled = reveal ? await auditReveal(session.value, result.value, context) : ok(null);

	if (!journaled.ok) {
		return output.problem(journaled.problem);
	}

	printRecordPart(result.value, {format, reveal, output});
	const {fault} = result.value;
	return fault === null ? 0 : output.problem(fail('record-fault', fault.message, fault.hint).problem);
};

/** Must be called before printing, so that secrets are never revealed without a journal entry. */
const auditReveal = async (
	session: Session,
	{release, part}: Parameters<typeof recordRevealInJournal>[1],
	{options}: CommandContext,
): Promise<Result<null>> => recordRevealInJournal(session, {release, part}, options.environment);
