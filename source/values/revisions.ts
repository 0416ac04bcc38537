import type {Release} from '../helm/types.ts';
import type {History} from '../release/history/types.ts';
import {computeReleaseValues} from '../release/record/computed-values.ts';
import {isJsonSuperset} from '../shared/json.ts';
import type {ValuesSubject} from './ignored.ts';

/** Lists the readable revisions before `release` that were deployed, newest first. */
const listPredecessors = ({revisions}: History, release: Release): readonly Release[] =>
	revisions
		.filter(({revision, completed}) => completed === true && (revision ?? 0) < (release.version ?? 0))
		.flatMap(({record}) => record.decoded?.release ?? []);

/**
 * Finds the earliest revision whose defaults `release` may still have. `--reuse-values` replaces the defaults of the
 * new chart with the computed values of the previous revision, and the record stores the result.
 */
export function findDefaultsOrigin(history: History, release: Release): Release {
	let origin = release;
	for (const earlier of listPredecessors(history, release)) {
		const {chartValues} = origin;
		const isInherited =
			(origin.chart.version === earlier.chart.version && isJsonSuperset(chartValues, earlier.chartValues)) ||
			(isJsonSuperset(chartValues, earlier.config) && isJsonSuperset(chartValues, computeReleaseValues(earlier)));
		if (!isInherited) {
			break;
		}

		origin = earlier;
	}

	return origin;
}

export function createValuesSubject(history: History, release: Release): ValuesSubject {
	const origin = findDefaultsOrigin(history, release);
	const isReused = isJsonSuperset(
		computeReleaseValues({chartValues: origin.chartValues, config: release.config}),
		computeReleaseValues(release),
	);
	return {
		release,
		previous: listPredecessors(history, release)[0] ?? null,
		defaults: (isReused ? origin : release).chartValues,
	};
}
