import {getApiGroup, type KindVersion, type ObjectName} from '../kubernetes/resource-name.ts';
import type {ServedKind} from '../kubernetes/types.ts';
import {uniqueBy} from '../shared/compact.ts';
import {asList, asMapping, getChildMapping, type Mapping} from '../shared/json.ts';
import {getManifestString} from './document.ts';
import type {ManifestDocument} from './types.ts';

/** The subset of API discovery needed to build resource addresses. */
export type KindScope = {readonly apiVersion: string; readonly kind: string; readonly namespaced: boolean};

// Built-in cluster-scoped kinds, for backends without API discovery.
const clusterScopedKinds: ReadonlySet<string> = new Set([
	'/Namespace',
	'/Node',
	'/PersistentVolume',
	'/ComponentStatus',
	'admissionregistration.k8s.io/MutatingAdmissionPolicy',
	'admissionregistration.k8s.io/MutatingAdmissionPolicyBinding',
	'admissionregistration.k8s.io/MutatingWebhookConfiguration',
	'admissionregistration.k8s.io/ValidatingAdmissionPolicy',
	'admissionregistration.k8s.io/ValidatingAdmissionPolicyBinding',
	'admissionregistration.k8s.io/ValidatingWebhookConfiguration',
	'apiextensions.k8s.io/CustomResourceDefinition',
	'apiregistration.k8s.io/APIService',
	'certificates.k8s.io/CertificateSigningRequest',
	'certificates.k8s.io/ClusterTrustBundle',
	'flowcontrol.apiserver.k8s.io/FlowSchema',
	'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration',
	'networking.k8s.io/IPAddress',
	'networking.k8s.io/IngressClass',
	'networking.k8s.io/ServiceCIDR',
	'node.k8s.io/RuntimeClass',
	'policy/PodSecurityPolicy',
	'rbac.authorization.k8s.io/ClusterRole',
	'rbac.authorization.k8s.io/ClusterRoleBinding',
	'resource.k8s.io/DeviceClass',
	'resource.k8s.io/ResourceSlice',
	'scheduling.k8s.io/PriorityClass',
	'storage.k8s.io/CSIDriver',
	'storage.k8s.io/CSINode',
	'storage.k8s.io/StorageClass',
	'storage.k8s.io/VolumeAttachment',
	'storage.k8s.io/VolumeAttributesClass',
]);

/**
 * Looks up the scope in discovery, preferring the exact version, and falls back to the list of built-in kinds.
 * Unknown kinds count as namespaced; Helm cannot build them anyway.
 */
export const isNamespaced = (apiVersion: string, kind: string, served: readonly KindScope[] | null): boolean => {
	const group = getApiGroup(apiVersion);
	const candidates = (served ?? []).filter(entry => entry.kind === kind && getApiGroup(entry.apiVersion) === group);
	const found = candidates.find(entry => entry.apiVersion === apiVersion) ?? candidates[0];
	return found?.namespaced ?? !clusterScopedKinds.has(`${group}/${kind}`);
};

/** Identifies a resource whose API version is unknown. */
export type ResourceAddress = Omit<ObjectName, 'apiVersion'> & {readonly group: string};

/** Example: `StatefulSet.apps`, or `Pod` for the core group. */
export function formatGroupKind(type: KindVersion | Pick<ResourceAddress, 'group' | 'kind'>): string {
	const group = 'apiVersion' in type ? getApiGroup(type.apiVersion) : type.group;
	return group === '' ? type.kind : `${type.kind}.${group}`;
}

/**
 * Formats `Deployment.apps/NAMESPACE/NAME`. The core group and a null namespace are omitted.
 * The version is left out because Helm matches resources across revisions by group, kind, namespace and name
 * (`pkg/kube/resource.go`).
 */
export const formatResourceAddress = ({namespace, name, ...type}: ObjectName | ResourceAddress): string =>
	[formatGroupKind(type), ...(namespace === null ? [] : [namespace]), name].join('/');

/** Reads an address from a journal, a backup or the user. The name is empty if the text has no slash. */
export function parseResourceAddress(address: string): ResourceAddress {
	const [type = '', ...rest] = address.split('/');
	const [kind = '', ...group] = type.split('.');
	return {kind, group: group.join('.'), namespace: rest.at(-2) ?? null, name: rest.at(-1) ?? ''};
}

const listCrdVersions = (spec: Mapping): readonly string[] => {
	const names = asList(spec['versions']).map(version => getManifestString(asMapping(version), 'name'));
	return [...names, getManifestString(spec, 'version')].filter(name => name !== null);
};

