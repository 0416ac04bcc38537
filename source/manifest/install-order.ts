import {chainComparisons, compareText} from '../shared/format.ts';
import type {ManifestDocument} from './types.ts';

/** Helm's install order (`kind_sorter.go`). The last two kinds are listed only in Helm 4. */
const kindInstallOrder: readonly string[] = [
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

const helm4OnlyKindCount = 2;

/** Kinds that Helm does not list come last, sorted by name. */
const getKindRank = (kinds: readonly string[], kind: string): number => {
	const rank = kinds.indexOf(kind);
	return rank === -1 ? kinds.length : rank;
};

type DocumentWithKind = Pick<ManifestDocument, 'kind'>;

const sortByKind = <T extends DocumentWithKind>(documents: readonly T[], kinds: readonly string[]): readonly T[] =>
	documents.toSorted(({kind: a}, {kind: b}) =>
		chainComparisons(getKindRank(kinds, a ?? '') - getKindRank(kinds, b ?? ''), compareText(a ?? '', b ?? '')),
	);

const getKindOrder = (major: 3 | 4): readonly string[] =>
	major === 4 ? kindInstallOrder : kindInstallOrder.slice(0, -helm4OnlyKindCount);

/** Helm sorts by kind only, ignoring the group, and keeps the original order within a kind. */
export const sortForInstall = <T extends DocumentWithKind>(documents: readonly T[], major: 3 | 4): readonly T[] =>
	sortByKind(documents, getKindOrder(major));

/** The reverse of the install order, except that Services are deleted before the workloads behind them. */
export const sortForUninstall = <T extends DocumentWithKind>(documents: readonly T[], major: 3 | 4): readonly T[] =>
	sortByKind(
		documents,
		getKindOrder(major)
			.toReversed()
			.flatMap(kind => (kind === 'Service' ? [] : kind === 'IngressClass' ? [kind, 'Service'] : [kind])),
	);
