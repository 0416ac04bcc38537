import type {Mapping} from '../../record/json-kinds.ts';
import {getApiGroup} from '../address.ts';
import type {KindVersion} from '../successors.ts';
import {convertAutoscaler} from './autoscaler.ts';
import {convertIngress} from './ingress.ts';
import {convertAccessReview, convertCrd, convertDisruptionBudget, convertEndpointSlice, convertEvent, convertPriorityLevel, convertSigningRequest} from './others.ts';
import {skipConversion, type ResourceConverter, type ConversionResult} from './types.ts';
import {convertWebhookConfiguration} from './webhooks.ts';
import {convertWorkload} from './workloads.ts';

/** Keyed by target group and kind. */
const convertersByKind: Readonly<Record<string, ResourceConverter>> = {
	'apps/Deployment': convertWorkload,
	'apps/DaemonSet': convertWorkload,
	'apps/ReplicaSet': convertWorkload,
	'apps/StatefulSet': convertWorkload,
	'networking.k8s.io/Ingress': convertIngress,
	'autoscaling/HorizontalPodAutoscaler': convertAutoscaler,
	'policy/PodDisruptionBudget': convertDisruptionBudget,
	'admissionregistration.k8s.io/MutatingWebhookConfiguration': convertWebhookConfiguration,
	'admissionregistration.k8s.io/ValidatingWebhookConfiguration': convertWebhookConfiguration,
	'apiextensions.k8s.io/CustomResourceDefinition': convertCrd,
	'certificates.k8s.io/CertificateSigningRequest': convertSigningRequest,
	'authorization.k8s.io/LocalSubjectAccessReview': convertAccessReview,
	'authorization.k8s.io/SubjectAccessReview': convertAccessReview,
	'discovery.k8s.io/EndpointSlice': convertEndpointSlice,
	'events.k8s.io/Event': convertEvent,
	'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration': convertPriorityLevel,
};

/** Ingress has the same schema in `networking.k8s.io/v1beta1` as in `extensions/v1beta1`. */
const hasSameSchema = (kind: string, targetVersion: string): boolean => kind === 'Ingress' && targetVersion === 'networking.k8s.io/v1beta1';

/**
 * Converts the fields of a resource to another API version, following the Kubernetes deprecation guide. Does not change
 * `apiVersion`.
 * Kinds with an unchanged schema are returned as is, and so are custom resources, whose schemas are unknown here.
 */
export const convertFields = (value: Mapping, {kind}: KindVersion, targetVersion: string): ConversionResult => {
	const key = `${getApiGroup(targetVersion)}/${kind}`;
	return Object.hasOwn(convertersByKind, key) && !hasSameSchema(kind, targetVersion) ? convertersByKind[key]!(value) : skipConversion(value);
};
