import {extractReleaseToDirectory} from '../../release/extract.ts';
import type {History} from '../../release/history/types.ts';
import {saveRecordsHint} from '../../release/input/parse-input.ts';
import {parseRecordReference} from '../../release/record/storage-object.ts';
import {
	buildRecordHistory,
	decodeFile,
	decodeRecordByName,
	type DecodedInput,
	type LocalSession,
} from '../../session/decode-file.ts';
import {failUnreadableRevision} from '../../session/load-history.ts';
import {readRevisionPart, releaseParts, type ReleasePart} from '../../session/show-part.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {formatSafeCount} from '../../shared/format.ts';
import type {AppError, ExitCode} from '../../shared/result.ts';
import {safeText} from '../../shared/safe-text.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import type {Output} from '../output/output.ts';
import {reportDecodeError, parseRecordPart, printRecordPart, recordRevealInJournal} from '../output/record-part.ts';
import {formatDecodedRecords, serializeDecodedRecords} from '../output/records.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

export const decodeCommand: Command = {
	name: 'decode',
	summary: 'Decode a release Secret from a file, a pipe or the cluster',
	usage: ['decode [SOURCE]', 'decode [SOURCE] PART', 'decode [SOURCE] --extract DIR'],
	examples: ['decode sh.helm.release.v1.api.v3 -n payments', 'decode secret.yaml values --reveal'],
	notes: [
		'SOURCE is a file, piped input (with or without -), or a Secret name such as ' +
			'sh.helm.release.v1.api.v3, read from the cluster or from --from. ' +
			'A file may contain Secrets, ConfigMaps or bare payloads, and may be compressed or archived.',
		'PART is values, manifest, hooks, crds, notes, metadata or record. ' +
			'When output is redirected, values, manifest, hooks and record need --reveal or --redacted.',
		'Exits 0 if every record decodes, 8 if one is damaged, 4 if there is none, 2 if the input cannot be read.',
	],
	flags: [
		defineBooleanFlag('all', "With values: include the chart's defaults"),
		defineBooleanFlag('reveal', 'With PART: print secrets as stored; recorded in the journal'),
		defineBooleanFlag('redacted', 'With PART: allow redacted output to a file or pipe'),
		defineValueFlag(
			'extract DIR',
			'text',
			'Write the unredacted values, manifest and chart to a new or empty directory; recorded in the journal',
		),
	],
	outputs: ['table', 'json'],
	run: async context => runDecode(context),
};

type DecodeArguments = {readonly source: string; readonly part: ReleasePart | null; readonly directory: string | null};

type DecodeSource = DecodedInput & {readonly session: Session | LocalSession};

const parseDecodeArguments = (context: CommandContext): DecodeArguments => {
	const {positionals, flags, options, canAsk: isInteractive} = context;
	const defaultSource = options.from ?? (isInteractive ? null : '-');
	const isSourceOmitted =
		positionals.length === 0 || (positionals.length === 1 && releaseParts.some(part => part === positionals[0]));
	const [source = '-', partName] = checkArgumentCount(
		isSourceOmitted && defaultSource !== null ? [defaultSource, ...positionals] : positionals,
		1,
		2,
		decodeCommand,
	);
	const directory = flags.text('extract');
	if (directory !== null && (partName !== undefined || flags.isSet('redacted') || flags.isSet('all'))) {
		throw new CommandError(
			'usage',
			'--extract writes the whole record as stored, so it cannot be combined with PART, --all or --redacted.',
		);
	}

	if (partName === undefined) {
		if (directory === null && (flags.isSet('reveal') || flags.isSet('all'))) {
			throw new CommandError(
				'usage',
				'--reveal and --all need a PART.',
				'For example: `helm-triage decode SOURCE values --reveal`.',
			);
		}

		return {source, part: null, directory};
	}

	return {source, part: parseRecordPart(partName, context), directory};
};

const releaseArgumentPattern = /^(?:[\da-z-]+\/)?[\da-z-]+(?:@\d+)?$/u;

/** A file that is named like a Secret takes precedence over the cluster, unless `--from` or `--demo` is given. */
const readSource = async (
	source: string,
	{open, openLocal, options, output, signal}: CommandContext,
): Promise<DecodeSource> => {
	const recordName = parseRecordReference(source);
	if (recordName === null || (options.from === null && !options.demo)) {
		const session = await openLocal();
		const file = await output.drain(decodeFile(session, {path: source}, signal));
		const isMissing = !file.ok && file.problem.code === 'not-found';
		if (isMissing && recordName === null && releaseArgumentPattern.test(source)) {
			throw new CommandError(
				'not-found',
				file.problem.message,
				`${file.problem.hint}\nTo decode the release ${source}, run \`helm-triage show ${source} record\`; ` +
					'values and manifest are parts too.',
			);
		}

		if (!isMissing || recordName === null) {
			return {...unwrap(file), session};
		}
	}

	const session = unwrap(await open());
	const stored = await output.finish(
		decodeRecordByName(
			session,
			{namespace: options.namespace, name: recordName.release, objectName: recordName.objectName},
			signal,
		),
	);
	return {...stored, session};
};

