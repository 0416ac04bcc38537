/** The one reader behind `decode` and `--from`: finds the release records and other objects in the bytes of a file. */
import type {StoredRecord} from '../../kubernetes/object-metadata.ts';
import {countLineBreaks, formatBytes, joinWithAnd} from '../../shared/format.ts';
import {decodeTextFile} from '../../shared/read-input.ts';
import {fail, type AppError} from '../../shared/result.ts';
import {diagnoseInvalidJson} from '../record/decode-errors.ts';
import type {DecodeLimits} from '../record/decode-payload.ts';
import {gunzip, hasGzipMagic} from '../record/gzip.ts';
import {readArchive, type Archive} from './archive.ts';
import {decodeBarePayload, isReleaseJson, readBareRecords, type BareRecord} from './bare-payload.ts';
import {findEmbeddedPayloads, findSections, type InputSection} from './pasted-text.ts';
import {parseDumpSections, type DumpParseError, type NonRecordObject} from './read-objects.ts';

/** Half of the longest string that Node can hold. */
export const maxInputBytes = 256 * 1024 * 1024;
const maxInputLines = 8_000_000;
const maxArchiveDepth = 4;
const maxListedFiles = 20;

/** `maxBytes` bounds one record. `maxInputBytes` bounds everything that is decompressed from one file. */
export type InputLimits = DecodeLimits & {readonly maxInputBytes?: number};

/** `text` and `binary` contain neither objects nor payloads. */
type InputKind = 'empty' | 'objects' | 'payload' | 'text' | 'binary';

export type ParsedInput = {
	readonly kind: InputKind;
	/** Secrets and ConfigMaps, not yet decoded. */
	readonly records: readonly StoredRecord[];
	/** Payloads without their Secret. They are decoded at once, because only the body names the release. */
	readonly bare: readonly BareRecord[];
	readonly others: readonly NonRecordObject[];
	/** Documents with syntax errors. */
	readonly syntaxErrors: ReadonlyArray<DumpParseError & {readonly file: string}>;
	/** Exceeded limits, damaged archives, and command output that is known to contain no payload. */
	readonly problems: readonly AppError[];
	/** What was stripped or skipped. */
	readonly notes: readonly string[];
	/** Whether an archive holds a chart. */
	readonly hasChart?: boolean;
};

/** All levels of an archive and all records draw on `limits.shared`, so that nesting cannot multiply the limit. */
type InputParseContext = {readonly name: string; readonly limits: Required<InputLimits>; readonly depth: number};

export const saveRecordsHint = 'Save the records with `kubectl get secret -n NAMESPACE -l owner=helm -o yaml`.';

export const describeSkippedFiles = (names: readonly string[]): readonly string[] =>
	names.length === 0
		? []
		: [`Skipped (no Helm records or Kubernetes objects): ${joinWithAnd(names, maxListedFiles)}.`];

export const hasContent = ({kind}: ParsedInput): boolean => kind === 'objects' || kind === 'payload';

const createEmptyInput = (kind: InputKind): ParsedInput => ({
	kind,
	records: [],
	bare: [],
	others: [],
	syntaxErrors: [],
	problems: [],
	notes: [],
});

const rejectInput = (message: string, hint = saveRecordsHint): ParsedInput => ({
	...createEmptyInput('binary'),
	problems: [fail('input-unreadable', message, hint).problem],
});

const rejectOversizedInput = ({name, limits}: InputParseContext): ParsedInput =>
	rejectInput(
		`${name} decompresses to more than ${formatBytes(limits.maxInputBytes)}, the limit for one input.`,
		'Unpack it and open the folder with --from, or save one namespace at a time.',
	);

