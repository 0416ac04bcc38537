import {isMapping} from '../record/json-kinds.ts';
import type {JsonValue} from '../record/types.ts';
import {isOrderedList} from './merge-keys.ts';

/** Matches references such as `$(HOST):80`, but not the escaped form `$$(HOST)`. */
const referencesEnvVariable = (item: JsonValue): boolean => {
	const value = isMapping(item) ? item['value'] ?? null : null;
	return typeof value === 'string' && /(?:^|[^$])(?:\$\$)*\$\([\w\-.]+\)/v.test(value);
};

/**
 * Order matters for init containers, and for environment variables that reference each other, because a variable can
 * only use those defined before it.
 */
export const isOrderSignificant = (group: string, kind: string, shape: readonly string[], stored: readonly JsonValue[]): boolean =>
	isOrderedList(group, kind, shape) || (shape.at(-1) === 'env' && stored.some(item => referencesEnvVariable(item)));
