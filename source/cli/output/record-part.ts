import type {ReleaseReference} from '../../release/history/types.ts';
import type {DecodeError} from '../../release/record/types.ts';
import {loadUsername} from '../../session/identity.ts';
import {
	releaseParts,
	writeAuditEvent,
	type ManifestContents,
	type ReleasePart,
	type ReleasePartContent,
} from '../../session/show-part.ts';
import type {Session} from '../../session/types.ts';
import type {JsonValue} from '../../shared/json.ts';
import {printYaml} from '../../shared/print-yaml.ts';
import type {Result, ExitCode} from '../../shared/result.ts';
import {safeLiteral, stripControlCharacters, type SafeText} from '../../shared/safe-text.ts';
import {suggestClosestMatch} from '../../shared/suggest.ts';
import {formatUtcTime} from '../../shared/time.ts';
import {CommandError} from '../command-error.ts';
import type {CommandContext} from '../command.ts';
import {serializeReleaseReference, toUtcTimestamp} from './json.ts';
import {toSafeJson, type Output, type SafeJson} from './output.ts';

/** Records in the journal who revealed a release's secrets and when, never the values. Error: `state-unwritable`. */
export const recordRevealInJournal = async (
	session: Session | Pick<Session, 'files'>,
	{release, part}: {readonly release: ReleaseReference; readonly part: ReleasePart},
	environment: Readonly<Record<string, string | undefined>>,
): Promise<Result<null>> => {
	const entry = {
		person: environment['USER'] ?? environment['LOGNAME'] ?? null,
		action: 'reveal',
		step: release.revision === null ? part : `${part} of revision ${release.revision}`,
		result: 'shown',
		reason: null,
	};
	if ('location' in session) {
		await loadUsername(session);
		return writeAuditEvent(session, release, entry);
	}

	// `decode FILE` runs without a cluster.
	const name = release.namespace === null ? release.name : `${release.namespace}/${release.name}`;
	return session.files.journal({
		time: formatUtcTime(Date.now()),
		context: null,
		server: null,
		release: name,
		digest: null,
		...entry,
	});
};

/** Returns exit code 8 for a corrupt record, and otherwise 0. */
export const reportDecodeError = (error: Pick<DecodeError, 'message' | 'hint'> | null, output: Output): ExitCode =>
	error === null ? 0 : output.problem({code: 'record-fault', message: error.message, hint: error.hint});

/** The parts that a user may pass on to Helm or kubectl. */
const deployableParts: ReadonlySet<ReleasePart> = new Set(['values', 'manifest', 'hooks', 'record', 'crds']);

/** Validates the PART argument of `show` and `decode` together with `--all`, `--reveal` and `--redacted`. */
export const parseRecordPart = (
	argument: string,
	{flags, output, format}: Pick<CommandContext, 'flags' | 'output' | 'format'>,
	isPrinted = true,
): ReleasePart => {
	const part = releaseParts.find(candidate => candidate === argument);
	if (part === undefined) {
		const suggestion = suggestClosestMatch(argument, releaseParts);
		throw new CommandError(
			'usage',
			`Unknown release record part "${argument}".`,
			suggestion === null ? `Valid parts: ${releaseParts.join(', ')}.` : `Did you mean ${suggestion}?`,
		);
	}

	if (flags.isSet('all') && part !== 'values') {
		throw new CommandError('usage', `--all applies only to values, not to ${part}.`);
	}

	if (flags.isSet('reveal') && flags.isSet('redacted')) {
		throw new CommandError('usage', '--reveal and --redacted cannot be used together.', 'Remove one of the flags.');
	}

	const isExplicit = flags.isSet('reveal') || flags.isSet('redacted') || format === 'json';
	if (isPrinted && !output.isTerminal && deployableParts.has(part) && !isExplicit) {
		throw new CommandError(
			'usage',
			`Redirected ${part} output would have its secrets redacted and could be applied by mistake.`,
			'Pass --reveal to include the secrets, or --redacted to replace them with fingerprints.',
		);
	}

	return part;
};

