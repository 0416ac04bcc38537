import {triageFieldManager} from '../../kubernetes/object-metadata.ts';
import type {FieldPath} from '../../shared/field-path.ts';
import {findMaxOrNull, parseTimestamp} from '../../shared/time.ts';
import type {FieldOwner} from '../types.ts';
import {ownsFieldOrDescendant, type ManagedFieldsEntry} from './parse.ts';

type FieldManagerIdentity = Pick<FieldOwner, 'manager' | 'operation' | 'subresource'>;

type KnownFieldManager = {
	/** The field manager name. A trailing `*` makes it a prefix match. */
	readonly manager: string;
	/** If omitted, any operation matches. */
	readonly operation?: 'Apply' | 'Update';
	/** If omitted, any subresource matches. */
	readonly subresource?: string;
	readonly label: string;
	/** A tool that a person runs to edit resources. Any other field manager may write its value again. */
	readonly isPerson?: true;
	/** `adopt` removes its entries from `managedFields`. */
	readonly isDisowned?: true;
};

/**
 * Common field managers. The first match gives the label. A flag applies to every field manager that has the name.
 *
 * Helm uses `helm` regardless of the binary name (verified with 4.3.1 run as `helm4` and 3.22.0 as `helm3`). Versioned
 * names come from programs that embed Helm. The kubectl and controller names were verified on Kubernetes 1.37.2. The
 * rest are each tool's default: an `Update` without a field manager uses the user agent up to the slash, which for Go
 * programs is the binary name. Admission webhook changes are attributed to the requester, so injectors appear only when
 * they make their own requests.
 */
export const knownFieldManagers: readonly KnownFieldManager[] = [
	{manager: 'helm', operation: 'Apply', label: 'Helm, server-side'},
	{manager: 'helm', operation: 'Update', label: 'Helm, client-side'},
	{manager: 'helm3*', label: 'Helm'},
	{manager: 'helm4*', label: 'Helm'},
	{manager: 'helm-v*', label: 'Helm'},
	{manager: 'helm.exe', label: 'Helm'},
	{manager: 'Go-http-client', label: 'an unnamed Go client, such as an old Helm version'},

	{manager: 'kubectl', subresource: 'scale', label: 'kubectl scale'},
	{manager: 'kubectl-edit', label: 'kubectl edit'},
	{manager: 'kubectl-client-side-apply', label: 'kubectl apply'},
	{manager: 'kubectl-last-applied', label: 'kubectl apply'},
	{manager: 'kubectl', operation: 'Apply', label: 'kubectl apply --server-side'},
	{manager: 'kubectl-patch', label: 'kubectl patch'},
	{manager: 'kubectl-set', label: 'kubectl set'},
	{manager: 'kubectl-rollout', label: 'kubectl rollout'},
	{manager: 'kubectl-create', label: 'kubectl create'},
	{manager: 'kubectl-replace', label: 'kubectl replace'},
	{manager: 'kubectl-label', label: 'kubectl label'},
	{manager: 'kubectl-annotate', label: 'kubectl annotate'},
	{manager: 'kubectl-autoscale', label: 'kubectl autoscale'},
	{manager: 'kubectl-expose', label: 'kubectl expose'},
	{manager: 'kubectl-run', label: 'kubectl run'},
	{manager: 'kubectl-taint', label: 'kubectl taint'},
	{manager: 'kubectl', label: 'kubectl', isDisowned: true},
	{manager: 'kubectl-*', label: 'kubectl', isDisowned: true},
	{manager: 'kubectl*', label: 'kubectl', isPerson: true},
	{manager: 'oc', label: "OpenShift's oc", isPerson: true, isDisowned: true},
	{manager: 'before-first-apply', label: 'an unknown client, before the first server-side apply', isDisowned: true},

	{manager: 'kube-controller-manager', subresource: 'scale', label: 'a HorizontalPodAutoscaler'},
	{manager: 'kube-controller-manager', label: 'a Kubernetes controller'},
	{manager: 'kube-scheduler', label: 'the scheduler'},
	{manager: 'kube-apiserver', label: 'the API server'},
	{manager: 'kubelet', label: 'the kubelet'},
	{manager: 'clusterrole-aggregation-controller', label: 'the ClusterRole aggregation controller'},
	{manager: 'cloud-controller-manager', label: "the cloud provider's controller"},
	{manager: 'aws-cloud-controller-manager', label: "the cloud provider's controller"},
	{manager: 'azure-cloud-controller-manager', label: "the cloud provider's controller"},
	{manager: 'gke-*', label: 'a GKE controller'},
	{manager: 'aws-load-balancer-controller', label: 'the AWS load balancer controller'},
	{manager: 'cluster-autoscaler', label: 'the cluster autoscaler'},
	{manager: 'karpenter', label: 'Karpenter'},
	{manager: 'descheduler', label: 'the descheduler'},

	{manager: 'vpa-*', label: 'the VerticalPodAutoscaler'},
	{manager: 'keda*', label: 'KEDA'},
	{manager: 'goldilocks*', label: 'Goldilocks'},
	{manager: 'Reloader', label: 'Reloader, which restarts pods when their configuration changes'},

	{manager: 'argocd-*', label: 'Argo CD'},
	{manager: 'argo-rollouts*', label: 'Argo Rollouts'},
	{manager: 'rollouts-controller', label: 'Argo Rollouts'},
	{manager: 'flagger', label: 'Flagger'},
	{manager: 'kustomize-controller', label: 'a Flux Kustomization'},
	{manager: 'helm-controller', label: 'a Flux HelmRelease'},
	{manager: 'flux', label: 'Flux'},
	{manager: 'fleetagent', label: 'Fleet'},
	{manager: 'rancher*', label: 'Rancher'},
	{manager: 'kustomize', label: 'Kustomize'},
	{manager: 'kapp*', label: 'kapp'},
	{manager: 'skaffold', label: 'Skaffold'},
	{manager: 'werf', label: 'werf'},

	{manager: 'Terraform', label: 'Terraform'},
	{manager: 'HashiCorp', label: 'Terraform'},
	{manager: 'terraform-provider-*', label: 'Terraform'},
	{manager: 'pulumi-*', label: 'Pulumi'},
	{manager: 'crossplane*', label: 'Crossplane'},
	{manager: 'apiextensions.crossplane.io/*', label: 'Crossplane'},
	{manager: 'ansible*', label: 'Ansible'},

	{manager: 'cert-manager-cainjector', label: 'the cert-manager CA injector'},
	{manager: 'cainjector', label: 'the cert-manager CA injector'},
	{manager: 'cert-manager*', label: 'cert-manager'},
	{manager: 'pilot-discovery', label: 'Istio'},
	{manager: 'istio*', label: 'Istio'},
	{manager: 'linkerd*', label: 'Linkerd'},
	{manager: 'external-secrets', label: 'External Secrets'},
	{manager: 'kyverno*', label: 'Kyverno'},
	{manager: 'gatekeeper*', label: 'Gatekeeper'},
	{manager: 'velero*', label: 'a Velero restore'},

	{manager: 'k9s*', label: 'k9s', isPerson: true},
	{manager: 'node-fetch', label: 'a desktop client such as Lens', isPerson: true},
	{manager: 'Mozilla', label: 'a web dashboard', isPerson: true},
	{manager: 'dashboard', label: 'the Kubernetes dashboard', isPerson: true},
	{manager: 'dashboard*', label: 'the Kubernetes dashboard'},
	{manager: 'fabric8-kubernetes-client', label: 'a Java program'},
	{manager: 'OpenAPI-Generator', label: 'a generated API client, often Python'},
	{manager: 'curl', label: 'curl'},
	{manager: 'manager', label: 'an unnamed operator'},
	{manager: 'controller', label: 'an unnamed operator'},
	{manager: 'operator', label: 'an unnamed operator'},
];

