import {readReleasePart, recoverValues, releaseParts, type ReleasePart} from '../../session/show-part.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {formatSafeCount} from '../../shared/format.ts';
import type {ExitCode} from '../../shared/result.ts';
import {safeLiteral, safeText} from '../../shared/safe-text.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatReleaseReference, serializeReleaseReference} from '../output/json.ts';
import {reportDecodeError, parseRecordPart, printRecordPart, recordRevealInJournal} from '../output/record-part.ts';
import {checkArgumentCount, resolveReleaseArgument, revisionFlag, type ReleaseArgument} from '../parse/arguments.ts';

/** Writes a revision's values to a file. Exits 8 if the values were recovered from a corrupt record. */
const runRecoverValues = async (
	query: ReleaseArgument,
	path: string,
	{open, output, flags, format, options: {environment}, signal}: CommandContext,
): Promise<ExitCode> => {
	const session = unwrap(await open());
	const person = environment['USER'] ?? environment['LOGNAME'] ?? null;
	const request = {...query, file: path, overwrite: flags.isSet('overwrite'), person};
	const {release, file, keys, decodeError} = await output.finish(recoverValues(session, request, signal));

	if (format === 'json') {
		output.json({
			release: serializeReleaseReference(release, output),
			part: safeLiteral('values'),
			file: output.text(file),
			keys,
		});
	} else {
		output.print(
			safeText`${formatReleaseReference(release, output)}: wrote the values of revision ${release.revision ?? 0} (${formatSafeCount(keys, 'key')}) to ${output.line(file)}. The file is unredacted and readable only by you.`,
		);
	}

	return reportDecodeError(decodeError, output);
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
	const {positionals, flags, format} = context;
	const isSwapped = positionals.length === 2 && isPart(positionals[0]) && !isPart(positionals[1]);
	const parsedArguments = parseShowArguments(
		command,
		isSwapped ? {...context, positionals: positionals.toReversed()} : context,
	);
	const file = flags.text('recover');
	return file === null
		? showReleasePart(parsedArguments, context)
		: runRecoverValues(parsedArguments.release, file, {...context, format: format === 'yaml' ? 'json' : format});
};

/** Validates the arguments before anything is read. */
const parseShowArguments = (command: Command, context: CommandContext): ShowArguments => {
	const {positionals, flags} = context;
	const checkedArguments = checkArgumentCount(positionals, 2, 2, command);
	const part = parseRecordPart(checkedArguments[1]!, context, !flags.given('recover') && !flags.isSet('overwrite'));
	checkRecoverFlags(part, flags);
	const release = unwrap(resolveReleaseArgument(context, command, {maxPositionals: 2, revisions: true}));
	return {release, part, reveal: flags.isSet('reveal'), all: flags.isSet('all')};
};

/** `--recover` applies only to user-supplied values, and excludes flags that change how they are printed. */
const checkRecoverFlags = (part: ReleasePart, flags: CommandContext['flags']): void => {
	const file = flags.text('recover');

	if (file === null) {
		if (flags.isSet('overwrite')) {
			throw new CommandError('usage', '--overwrite requires --recover FILE.');
		}

		return;
	}

	const conflictingFlag = ['all', 'reveal', 'redacted'].find(name => flags.isSet(name));

	if (part !== 'values') {
		throw new CommandError('usage', `--recover applies only to values, not to ${part}.`);
	}

	if (conflictingFlag !== undefined) {
		throw new CommandError(
			'usage',
			`--recover writes the user-supplied values as stored, so it cannot be combined with --${conflictingFlag}.`,
			'Remove one of the flags.',
		);
	}

	if (file === '-') {
		throw new CommandError(
			'usage',
			'--recover cannot write to standard output.',
			'Pass a file name, or use --reveal to print the values.',
		);
	}
};

export const showReleasePart = async (
	{release, part, reveal, all}: ShowArguments,
	context: CommandContext,
): Promise<ExitCode> => {
	const {output, open, format, signal} = context;
	const session = unwrap(await open());
	const result = await output.finish(
		readReleasePart(session, {...release, part, reveal, all, contents: format === 'json'}, signal),
	);
	// Secrets are never revealed without a journal entry.
	if (reveal) {
		unwrap(await recordRevealInJournal(session, result, context.options.environment));
	}

	printRecordPart(result, {format, reveal, output});
	return reportDecodeError(result.decodeError, output);
};
