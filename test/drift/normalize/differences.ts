/** A naive diff for testing normalizers in isolation. It matches list items by index and ignores field ownership. */
import {findReleaseManager} from '../../../source/drift/managed-fields/managers.ts';
import {readManagedFields} from '../../../source/drift/managed-fields/parse.ts';
import {
	emptyDriftClusterContext,
	type DriftClusterContext,
	type Normalizer,
	type NormalizerContext,
} from '../../../source/drift/normalize/types.ts';
import type {FieldDifference} from '../../../source/drift/types.ts';
import {getApiGroup} from '../../../source/kubernetes/resource-name.ts';
import {lookupField, type FieldPath} from '../../../source/shared/field-path.ts';
import {isJsonEqual, isList, isMapping, type JsonValue} from '../../../source/shared/json.ts';

export type Pair = {readonly desired: JsonValue; readonly live: JsonValue};

const keysOf = (...values: readonly JsonValue[]): readonly string[] => [
	...new Set(values.flatMap(value => (isMapping(value) ? Object.keys(value) : []))),
];

const child = (value: JsonValue, key: string | number): JsonValue | undefined =>
	isMapping(value) && typeof key === 'string'
		? Object.hasOwn(value, key)
			? value[key]
			: undefined
		: isList(value) && typeof key === 'number'
			? value[key]
			: undefined;

/** Lists all differences. A subtree that one side lacks counts as one difference. */
export const differencesOf = (
	stored: JsonValue | undefined,
	live: JsonValue | undefined,
	path: FieldPath = [],
): readonly FieldDifference[] => {
	if (stored === undefined || live === undefined) {
		return stored === live
			? []
			: [{path, change: stored === undefined ? 'extra' : 'missing', stored: stored ?? null, live: live ?? null}];
	}

	if (isMapping(stored) && isMapping(live)) {
		return keysOf(stored, live).flatMap(key => differencesOf(child(stored, key), child(live, key), [...path, key]));
	}

	if (isList(stored) && isList(live) && stored.length > 0 && live.length > 0) {
		return Array.from({length: Math.max(stored.length, live.length)}, (_, index) =>
			differencesOf(child(stored, index), child(live, index), [...path, index]),
		).flat();
	}

	return isJsonEqual(stored, live) ? [] : [{path, change: 'changed', stored, live}];
};

const text = (object: JsonValue, key: string): string => {
	const value = child(object, key);
	return typeof value === 'string' ? value : '';
};

export const contextOf = (
	{desired, live}: Pair,
	path: FieldPath,
	surroundings: DriftClusterContext = emptyDriftClusterContext,
): NormalizerContext => {
	const managers = readManagedFields(live);
	const above = path.slice(0, -1);
	return {
		group: getApiGroup(text(desired, 'apiVersion')),
		apiVersion: text(desired, 'apiVersion'),
		kind: text(desired, 'kind'),
		desired,
		live,
		storedParent: lookupField(desired, above)?.value ?? null,
		liveParent: lookupField(live, above)?.value ?? null,
		shape: path.map(step => (typeof step === 'string' ? step : '[]')),
		managers,
		releaseManager: managers.length === 0 ? null : findReleaseManager(managers, []),
		clusterContext: surroundings,
	};
};

/** Returns the code and reason of the first normalizer that ignores the difference, or null. */
export const explain = (
	folds: readonly Normalizer[],
	pair: Pair,
	change: FieldDifference,
	surroundings?: DriftClusterContext,
): {readonly code: string; readonly reason: string} | null => {
	const context = contextOf(pair, change.path, surroundings);
	for (const {code, reason} of folds) {
		const words = reason(change, context);
		if (words !== null) {
			return {code, reason: words};
		}
	}

	return null;
};
