/** Mutates single fields of live resources to check that drift detection reports each change. */
import type {ObjectComparison} from '../../source/drift/compare.ts';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {inferListTypes} from '../../source/drift/merge-keys.ts';
import type {DriftClusterContext} from '../../source/drift/normalizer.ts';
import {walkLeafFields} from '../../source/drift/walk.ts';
import {textAt} from '../../source/kubernetes/fields.ts';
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
import type {RecordedResource} from './recorded.ts';

/** A manifest field, its path in the live resource and the value to write there. */
export type Mutation = {
	readonly path: FieldPath;
	readonly livePath: FieldPath;
	readonly value: JsonValue;
	readonly text: string;
};

/** Fields that the cluster overwrites. A change to one must be reported as ignored, with the given code. */
const clusterManagedFields: ReadonlyArray<readonly [name: RegExp, path: RegExp, code: string]> = [
	[/Deployment.*(?:autoscaled|scaled)|autoscaled.*Deployment/v, /^spec\.replicas$/v, 'autoscaled-replicas'],
	[/Service odd/v, /^spec\.clusterIP$/v, 'allocated'], // The manifest has an empty string, so any IP is accepted.
	[/ClusterRole .*-agg/v, /^rules/v, 'aggregated-rules'],
	[/StatefulSet/v, /^spec\.volumeClaimTemplates\[0\]\.status$/v, 'claim-templates'],
	[/ /v, /^status(?:\.|$)/v, 'status'],
	[/ /v, /^metadata\.(?:creationTimestamp|generation|managedFields|selfLink)/v, 'server-metadata'],
];

const identityFields: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata.name', 'metadata.namespace']);

/** Returns a value of the same type that is not equivalent. */
const mutateValue = (value: JsonValue): JsonValue => {
	if (typeof value === 'string') {
		return parseQuantity(value) === null ? `${value}-changed` : `9${value}`;
	}

	if (typeof value === 'number') {
		return value + 1;
	}

	return typeof value === 'boolean' ? !value : 'changed';
};

/** The API server stores a Secret's stringData under data. */
const toLivePath = (path: FieldPath): FieldPath => (path[0] === 'stringData' ? ['data', ...path.slice(1)] : path);

/** Returns a mutation for every manifest field in the live resource, except those that identify the resource. */
export const listMutations = (desired: JsonValue, live: JsonValue): readonly Mutation[] => {
	const [apiVersion, kind] = ['apiVersion', 'kind'].map(key => textAt(desired, key) ?? '');
	const leaves = [
		...walkLeafFields(desired, {
			group: getApiGroup(apiVersion!),
			kind: kind!,
			proven: inferListTypes(readManagedFields(live)),
		}),
	];
	return leaves.flatMap(({path}) => {
		const livePath = toLivePath(path);
		const found = lookupField(live, livePath);
		return found === null || identityFields.has(formatFieldPath(path))
			? []
			: [{path, livePath, value: mutateValue(found.value), text: formatFieldPath(path)}];
	});
};

const updateChild = (parent: JsonValue, step: FieldPathSegment, change: (inner: JsonValue) => JsonValue): JsonValue => {
	if (isMapping(parent) && typeof step === 'string') {
		return {...parent, [step]: change(parent[step] ?? null)};
	}

	if (!isList(parent)) {
		return parent;
	}

	const target = lookupField(parent, [step])?.value;
	const index =
		typeof step === 'number' ? step : parent.findIndex(item => target !== undefined && isJsonEqual(item, target));
	return parent.map((item, position) => (position === index ? change(item) : item));
};

export const applyMutation = (
	object: JsonValue,
	{livePath, value}: Pick<Mutation, 'livePath' | 'value'>,
): JsonValue => {
	const [step, ...rest] = livePath;
	return step === undefined
		? value
		: updateChild(object, step, inner => applyMutation(inner, {livePath: rest, value}));
};

const overlapsMutation = (reported: FieldPath, {path, livePath}: Mutation): boolean =>
	[path, livePath].some(one => isPathPrefix(reported, one) || isPathPrefix(one, reported));

/** Whether the mutation is reported as drift or, for a cluster-managed field, as an ignored difference. */
export const isReported = (name: string, {changes, folded}: ObjectComparison, mutation: Mutation): boolean =>
	changes.some(({path}) => overlapsMutation(path, mutation)) ||
	clusterManagedFields.some(
		([object, field, code]) =>
			object.test(name) &&
			field.test(mutation.text) &&
			folded.some(one => one.code === code && overlapsMutation(one.path, mutation)),
	);

/** Builds the cluster context from the autoscalers in the same recording. */
export const buildRecordedClusterContext = (
	objects: readonly RecordedResource[],
	{source}: RecordedResource,
): DriftClusterContext => {
	const targets = new Set(
		objects
			.filter(object => object.source === source)
			.filter(({desired}) => lookupField(desired, ['kind'])?.value === 'HorizontalPodAutoscaler')
			.map(({desired}) =>
				['kind', 'name']
					.map(key => textAt(lookupField(desired, ['spec', 'scaleTargetRef'])?.value ?? null, key) ?? '')
					.join('/'),
			),
	);
	return {scaledByAutoscaler: (kind, name) => (targets.has(`${kind}/${name}`) ? 'a HorizontalPodAutoscaler' : null)};
};
