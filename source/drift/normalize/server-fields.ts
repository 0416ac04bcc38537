import {getName} from '../../kubernetes/fields.ts';
import {assignedMetadataKeys, overwrittenMetadataKeys} from '../../kubernetes/object-metadata.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {lookupField} from '../../shared/field-path.ts';
import {asMapping, isJsonEqual, isList, isMapping, type JsonValue} from '../../shared/json.ts';
import {ownsFieldOrDescendant} from '../managed-fields/parse.ts';
import {isApiDefault} from '../schema/defaults.ts';
import {findGoType, findSchemaNode, hasSchemaField, isEquivalentToOmitted, isSchemaVersion} from '../schema/lookup.ts';
import {findOwningManagers, type Normalizer, type NormalizerContext} from '../normalizer.ts';

/** Fields that the API server or a Kubernetes controller assigns once, keyed by `group/kind`. */
const allocatedFieldsByKind: Readonly<Record<string, readonly string[]>> = {
	'/Service': [
		'spec.clusterIP',
		'spec.clusterIPs',
		'spec.clusterIPs.[]',
		'spec.ipFamilies',
		'spec.ipFamilies.[]',
		'spec.ipFamilyPolicy',
		'spec.ports.[].nodePort',
		'spec.healthCheckNodePort',
	],
	'/PersistentVolumeClaim': ['spec.volumeName', 'spec.storageClassName', 'spec.volumeAttributesClassName'],
	'/PersistentVolume': [
		'spec.claimRef',
		'spec.claimRef.uid',
		'spec.claimRef.resourceVersion',
		'spec.claimRef.apiVersion',
		'spec.claimRef.kind',
		'spec.nodeAffinity',
	],
	'/Namespace': ['spec', 'spec.finalizers', 'spec.finalizers.[]', 'metadata.labels.kubernetes.io/metadata.name'],
	'/Pod': ['spec.nodeName'],
	'networking.k8s.io/Ingress': ['spec.ingressClassName'],
	'certificates.k8s.io/CertificateSigningRequest': ['spec.username', 'spec.uid', 'spec.groups', 'spec.extra'],
	'batch/Job': ['spec.selector', 'spec.selector.matchLabels'],
};

const jobLabels = ['batch.kubernetes.io/controller-uid', 'batch.kubernetes.io/job-name', 'controller-uid', 'job-name'];

const isJobLabel = (shape: readonly string[]): boolean =>
	['spec.selector.matchLabels', 'metadata.labels', 'spec.template.metadata.labels'].some(path =>
		jobLabels.some(label => shape.join('.') === `${path}.${label}`),
	);

const systemFinalizersByKind: Readonly<Record<string, readonly string[]>> = {
	'/PersistentVolumeClaim': ['kubernetes.io/pvc-protection'],
	'/PersistentVolume': [
		'kubernetes.io/pv-protection',
		'external-attacher',
		'external-provisioner.volume.kubernetes.io/finalizer',
	],
	'/Service': ['service.kubernetes.io/load-balancer-cleanup'],
	'storage.k8s.io/VolumeAttributesClass': ['kubernetes.io/vac-protection'],
	'networking.k8s.io/ServiceCIDR': ['networking.k8s.io/service-cidr-finalizer'],
	'apiextensions.k8s.io/CustomResourceDefinition': ['customresourcecleanup.apiextensions.k8s.io'],
};

const isSystemFinalizer = (key: string, shape: readonly string[], live: JsonValue): boolean => {
	const values = isList(live) ? live : [live];
	return (
		shape[0] === 'metadata' &&
		shape[1] === 'finalizers' &&
		values.length > 0 &&
		values.every(
			value =>
				typeof value === 'string' &&
				((systemFinalizersByKind[key] ?? []).includes(value) ||
					(key === '/PersistentVolume' && value.startsWith('external-attacher/'))),
		)
	);
};

/** Whether the value consists only of the labels that Kubernetes generates for a Job's pods. */
const hasOnlyJobLabels = (shape: readonly string[], live: JsonValue): boolean =>
	isJobLabel(shape) ||
	(isMapping(live) &&
		Object.entries(live).length > 0 &&
		Object.entries(live).every(([name, inner]) => hasOnlyJobLabels([...shape, name], inner)));

