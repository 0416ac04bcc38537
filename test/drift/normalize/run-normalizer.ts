/** Runs one normalizer on a single differing field of a generated resource. */
import type {DriftClusterContext, Normalizer} from '../../../source/drift/normalizer.ts';
import type {FieldPath} from '../../../source/shared/field-path.ts';
import {isList, isMapping, type JsonValue} from '../../../source/shared/json.ts';
import {buildNormalizerContext} from './differences.ts';

type Mapping = Readonly<Record<string, JsonValue>>;

/** One differing field. Omit `stored` or `live` if that side lacks the field. */
export type NormalizerCase = {
	/** The API version and kind, such as `apps/v1 Deployment`. */
	readonly of: string;
	/** The field path, as keys and list indexes. */
	readonly at: ReadonlyArray<string | number>;
	readonly stored?: JsonValue;
	readonly live?: JsonValue;
	/** Other fields of both resources. `desired` and `lives` add fields to only the manifest or the live resource. */
	readonly both?: Mapping;
	readonly desired?: Mapping;
	readonly lives?: Mapping;
	/** The field's owner: `manager`, `manager/Apply` or `manager/Update/scale`. */
	readonly heldBy?: string;
	readonly autoscaler?: string;
	/** When the owner wrote the field. */
	readonly time?: string;
	readonly cluster?: Partial<DriftClusterContext>;
};

const setField = (parent: JsonValue | undefined, [step, ...rest]: FieldPath, value: JsonValue): JsonValue => {
	if (step === undefined) {
		return value;
	}

	if (typeof step === 'number') {
		const list = parent !== undefined && isList(parent) ? [...parent] : [];
		list[step] = setField(list[step], rest, value);
		return list;
	}

	const mapping = parent !== undefined && isMapping(parent) ? parent : {};
	return typeof step === 'string' ? {...mapping, [step]: setField(mapping[step], rest, value)} : mapping;
};

const deepMerge = (one: JsonValue, other: JsonValue): JsonValue => {
	if (isMapping(one) && isMapping(other)) {
		return {
			...one,
			...Object.fromEntries(
				Object.entries(other).map(([key, value]) => [
					key,
					Object.hasOwn(one, key) ? deepMerge(one[key]!, value) : value,
				]),
			),
		};
	}

	return isList(one) && isList(other)
		? Array.from({length: Math.max(one.length, other.length)}, (_, index) => {
				const [first, second] = [one[index], other[index]];
				return first === undefined || second === undefined ? (first ?? second!) : deepMerge(first, second);
			})
		: other;
};

const toFieldsV1 = ([step, ...rest]: FieldPath): JsonValue =>
	step === undefined
		? {}
		: {[typeof step === 'string' ? `f:${step}` : `i:${JSON.stringify(step)}`]: toFieldsV1(rest)};

const buildManagedFieldsEntry = (heldBy: string, path: FieldPath, time?: string): JsonValue => {
	const [manager = '', operation = 'Update', subresource] = heldBy.split('/');
	return {
		manager,
		operation,
		fieldsType: 'FieldsV1',
		fieldsV1: toFieldsV1(path),
		...(time !== undefined && {time}),
		...(subresource !== undefined && {subresource}),
	};
};

const setIfDefined = (base: Mapping, path: FieldPath, value: JsonValue | undefined): JsonValue =>
	value === undefined ? base : setField(base, path, value);

/** Returns the reason for ignoring the difference, or null if it is not ignored. */
export const runNormalizer = (
	normalizer: Normalizer,
	{of, at, stored, live, both = {}, desired = {}, lives = {}, heldBy, autoscaler, time, cluster}: NormalizerCase,
): string | null => {
	const [apiVersion = '', kind = ''] = of.split(' ');
	const head = {apiVersion, kind, metadata: {name: 'one', namespace: 'shop'}};
	const base = deepMerge(head, both);
	const managed: Mapping =
		heldBy === undefined
			? {}
			: {
					metadata: {
						managedFields: [
							{manager: 'helm', operation: 'Apply', fieldsType: 'FieldsV1', fieldsV1: {}},
							buildManagedFieldsEntry(heldBy, at, time),
						],
					},
				};
	const pair = {
		desired: setIfDefined(deepMerge(base, desired) as Mapping, at, stored),
		live: setIfDefined(deepMerge(deepMerge(base, lives), managed) as Mapping, at, live),
	};
	return normalizer.reason(
		{
			path: at,
			change: stored === undefined ? 'added' : live === undefined ? 'removed' : 'changed',
			before: stored ?? null,
			after: live ?? null,
		},
		buildNormalizerContext(pair, at, {
			...cluster,
			scaledByAutoscaler: (askedKind, name) =>
				autoscaler !== undefined && askedKind === kind && name === 'one' ? autoscaler : null,
		}),
	);
};
