import type {Release} from '../../helm/types.ts';
import {compareText} from '../../shared/format.ts';
import {isMapping, type JsonValue, type Mapping} from '../../shared/json.ts';

/** Values are merged in a `Map` so that keys such as `__proto__` have no special meaning. */
type ValuesMap = Map<string, JsonValue>;

const toSortedMapping = (table: ValuesMap): Mapping =>
	Object.fromEntries([...table].toSorted(([a], [b]) => compareText(a, b)));

/** Removes null values from nested mappings. Lists are left unchanged. */
const removeNullValues = (table: Mapping): Mapping =>
	Object.fromEntries(
		Object.entries(table)
			.filter(([, value]) => value !== null)
			.map(([key, value]) => [key, isMapping(value) ? removeNullValues(value) : value]),
	);

/**
 * Merges user values over defaults. Mappings are merged recursively and other user values win. A null deletes the
 * default, but is kept if the default is also null or missing.
 */
function coalesceValues(userValues: Mapping, defaults: Mapping): Mapping {
	const merged = new Map(Object.entries(userValues));
	for (const [key, value] of Object.entries(defaults)) {
		const userValue = merged.get(key);
		if (userValue === undefined) {
			merged.set(key, value);
		} else if (userValue === null && value !== null) {
			merged.delete(key);
		} else if (isMapping(userValue) && isMapping(value)) {
			merged.set(key, coalesceValues(userValue, value));
		}
	}

	return toSortedMapping(merged);
}

/**
 * Computes a release's values from the stored chart defaults and the user-supplied values, sorted by key as Helm prints
 * them.
 * Subcharts are not stored, but their defaults were already merged into the parent chart's. A top-level user null
 * always deletes the key. Helm 4 drops nulls in chart defaults and Helm 3 keeps them (`pkg/chartutil/coalesce.go` in
 * 3.22.0, `pkg/chart/common/util/coalesce.go` in 4.3.1); `major` selects the behavior.
 */
export function computeReleaseValues(release: Pick<Release, 'config' | 'chartValues'>, major: 3 | 4 = 4): Mapping {
	const merged = new Map(Object.entries(release.config));
	const keepsNulls = major === 3;
	const normalizeDefault = (value: JsonValue): JsonValue =>
		!keepsNulls && isMapping(value) ? removeNullValues(value) : value;
	for (const [key, value] of Object.entries(release.chartValues)) {
		const userValue = merged.get(key);
		if (userValue === null) {
			merged.delete(key);
		} else if (userValue === undefined) {
			if (keepsNulls || value !== null) {
				merged.set(key, normalizeDefault(value));
			}
		} else if (isMapping(userValue) && isMapping(value)) {
			merged.set(key, coalesceValues(userValue, normalizeDefault(value) as Mapping));
		}
	}

	return toSortedMapping(merged);
}
