import {compareDocuments, compareDocumentsAsText} from '../core/diff/compare-documents.ts';
import {compareValues} from '../core/diff/compare-values.ts';
import {summarizeDiff} from '../core/diff/summary.ts';
import {findImageChanges, findReplicaChanges} from '../core/diff/sums.ts';
import type {RevisionDiff, ValuesDiff} from '../core/diff/types.ts';
import {fail, ok} from '../core/problem/problem.ts';
import {computeReleaseValues} from '../core/record/computed-values.ts';
import {isJsonEqual} from '../core/record/same-value.ts';
import type {Release} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {selectDiffRevisions, type DiffRevisions} from './diff/choose-sides.ts';
import {readDocumentPairs} from './diff/read-sides.ts';
import type {ReleaseQuery} from './find-release.ts';
import {loadHistory, type LoadedHistory} from './load-history.ts';
import {createProgressStep, forwardProgress} from './progress.ts';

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
export async function * compareRevisions(session: Session, query: CompareQuery, signal: AbortSignal): AsyncTask<RevisionDiff> {
	const loaded = yield * forwardProgress(loadHistory(session, query, signal));
	return loaded.ok ? yield * compareLoadedRevisions(session, loaded.value, query, signal) : loaded;
}

/** Like `compareRevisions`, for a history that is already loaded. */
export async function * compareLoadedRevisions(session: Session, {history}: Pick<LoadedHistory, 'history'>, options: CompareOptions, signal: AbortSignal): AsyncTask<RevisionDiff> {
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
	const objects = pairs.map(pair => pair.before?.document.text === pair.after?.document.text || hasTime()
		? compareDocuments(pair)
		: compareDocumentsAsText(pair, 'The text differs, but the field-by-field comparison timed out.'));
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
			faults: listComparedRevisionErrors(sides.value),
			summary: summarizeDiff(objects, values, isComplete),
		});
}

const listComparedRevisionErrors = ({before, after}: DiffRevisions): RevisionDiff['faults'] => [...new Set([before.revision, after.revision])].flatMap(({revision, fault: decodeError}) => decodeError === null
	? []
	: [{
		revision, code: decodeError.code, message: decodeError.message, hint: decodeError.hint,
	}]);

const compareRevisionValues = ({before, after}: DiffRevisions, all: boolean, hasTime: boolean): ValuesDiff => {
	const getValues = (release: Release): Release['config'] => all ? computeReleaseValues(release) : release.config;
	const beforeValues = getValues(before.release);
	const afterValues = getValues(after.release);
	return {
		computed: all,
		before: beforeValues,
		after: afterValues,
		changes: hasTime ? [...compareValues(beforeValues, afterValues, null)] : [],
		why: !hasTime && !isJsonEqual(beforeValues, afterValues) ? 'The values differ, but the key-by-key comparison timed out.' : null,
	};
};
