import type {Release} from '../helm/types.ts';
import type {StoredRecord, StoredObject} from '../kubernetes/object-metadata.ts';
import {buildHistory} from '../release/history/build.ts';
import {getRecordReleaseName} from '../release/history/identity.ts';
import {parseDescription, type DescriptionKind} from '../release/history/status.ts';
import type {History} from '../release/history/types.ts';
import {
	maxInputBytes,
	parseInput,
	shareLimit,
	type InputLimits,
	type ParsedInput,
} from '../release/input/parse-input.ts';
import type {DumpParseError} from '../release/input/read-objects.ts';
import {createDecodeError} from '../release/record/decode-errors.ts';
import {decodeRecord} from '../release/record/decode-record.ts';
import type {DecodedRecord} from '../release/record/types.ts';
import {createProgressStep, type AsyncTask} from '../shared/progress.ts';
import {fail, ok} from '../shared/result.ts';
import {findRelease, type ReleaseQuery} from './find-release.ts';
import {decodeAndLearn} from './load-history.ts';
import type {Session} from './types.ts';

export type DecodedInput = Pick<ParsedInput, 'kind' | 'syntaxErrors' | 'problems' | 'notes'> & {
	/** All records, including undecodable ones and those named in a document with a syntax error. */
	readonly records: readonly DecodedRecord[];
	/** The storage objects, in the order of `records`. A bare payload is wrapped in a synthetic Secret. */
	readonly stored: readonly StoredRecord[];
	/** The number of objects that are not release records. */
	readonly others: number;
};

/** Creates a placeholder for a record whose name appears in a document that could not be parsed. */
const createUnparsableRecord = ({message, line, record}: DumpParseError): DecodedRecord => ({
	object: {kind: null, namespace: null, name: record},
	driver: null,
	ok: false,
	release: null,
	layers: [{layer: 'object', ok: false, bytes: null}],
	sizes: {payload: null, json: null, parts: {}},
	mismatches: [],
	decodeError: createDecodeError('bad-object', {detail: `${message}, line ${line}`}),
	helm2: null,
});

/** Decodes every record in an input. A document with a syntax error counts as a record if it names one. */
export const decodeInput = (bytes: Uint8Array, inputLimits: InputLimits, name = 'input'): DecodedInput => {
	const limits = shareLimit(inputLimits);
	const {records, bare, others, ...input} = parseInput(bytes, name, limits);
	return {
		...input,
		records: [
			...records.map(record => decodeRecord(record, limits)),
			...bare.map(({decoded}) => decoded),
			...input.syntaxErrors.filter(({record}) => record !== null).map(error => createUnparsableRecord(error)),
		],
		stored: [...records, ...bare.map(({stored}) => stored)],
		others: others.length,
	};
};

/** The session services that work without a cluster or a `--from` directory. */
export type LocalSession = Pick<Session, 'files' | 'redactor' | 'maxDecodedBytes'>;

/**
 * Decodes every release record in a file (`-` for standard input), starting from any encoding layer. An input without
 * records is not an error; the caller reports it.
 * Errors: `usage` for a directory or an oversized file, `not-found`, `input-unreadable`.
 */
export async function* decodeFile(
	session: LocalSession,
	input: {readonly path: string},
	signal: AbortSignal,
): AsyncTask<DecodedInput> {
	const name = input.path === '-' ? 'standard input' : input.path;
	yield createProgressStep(`reading ${name}`);
	const read = await session.files.readInput(input.path, maxInputBytes, signal);

	if (!read.ok) {
		return read;
	}

	yield createProgressStep(`decoding ${name}`);
	const decoded = decodeInput(read.value, {maxBytes: session.maxDecodedBytes}, name);

	for (const {release} of decoded.records) {
		if (release !== null && (decoded.records.length === 1 || hasFreeTextDescription(release))) {
			session.redactor.learnRelease(release);
		}
	}

	return ok(decoded);
}

/** Decodes one Secret or ConfigMap by name, from the cluster or from `--from`. */
export async function* decodeRecordByName(
	session: Session,
	query: ReleaseQuery & {readonly objectName: string},
	signal: AbortSignal,
): AsyncTask<DecodedInput> {
	const found = yield* findRelease(session, query, signal);
	if (!found.ok) {
		return found;
	}

	const {objects} = found.value;
	const object = objects.find(({name}) => name === query.objectName);
	if (object === undefined) {
		return fail(
			'not-found',
			`Release ${query.name} has no record ${query.objectName}.`,
			`List its revisions with \`helm-triage history ${query.name}\`.`,
		);
	}

	const stored = await session.store.read(object, signal);
	if (!stored.ok) {
		return stored;
	}

	const record = decodeAndLearn(session, stored.value);

	const copies = objects.filter(({name}) => name === object.name).length;
	const notes =
		copies > 1 ? [`Found ${copies} copies of ${object.name}; using ${object.origin ?? 'the first'}.`] : [];
	return ok({
		kind: 'objects',
		records: [record],
		stored: [stored.value],
		others: 0,
		syntaxErrors: [],
		problems: [],
		notes,
	});
}

/** Helm's standard descriptions, which never contain user data. */
const standardDescriptionKinds: ReadonlySet<DescriptionKind> = new Set([
	'none',
	'install-underway',
	'install-complete',
	'upgrade-preparing',
	'upgrade-complete',
	'rollback-to',
	'deleting',
	'uninstall-complete',
	'superseded-by-new',
]);

/**
 * Returns whether the description could leak a secret, since Helm errors can quote entire resources.
 * With several records, the description is the only free text that `decode` prints. Registering secrets with the
 * redactor costs as much as decoding, so it is skipped for standard descriptions.
 */
const hasFreeTextDescription = ({description}: Release): boolean =>
	!standardDescriptionKinds.has(parseDescription(description).kind);

/** Returns a record from a file as a history of one revision. */
export const buildRecordHistory = (object: StoredObject, decoded: DecodedRecord): History =>
	buildHistory(
		{namespace: object.namespace, name: getRecordReleaseName(object), driver: object.driver, revision: null},
		[{object: object.hasInferredLabels === true ? {...object, labels: {}} : object, decoded}],
	);