const outputsWithoutPayload: ReadonlyArray<readonly [command: string, pattern: RegExp]> = [
	['kubectl describe', /^[\t ]*Name: +\S+\s+Namespace: /mu],
	['kubectl get', /\bNAME +(?:TYPE +)?DATA +AGE|^secret\/sh\.helm\./mu],
	[
		'helm history',
		/\bREVISION\s+UPDATED\s+STATUS\s+CHART\s+APP VERSION\s+DESCRIPTION|\[\s*\{\s*"revision":|^- app_version:.*\n.*\n {2}description:/mu,
	],
	['helm list', /\bNAME\s+NAMESPACE\s+REVISION|"app_version":|^- app_version:/mu],
	['helm status', /^[\t ]*LAST DEPLOYED: /mu],
	['helm get values', /^(?:USER-SUPPLIED|COMPUTED) VALUES:/mu],
	['helm get metadata', /^DEPLOYED_AT: |"deployedAt":/mu],
];

const readSection = ({text, line}: InputSection, {name, limits}: InputParseContext): readonly BareRecord[] =>
	readBareRecords(text, `${name}:${line}`, limits);

/** Other gzip data starts like a payload, so candidates count only if one of them is a release. */
function readCandidates(candidates: readonly InputSection[], context: InputParseContext): readonly BareRecord[] {
	const records = candidates.flatMap(section => readSection(section, context));
	return records.some(({stored}) => stored.object.name !== '') ? records : [];
}

const parseInputText = (text: string, context: InputParseContext): ParsedInput => {
	const {name, limits} = context;
	if (text.trim() === '') {
		return createEmptyInput('empty');
	}

	if (/^\{\s*"format": ?"helm-triage\/snapshot\//u.test(text)) {
		return rejectInput(
			`${name} is a helm-triage snapshot, which can only be opened with --from FILE.tar.gz.`,
			'To decode one of its records, run `helm-triage decode sh.helm.release.v1.NAME.vREVISION --from FILE.tar.gz`.',
		);
	}

	if (countLineBreaks(text) > maxInputLines) {
		return rejectInput(`${name} has more than ${maxInputLines} lines, the limit for one input.`);
	}

	const {sections, embedded, stripped} = findSections(text);
	const documents: InputSection[] = [];
	const bare = [...readCandidates(embedded, context)];
	for (const section of sections) {
		const found = readSection(section, context);
		bare.push(...found);
		if (found.length === 0) {
			documents.push(section);
		}
	}

	// A payload that is not gzip has no recognizable prefix, so it is accepted only as the whole input.
	const wholeInputRecords = sections.length + bare.length === 0 ? readBareRecords(text, name, limits) : [];
	if (wholeInputRecords.length > 0) {
		return {...createEmptyInput('payload'), bare: wholeInputRecords};
	}

	const {records, others, syntaxErrors} = parseDumpSections(documents, name);
	// A log line can pass for YAML or JSON.
	const unparsed = records.length + others.length === 0 ? documents : [];
	const quoted = readCandidates(
		unparsed.flatMap(section => findEmbeddedPayloads(section.text, section.line)),
		context,
	);
	if (quoted.length > 0) {
		return {
			...createEmptyInput('payload'),
			bare: [...bare, ...quoted],
			notes: [`${name}: ignored surrounding text.`],
		};
	}

	const start = text.slice(0, 4096);
	const command =
		records.length + bare.length + others.length > 0
			? undefined
			: outputsWithoutPayload.find(([, pattern]) => pattern.test(start))?.[0];
	if (command !== undefined) {
		const message = `${name} is the output of \`${command}\`, which does not contain the release payload.`;
		return {...createEmptyInput('text'), problems: [fail('no-records', message, saveRecordsHint).problem]};
	}

	const isEmptyList = /\bitems"?: ?\[\]/u.test(start);
	const hasObjects =
		records.length + others.length > 0 || syntaxErrors.some(({record}) => record !== null) || isEmptyList;
	const kind = hasObjects ? 'objects' : bare.length > 0 ? 'payload' : 'text';
	const removed = [...new Set([...stripped, ...bare.flatMap(record => record.stripped ?? [])])];
	return {
		kind,
		records,
		bare,
		others,
		syntaxErrors: syntaxErrors.map(error => ({...error, file: name})),
		problems: [],
		notes: kind === 'text' || removed.length === 0 ? [] : [`${name}: ignored ${removed.join(', ')}.`],
	};
};

const parseArchive = ({entries, error}: Archive, context: InputParseContext): ParsedInput => {
	if (error === 'too-big') {
		return rejectOversizedInput(context);
	}

	const files: ParsedInput[] = [];
	const skipped: string[] = [];
	for (const entry of entries) {
		const name = `${context.name}/${entry.name}`;
		const file = parseInputBytes(entry.bytes, {...context, name, depth: context.depth + 1});
		if (hasContent(file) || file.syntaxErrors.length > 0 || file.problems.some(({code}) => code !== 'no-records')) {
			files.push(file);
		} else {
			skipped.push(name);
		}
	}

	if (error === 'damaged') {
		files.push(
			rejectInput(
				`${context.name} is a damaged, truncated or encrypted archive.`,
				'Copy it again, or unpack it and open the folder with --from.',
			),
		);
	}

	return {
		kind: files.some(file => hasContent(file)) ? 'objects' : 'binary',
		records: files.flatMap(file => file.records),
		bare: files.flatMap(file => file.bare),
		others: files.flatMap(file => file.others),
		syntaxErrors: files.flatMap(file => file.syntaxErrors),
		problems: files.flatMap(file => file.problems),
		notes: [...files.flatMap(file => file.notes), ...describeSkippedFiles(skipped)],
		hasChart: skipped.some(name => name.endsWith('/Chart.yaml')) || files.some(file => file.hasChart),
	};
};

/** Gzip is either a compressed file or the innermost layer of a payload. */
const parseGzip = (bytes: Uint8Array, context: InputParseContext): ParsedInput => {
	const {name, limits, depth} = context;
	const {shared} = limits;
	// Decoding unpacks the same bytes again, which must not count twice.
	const payloadLimits = {...limits, shared: {...shared}};
	const asPayload = (): ParsedInput => ({
		...createEmptyInput('payload'),
		bare: [decodeBarePayload({entry: 'gzip', bytes}, `${name}#1`, payloadLimits)],
	});
	const isDump = /\.(?:tgz|(?:tar|ya?ml|txt|log)\.gz)$/iu.test(name);
	let unpacked = gunzip(bytes, shared.bytes);
	// BSD tar pads its compressed output with zeros.
	if (
		!unpacked.ok &&
		unpacked.error.code === 'trailing-bytes' &&
		isDump &&
		bytes.subarray(unpacked.error.offset!).every(byte => byte === 0)
	) {
		unpacked = gunzip(bytes.subarray(0, unpacked.error.offset!), shared.bytes);
	}

	if (!unpacked.ok) {
		if (unpacked.error.code === 'too-big') {
			shared.bytes = 0;
			return isDump || depth > 0
				? rejectOversizedInput(context)
				: {...asPayload(), problems: rejectOversizedInput(context).problems};
		}

		return isDump
			? rejectInput(`${name} is a damaged gzip file (${unpacked.error.code}).`, 'Copy or download it again.')
			: asPayload();
	}

	shared.bytes -= unpacked.bytes.length;
	const inner = parseInputBytes(unpacked.bytes, {...context, depth: depth + 1});
	if (inner.kind === 'payload') {
		return inner.bare.length === 1 && inner.notes.length === 0 && isReleaseJson(unpacked.bytes)
			? asPayload()
			: inner;
	}

	const isOtherBinary = inner.kind === 'binary' && diagnoseInvalidJson(unpacked.bytes) === null;
	return isDump || isOtherBinary || inner.kind === 'objects' || inner.problems.length > 0 ? inner : asPayload();
};

const parseInputBytes = (bytes: Uint8Array, context: InputParseContext): ParsedInput => {
	if (context.depth > maxArchiveDepth) {
		return rejectInput(
			`${context.name} is nested in more than ${maxArchiveDepth} layers of archives and compression.`,
			'Unpack it first.',
		);
	}

	if (hasGzipMagic(bytes)) {
		return parseGzip(bytes, context);
	}

	const {shared} = context.limits;
	const archive = readArchive(bytes, shared.bytes);
	if (archive !== null) {
		const size = archive.entries.reduce((sum, entry) => sum + entry.bytes.length, 0);
		shared.bytes -= archive.error === 'too-big' ? shared.bytes : Math.max(0, size - bytes.length);
		return parseArchive(archive, context);
	}

	const text = decodeTextFile(bytes);
	return text === null ? createEmptyInput('binary') : parseInputText(text, context);
};

/** Makes the records that are decoded with these limits share the limit for one input. */
export function shareLimit(limits: InputLimits): Required<InputLimits> {
	const bytes = limits.maxInputBytes ?? Math.max(limits.maxBytes, maxInputBytes);
	return {maxInputBytes: bytes, shared: {bytes}, ...limits};
}

/** Never throws. `name` appears in messages and in the origin of each record. */
export const parseInput = (bytes: Uint8Array, name: string, limits: InputLimits): ParsedInput =>
	parseInputBytes(bytes, {name, limits: shareLimit(limits), depth: 0});
