/** Mutates single fields of live resources to check that drift detection reports each change. */
import {getStringField, type ObjectComparison} from '../../source/drift/compare.ts';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {inferListTypes} from '../../source/drift/merge-keys.ts';
import type {DriftClusterContext} from '../../source/drift/normalize/types.ts';
import {walkLeafFields} from '../../source/drift/walk.ts';
import {parseQuantity} from '../../source/kubernetes/quantity.ts';
import {getApiGroup} from '../../source/kubernetes/resource-name.ts';
import {
	formatFieldPath,
	isPathPrefix,
	lookupField,
	type FieldPath,
	type FieldPathSegment,
} from '../../source/shared/field-path.ts';
import {isJsonEqual, isList, isMapping, type JsonValue} from '../../source/shared/json.ts';
import type {Recorded} from './recorded.ts';

/** A manifest field, its path in the live resource and the value to write there. */
export type Mutation = {
	readonly path: FieldPath;
	readonly livePath: FieldPath;
	readonly value: JsonValue;
	readonly text: string;
};

/** Fields that the cluster overwrites. A change to one must be reported as ignored, with the given code. */
const owned: ReadonlyArray<readonly [name: RegExp, path: RegExp, code: string]> = [
	[/Deployment.*(?:autoscaled|scaled)|autoscaled.*Deployment/v, /^spec\.replicas$/v, 'autoscaled-replicas'],
	[/Service odd/v, /^spec\.clusterIP$/v, 'allocated'], // The manifest has an empty string, so any IP is accepted.
	[/ClusterRole .*-agg/v, /^rules/v, 'aggregated-rules'],
	[/StatefulSet/v, /^spec\.volumeClaimTemplates\[0\]\.status$/v, 'claim-templates'],
	[/ /v, /^status(?:\.|$)/v, 'status'],
	[/ /v, /^metadata\.(?:creationTimestamp|generation|managedFields|selfLink)/v, 'server-metadata'],
];

const identity: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata.name', 'metadata.namespace']);

/** Returns a value of the same type that is not equivalent. */
const another = (value: JsonValue): JsonValue => {
	if (typeof value === 'string') {
		return parseQuantity(value) === null ? `${value}-changed` : `9${value}`;
	}

	if (typeof value === 'number') {
		return value + 1;
	}

	return typeof value === 'boolean' ? !value : 'changed';
};

/** The API server stores a Secret's stringData under data. */
const servedAt = (path: FieldPath): FieldPath => (path[0] === 'stringData' ? ['data', ...path.slice(1)] : path);

/** Returns a mutation for every manifest field in the live resource, except those that identify the resource. */
export const leavesToChange = (desired: JsonValue, live: JsonValue): readonly Mutation[] => {
	const [apiVersion, kind] = ['apiVersion', 'kind'].map(key => getStringField(desired, key));
	const leaves = [
		...walkLeafFields(desired, {
			group: getApiGroup(apiVersion!),
			kind: kind!,
			proven: inferListTypes(readManagedFields(live)),
		}),
	];
	return leaves.flatMap(({path}) => {
		const livePath = servedAt(path);
		const found = lookupField(live, livePath);
		return found === null || identity.has(formatFieldPath(path))
			? []
			: [{path, livePath, value: another(found.value), text: formatFieldPath(path)}];
	});
};

const withStep = (holder: JsonValue, step: FieldPathSegment, change: (inner: JsonValue) => JsonValue): JsonValue => {
	if (isMapping(holder) && typeof step === 'string') {
		return {...holder, [step]: change(holder[step] ?? null)};
	}

	if (!isList(holder)) {
		return holder;
	}

	const target = lookupField(holder, [step])?.value;
	const index =
		typeof step === 'number' ? step : holder.findIndex(item => target !== undefined && isJsonEqual(item, target));
	return holder.map((item, position) => (position === index ? change(item) : item));
};

export const withValue = (object: JsonValue, {livePath, value}: Pick<Mutation, 'livePath' | 'value'>): JsonValue => {
	const [step, ...rest] = livePath;
	return step === undefined ? value : withStep(object, step, inner => withValue(inner, {livePath: rest, value}));
};

const concerns = (told: FieldPath, {path, livePath}: Mutation): boolean =>
	[path, livePath].some(one => isPathPrefix(told, one) || isPathPrefix(one, told));

/** Whether the mutation is reported as drift or, for a cluster-managed field, as an ignored difference. */
export const isReported = (name: string, {changes, folded}: ObjectComparison, mutation: Mutation): boolean =>
	changes.some(({path}) => concerns(path, mutation)) ||
	owned.some(
		([object, field, code]) =>
			object.test(name) &&
			field.test(mutation.text) &&
			folded.some(one => one.code === code && concerns(one.path, mutation)),
	);

/** Builds the cluster context from the autoscalers in the same recording. */
export const around = (objects: readonly Recorded[], {source}: Recorded): DriftClusterContext => {
	const targets = new Set(
		objects
			.filter(object => object.source === source)
			.filter(({desired}) => lookupField(desired, ['kind'])?.value === 'HorizontalPodAutoscaler')
			.map(({desired}) =>
				['kind', 'name']
					.map(key => getStringField(lookupField(desired, ['spec', 'scaleTargetRef'])?.value ?? null, key))
					.join('/'),
			),
	);
	return {scaledByAutoscaler: (kind, name) => (targets.has(`${kind}/${name}`) ? 'a HorizontalPodAutoscaler' : null)};
};
