import {valued, yes} from '../../core/command/flags.ts';
import {fail, ok, type ExitCode, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {parts, showPart, type Part} from '../../use-cases/show-part.ts';
import type {Command, Context} from '../command.ts';
import type {NamedRelease} from '../parse/release-name.ts';
import {releaseNamed, revisionFlag} from '../parse/release-named.ts';
import {expectWords} from '../parse/words.ts';
import {journalReveal} from './show/journal-reveal.ts';
import {parsePart} from './show/parse-part.ts';
import {printPart} from './show/print-part.ts';
import {recover} from './show/recover.ts';

/** Exits 8 if the release record is corrupt. */
export const show: Command = {
	name: 'show',
	summary: 'Print the values, manifest or another part of a revision',
	usage: ['show NAME PART', 'show NAMESPACE/NAME@REVISION PART'],
	examples: ['show payments/api values', 'show payments/api@3 manifest --redacted'],
	notes: [
		'PART is values, manifest, hooks, notes, metadata or record. The default revision is the latest that Helm can read.',
		'Secrets are replaced with fingerprints; equal values have equal fingerprints. So that nobody applies fingerprints by mistake, piping or redirecting values, manifest, hooks or record requires --reveal, --redacted or -o json.',
		'--recover saves values for `helm upgrade -f`. With --demo, nothing is written to disk.',
	],
	flags: [
		revisionFlag,
		yes('all', 'Include the chart\'s default values', 'a'),
		yes('reveal', 'Print secrets unredacted; recorded in the journal'),
		yes('redacted', 'Allow redacted output to a file or pipe'),
		valued('recover FILE', 'text', 'Write unredacted values to a new file with mode 0600; recorded in the journal'),
		yes('overwrite', 'Let --recover replace an existing file'),
	],
	outputs: ['text', 'json', 'yaml'],
	run: async context => runShow(show, context),
};

export const get: Command = {
	...show,
	name: 'get',
	summary: 'Same as show, with the argument order of `helm get`',
	usage: ['get PART NAME', 'get PART NAMESPACE/NAME@REVISION'],
	examples: ['get values api -n payments', 'get manifest api --revision 3'],
	async run(context) {
		const [part, name, ...rest] = context.words;
		const words = part === undefined || name === undefined ? context.words : [name, part === 'all' ? 'record' : part, ...rest];
		return runShow(get, {...context, words});
	},
};

type Asked = {readonly release: NamedRelease; readonly part: Part; readonly reveal: boolean; readonly all: boolean};

const isPart = (word: string | undefined): boolean => (parts as readonly unknown[]).includes(word);

const runShow = async (command: Command, context: Context): Promise<ExitCode> => {
	const {words, flags, format, output} = context;
	const isSwapped = words.length === 2 && isPart(words[0]) && !isPart(words[1]);
	const asked = readLine(command, isSwapped ? {...context, words: words.toReversed()} : context);
	if (!asked.ok) {
		return output.problem(asked.problem);
	}

	const file = flags.text('recover');
	return file === null ? showOne(asked.value, context) : recover(asked.value.release, file, {...context, format: format === 'yaml' ? 'json' : format});
};

/** Validates the arguments before anything is read. */
const readLine = (command: Command, context: Context): Result<Asked> => {
	const {words, flags} = context;
	const named = expectWords(words, 2, 2, command);

	if (!named.ok) {
		return named;
	}

	const parsed = parsePart(named.value[1]!, context, !flags.given('recover') && !flags.yes('overwrite'));
	if (!parsed.ok) {
		return parsed;
	}

	const part = parsed.value;
	const recovering = checkRecover(part, flags);
	if (!recovering.ok) {
		return recovering;
	}

	const release = releaseNamed(context, command, {words: 2, revisions: true});
	return release.ok ? ok({release: release.value, part, reveal: flags.yes('reveal'), all: flags.yes('all')}) : release;
};

/** `--recover` applies only to user-supplied values, and excludes flags that change how they are printed. */
const checkRecover = (part: Part, flags: Context['flags']): Result<null> => {
	const file = flags.text('recover');

	if (file === null) {
		return flags.yes('overwrite') ? fail('usage', '--overwrite requires --recover FILE.', null) : ok(null);
	}

	const other = ['all', 'reveal', 'redacted'].find(name => flags.yes(name));

	if (part !== 'values' || other !== undefined) {
		return part === 'values'
			? fail('usage', `--recover writes the user-supplied values as stored, so it cannot be combined with --${other!}.`, 'Remove one of the flags.')
			: fail('usage', `--recover applies only to values, not to ${part}.`, null);
	}

	return file === '-' ? fail('usage', '--recover cannot write to standard output.', 'Pass a file name, or use --reveal to print the values.') : ok(null);
};

export const showOne = async ({release, part, reveal, all}: Asked, context: Context): Promise<ExitCode> => {
	const {output, open, format, signal} = context;
	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const result = await output.drain(showPart(session.value, {
		...release, part, reveal, all, contents: format === 'json',
	}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const noted = reveal ? await note(session.value, result.value, context) : ok(null);

	if (!noted.ok) {
		return output.problem(noted.problem);
	}

	printPart(result.value, {format, reveal, output});
	const {fault} = result.value;
	return fault === null ? 0 : output.problem(fail('record-fault', fault.message, fault.hint).problem);
};

/** Must be called before printing, so that secrets are never revealed without a journal entry. */
const note = async (session: Session, {release, part}: Parameters<typeof journalReveal>[1], {options}: Context): Promise<Result<null>> => journalReveal(session, {release, part}, options.environment);