const matchesName = ({manager: pattern}: KnownFieldManager, manager: string): boolean =>
	pattern.endsWith('*') ? manager.startsWith(pattern.slice(0, -1)) : manager === pattern;

const matchesKnownManager = (known: KnownFieldManager, entry: FieldManagerIdentity): boolean =>
	matchesName(known, entry.manager ?? '') &&
	(known.operation === undefined || known.operation === entry.operation) &&
	(known.subresource === undefined || known.subresource === entry.subresource);

/** Returns a label that can follow "by" in a sentence, or null for an unrecognized field manager. */
export const describeFieldManager = (entry: FieldManagerIdentity): string | null =>
	knownFieldManagers.find(known => matchesKnownManager(known, entry))?.label ?? null;

const toFieldOwner = (entry: ManagedFieldsEntry): FieldOwner => ({
	manager: entry.manager === '' ? null : entry.manager,
	operation: entry.operation === '' ? null : entry.operation,
	subresource: entry.subresource,
	time: entry.time,
	label: describeFieldManager(entry),
});

const getEntryTimeMs = (entry: ManagedFieldsEntry): number => parseTimestamp(entry.time) ?? 0;

/** Returns the entry that best satisfies the predicates, in order of priority. The newest entry wins ties. */
const pickPreferredEntry = (
	entries: readonly ManagedFieldsEntry[],
	...predicates: ReadonlyArray<(entry: ManagedFieldsEntry) => boolean>
): ManagedFieldsEntry | undefined =>
	entries.toSorted((a, b) => {
		for (const predicate of predicates) {
			if (predicate(a) !== predicate(b)) {
				return predicate(a) ? -1 : 1;
			}
		}

		return getEntryTimeMs(b) - getEntryTimeMs(a);
	})[0];

/**
 * Guesses who removed a field. A removal leaves no trace in `managedFields`: the field disappears from every entry, and
 * the remover's timestamp changes only if it also took ownership of something.
 *
 * The best guess is the most recent other manager of a sibling field. Managers that wrote before the release was last
 * applied are ruled out, because that apply would have restored the field.
 */
