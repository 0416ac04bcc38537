import {isSameQuantity} from '../../../quantity/quantity.ts';
import {isMapping} from '../../../record/json-kinds.ts';
import {isJsonEqual} from '../../../record/same-value.ts';
import type {JsonValue} from '../../../record/types.ts';
import {lookupField} from '../../fields/steps.ts';
import {isEquivalentToOmitted} from '../shapes/is-empty.ts';
import {findChildSchemaNode} from '../shapes/place-of.ts';
import type {FieldSchema, SchemaNode} from '../shapes/types.ts';
import {getFieldOrNull, toMappingOrEmpty} from './around.ts';
import {networkingDefaults} from './networking.ts';
import {podDefaults} from './pods.ts';
import {policyDefaults} from './policies.ts';
import {scalingDefaults} from './scaling.ts';
import type {DefaultingContext, FieldDefaults} from './types.ts';
import {volumeDefaults} from './volumes.ts';
import {workloadDefaults} from './workloads.ts';

const apiDefaults: FieldDefaults = {
	...podDefaults,
	...volumeDefaults,
	...workloadDefaults,
	...networkingDefaults,
	...scalingDefaults,
	...policyDefaults,
};

/** Every `GoType.field` that has a default. */
export const defaultedFieldNames: readonly string[] = Object.keys(apiDefaults);

const resolveDefault = (schemaNode: SchemaNode, defaultContext: DefaultingContext): JsonValue | undefined => {
	const name = `${schemaNode.type}.${schemaNode.field}`;
	const found = Object.hasOwn(apiDefaults, name) ? apiDefaults[name]! : undefined;
	return typeof found === 'function' ? found(defaultContext) : found;
};

const getLastPathKey = ({path}: DefaultingContext): string => {
	const last = path.at(-1);
	return typeof last === 'string' ? last : '';
};

/** Returns the context of the map that contains the current entry. */
const getParentMapContext = ({path, context}: DefaultingContext): DefaultingContext => {
	const parentPath = path.slice(0, -2);
	return {
		stored: toMappingOrEmpty(lookupField(context.desired, parentPath)?.value),
		live: toMappingOrEmpty(lookupField(context.live, parentPath)?.value),
		path: path.slice(0, -1),
		context,
	};
};

/** A subset is enough, because an older API server may not set every default. */
const isSubsetOfDefault = (value: JsonValue, defaultValue: JsonValue, isSame: typeof isJsonEqual): boolean => isMapping(value) && isMapping(defaultValue)
	? Object.entries(value).every(([name, inner]) => inner === null || (Object.hasOwn(defaultValue, name) && isSubsetOfDefault(inner, defaultValue[name]!, isSame)))
	: isSame(value, defaultValue);

const isQuantityField = ({value}: FieldSchema): boolean => value.form === 'quantity' || (value.form === 'map' && value.of.form === 'quantity');

/**
 * Whether a live value is the API server's default for this field, or consists only of defaults.
 *
 * A pointer field matches only if the field itself is defaulted: a probe with default settings was still added by
 * someone.
 */
export const isApiDefault = (schemaNode: SchemaNode, value: JsonValue, defaultContext: DefaultingContext): boolean => {
	const defaultValue = schemaNode.part === 'entry'
		? getFieldOrNull(toMappingOrEmpty(resolveDefault(schemaNode, getParentMapContext(defaultContext))), getLastPathKey(defaultContext))
		: (schemaNode.part === 'field' ? resolveDefault(schemaNode, defaultContext) : undefined);
	if (defaultValue !== undefined && defaultValue !== null && isSubsetOfDefault(value, defaultValue, isQuantityField(schemaNode.shape) ? isSameQuantity : isJsonEqual)) {
		return true;
	}

	if (schemaNode.shape.pointer || schemaNode.shape.value.form !== 'struct' || !isMapping(value)) {
		return false;
	}

	return Object.entries(value).every(([name, inner]) => {
		const childNode = findChildSchemaNode(schemaNode, name);
		const path = [...defaultContext.path, name];
		return childNode !== null && (isEquivalentToOmitted(childNode.shape, inner)
			|| isApiDefault(childNode, inner, {stored: toMappingOrEmpty(getFieldOrNull(defaultContext.stored, getLastPathKey(defaultContext))), live: value, path, context: defaultContext.context}));
	});
};
