import type {Mapping} from '../../record/json-kinds.ts';
import {groupOf} from '../address.ts';
import type {KindVersion} from '../successors.ts';
import {autoscaler} from './autoscaler.ts';
import {ingress} from './ingress.ts';
import {accessReview, definition, disruptionBudget, endpointSlice, event, priorityLevel, signingRequest} from './others.ts';
import {unchanged, type Convert, type Converted} from './types.ts';
import {webhooks} from './webhooks.ts';
import {workload} from './workloads.ts';

/** Keyed by target group and kind. */
const byKind: Readonly<Record<string, Convert>> = {
	'apps/Deployment': workload,
	'apps/DaemonSet': workload,
	'apps/ReplicaSet': workload,
	'apps/StatefulSet': workload,
	'networking.k8s.io/Ingress': ingress,
	'autoscaling/HorizontalPodAutoscaler': autoscaler,
	'policy/PodDisruptionBudget': disruptionBudget,
	'admissionregistration.k8s.io/MutatingWebhookConfiguration': webhooks,
	'admissionregistration.k8s.io/ValidatingWebhookConfiguration': webhooks,
	'apiextensions.k8s.io/CustomResourceDefinition': definition,
	'certificates.k8s.io/CertificateSigningRequest': signingRequest,
	'authorization.k8s.io/LocalSubjectAccessReview': accessReview,
	'authorization.k8s.io/SubjectAccessReview': accessReview,
	'discovery.k8s.io/EndpointSlice': endpointSlice,
	'events.k8s.io/Event': event,
	'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration': priorityLevel,
};

/** Ingress has the same schema in `networking.k8s.io/v1beta1` as in `extensions/v1beta1`. */
const isSameShape = (kind: string, to: string): boolean => kind === 'Ingress' && to === 'networking.k8s.io/v1beta1';

/**
 * Converts the fields of a resource to another API version, following the Kubernetes deprecation guide. Does not change
 * `apiVersion`.
 * Kinds with an unchanged schema are returned as is, and so are custom resources, whose schemas are unknown here.
 */
export const convertFields = (value: Mapping, {kind}: KindVersion, to: string): Converted => {
	const key = `${groupOf(to)}/${kind}`;
	return Object.hasOwn(byKind, key) && !isSameShape(kind, to) ? byKind[key]!(value) : unchanged(value);
};
