import {isMapping, type Mapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';
import {valueAt} from '../../fields/steps.ts';
import type {Around} from './types.ts';

/** Treats an empty string as unset, as the API server does when it applies defaults. */
export const textOr = (holder: Mapping, key: string, fallback: string): string => {
	const value = Object.hasOwn(holder, key) ? holder[key] : null;
	return typeof value === 'string' && value !== '' ? value : fallback;
};

export const has = (holder: Mapping, key: string): boolean => Object.hasOwn(holder, key) && holder[key] !== null;

export const at = (holder: Mapping, key: string): JsonValue => Object.hasOwn(holder, key) ? holder[key]! : null;

export const mappingOf = (value: JsonValue | undefined): Mapping => value !== undefined && isMapping(value) ? value : {};

/** Returns the field's ancestor at the given depth in the stored resource, or an empty object if there is none. */
const storedAbove = ({context, path}: Around, steps: number): Mapping => mappingOf(valueAt(context.desired, path.slice(0, steps))?.value);

const containerLists: ReadonlySet<string> = new Set(['containers', 'initContainers', 'ephemeralContainers']);

export const podSpecOf = (around: Around): Mapping => {
	const steps = around.path.findLastIndex(step => typeof step === 'string' && containerLists.has(step));
	return steps === -1 ? {} : storedAbove(around, steps);
};
