import type {Release} from '../helm/types.ts';
import {getRollbackTarget} from '../release/history/revisions.ts';
import type {History} from '../release/history/types.ts';
import {computeReleaseValues} from '../release/record/computed-values.ts';
import {isJsonSuperset, type Mapping} from '../shared/json.ts';
import type {ValuesSubject} from './ignored.ts';
import {readStoredChart} from './subcharts.ts';

/** Lists the readable revisions before `release` that were deployed, newest first. */
const listPredecessors = ({revisions}: History, release: Release): readonly Release[] =>
	revisions
		.filter(({revision, completed}) => completed === true && (revision ?? 0) < (release.version ?? 0))
		.flatMap(({record}) => record.decoded?.release ?? []);

/** Helm 3 and 4 treat nulls differently. */
const isEquivalent = (values: Mapping, other: Mapping): boolean =>
	isJsonSuperset(values, other) && isJsonSuperset(other, values);

/** Helm still merges the defaults of subcharts into reused values. */
function isReuseOf(release: Release, earlier: Release): boolean {
	const reused = computeReleaseValues(earlier);
	return (
		isJsonSuperset(release.chartValues, reused) &&
		Object.entries(release.chartValues).every(
			([name, value]) =>
				isJsonSuperset(reused, {[name]: value}) ||
				readStoredChart(release).subcharts.some(({key}) => key === name),
		)
	);
}

/**
 * Finds the earliest revision whose defaults `release` may still have. `--reuse-values` replaces the defaults of the
 * new chart with the computed values of the previous revision, and the record stores the result.
 */
export function findDefaultsOrigin(history: History, release: Release): Release {
	let origin = release;
	for (const earlier of listPredecessors(history, release)) {
		const {chartValues} = origin;
		const isUnchanged = isEquivalent(chartValues, earlier.chartValues);
		const isInherited =
			(isUnchanged && origin.chart.version === earlier.chart.version) ||
			(isJsonSuperset(chartValues, earlier.config) && isReuseOf(origin, earlier));
		if (!isInherited) {
			break;
		}

		origin = earlier;
	}

	return origin;
}

export const createValuesSubject = (history: History, release: Release): ValuesSubject => ({
	release,
	// A rollback restores older settings on purpose.
	previous: history.revisions.some(
		revision => revision.revision === release.version && getRollbackTarget(revision) !== null,
	)
		? null
		: (listPredecessors(history, release)[0] ?? null),
	defaults: findDefaultsOrigin(history, release).chartValues,
});
