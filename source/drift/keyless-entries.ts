import {getApiGroup, getLiveObjectName} from '../kubernetes/resource-name.ts';
import {toSchemaPath} from '../shared/field-path.ts';
import {asList, asMapping, isMapping, type JsonValue} from '../shared/json.ts';
import {getListType} from './merge-keys.ts';

type IndexPath = ReadonlyArray<string | number>;

export type KeylessEntry = {
	readonly list: IndexPath;
	readonly index: number;
	readonly key: string;
	readonly value: JsonValue;
};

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
