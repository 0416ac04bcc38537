import {getApiGroup, isSameKindVersion, type KindVersion} from '../kubernetes/resource-name.ts';

/** A kind that stored manifests use but the API server no longer serves. */
export type RemovedApi = {
	readonly apiVersion: string;
	readonly kind: string;
	/** The revisions that use it, newest first. */
	readonly revisions: readonly number[];
	/** Addresses of the affected resources in the latest revision, the deployed revision and the rollback target. */
	readonly objects: readonly string[];
	/** The replacement API, or null if none is known. */
	readonly successor: KindVersion | null;
	/** How many of the resources exist under the replacement API, or null if not checked. */
	readonly live: number | null;
};

/** The result of checking the kinds in all readable revisions against API discovery. */
export type StoredApis = {
	readonly gone: readonly RemovedApi[];
	/** Stored apiVersions whose group failed discovery, so it is unknown whether they were removed. */
	readonly unavailableGroups: readonly string[];
};

/** `to` is null if the kinds were removed without a replacement. */
type ApiRemoval = readonly [from: string, kinds: readonly string[], to: string | null];

const flowControlKinds = ['FlowSchema', 'PriorityLevelConfiguration'];
const rbacKinds = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'];

/**
 * Removed API versions, from the Kubernetes deprecation guide up to 1.32.
 * Each entry lists only the next version. Lookups follow the chain until they reach a version that the cluster serves.
 */
const apiRemovals: readonly ApiRemoval[] = [
	['extensions/v1beta1', ['Deployment', 'DaemonSet', 'ReplicaSet'], 'apps/v1'],
	['extensions/v1beta1', ['NetworkPolicy'], 'networking.k8s.io/v1'],
	['extensions/v1beta1', ['PodSecurityPolicy'], 'policy/v1beta1'],
	['extensions/v1beta1', ['Ingress'], 'networking.k8s.io/v1beta1'],
	['apps/v1beta1', ['Deployment', 'StatefulSet', 'ReplicaSet', 'ControllerRevision'], 'apps/v1'],
	['apps/v1beta2', ['Deployment', 'DaemonSet', 'ReplicaSet', 'StatefulSet', 'ControllerRevision'], 'apps/v1'],
	['networking.k8s.io/v1beta1', ['Ingress', 'IngressClass'], 'networking.k8s.io/v1'],
	[
		'admissionregistration.k8s.io/v1beta1',
		['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'],
		'admissionregistration.k8s.io/v1',
	],
	['apiextensions.k8s.io/v1beta1', ['CustomResourceDefinition'], 'apiextensions.k8s.io/v1'],
	['apiregistration.k8s.io/v1beta1', ['APIService'], 'apiregistration.k8s.io/v1'],
	['authentication.k8s.io/v1beta1', ['TokenReview'], 'authentication.k8s.io/v1'],
	[
		'authorization.k8s.io/v1beta1',
		['LocalSubjectAccessReview', 'SelfSubjectAccessReview', 'SubjectAccessReview'],
		'authorization.k8s.io/v1',
	],
	['autoscaling/v2beta1', ['HorizontalPodAutoscaler'], 'autoscaling/v2'],
	['autoscaling/v2beta2', ['HorizontalPodAutoscaler'], 'autoscaling/v2'],
	['batch/v1beta1', ['CronJob'], 'batch/v1'],
	['batch/v2alpha1', ['CronJob'], 'batch/v1'],
	['certificates.k8s.io/v1beta1', ['CertificateSigningRequest'], 'certificates.k8s.io/v1'],
	['coordination.k8s.io/v1beta1', ['Lease'], 'coordination.k8s.io/v1'],
	['discovery.k8s.io/v1beta1', ['EndpointSlice'], 'discovery.k8s.io/v1'],
	['events.k8s.io/v1beta1', ['Event'], 'events.k8s.io/v1'],
	['node.k8s.io/v1beta1', ['RuntimeClass'], 'node.k8s.io/v1'],
	['policy/v1beta1', ['PodDisruptionBudget'], 'policy/v1'],
	['policy/v1beta1', ['PodSecurityPolicy'], null],
	['rbac.authorization.k8s.io/v1alpha1', rbacKinds, 'rbac.authorization.k8s.io/v1'],
	['rbac.authorization.k8s.io/v1beta1', rbacKinds, 'rbac.authorization.k8s.io/v1'],
	['scheduling.k8s.io/v1beta1', ['PriorityClass'], 'scheduling.k8s.io/v1'],
	[
		'storage.k8s.io/v1beta1',
		['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment', 'CSIStorageCapacity'],
		'storage.k8s.io/v1',
	],
	['flowcontrol.apiserver.k8s.io/v1beta1', flowControlKinds, 'flowcontrol.apiserver.k8s.io/v1beta3'],
	['flowcontrol.apiserver.k8s.io/v1beta2', flowControlKinds, 'flowcontrol.apiserver.k8s.io/v1beta3'],
	['flowcontrol.apiserver.k8s.io/v1beta3', flowControlKinds, 'flowcontrol.apiserver.k8s.io/v1'],
];

export const formatKindVersionKey = ({apiVersion, kind}: KindVersion): string => `${apiVersion} ${kind}`;

const replacementVersions = new Map(
	apiRemovals.flatMap(([from, kinds, to]) =>
		kinds.map(kind => [formatKindVersionKey({apiVersion: from, kind}), to] as const),
	),
);

export const isRemovedBuiltInApi = (kind: KindVersion): boolean => replacementVersions.has(formatKindVersionKey(kind));

/** Orders `v1`, `v2beta1`, `v1beta2`, `v1alpha1`, as the API server prioritizes CRD versions. */
const getVersionPriority = (apiVersion: string): readonly number[] => {
	const found = /(?:^|\/)v(?<major>\d+)(?:(?<stage>alpha|beta)(?<minor>\d+))?$/u.exec(apiVersion)?.groups;
	return found === undefined
		? [-1, 0, 0]
		: [
				found['stage'] === undefined ? 2 : found['stage'] === 'beta' ? 1 : 0,
				Number(found['major']),
				Number(found['minor'] ?? 0),
			];
};

const compareVersionPriority = (a: string, b: string): number => {
	const [left, right] = [getVersionPriority(a), getVersionPriority(b)];
	return right.map((value, index) => value - left[index]!).find(difference => difference !== 0) ?? 0;
};

/**
 * Finds a served replacement for a removed API version: first from the deprecation table, then the highest version of
 * the kind in the same group, which covers CRDs. Returns null if there is none.
 */
export const findReplacementApi = (kind: KindVersion, served: readonly KindVersion[]): KindVersion | null => {
	const isServed = (candidate: KindVersion): boolean => served.some(entry => isSameKindVersion(entry, candidate));
	let apiVersion = replacementVersions.get(formatKindVersionKey(kind)) ?? null;
	while (apiVersion !== null && !isServed({apiVersion, kind: kind.kind})) {
		apiVersion = replacementVersions.get(formatKindVersionKey({apiVersion, kind: kind.kind})) ?? null;
	}

	if (apiVersion !== null) {
		return {apiVersion, kind: kind.kind};
	}

	const [best] = served
		.filter(entry => entry.kind === kind.kind && getApiGroup(entry.apiVersion) === getApiGroup(kind.apiVersion))
		.map(entry => entry.apiVersion)
		.toSorted(compareVersionPriority);
	return best === undefined ? null : {apiVersion: best, kind: kind.kind};
};
