import {parseQuantity} from '../../kubernetes/quantity.ts';
import {isEmptyMapping, isList, isMapping, type JsonValue} from '../../shared/json.ts';
import {podFields} from './pod-fields.ts';
import {otherFields} from './resource-fields.ts';

/** A value's type, in just enough detail to decide whether two representations are equivalent. */
type ValueSchema =
	| {readonly form: 'scalar' | 'quantity' | 'intOrString' | 'bytes'}
	| {readonly form: 'struct'; readonly type: string}
	| {readonly form: 'list' | 'map'; readonly of: ValueSchema};

/** A Go struct field. Only pointer fields distinguish an omitted value from the zero value. */
export type FieldSchema = {readonly pointer: boolean; readonly value: ValueSchema};

/** The result of looking up a path in the Go types of a kind. */
export type SchemaNode = {
	/** Whether the path ends at a struct field, a map entry or a list item. */
	readonly part: 'field' | 'entry' | 'item';
	/** The Go type that declares the field, or the enclosing map or list. */
	readonly type: string;
	readonly field: string;
	readonly shape: FieldSchema;
};

type GoTypeSchema = ReadonlyMap<string, FieldSchema>;

const scalarSchema: ValueSchema = {form: 'scalar'};

const scalarPointerField: FieldSchema = {pointer: true, value: scalarSchema};