const listCrdKinds = ({value}: ManifestDocument): KindScope[] => {
	const spec = getChildMapping(value, 'spec');
	const kind = getManifestString(getChildMapping(spec, 'names'), 'kind');
	const group = getManifestString(spec, 'group');
	const scope = getManifestString(spec, 'scope');
	return kind === null || group === null || scope === null
		? []
		: listCrdVersions(spec).map(version => ({
				apiVersion: `${group}/${version}`,
				kind,
				namespaced: scope === 'Namespaced',
			}));
};

/** Lists the kinds and scopes declared by the CRDs in a manifest, for use when API discovery is unavailable. */
export const listDeclaredKinds = (documents: readonly ManifestDocument[]): readonly KindScope[] =>
	documents
		.filter(
			({kind, apiVersion}) =>
				kind === 'CustomResourceDefinition' && getApiGroup(apiVersion ?? '') === 'apiextensions.k8s.io',
		)
		.flatMap(document => listCrdKinds(document));

/** Combines discovery results (null if unavailable) with the CRDs in a manifest. Discovery takes precedence. */
export const listKnownKinds = (
	documents: readonly ManifestDocument[],
	served: readonly KindScope[] | null,
): readonly KindScope[] => [...(served ?? []), ...listDeclaredKinds(documents)];

/** A kind from API discovery or, offline, from the list of kinds common in charts. */
export type ResolvableKind = KindVersion & Partial<ServedKind>;

/** The kubectl short names of built-in kinds, for input without API discovery. */
const kindsByShortName: ReadonlyMap<string, string> = new Map([
	['cj', 'CronJob'],
	['cm', 'ConfigMap'],
	['crd', 'CustomResourceDefinition'],
	['deploy', 'Deployment'],
	['ds', 'DaemonSet'],
	['hpa', 'HorizontalPodAutoscaler'],
	['ing', 'Ingress'],
	['limits', 'LimitRange'],
	['netpol', 'NetworkPolicy'],
	['ns', 'Namespace'],
	['pc', 'PriorityClass'],
	['pdb', 'PodDisruptionBudget'],
	['po', 'Pod'],
	['pv', 'PersistentVolume'],
	['pvc', 'PersistentVolumeClaim'],
	['quota', 'ResourceQuota'],
	['rs', 'ReplicaSet'],
	['sa', 'ServiceAccount'],
	['sc', 'StorageClass'],
	['sts', 'StatefulSet'],
	['svc', 'Service'],
]);

const matchesKindName = ({kind, plural, shortNames = []}: ResolvableKind, kindName: string): boolean => {
	const lower = kindName.toLowerCase();
	return [kind.toLowerCase(), plural, ...shortNames].includes(lower) || kindsByShortName.get(lower) === kind;
};

/** Accepts both `apps` and `v1.apps`, as kubectl does. */
const matchesApiGroup = ({apiVersion}: ResolvableKind, group: string): boolean =>
	getApiGroup(apiVersion) === group || apiVersion.split('/').toReversed().join('.') === group;

/** Checks for the form `TYPE/NAME` or `TYPE/NAMESPACE/NAME`. */
export const isResourceAddress = (text: string): boolean => /^[^\s/]+(?:\/[^\s/]+){1,2}$/u.test(text);

/**
 * Resolves `Deployment.apps/NAME`, `Deployment.apps/NAMESPACE/NAME` or a kubectl form (`deployment/name`,
 * `deploy/name`, `deployments.v1.apps/name`) to one resource per matching API group. The result is empty for an unknown
 * kind, or a cluster-scoped kind given with a namespace.
 * `namespace` is the default namespace. If no group is given, the core group takes precedence.
 */
export const resolveResourceArgument = (
	text: string,
	kinds: readonly ResolvableKind[],
	namespace: string | null,
): readonly ObjectName[] => {
	const [type = '', ...rest] = text.split('/');
	const [kindName = '', ...parts] = type.split('.');
	const group = parts.join('.');
	const nameMatches = kinds.filter(kind => matchesKindName(kind, kindName));
	const groupMatches = parts.length === 0 ? nameMatches : nameMatches.filter(kind => matchesApiGroup(kind, group));
	const coreMatches = groupMatches.filter(({apiVersion}) => getApiGroup(apiVersion) === '');
	const chosen = parts.length === 0 && coreMatches.length > 0 ? coreMatches : groupMatches;
	const name = rest.at(-1) ?? '';
	return uniqueBy(chosen.toReversed(), formatGroupKind)
		.filter(({namespaced}) => namespaced !== false || rest.length === 1)
		.map(({apiVersion, kind, namespaced}) => ({
			apiVersion,
			kind,
			namespace: namespaced === false ? null : rest.length === 2 ? rest[0]! : namespace,
			name,
		}));
};