const printDecodeNotes = ({records, others, syntaxErrors, notes}: DecodeSource, output: Output): void => {
	for (const note of [
		...notes,
		...syntaxErrors.map(({file, line, message}) => `Line ${line}: ${message} (${file})`),
	]) {
		output.remark(output.line(note));
	}

	if (records.length > 0 && others > 0) {
		output.remark(safeText`Skipped ${formatSafeCount(others, 'other object')}.`);
	}
};

const createNoRecordsError = (source: string, {kind, others}: DecodeSource): AppError => {
	const reasons: Readonly<Record<DecodeSource['kind'], string>> = {
		empty: 'is empty',
		objects: `contains no Helm record, only ${formatSafeCount(others, 'other object')}`,
		payload: 'contains no Helm record',
		text: 'contains neither Kubernetes objects nor a release payload',
		binary: 'is binary data without Helm records',
	};
	return {
		code: 'no-records',
		message: `${source === '-' ? 'Standard input' : source} ${reasons[kind]}.`,
		hint: saveRecordsHint,
	};
};

/** Returns the input's only record as a history of one revision. */
const selectRecord = ({records, stored}: DecodeSource): History => {
	const decoded = records[0]!;
	const object = stored[0]?.object;
	if (records.length > 1) {
		throw new CommandError(
			'usage',
			`The input contains ${records.length} records, but PART and --extract need exactly one.`,
			`Select one by name: \`helm-triage decode ${object?.name ?? 'SECRET'} PART --from FILE\`.`,
		);
	}

	if (object === undefined || (decoded.release === null && decoded.decodeError !== null)) {
		throw new CommandError('record-fault', decoded.decodeError!.message, decoded.decodeError!.hint);
	}

	return buildRecordHistory(object, decoded);
};

const printRequestedPart = async (
	history: History,
	part: ReleasePart,
	{session}: DecodeSource,
	{flags, format, options, output, signal}: CommandContext,
): Promise<void> => {
	const reveal = flags.isSet('reveal');
	const content = unwrap(
		await readRevisionPart(
			session,
			{history, revision: history.revisions[0]!, part, reveal, all: flags.isSet('all')},
			signal,
		),
	);
	if (reveal) {
		unwrap(await recordRevealInJournal(session, content, options.environment));
	}

	printRecordPart(content, {format: format === 'table' ? 'text' : format, reveal, output});
};

const extractRecord = async (
	history: History,
	directory: string,
	{session}: DecodeSource,
	{format, options, output}: CommandContext,
): Promise<void> => {
	const revision = history.revisions[0]!;
	const release = revision.record.decoded?.release ?? null;
	if (release === null) {
		return unwrap(failUnreadableRevision(history, revision));
	}

	unwrap(
		await recordRevealInJournal(
			session,
			{release: {...history.release, revision: revision.revision}, part: 'record'},
			options.environment,
		),
	);
	const {written, skipped} = unwrap(await extractReleaseToDirectory(release, directory));
	if (format === 'json') {
		output.json({
			directory: output.line(directory),
			written: written.map(name => output.line(name)),
			skipped: skipped.map(name => output.line(name)),
		});
	} else {
		output.print(
			safeText`Extracted ${formatSafeCount(written.length, 'file')} to ${output.line(directory)}. Secrets in them are not redacted.`,
		);
	}

	output.remark(
		written.includes('chart/Chart.yaml')
			? safeText`Helm does not store subcharts. If the chart has dependencies, restore them with \`helm dependency update\`.`
			: safeText`The input does not contain the chart.`,
	);
	if (skipped.length > 0) {
		throw new CommandError(
			'record-fault',
			`Skipped chart files with unsafe or duplicate names: ${skipped.join(', ')}.`,
			'Inspect them with `helm-triage decode SOURCE record --reveal`.',
		);
	}
};

const runDecode = async (context: CommandContext): Promise<ExitCode> => {
	const {output, format} = context;
	const {source, part, directory} = parseDecodeArguments(context);
	const input = await readSource(source, context);
	const {records, others, problems, session} = input;
	const isSummary = part === null && directory === null;
	if (isSummary && format === 'json') {
		output.json(serializeDecodedRecords(records, others, output));
	} else if (isSummary && records.length > 0) {
		output.print(formatDecodedRecords(records, output, session.redactor));
	}

	printDecodeNotes(input, output);
	const [inputExitCode] = problems.map(problem => output.problem(problem));
	if (records.length === 0) {
		return inputExitCode ?? output.problem(createNoRecordsError(source, input));
	}

	if (!isSummary) {
		const history = selectRecord(input);
		await (part === null
			? extractRecord(history, directory!, input, context)
			: printRequestedPart(history, part, input, context));
		reportDecodeError(records[0]!.decodeError, output);
	}

	return records.some(({decodeError}) => decodeError !== null) ? 8 : (inputExitCode ?? 0);
};