/**
 * Bypasses the redactor for `--reveal`. Control characters are stripped on a terminal, so that a manifest cannot inject
 * escape sequences. Files and pipes get the exact bytes, because the output may be applied to a cluster.
 */
export const revealText = (text: string, {isTerminal}: {readonly isTerminal: boolean}): SafeText =>
	(isTerminal ? stripControlCharacters(text) : text) as SafeText;

type PrintPartOptions = {readonly format: string; readonly reveal: boolean; readonly output: Output};

/**
 * Prints one part of a release record. JSON output is `{release,part,value}`, plus `objects` and `emptyDocuments` for a
 * manifest. YAML output is the bare value. Text output matches `helm get` for the manifest, hooks and notes, and uses
 * YAML for values and metadata and JSON for the record.
 * Strings are redacted before serializing, because the YAML redactor would mistake metadata about a Secret for the
 * Secret itself.
 */
export const printRecordPart = (
	{release, part, value, contents}: ReleasePartContent,
	{format, reveal, output}: PrintPartOptions,
): void => {
	const toOutputText = (text: string): SafeText => (reveal ? revealText(text, output) : output.text(text));
	const toStructure = (): SafeJson =>
		toSafeJson(
			part === 'metadata' ? convertTimestampsToUtc(value) : value,
			reveal ? text => text as SafeText : output.text,
		);
	const plain = typeof value === 'string' ? value : format === 'text' ? formatPartAsText(part, value) : null;

	if (format === 'json') {
		output.json({
			release: serializeReleaseReference(release, output),
			part: safeLiteral(part),
			value: toStructure(),
			...(contents !== null && serializeManifestContents(contents, output)),
		});
	} else if (plain !== null) {
		output.print(toOutputText(plain));
	} else if (format === 'text' && part === 'record') {
		output.json(toStructure());
	} else {
		const yaml = printYaml(toStructure());
		output.print(reveal ? revealText(yaml, output) : (yaml as SafeText));
	}
};

/** Lists the resources in a manifest, including those with parse errors. */
const serializeManifestContents = (
	{objects, emptyDocuments}: ManifestContents,
	output: Output,
): Readonly<Record<string, SafeJson>> => ({
	objects: objects.map(({address, source, line, errors}) => ({
		address: output.text(address),
		source: output.text(source),
		line,
		faults: errors.map(error => ({
			code: safeLiteral(error.code),
			message: output.text(error.message),
			line: error.line,
			column: error.column,
		})),
	})),
	emptyDocuments,
});

const timestampKeys = new Set(['firstDeployed', 'lastDeployed', 'deleted']);

/** Helm stores timestamps in the client's time zone, while all of our output uses UTC. */
const convertTimestampsToUtc = (metadata: JsonValue): JsonValue => {
	const entries = Object.entries(metadata as Readonly<Record<string, JsonValue>>);
	return Object.fromEntries(
		entries.map(([key, value]) => [
			key,
			timestampKeys.has(key) ? toUtcTimestamp(typeof value === 'string' ? value : null) : value,
		]),
	);
};

/** Returns null for parts that are structured data. */
const formatPartAsText = (part: ReleasePartContent['part'], value: JsonValue): string | null => {
	if (part === 'hooks' && Array.isArray(value)) {
		return value.map((hook: JsonValue) => formatHookManifest(hook)).join('');
	}

	return part === 'notes' && value === null ? '' : null;
};

/** Formats a hook like `helm get hooks`, so that kubectl can read it. */
const formatHookManifest = (hook: JsonValue): string => {
	const {path, manifest} = hook as {readonly path: string; readonly manifest: string};
	return `---\n# Source: ${path}\n${manifest}${manifest.endsWith('\n') ? '' : '\n'}`;
};
