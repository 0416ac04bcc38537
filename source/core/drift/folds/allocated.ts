import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {Normalizer, NormalizerContext} from '../fold.ts';
import type {FieldDifference} from '../types.ts';
import {findOwningManagers} from './holders-of.ts';
import {isEquivalentToOmitted} from './shapes/is-empty.ts';
import {findSchemaNode} from './shapes/place-of.ts';

/** Fields that the API server or a Kubernetes controller assigns once, keyed by `group/kind`. */
const allocatedFieldsByKind: Readonly<Record<string, readonly string[]>> = {
	'/Service': ['spec.clusterIP', 'spec.clusterIPs', 'spec.clusterIPs.[]', 'spec.ipFamilies', 'spec.ipFamilies.[]', 'spec.ipFamilyPolicy', 'spec.ports.[].nodePort', 'spec.healthCheckNodePort'],
	'/PersistentVolumeClaim': ['spec.volumeName', 'spec.storageClassName', 'spec.volumeAttributesClassName'],
	'/PersistentVolume': ['spec.claimRef', 'spec.claimRef.uid', 'spec.claimRef.resourceVersion', 'spec.claimRef.apiVersion', 'spec.claimRef.kind', 'spec.nodeAffinity'],
	'/Namespace': ['spec', 'spec.finalizers', 'spec.finalizers.[]', 'metadata.labels.kubernetes.io/metadata.name'],
	'/Pod': ['spec.nodeName'],
	'networking.k8s.io/Ingress': ['spec.ingressClassName'],
	'certificates.k8s.io/CertificateSigningRequest': ['spec.username', 'spec.uid', 'spec.groups', 'spec.extra'],
	'batch/Job': ['spec.selector', 'spec.selector.matchLabels'],
};

const jobLabels = ['batch.kubernetes.io/controller-uid', 'batch.kubernetes.io/job-name', 'controller-uid', 'job-name'];

const isJobLabel = (shape: readonly string[]): boolean => ['spec.selector.matchLabels', 'metadata.labels', 'spec.template.metadata.labels'].some(path =>
	jobLabels.some(label => shape.join('.') === `${path}.${label}`));

const systemFinalizersByKind: Readonly<Record<string, readonly string[]>> = {
	'/PersistentVolumeClaim': ['kubernetes.io/pvc-protection'],
	'/PersistentVolume': ['kubernetes.io/pv-protection', 'external-attacher', 'external-provisioner.volume.kubernetes.io/finalizer'],
	'/Service': ['service.kubernetes.io/load-balancer-cleanup'],
	'storage.k8s.io/VolumeAttributesClass': ['kubernetes.io/vac-protection'],
	'networking.k8s.io/ServiceCIDR': ['networking.k8s.io/service-cidr-finalizer'],
	'apiextensions.k8s.io/CustomResourceDefinition': ['customresourcecleanup.apiextensions.k8s.io'],
};

const isSystemFinalizer = (key: string, shape: readonly string[], live: JsonValue): boolean => {
	const values = isList(live) ? live : [live];
	return shape[0] === 'metadata' && shape[1] === 'finalizers' && values.length > 0 && values.every(value =>
		typeof value === 'string' && ((systemFinalizersByKind[key] ?? []).includes(value) || (key === '/PersistentVolume' && value.startsWith('external-attacher/'))));
};

/** Whether the value consists only of the labels that Kubernetes generates for a Job's pods. */
const hasOnlyJobLabels = (shape: readonly string[], live: JsonValue): boolean => isJobLabel(shape)
	|| (isMapping(live) && Object.entries(live).length > 0 && Object.entries(live).every(([name, inner]) => hasOnlyJobLabels([...shape, name], inner)));

/** A Namespace spec contains nothing but the `kubernetes` finalizer. */
const isDefaultNamespaceSpec = (live: JsonValue): boolean => live === 'kubernetes'
	|| (isList(live) && live.length > 0 && live.every(isDefaultNamespaceSpec))
	|| (isMapping(live) && Object.keys(live).length === 1 && isDefaultNamespaceSpec(live['finalizers'] ?? null));

const isAllocatedField = ({live}: FieldDifference, {group, kind, shape, desired}: NormalizerContext): boolean => {
	const key = `${group}/${kind}`;
	if (isSystemFinalizer(key, shape, live)) {
		return true;
	}

	if (key === 'batch/Job') {
		return lookupField(desired, ['spec', 'manualSelector'])?.value !== true && hasOnlyJobLabels(shape, live);
	}

	if (!(allocatedFieldsByKind[key] ?? []).includes(shape.join('.'))) {
		return false;
	}

	return key === '/Namespace' ? (shape[0] === 'metadata' ? live === lookupField(desired, ['metadata', 'name'])?.value : isDefaultNamespaceSpec(live)) : true;
};

const controlPlaneManagers: ReadonlySet<string> = new Set(['kube-controller-manager', 'kube-scheduler', 'kube-apiserver', 'cloud-controller-manager', 'csi-provisioner', 'external-provisioner']);

/** Whether the field has an owner other than the release's field manager and the control plane. */
const hasThirdPartyOwner = ({path}: FieldDifference, context: NormalizerContext): boolean => findOwningManagers(context, path).some(({manager}) => manager !== context.releaseManager && !controlPlaneManagers.has(manager));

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
		const isStored = change.change === 'missing' || (change.change === 'changed' && (schemaNode?.part !== 'field' || !isEquivalentToOmitted(schemaNode.shape, change.stored)));
		return !isStored && isAllocatedField(change, context) && (isNamespaceKind(context) || !hasThirdPartyOwner(change, context)) ? 'the cluster assigns this value' : null;
	},
};