/** A Namespace spec contains nothing but the `kubernetes` finalizer. */
const isDefaultNamespaceSpec = (live: JsonValue): boolean =>
	live === 'kubernetes' ||
	(isList(live) && live.length > 0 && live.every(isDefaultNamespaceSpec)) ||
	(isMapping(live) && Object.keys(live).length === 1 && isDefaultNamespaceSpec(live['finalizers'] ?? null));

const isAllocatedField = ({after}: FieldChange, {group, kind, shape, desired}: NormalizerContext): boolean => {
	const key = `${group}/${kind}`;
	if (isSystemFinalizer(key, shape, after)) {
		return true;
	}

	if (key === 'batch/Job') {
		return lookupField(desired, ['spec', 'manualSelector'])?.value !== true && hasOnlyJobLabels(shape, after);
	}

	if (!(allocatedFieldsByKind[key] ?? []).includes(shape.join('.'))) {
		return false;
	}

	const isNamespaceDefault = shape[0] === 'metadata' ? after === getName(desired) : isDefaultNamespaceSpec(after);
	return key !== '/Namespace' || isNamespaceDefault;
};

const controlPlaneManagers: ReadonlySet<string> = new Set([
	'kube-controller-manager',
	'kube-scheduler',
	'kube-apiserver',
	'cloud-controller-manager',
	'csi-provisioner',
	'external-provisioner',
]);

/** Whether the field has an owner other than the release's field manager and the control plane. */
const hasThirdPartyOwner = ({path}: FieldChange, context: NormalizerContext): boolean =>
	findOwningManagers(context, path).some(
		({manager}) => manager !== context.releaseManager && !controlPlaneManagers.has(manager),
	);

/** Every Namespace gets its name label and finalizer, regardless of who created it. */
const isNamespaceKind = ({group, kind}: NormalizerContext): boolean => group === '' && kind === 'Namespace';

/**
 * Ignores values that the cluster assigns: IP addresses, node ports, volume bindings, default classes, Job labels and
 * protection finalizers.
 *
 * A value owned by another field manager was set deliberately and is not ignored.
 */
export const allocatedValueNormalizer: Normalizer = {
	code: 'allocated',
	kind: 'meaning',
	reason(change, context) {
		const schemaNode = findSchemaNode(context.group, context.kind, context.shape);
		const isStored =
			change.change === 'removed' ||
			(change.change === 'changed' &&
				(schemaNode?.part !== 'field' || !isEquivalentToOmitted(schemaNode.shape, change.before)));
		return !isStored &&
			isAllocatedField(change, context) &&
			(isNamespaceKind(context) || !hasThirdPartyOwner(change, context))
			? 'the cluster assigns this value'
			: null;
	},
};

/**
 * Ignores API server defaults for fields that the manifest omits. Ownership is not checked, because a client-side apply
 * makes Helm the owner of defaulted fields too (verified on Helm 3.22.0 and 4.3.1).
 */
export const apiDefaultNormalizer: Normalizer = {
	code: 'api-default',
	kind: 'meaning',
	reason(change, context) {
		const schemaNode = change.after === null ? null : findSchemaNode(context.group, context.kind, context.shape);
		const isStored =
			schemaNode === null ||
			(change.change !== 'added' &&
				(schemaNode.part === 'entry'
					? change.before !== null
					: !isEquivalentToOmitted(schemaNode.shape, change.before)));
		if (isStored) {
			return null;
		}

		const {storedParent, liveParent} = context;
		const defaultContext = {
			stored: asMapping(storedParent),
			live: asMapping(liveParent),
			path: change.path,
			context,
		};
		return isApiDefault(schemaNode, change.after, defaultContext)
			? 'the API server sets this default when the manifest omits the field'
			: null;
	},
};

const claimTemplateDefaults: Readonly<Record<string, JsonValue>> = {
	apiVersion: 'v1',
	kind: 'PersistentVolumeClaim',
	'spec.volumeMode': 'Filesystem',
};

