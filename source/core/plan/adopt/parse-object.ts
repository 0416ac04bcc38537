import {getApiGroup, type ObjectName} from '../../manifest/address.ts';

/** A kind from API discovery or, offline, from the list of kinds common in charts. */
export type ResolvableKind = {readonly apiVersion: string; readonly kind: string; readonly plural?: string; readonly namespaced?: boolean};

/** The kubectl short names of built-in kinds. They are not read from API discovery. */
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

const matchesKindName = ({kind, plural}: ResolvableKind, kindName: string): boolean => {
	const lower = kindName.toLowerCase();
	return kind.toLowerCase() === lower || plural === lower || kindsByShortName.get(lower) === kind;
};

/** Accepts both `apps` and `v1.apps`, as kubectl does. */
const matchesApiGroup = ({apiVersion}: ResolvableKind, group: string): boolean => getApiGroup(apiVersion) === group || apiVersion.split('/').toReversed().join('.') === group;

/** Checks for the form `TYPE/NAME` or `TYPE/NAMESPACE/NAME`. */
export const isResourceAddress = (text: string): boolean => /^[^\s\/]+(?:\/[^\s\/]+){1,2}$/v.test(text);

/**
 * Resolves `Deployment.apps/NAME`, `Deployment.apps/NAMESPACE/NAME` or a kubectl form (`deployment/name`,
 * `deploy/name`, `deployments.v1.apps/name`) to one resource per matching API group. The result is empty for an unknown
 * kind, or a cluster-scoped kind given with a namespace.
 * `namespace` is the default namespace. If no group is given, the core group takes precedence.
 */
export const resolveResourceArgument = (text: string, kinds: readonly ResolvableKind[], namespace: string): readonly ObjectName[] => {
	const [type = '', ...rest] = text.split('/');
	const [kindName = '', ...parts] = type.split('.');
	const group = parts.join('.');
	const nameMatches = kinds.filter(kind => matchesKindName(kind, kindName));
	const groupMatches = parts.length === 0 ? nameMatches : nameMatches.filter(kind => matchesApiGroup(kind, group));
	const coreMatches = groupMatches.filter(({apiVersion}) => getApiGroup(apiVersion) === '');
	const chosen = parts.length === 0 && coreMatches.length > 0 ? coreMatches : groupMatches;
	const name = rest.at(-1) ?? '';
	return new Map(chosen.toReversed().map(kind => [`${getApiGroup(kind.apiVersion)}/${kind.kind}`, kind])).values()
		.filter(({namespaced}) => namespaced !== false || rest.length === 1)
		.map(({apiVersion, kind, namespaced}) => ({
			apiVersion,
			kind,
			namespace: namespaced === false ? null : (rest.length === 2 ? rest[0]! : namespace),
			name,
		}))
		.toArray();
};
