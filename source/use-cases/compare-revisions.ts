import {compareDocuments, compareTexts} from '../core/diff/compare-documents.ts';
import {compareValues} from '../core/diff/compare-values.ts';
import {summarise} from '../core/diff/summary.ts';
import {changedImages, changedReplicas} from '../core/diff/sums.ts';
import type {RevisionDiff, ValuesDiff} from '../core/diff/types.ts';
import {fail, ok} from '../core/problem/problem.ts';
import {computedValues} from '../core/record/computed-values.ts';
import {sameValue} from '../core/record/same-value.ts';
import type {Release} from '../core/record/types.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {chooseSides, type Sides} from './diff/choose-sides.ts';
import {readSides} from './diff/read-sides.ts';
import type {ReleaseQuery} from './find-release.ts';
import {loadHistory, type LoadedHistory} from './load-history.ts';
import {doing, inside} from './progress.ts';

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
export async function * compareRevisions(session: Session, query: CompareQuery, signal: AbortSignal): Steps<RevisionDiff> {
	const loaded = yield * inside(loadHistory(session, query, signal));
	return loaded.ok ? yield * diffOfHistory(session, loaded.value, query, signal) : loaded;
}

/** Like `compareRevisions`, for a history that is already loaded. */
export async function * diffOfHistory(session: Session, {history}: Pick<LoadedHistory, 'history'>, options: CompareOptions, signal: AbortSignal): Steps<RevisionDiff> {
	const sides = chooseSides(history, options);
	if (!sides.ok) {
		return sides;
	}

	yield doing('comparing two revisions');
	const {before, after} = sides.value;
	const pairs = await readSides(session, sides.value, signal);
	const deadline = performance.now() + options.limit;
	let isComplete = true;
	const hasTime = (): boolean => {
		isComplete &&= performance.now() < deadline;
		return isComplete;
	};

	const values = compareConfig(sides.value, options.all, hasTime());
	const objects = pairs.map(pair => pair.before?.document.text === pair.after?.document.text || hasTime()
		? compareDocuments(pair)
		: compareTexts(pair, 'The text differs, but the field-by-field comparison timed out.'));
	const images = changedImages(objects);
	const replicas = changedReplicas(objects);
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
			faults: faultsOf(sides.value),
			summary: summarise(objects, values, isComplete),
		});
}

const faultsOf = ({before, after}: Sides): RevisionDiff['faults'] => [...new Set([before.revision, after.revision])].flatMap(({revision, fault}) => fault === null
	? []
	: [{
		revision, code: fault.code, message: fault.message, hint: fault.hint,
	}]);

const compareConfig = ({before, after}: Sides, all: boolean, hasTime: boolean): ValuesDiff => {
	const valuesOf = (release: Release): Release['config'] => all ? computedValues(release) : release.config;
	const own = valuesOf(before.release);
	const other = valuesOf(after.release);
	return {
		computed: all,
		before: own,
		after: other,
		changes: hasTime ? [...compareValues(own, other, null)] : [],
		why: !hasTime && !sameValue(own, other) ? 'The values differ, but the key-by-key comparison timed out.' : null,
	};
};
