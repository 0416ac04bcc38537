import {defineKey} from './define-key.ts';
import {isMapping, type Mapping} from './json-kinds.ts';
import type {JsonValue, Release} from './types.ts';

/** Values are merged in a `Map` so that keys such as `__proto__` have no special meaning. */
type OpenTable = Map<string, JsonValue>;

function openTable(table: Mapping): OpenTable {
	const opened: OpenTable = new Map();
	for (const [key, value] of Object.entries(table)) {
		opened.set(key, value);
	}

	return opened;
}

function closeTable(table: OpenTable): Mapping {
	const closed: Record<string, JsonValue> = {};
	for (const key of table.keys().toArray().toSorted()) {
		defineKey(closed, key, table.get(key)!);
	}

	return closed;
}

/** Removes null values from nested mappings. Lists are left unchanged. */
const withoutNulls = (table: Mapping): Mapping => Object.fromEntries(Object.entries(table)
	.filter(([, value]) => value !== null)
	.map(([key, value]) => [key, isMapping(value) ? withoutNulls(value) : value]));

/**
 * Merges user values over defaults. Mappings are merged recursively and other user values win. A null deletes the
 * default, but is kept if the default is also null or missing.
 */
function coalesce(user: Mapping, defaults: Mapping): Mapping {
	const merged = openTable(user);
	for (const [key, value] of Object.entries(defaults)) {
		const own = merged.get(key);
		if (own === undefined) {
			merged.set(key, value);
		} else if (own === null && value !== null) {
			merged.delete(key);
		} else if (isMapping(own) && isMapping(value)) {
			merged.set(key, coalesce(own, value));
		}
	}

	return closeTable(merged);
}

/**
 * Computes a release's values from the stored chart defaults and the user-supplied values, sorted by key as Helm prints
 * them.
 * Subcharts are not stored, but their defaults were already merged into the parent chart's. A top-level user null
 * always deletes the key. Helm 4 drops nulls in chart defaults and Helm 3 keeps them (`pkg/chartutil/coalesce.go` in
 * 3.22.0, `pkg/chart/common/util/coalesce.go` in 4.3.1); `major` selects the behavior.
 */
export function computedValues(release: Pick<Release, 'config' | 'chartValues'>, major: 3 | 4 = 4): Mapping {
	const merged = openTable(release.config);
	const keepsNulls = major === 3;
	const settle = (value: JsonValue): JsonValue => !keepsNulls && isMapping(value) ? withoutNulls(value) : value;
	for (const [key, value] of Object.entries(release.chartValues)) {
		const own = merged.get(key);
		if (own === null) {
			merged.delete(key);
		} else if (own === undefined) {
			if (keepsNulls || value !== null) {
				merged.set(key, settle(value));
			}
		} else if (isMapping(own) && isMapping(value)) {
			merged.set(key, coalesce(own, settle(value) as Mapping));
		}
	}

	return closeTable(merged);
}
