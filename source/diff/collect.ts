import type {Release} from '../helm/types.ts';
import {listKnownKinds} from '../manifest/address.ts';
import {readHookDocuments, readManifestDocuments} from '../manifest/objects.ts';
import type {ManifestDocument} from '../manifest/types.ts';
import type {History} from '../release/history/types.ts';
import {computeReleaseValues} from '../release/record/computed-values.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import {
	loadHistory,
	selectReadableRevision,
	type LoadedHistory,
	type ReadableRevision,
} from '../session/load-history.ts';
import type {Session} from '../session/types.ts';
import {isJsonEqual} from '../shared/json.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../shared/progress.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {findMaxOrNull} from '../shared/time.ts';
import {
	compareDocuments,
	compareDocumentsAsText,
	pairDocuments,
	resolveDocumentAddresses,
	type DocumentPair,
	type RevisionDocuments,
} from './documents.ts';
import {findImageChanges, findReplicaChanges, summarizeDiff} from './summary.ts';
import type {RevisionDiff, ValuesDiff} from './types.ts';
import {compareValues} from './values.ts';

type DiffRevisions = {readonly before: ReadableRevision; readonly after: ReadableRevision};

/**
 * Selects the revisions to compare. Defaults to the two newest release records, regardless of their status.
 *
 * Errors: `not-found`, `record-fault`, `forbidden`.
 */
const selectDiffRevisions = (
	history: History,
	{before, after}: {readonly before: number | null; readonly after: number | null},
): Result<DiffRevisions> => {
	const {name} = history.release;
	const numbers = history.revisions.map(({revision}) => revision).filter(revision => revision !== null);
	const afterNumber = after ?? findMaxOrNull(numbers);
	if (afterNumber === null) {
		return fail(
			'not-found',
			`No release record of ${name} has a valid revision number.`,
			`Run \`helm-triage history ${name}\` to see the error for each record.`,
		);
	}

	const beforeNumber = before ?? findMaxOrNull(numbers.filter(number => number < afterNumber));
	if (beforeNumber === null) {
		return fail(
			'not-found',
			`Release ${name} has no revision before revision ${afterNumber} to compare with.`,
			`Run \`helm-triage show ${name}@${afterNumber} manifest\` to see its manifest.`,
		);
	}

	const beforeResult = selectReadableRevision(history, beforeNumber);
	if (!beforeResult.ok) {
		return beforeResult;
	}

	const afterResult = selectReadableRevision(history, afterNumber);
	return afterResult.ok ? ok({before: beforeResult.value, after: afterResult.value}) : afterResult;
};

/**
 * Parses and pairs the documents of two revisions, including hooks.
 *
 * Whether a kind is namespaced is determined from API discovery, the CRDs in both manifests, or the built-in kinds.
 */
const readDocumentPairs = async (
	{cluster, location}: Pick<Session, 'cluster' | 'location'>,
	{before, after}: DiffRevisions,
	signal: AbortSignal,
): Promise<readonly DocumentPair[]> => {
	const readRevision = async (
		release: Release,
		manifest: readonly ManifestDocument[],
	): Promise<RevisionDocuments> => ({
		manifest,
		hooks: await readHookDocuments(release.hooks, signal),
		namespace: release.namespace ?? location.namespace,
	});
	const oldDocuments = await readRevision(
		before.release,
		await readManifestDocuments(before.release.manifest, signal),
	);
	const isSameManifest = before.release.manifest === after.release.manifest;
	const newDocuments = await readRevision(
		after.release,
		isSameManifest ? oldDocuments.manifest : await readManifestDocuments(after.release.manifest, signal),
	);
	const discovery = cluster === null ? null : await cluster.discover(signal);
	const served = listKnownKinds(
		[...oldDocuments.manifest, ...newDocuments.manifest],
		discovery?.ok ? discovery.value.kinds : null,
	);
	const addressed = resolveDocumentAddresses(oldDocuments, served);
	return pairDocuments(addressed, resolveDocumentAddresses(newDocuments, served));
};

type CompareOptions = {
	/** Null selects the revision that precedes `after`. */
	readonly before: number | null;
	/** Null selects the latest revision. */
	readonly after: number | null;
	/** Includes the chart's default values, like `helm get values --all`. */
	readonly all: boolean;
	/** Time limit for field-by-field comparison, in milliseconds. */
	readonly limit: number;
};

export type CompareQuery = ReleaseQuery & CompareOptions;

/**
 * Compares the chart, values, manifest resources and hooks of two revisions. After the time limit, the remaining
 * resources are compared as text only and `summary.complete` is false.
 * Errors: see `loadHistory` and `selectReadableRevision`.
 */
export async function* compareRevisions(
	session: Session,
	query: CompareQuery,
	signal: AbortSignal,
): AsyncTask<RevisionDiff> {
	const loaded = yield* forwardProgress(loadHistory(session, query, signal));
	return loaded.ok ? yield* compareLoadedRevisions(session, loaded.value, query, signal) : loaded;
}

/** Like `compareRevisions`, for a history that is already loaded. */
export async function* compareLoadedRevisions(
	session: Session,
	{history}: Pick<LoadedHistory, 'history'>,
	options: CompareOptions,
	signal: AbortSignal,
): AsyncTask<RevisionDiff> {
	const sides = selectDiffRevisions(history, options);
	if (!sides.ok) {
		return sides;
	}

	yield createProgressStep('comparing two revisions');
	const {before, after} = sides.value;
	const pairs = await readDocumentPairs(session, sides.value, signal);
	const deadline = performance.now() + options.limit;
	let isComplete = true;
	const hasTime = (): boolean => {
		isComplete &&= performance.now() < deadline;
		return isComplete;
	};

	const values = compareRevisionValues(sides.value, options.all, hasTime());
	const objects = pairs.map(pair =>
		pair.before?.document.text === pair.after?.document.text || hasTime()
			? compareDocuments(pair)
			: compareDocumentsAsText(pair, 'The text differs, but the field-by-field comparison timed out.'),
	);
	const images = findImageChanges(objects);
	const replicas = findReplicaChanges(objects);
	return signal.aborted
		? fail('interrupted', 'Comparing the revisions was interrupted.')
		: ok({
				release: {...history.release, revision: after.revision.revision},
				before: before.revision.revision,
				after: after.revision.revision,
				chart: {before: before.release.chart, after: after.release.chart},
				values,
				objects,
				images,
				replicas,
				errors: listComparedRevisionErrors(sides.value),
				summary: summarizeDiff(objects, values, isComplete),
			});
}

const listComparedRevisionErrors = ({before, after}: DiffRevisions): RevisionDiff['errors'] =>
	[...new Set([before.revision, after.revision])].flatMap(({revision, decodeError}) =>
		decodeError === null
			? []
			: [{revision, code: decodeError.code, message: decodeError.message, hint: decodeError.hint}],
	);

const compareRevisionValues = ({before, after}: DiffRevisions, all: boolean, hasTime: boolean): ValuesDiff => {
	const getValues = (release: Release): Release['config'] => (all ? computeReleaseValues(release) : release.config);
	const beforeValues = getValues(before.release);
	const afterValues = getValues(after.release);
	return {
		computed: all,
		before: beforeValues,
		after: afterValues,
		changes: hasTime ? [...compareValues(beforeValues, afterValues, null)] : [],
		why:
			!hasTime && !isJsonEqual(beforeValues, afterValues)
				? 'The values differ, but the key-by-key comparison timed out.'
				: null,
	};
};

/** After this time, a diff falls back to a summary. The field diff and the line diff each get the full budget. */
export const diffTimeoutMs = 2000;
