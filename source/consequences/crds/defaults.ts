import {getChildMapping, getOwnField, isJsonEqual, isMapping} from '../../shared/json.ts';
import {getDefault, hasField, joinPath, type SchemaNode} from './schema.ts';

/** Lists the fields that a value lacks and that the target schema now fills in. */
export function findNewDefaults({path, value, current, target}: SchemaNode): readonly string[] {
	if (!isMapping(value)) {
		return [];
	}

	return Object.keys(getChildMapping(target, 'properties'))
		.filter(key => getDefault(target, key) !== null && !hasField(value, key, target))
		.filter(key => !isJsonEqual(getDefault(target, key), getDefault(current, key)))
		.map(key => joinPath(path, key));
}

/**
 * The API server fills in defaults when it reads an object. A value that equals the current default may therefore not
 * be stored, and would then follow the default.
 */
export function mayFollowDefault({value, current, target}: SchemaNode): boolean {
	return isJsonEqual(value, getOwnField(current, 'default')) && !isJsonEqual(value, getOwnField(target, 'default'));
}