const fieldNamePattern = /^[^*.:[{~]+/u;

const parseValueSchema = (text: string): ValueSchema => {
	if (text === '') {
		return scalarSchema;
	}

	return text.startsWith(':')
		? {form: text.slice(1) as 'quantity' | 'intOrString' | 'bytes'}
		: {form: 'struct', type: text};
};

const parseFieldSchema = (pointer: boolean, rest: string): FieldSchema =>
	rest.startsWith('[]') || rest.startsWith('{}')
		? {pointer, value: {form: rest.startsWith('[]') ? 'list' : 'map', of: parseValueSchema(rest.slice(2))}}
		: {pointer, value: rest === '~' ? scalarSchema : parseValueSchema(rest.startsWith('.') ? rest.slice(1) : rest)};

const parseFieldToken = (token: string): readonly [string, FieldSchema] => {
	const [name] = fieldNamePattern.exec(token)!;
	const rest = token.slice(name.length);
	return [name, rest.startsWith('*') ? parseFieldSchema(true, rest.slice(1)) : parseFieldSchema(false, rest)];
};

/**
 * Parses a table of Go types. Each line has a type name followed by its fields:
 *
 * - `name~`: a scalar
 * - `name*`: a pointer to a scalar, or a free-form value
 * - `name.Type`, `name*Type`: a struct, or a pointer to one
 * - `name[]Type`, `name{}Type`: a list or map, of scalars if the type is omitted
 * - a `:quantity`, `:intOrString` or `:bytes` suffix: a scalar with a special encoding
 */
export const readShapes = (table: string): ReadonlyMap<string, GoTypeSchema> =>
	new Map(
		table
			.trim()
			.split('\n')
			.map(line => {
				const [type, ...fields] = line.split(' ');
				return [type!, new Map(fields.map(parseFieldToken))] as const;
			}),
	);

const kindsByGroup: Readonly<Record<string, string>> = {
	'':
		'ConfigMap Endpoints LimitRange Namespace PersistentVolume PersistentVolumeClaim Pod PodTemplate ' +
		'ReplicationController ResourceQuota Secret Service ServiceAccount',
	'admissionregistration.k8s.io':
		'MutatingAdmissionPolicy MutatingAdmissionPolicyBinding MutatingWebhookConfiguration ' +
		'ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding ValidatingWebhookConfiguration',
	'apiextensions.k8s.io': 'CustomResourceDefinition',
	'apiregistration.k8s.io': 'APIService',
	apps: 'ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet',
	autoscaling: 'HorizontalPodAutoscaler',
	batch: 'CronJob Job',
	'certificates.k8s.io': 'CertificateSigningRequest ClusterTrustBundle',
	'coordination.k8s.io': 'Lease',
	'discovery.k8s.io': 'EndpointSlice',
	'flowcontrol.apiserver.k8s.io': 'FlowSchema PriorityLevelConfiguration',
	'networking.k8s.io': 'Ingress IngressClass NetworkPolicy ServiceCIDR',
	'node.k8s.io': 'RuntimeClass',
	policy: 'PodDisruptionBudget',
	'rbac.authorization.k8s.io': 'ClusterRole ClusterRoleBinding Role RoleBinding',
	'resource.k8s.io': 'DeviceClass DeviceTaintRule ResourceClaim ResourceClaimTemplate',
	'scheduling.k8s.io': 'PriorityClass',
	'storage.k8s.io': 'CSIDriver CSIStorageCapacity StorageClass VolumeAttributesClass',
};

/** Kinds whose Go type name collides with a type used in the Pod spec. */
const goTypeOverrides: Readonly<Record<string, string>> = {'resource.k8s.io/ResourceClaim': 'ResourceClaim@resource'};

const goTypesByKind: ReadonlyMap<string, string> = new Map(
	Object.entries(kindsByGroup).flatMap(([group, kinds]) =>
		kinds.split(' ').map(kind => {
			const key = `${group}/${kind}`;
			return [key, goTypeOverrides[key] ?? kind] as const;
		}),
	),
);

/** Whether the schema tables were generated from this API version. Older versions may have other fields. */
export const isSchemaVersion = (apiVersion: string): boolean =>
	apiVersion.replace(/^.*\//u, '') === (apiVersion.startsWith('autoscaling/') ? 'v2' : 'v1');

/** Returns the Go type of a kind in any version, or null for custom resources and kinds that charts do not use. */
export const findGoType = (group: string, kind: string): string | null => goTypesByKind.get(`${group}/${kind}`) ?? null;

let cachedSchemas: ReadonlyMap<string, GoTypeSchema> | null = null;

/** Parses the schema tables on first use, because many commands never need them. */
const loadSchemas = (): ReadonlyMap<string, GoTypeSchema> => {
	cachedSchemas ??= new Map([...readShapes(podFields), ...readShapes(otherFields)]);
	return cachedSchemas;
};

export const hasSchemaField = (type: string, name: string): boolean => loadSchemas().get(type)?.has(name) ?? false;

/** Unknown fields are treated as pointers to a scalar. */
const getFieldSchema = (type: string, name: string): FieldSchema =>
	loadSchemas().get(type)?.get(name) ?? scalarPointerField;

const toNonPointerField = (value: ValueSchema): FieldSchema => ({pointer: false, value});

/** Returns null below scalars and free-form values, whose children have no schema. */
export const findChildSchemaNode = (node: SchemaNode, segment: string): SchemaNode | null => {
	const {value} = node.shape;
	switch (value.form) {
		case 'struct': {
			return {part: 'field', type: value.type, field: segment, shape: getFieldSchema(value.type, segment)};
		}

		case 'list': {
			return segment === '[]' ? {...node, part: 'item', shape: toNonPointerField(value.of)} : null;
		}

		case 'map': {
			return {...node, part: 'entry', shape: toNonPointerField(value.of)};
		}

		default: {
			return null;
		}
	}
};

/** A placeholder Go type for custom resources, of which only `metadata` has a known schema. */
const customResourceGoType = 'CustomResource';

const createMetadataNode = (type: string): SchemaNode => ({
	part: 'field',
	type,
	field: 'metadata',
	shape: {pointer: false, value: {form: 'struct', type: 'ObjectMeta'}},
});

/**
 * Looks up a path in the Go types of a kind. `[]` in the path stands for any list item.
 *
 * Returns null for the root, inside free-form values, and for custom resource fields outside `metadata`.
 */
export const findSchemaNode = (group: string, kind: string, segments: readonly string[]): SchemaNode | null => {
	const [first, ...rest] = segments;
	const root = findGoType(group, kind);
	if (first === undefined || (root === null && first !== 'metadata')) {
		return null;
	}

	let node: SchemaNode | null =
		first === 'metadata'
			? createMetadataNode(root ?? customResourceGoType)
			: {part: 'field', type: root!, field: first, shape: getFieldSchema(root!, first)};
	for (const segment of rest) {
		node = node === null ? null : findChildSchemaNode(node, segment);
	}

	return node;
};

const scalarZeroValues: ReadonlySet<JsonValue> = new Set(['', 0, false]);

const isGoZeroValue = (shape: ValueSchema, value: JsonValue): boolean => {
	switch (shape.form) {
		case 'scalar': {
			return scalarZeroValues.has(value);
		}

		case 'quantity': {
			return parseQuantity(value) === 0n;
		}

		case 'intOrString': {
			return value === 0 || value === '';
		}

		case 'bytes': {
			return value === '';
		}

		case 'list': {
			return isList(value) && value.length === 0;
		}

		case 'map': {
			return isEmptyMapping(value);
		}

		case 'struct': {
			return (
				isMapping(value) &&
				Object.entries(value).every(([name, inner]) =>
					isEquivalentToOmitted(getFieldSchema(shape.type, name), inner),
				)
			);
		}
	}
};

/**
 * Whether the API server treats a value like an omitted field. This is true for null and, in non-pointer fields, for Go
 * zero values: `""`, `0`, `false`, `[]`, `{}` and structs that contain only those.
 *
 * Pointer fields keep the distinction: an empty selector matches everything, while an omitted one matches nothing.
 */
export const isEquivalentToOmitted = (shape: FieldSchema, value: JsonValue): boolean =>
	value === null || (!shape.pointer && isGoZeroValue(shape.value, value));
