import type {KindVersion} from '../kubernetes/resource-name.ts';
import {scanManifestKinds} from '../manifest/objects.ts';
import {getRevisionsVisibleToHelm} from '../release/history/revisions.ts';
import {formatRevisionList, getRevisionNumbers} from '../shared/format.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import type {Facts, Finding} from '../triage/types.ts';

/** The Kubernetes 1.x release that the table was taken from. Later removals in it are only scheduled. */
export const latestKnownMinor = 37;

/**
 * The minor version that removes each API, from the Kubernetes deprecation guide and the `APILifecycleRemoved` methods
 * of k8s.io/api. An entry with a kind overrides the entry for its API version.
 */
const removalsByMinor: Readonly<Record<number, readonly string[]>> = {
	16: ['apps/v1beta1', 'apps/v1beta2', 'extensions/v1beta1'],
	22: [
		'extensions/v1beta1 Ingress',
		'admissionregistration.k8s.io/v1beta1',
		'apiextensions.k8s.io/v1beta1',
		'apiregistration.k8s.io/v1beta1',
		'certificates.k8s.io/v1beta1',
		'coordination.k8s.io/v1beta1',
		'networking.k8s.io/v1beta1',
		'rbac.authorization.k8s.io/v1beta1',
		'scheduling.k8s.io/v1beta1 PriorityClass',
		'storage.k8s.io/v1beta1',
	],
	25: [
		'autoscaling/v2beta1',
		'batch/v1beta1',
		'discovery.k8s.io/v1beta1',
		'events.k8s.io/v1beta1',
		'node.k8s.io/v1beta1',
		'policy/v1beta1',
	],
	26: ['autoscaling/v2beta2', 'flowcontrol.apiserver.k8s.io/v1beta1'],
	27: ['storage.k8s.io/v1beta1 CSIStorageCapacity'],
	29: ['flowcontrol.apiserver.k8s.io/v1beta2'],
	32: ['flowcontrol.apiserver.k8s.io/v1beta3'],
	34: [
		'admissionregistration.k8s.io/v1beta1 ValidatingAdmissionPolicy',
		'admissionregistration.k8s.io/v1beta1 ValidatingAdmissionPolicyBinding',
	],
	37: [
		'networking.k8s.io/v1beta1 IPAddress',
		'networking.k8s.io/v1beta1 ServiceCIDR',
		'storage.k8s.io/v1beta1 VolumeAttributesClass',
	],
	38: ['resource.k8s.io/v1beta1'],
	39: ['coordination.k8s.io/v1beta1 LeaseCandidate', 'resource.k8s.io/v1beta2'],
	40: [
		'admissionregistration.k8s.io/v1beta1 MutatingAdmissionPolicy',
		'admissionregistration.k8s.io/v1beta1 MutatingAdmissionPolicyBinding',
		'certificates.k8s.io/v1beta1 ClusterTrustBundle',
		'certificates.k8s.io/v1beta1 PodCertificateRequest',
		'storagemigration.k8s.io/v1beta1',
	],
	42: ['resource.k8s.io/v1beta2 DeviceTaintRule'],
	43: ['scheduling.k8s.io/v1beta1'],
};

const removals = new Map(
	Object.entries(removalsByMinor).flatMap(([minor, apis]) => apis.map(api => [api, Number(minor)] as const)),
);

const formatApi = ({apiVersion, kind}: KindVersion): string => `${apiVersion} ${kind}`;

/** Returns the minor version of `1.32`, `v1.32.4` or `v1.32.4-gke.100`. */
export function parseKubeVersion(text: string): Result<number> {
	const minor = /^v?1\.(\d{1,3})(?:\.\d+)?(?:[+-][\w+\-.]*)?$/u.exec(text)?.[1];
	return minor === undefined
		? fail(
				'usage',
				`"${text}" is not a Kubernetes version.`,
				'Pass the version to upgrade to, such as --kube-version 1.32.',
			)
		: ok(Number(minor));
}

/** Finds stored APIs that Kubernetes 1.`target` does not serve. Triage reports those that are already gone. */
export function findApiRemovals({history, apis}: Pick<Facts, 'history' | 'apis'>, target: number): readonly Finding[] {
	const gone = new Set(apis.known ? apis.value.gone.map(api => formatApi(api)) : []);
	const uses = getRevisionsVisibleToHelm(history).flatMap(({revision, status, record}) => {
		const {manifest = '', hooks = []} = record.decoded?.release ?? {};
		const isCurrent = status !== 'uninstalled' && Object.values(history.helmView).includes(revision);
		return [manifest, ...hooks.map(hook => hook.manifest)]
			.flatMap(text => scanManifestKinds(text))
			.map(api => ({
				api: formatApi(api),
				minor: removals.get(formatApi(api)) ?? removals.get(api.apiVersion) ?? Infinity,
				revision,
				isCurrent,
			}))
			.filter(({api, minor}) => minor <= target && !gone.has(api));
	});
	return [...Map.groupBy(uses, ({api}) => api)].map(([api, group]) => {
		const isCurrent = group.some(use => use.isCurrent);
		const revisions = formatRevisionList([...new Set(getRevisionNumbers(group))].toSorted((a, b) => a - b));
		const meaning = isCurrent
			? 'Upgrade the release to a chart without it before you upgrade the cluster.'
			: 'Only rollbacks are affected.';
		return {
			row: 'removed-api',
			severity: isCurrent ? 'warning' : 'info',
			confidence: group[0]!.minor > latestKnownMinor ? 'likely' : 'certain',
			title: `Kubernetes 1.${group[0]!.minor} removes ${api}, which is stored in ${revisions}. ${meaning}`,
			meaning,
			impact: {level: isCurrent ? 'risk' : 'info', summary: meaning},
			evidence: [],
			options: [],
			recommended: null,
			avoid: [],
		};
	});
}
