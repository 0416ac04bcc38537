import type {ManifestDocument} from './types.ts';

/** Helm's install order (`kind_sorter.go`). The last two kinds are listed only in Helm 4. */
const installed: readonly string[] = [
	'PriorityClass',
	'Namespace',
	'NetworkPolicy',
	'ResourceQuota',
	'LimitRange',
	'PodSecurityPolicy',
	'PodDisruptionBudget',
	'ServiceAccount',
	'Secret',
	'SecretList',
	'ConfigMap',
	'StorageClass',
	'PersistentVolume',
	'PersistentVolumeClaim',
	'CustomResourceDefinition',
	'ClusterRole',
	'ClusterRoleList',
	'ClusterRoleBinding',
	'ClusterRoleBindingList',
	'Role',
	'RoleList',
	'RoleBinding',
	'RoleBindingList',
	'Service',
	'DaemonSet',
	'Pod',
	'ReplicationController',
	'ReplicaSet',
	'Deployment',
	'HorizontalPodAutoscaler',
	'StatefulSet',
	'Job',
	'CronJob',
	'IngressClass',
	'Ingress',
	'APIService',
	'MutatingWebhookConfiguration',
	'ValidatingWebhookConfiguration',
];

const webhooks = 2;

/** Kinds that Helm does not list come last, sorted by name. */
const rankIn = (kinds: readonly string[], kind: string): number => {
	const rank = kinds.indexOf(kind);
	return rank === -1 ? kinds.length : rank;
};

const byRank = (kinds: readonly string[]) => (a: string | null, b: string | null): number => {
	const [one, two] = [a ?? '', b ?? ''];
	const ranks = rankIn(kinds, one) - rankIn(kinds, two);
	return ranks !== 0 || rankIn(kinds, one) < kinds.length ? ranks : (one < two ? -1 : Number(one > two));
};

type Kinded = Pick<ManifestDocument, 'kind'>;

const sorted = <T extends Kinded>(documents: readonly T[], kinds: readonly string[]): readonly T[] => documents.toSorted((a, b) => byRank(kinds)(a.kind, b.kind));

const known = (major: 3 | 4): readonly string[] => major === 4 ? installed : installed.slice(0, -webhooks);

/** Helm sorts by kind only, ignoring the group, and keeps the original order within a kind. */
export const inInstallOrder = <T extends Kinded>(documents: readonly T[], major: 3 | 4): readonly T[] => sorted(documents, known(major));

/** The reverse of the install order, except that Services are deleted before the workloads behind them. */
export const inUninstallOrder = <T extends Kinded>(documents: readonly T[], major: 3 | 4): readonly T[] => sorted(documents, known(major)
	.toReversed()
	.flatMap(kind => kind === 'Service' ? [] : (kind === 'IngressClass' ? [kind, 'Service'] : [kind])));