/** Ignores the type fields, volume mode and status that the API server adds to `volumeClaimTemplates`. */
export const volumeClaimTemplatesNormalizer: Normalizer = {
	code: 'claim-templates',
	kind: 'meaning',
	reason({change, before, after}, {group, kind, shape}) {
		const [spec, templates, item, ...rest] = shape;
		if (
			group !== 'apps' ||
			kind !== 'StatefulSet' ||
			spec !== 'spec' ||
			templates !== 'volumeClaimTemplates' ||
			item !== '[]'
		) {
			return null;
		}

		if (rest[0] === 'status') {
			return 'the API server sets the status of volumeClaimTemplates, and it has no effect';
		}

		const name = rest.join('.');
		const isDefaulted =
			(change === 'added' || before === null || before === '') &&
			Object.hasOwn(claimTemplateDefaults, name) &&
			after === claimTemplateDefaults[name];
		const isDefaultSpec =
			name === 'spec' && change === 'added' && isMapping(after) && isJsonEqual(after, {volumeMode: 'Filesystem'});
		return isDefaulted || isDefaultSpec ? 'the API server adds this to every entry in volumeClaimTemplates' : null;
	},
};

/**
 * Ignores metadata that the API server sets regardless of the manifest. It typically appears in generated manifests
 * (`creationTimestamp: null`) and exported resources.
 */
export const serverMetadataNormalizer: Normalizer = {
	code: 'server-metadata',
	kind: 'meaning',
	reason({change}, {shape}) {
		const [first, name = ''] = shape;
		return first === 'metadata' &&
			shape.length === 2 &&
			// A stale `resourceVersion` or `uid` in the manifest makes the next write fail.
			(change === 'added' ? assignedMetadataKeys : overwrittenMetadataKeys).includes(name)
			? `the API server sets ${name} itself`
			: null;
	},
};

/** The API server drops `sessionAffinityConfig` if session affinity is off (verified on Kubernetes 1.37.2). */
export const sessionAffinityNormalizer: Normalizer = {
	code: 'session-affinity',
	kind: 'meaning',
	reason: ({change}, {group, kind, shape, desired}) =>
		group === '' &&
		kind === 'Service' &&
		change === 'removed' &&
		shape[0] === 'spec' &&
		shape[1] === 'sessionAffinityConfig' &&
		lookupField(desired, ['spec', 'sessionAffinity'])?.value !== 'ClientIP'
			? 'the API server drops sessionAffinityConfig unless sessionAffinity is ClientIP'
			: null,
};

/** A custom resource without a status subresource keeps the manifest's status, owned by the manager that applied it. */
const isStatusOwnedByRelease = ({managers, releaseManager}: NormalizerContext): boolean =>
	managers.some(
		entry =>
			entry.manager === releaseManager && entry.subresource === null && ownsFieldOrDescendant(entry, ['status']),
	);

/** Controllers own the status. The API server discards any status in a manifest. */
export const statusNormalizer: Normalizer = {
	code: 'status',
	kind: 'owner',
	reason(_change, context) {
		const isStatus =
			context.shape[0] === 'status' &&
			(findGoType(context.group, context.kind) !== null || !isStatusOwnedByRelease(context));
		return isStatus ? 'the status is set by controllers, not by the manifest' : null;
	},
};

/**
 * Ignores stored fields that are not in the schema, often because of wrong indentation. With client-side apply, the API
 * server drops them with a warning and Helm continues. Server-side apply rejects them (verified on Helm 3.22.0 and
 * 4.3.1).
 *
 * Applies to the API versions in the Kubernetes 1.37.2 schema, and to the metadata of any resource.
 */
export const unknownFieldNormalizer: Normalizer = {
	code: 'unknown-field',
	kind: 'meaning',
	reason({change}, {group, apiVersion, kind, shape}) {
		const name = shape.at(-1);
		if (change !== 'removed' || name === undefined || name === '[]') {
			return null;
		}

		const parentPath = shape.slice(0, -1);
		const parentSchema =
			parentPath.length === 0 ? null : (findSchemaNode(group, kind, parentPath)?.shape.value ?? null);
		const type =
			parentPath.length === 0
				? findGoType(group, kind)
				: parentSchema?.form === 'struct'
					? parentSchema.type
					: null;
		return type !== null && (isSchemaVersion(apiVersion) || type === 'ObjectMeta') && !hasSchemaField(type, name)
			? `${kind} has no such field, so the API server drops it`
			: null;
	},
};