const guessFieldRemover = (
	entries: readonly ManagedFieldsEntry[],
	path: FieldPath,
	releaseManager: string | null,
): FieldOwner | null => {
	for (let length = path.length - 1; length > 0; length--) {
		const ancestor = path.slice(0, length);
		const nearbyEntries = entries.filter(entry => ownsFieldOrDescendant(entry, ancestor));
		if (nearbyEntries.length === 0) {
			continue;
		}

		const since = findMaxOrNull(
			entries.filter(({manager}) => manager === releaseManager).map(({time}) => parseTimestamp(time)),
		);
		const found = pickPreferredEntry(
			nearbyEntries.filter(
				entry =>
					entry.manager !== releaseManager &&
					(entry.subresource === null || entry.subresource === 'scale') &&
					(since === null || parseTimestamp(entry.time) === null || getEntryTimeMs(entry) >= since),
			),
		);
		return found === undefined
			? null
			: {...toFieldOwner(found), label: `perhaps ${describeFieldManager(found) ?? found.manager}`, isGuess: true};
	}

	return null;
};

/**
 * Maps a Secret's `data` key to its `stringData` key. A manager that applies `stringData` server-side owns that field,
 * even though the value is served under `data` (verified on Kubernetes 1.37.2).
 */
const toStringDataPath = (path: FieldPath): FieldPath | null =>
	path[0] === 'data' && path.length === 2 ? ['stringData', path[1]!] : null;

/**
 * Finds the field manager responsible for a live value, or returns null if there is no candidate.
 *
 * When ownership is shared, `Update` ranks above `Apply`: an update takes sole ownership by changing a field, so any
 * co-owner applied the same value later. Next, other managers rank above the release's own manager, whose stored value
 * is not the live one. The newest entry wins ties.
 *
 * A removed field has no owner, so the result is a guess and is labeled as one (`perhaps kubectl edit`).
 */
export const findFieldOwner = (
	entries: readonly ManagedFieldsEntry[],
	path: FieldPath,
	releaseManager: string | null = 'helm',
): FieldOwner | null => {
	// A Secret's stringData is served as data, so the owner of the data key is responsible for the live value.
	const served: FieldPath = ['data', ...path.slice(1)];
	if (path[0] === 'stringData' && path.length > 1 && entries.some(entry => entry.owns(served))) {
		return findFieldOwner(entries, served, releaseManager);
	}

	const isOtherManager = (entry: ManagedFieldsEntry): boolean => entry.manager !== releaseManager;
	const owner =
		pickPreferredEntry(
			entries.filter(entry => entry.owns(path)),
			({operation}) => operation === 'Update',
			isOtherManager,
		) ??
		pickPreferredEntry(
			entries.filter(entry => path.length > 0 && entry.ownsBelow(path)),
			isOtherManager,
		);
	const stringDataPath = toStringDataPath(path);
	const stringDataOwner =
		stringDataPath === null
			? undefined
			: pickPreferredEntry(entries.filter(entry => isOtherManager(entry) && entry.owns(stringDataPath)));
	const found =
		stringDataOwner !== undefined &&
		(owner === undefined || getEntryTimeMs(stringDataOwner) >= getEntryTimeMs(owner))
			? stringDataOwner
			: owner;
	return found === undefined ? guessFieldRemover(entries, path, releaseManager) : toFieldOwner(found);
};

/** Helm's field manager name for both `Apply` and `Update` (verified on Helm 3.22.0 and 4.3.1). */
export const helmManager = 'helm';

/**
 * Finds the field manager that applies the release. This is `helm` if present, otherwise the first manager that owns
 * the most stored fields (Argo CD, Flux or a tool that embeds Helm). Returns null if no stored field has an owner.
 *
 * `storedPaths` are the leaf paths of the stored document.
 */
export const findReleaseManager = (
	entries: readonly ManagedFieldsEntry[],
	storedPaths: Iterable<FieldPath>,
): string | null => {
	const mainEntries = entries.filter(({subresource}) => subresource === null);
	if (mainEntries.some(({manager}) => manager === helmManager)) {
		return helmManager;
	}

	const paths = [...storedPaths];
	const ownedCounts = new Map<string, number>();
	for (const {manager, owns} of mainEntries) {
		ownedCounts.set(manager, (ownedCounts.get(manager) ?? 0) + paths.filter(path => owns(path)).length);
	}

	const maxCount = Math.max(0, ...ownedCounts.values());
	return maxCount === 0 ? null : [...ownedCounts].find(([, count]) => count === maxCount)![0];
};

export const isPersonManager = (manager: string | null | undefined): boolean =>
	knownFieldManagers.some(known => known.isPerson && matchesName(known, manager ?? ''));

/** Whether the field manager writes only when it is run, unlike a controller. */
export const isCommandLineManager = (manager: string | null | undefined): boolean =>
	isPersonManager(manager) || manager === helmManager || manager === triageFieldManager;

/** Includes Helm and the programs that embed it, such as `helm3` and `helm-v4`. */
export const isDisownedOnAdoption = (manager: string): boolean =>
	/^helm(?:$|[-34v])/u.test(manager) ||
	knownFieldManagers.some(known => known.isDisowned && matchesName(known, manager));
