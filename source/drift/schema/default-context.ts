import {lookupField, type FieldPath} from '../../shared/field-path.ts';
import {asMapping, asNonEmptyString, getOwnField, type JsonValue, type Mapping} from '../../shared/json.ts';
import type {NormalizerContext} from '../normalizer.ts';

/** The inputs for computing the default of a live-only field. */
export type DefaultingContext = {
	/** The field's parent in the stored resource, or an empty object if there is none. */
	readonly stored: Mapping;
	readonly live: Mapping;
	/** The field's path in the live resource. */
	readonly path: FieldPath;
	readonly context: NormalizerContext;
};

/** A constant default, or a function that computes one and returns undefined if no default applies. */
export type FieldDefault = JsonValue | ((defaultContext: DefaultingContext) => JsonValue | undefined);

/** Keyed by `GoType.field`. */
export type FieldDefaults = Readonly<Record<string, FieldDefault>>;

/** Treats an empty string as unset, as the API server does when it applies defaults. */
export const getStringOr = (parent: Mapping, key: string, fallback: string): string =>
	asNonEmptyString(getOwnField(parent, key)) ?? fallback;

export const hasFieldValue = (parent: Mapping, key: string): boolean =>
	Object.hasOwn(parent, key) && parent[key] !== null;

/** Returns the field's ancestor at the given depth in the stored resource, or an empty object if there is none. */
const getStoredAncestor = ({context, path}: DefaultingContext, depth: number): Mapping =>
	asMapping(lookupField(context.desired, path.slice(0, depth))?.value);

const containerListNames: ReadonlySet<string> = new Set(['containers', 'initContainers', 'ephemeralContainers']);

export const getEnclosingPodSpec = (defaultContext: DefaultingContext): Mapping => {
	const depth = defaultContext.path.findLastIndex(step => typeof step === 'string' && containerListNames.has(step));
	return depth === -1 ? {} : getStoredAncestor(defaultContext, depth);
};
