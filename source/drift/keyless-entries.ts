import {getApiGroup, getLiveObjectName} from '../kubernetes/resource-name.ts';
import {formatFieldPath, lookupField, toSchemaPath} from '../shared/field-path.ts';
import {asList, asMapping, isMapping, type JsonValue} from '../shared/json.ts';
import {getListType} from './merge-keys.ts';

type IndexPath = ReadonlyArray<string | number>;

type KeylessEntry = {readonly list: IndexPath; readonly index: number; readonly key: string; readonly value: JsonValue};

/**
 * Finds the list entries that lack their merge key, which a strategic merge patch cannot compare. The API server
 * stores `imagePullSecrets: [{name: ""}]` as `[{}]`, for example.
 */
export function findKeylessEntries(resource: JsonValue): readonly KeylessEntry[] {
	const {apiVersion, kind} = getLiveObjectName(resource);

	function visit(node: JsonValue, path: IndexPath): readonly KeylessEntry[] {
		if (!Array.isArray(node)) {
			return Object.entries(asMapping(node)).flatMap(([name, child]) =>
				name === 'managedFields' ? [] : visit(child, [...path, name]),
			);
		}

		const type = getListType(getApiGroup(apiVersion), kind, toSchemaPath(path), new Map());
		const key = type.by === 'keys' ? type.keys[0] : undefined;
		return asList(node).flatMap((value, index) =>
			key !== undefined && isMapping(value) && !Object.hasOwn(value, key)
				? [{list: path, index, key, value}]
				: visit(value, [...path, index]),
		);
	}

	return visit(resource, []);
}

/**
 * Says why Helm cannot compute a client-side patch, or returns null. It compares a list only if the new manifest sets it
 * (verified on Helm 3.22.0 and 4.3.1).
 */
export function validateMergeKeys(desired: JsonValue, live: JsonValue, stored: JsonValue): string | null {
	const findCompared = (resource: JsonValue): KeylessEntry | undefined =>
		findKeylessEntries(resource).find(({list}) => asList(lookupField(desired, list)?.value).length > 0);
	const inManifest = findCompared(stored);
	const entry = inManifest ?? findCompared(live);
	if (entry === undefined) {
		return null;
	}

	const remedy =
		inManifest === undefined
			? 'in the live resource. Remove that entry first.'
			: 'in the stored manifest. Upgrade once without that list.';
	return `Helm cannot create a patch: ${formatFieldPath(entry.list)} has an entry without ${entry.key} ${remedy}`;
}
