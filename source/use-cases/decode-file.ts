import {describeText, type DescriptionKind} from '../core/ledger/description.ts';
import {fail, ok} from '../core/problem/problem.ts';
import {decodeInput, type DecodedInput} from '../core/record/decode-input.ts';
import {decodeRecord} from '../core/record/decode-record.ts';
import {maxInputBytes} from '../core/record/parse-input.ts';
import type {Release} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {findRelease, type ReleaseQuery} from './find-release.ts';

/** The part of a session that needs no cluster and no folder: files to read and a redactor. Made by `composeLocal`. */
export type LocalSession = Pick<Session, 'files' | 'redactor' | 'maxDecodedBytes'>;

/** What one input holds: records, those that do not decode included, objects beside them, and parts that nobody can read. */
export type DecodedFile = DecodedInput;

/** Bytes of input that are read at most: half of the longest text that the runtime can hold, and far above a dump of a whole cluster's records. */
export const inputLimit = maxInputBytes;

/**
Decodes every Helm record in a file, or in standard input for `-`, whatever layer it is cut at.

An input without any record is a value too: the caller says so. Problems: `usage` for a folder or a file over the limit, `not-found` for no such file, `input-unreadable`.

@yields Progress alone.
*/
export async function * decodeFile(session: LocalSession, input: {readonly path: string}, signal: AbortSignal): Steps<DecodedFile> {
	const name = input.path === '-' ? 'standard input' : input.path;
	yield {kind: 'progress', what: `reading ${name}`, done: 0, total: null};
	const read = await session.files.readInput(input.path, inputLimit, signal);

	if (!read.ok) {
		return read;
	}

	yield {kind: 'progress', what: `decoding ${name}`, done: 0, total: null};
	const decoded = decodeInput(read.value, {maxBytes: session.maxDecodedBytes}, name);

	for (const {release} of decoded.records) {
		if (release !== null && (decoded.records.length === 1 || holdsFreeText(release))) {
			session.redactor.learnRelease(release);
		}
	}

	return ok(decoded);
}

/**
Decodes one Secret or ConfigMap by name, from the cluster or from `--from`.

@yields Progress.
*/
export async function * decodeStored(session: Session, query: ReleaseQuery & {readonly objectName: string}, signal: AbortSignal): Steps<DecodedFile> {
	const found = yield * findRelease(session, query, signal);
	if (!found.ok) {
		return found;
	}

	const {objects} = found.value;
	const object = objects.find(({name}) => name === query.objectName);
	if (object === undefined) {
		return fail('not-found', `Release ${query.name} has no record ${query.objectName}.`, `List its revisions with \`helm-triage history ${query.name}\`.`);
	}

	const stored = await session.store.read(object, signal);
	if (!stored.ok) {
		return stored;
	}

	const record = decodeRecord(stored.value, {maxBytes: session.maxDecodedBytes});
	if (record.release !== null) {
		session.redactor.learnRelease(record.release);
	}

	const copies = objects.filter(({name}) => name === object.name).length;
	const notes = copies > 1 ? [`Found ${copies} copies of ${object.name}; using ${object.origin ?? 'the first'}.`] : [];
	return ok({kind: 'objects', records: [record], stored: [stored.value], others: 0, faults: [], problems: [], notes});
}

/** The descriptions that Helm writes the same for every release. */
const fixedTexts: ReadonlySet<DescriptionKind> = new Set([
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
Whether the description can hold a Secret's value: it is the one text of a release that `decode` shows of several records, and an error of Helm quotes whole objects.

Learning the values costs as much as decoding, so it is done for such descriptions alone.
*/
const holdsFreeText = ({description}: Release): boolean => !fixedTexts.has(describeText(description).kind);
