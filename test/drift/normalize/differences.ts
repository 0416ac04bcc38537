/** A naive diff for testing normalizers in isolation. It matches list items by index and ignores field ownership. */
import {findReleaseManager} from '../../../source/drift/managed-fields/managers.ts';
import {readManagedFields} from '../../../source/drift/managed-fields/parse.ts';
import {
	emptyDriftClusterContext,
	type DriftClusterContext,
	type Normalizer,
	type NormalizerContext,
} from '../../../source/drift/normalizer.ts';
import {getApiGroup} from '../../../source/kubernetes/resource-name.ts';
import type {FieldChange} from '../../../source/shared/diff/change.ts';
import {lookupField, type FieldPath} from '../../../source/shared/field-path.ts';
import {isJsonEqual, isList, isMapping, type JsonValue} from '../../../source/shared/json.ts';

export type ResourcePair = {readonly desired: JsonValue; readonly live: JsonValue};

const collectKeys = (...values: readonly JsonValue[]): readonly string[] => [
	...new Set(values.flatMap(value => (isMapping(value) ? Object.keys(value) : []))),
];

const getChild = (value: JsonValue, key: string | number): JsonValue | undefined =>
	isMapping(value) && typeof key === 'string'
		? Object.hasOwn(value, key)
			? value[key]
			: undefined
		: isList(value) && typeof key === 'number'
			? value[key]
			: undefined;

/** Lists all differences. A subtree that one side lacks counts as one difference. */
export const listDifferences = (
	stored: JsonValue | undefined,
	live: JsonValue | undefined,
	path: FieldPath = [],
): readonly FieldChange[] => {
	if (stored === undefined || live === undefined) {
		return stored === live
			? []
			: [{path, change: stored === undefined ? 'added' : 'removed', before: stored ?? null, after: live ?? null}];
	}

	if (isMapping(stored) && isMapping(live)) {
		return collectKeys(stored, live).flatMap(key =>
			listDifferences(getChild(stored, key), getChild(live, key), [...path, key]),
		);
	}

	if (isList(stored) && isList(live) && stored.length > 0 && live.length > 0) {
		return Array.from({length: Math.max(stored.length, live.length)}, (_, index) =>
			listDifferences(getChild(stored, index), getChild(live, index), [...path, index]),
		).flat();
	}

	return isJsonEqual(stored, live) ? [] : [{path, change: 'changed', before: stored, after: live}];
};

const getString = (object: JsonValue, key: string): string => {
	const value = getChild(object, key);
	return typeof value === 'string' ? value : '';
};

export const buildNormalizerContext = (
	{desired, live}: ResourcePair,
	path: FieldPath,
	clusterContext: DriftClusterContext = emptyDriftClusterContext,
): NormalizerContext => {
	const managers = readManagedFields(live);
	const parentPath = path.slice(0, -1);
	return {
		group: getApiGroup(getString(desired, 'apiVersion')),
		apiVersion: getString(desired, 'apiVersion'),
		kind: getString(desired, 'kind'),
		desired,
		live,
		storedParent: lookupField(desired, parentPath)?.value ?? null,
		liveParent: lookupField(live, parentPath)?.value ?? null,
		shape: path.map(step => (typeof step === 'string' ? step : '[]')),
		managers,
		releaseManager: managers.length === 0 ? null : findReleaseManager(managers, []),
		clusterContext,
	};
};

/** Returns the code and reason of the first normalizer that ignores the difference, or null. */
export const findIgnoreReason = (
	normalizers: readonly Normalizer[],
	pair: ResourcePair,
	change: FieldChange,
	clusterContext?: DriftClusterContext,
): {readonly code: string; readonly reason: string} | null => {
	const context = buildNormalizerContext(pair, change.path, clusterContext);
	for (const {code, reason} of normalizers) {
		const message = reason(change, context);
		if (message !== null) {
			return {code, reason: message};
		}
	}

	return null;
};
