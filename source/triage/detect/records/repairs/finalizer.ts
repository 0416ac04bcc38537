import {findTerminatingResources} from '../../foreign-resources.ts';
import {isThirdPartyFinalizer, type TerminatingResource} from '../../../owners.ts';
import type {Facts} from '../../../types.ts';
import {createRepairSuggestion, type RepairSuggestion} from './offer.ts';

/** What well-known finalizers are responsible for, by name prefix, according to each project's documentation. */
const knownFinalizerPurposes: ReadonlyArray<readonly [start: string, what: string]> = [
	[
		'external-provisioner.volume.kubernetes.io/',
		'the storage volume behind the PVC, which would be left behind and still incur costs',
	],
	['external-attacher/', 'detaching a volume, which could otherwise stay attached to its node'],
	['snapshot.storage.kubernetes.io/', 'a volume snapshot or its source volume'],
	['elbv2.k8s.aws/', 'an AWS load balancer, its target groups and rules'],
	['service.k8s.aws/', 'an AWS load balancer, its target groups and rules'],
	['ingress.k8s.aws/', 'an AWS load balancer, its target groups and rules'],
	['networking.gke.io/', 'a Google Cloud load balancer and its components'],
	['acme.cert-manager.io/', 'the ACME challenge records that prove domain ownership'],
	['finalizer.acme.cert-manager.io', 'the ACME challenge records that prove domain ownership'],
	['resources-finalizer.argocd.argoproj.io', 'everything that Argo CD applied for the application'],
	['finalizers.fluxcd.io', 'everything that Flux applied, or the release that it installed'],
	['finalizer.managedresource.crossplane.io', 'the external resource that Crossplane manages'],
	['in-use.crossplane.io', 'blocking deletion while other resources use this one'],
	['finalizer.fleet.cattle.io', 'everything that Fleet deployed for it'],
	['controller.cattle.io/', 'the resources that Rancher created for it in other clusters'],
	['cassandra.datastax.com/', 'the data volumes of the database'],
	['operator.victoriametrics.com/', 'the workloads and PVCs that the operator created for it'],
	['apps.kubernetes.io/', 'the resources that a cluster controller created for it'],
];

/** For an unknown finalizer, names its domain instead. */
export const describeFinalizerPurpose = (finalizer: string): string =>
	knownFinalizerPurposes.find(([prefix]) => finalizer.startsWith(prefix))?.[1] ??
	`unknown cleanup by its controller (${finalizer.split('/')[0]}), often of external resources, which would be left behind`;

/** Leaves out the finalizers that the control plane removes itself. */
const findBlockingFinalizers = (
	resources: readonly TerminatingResource[],
): ReadonlyArray<{readonly address: string; readonly open: string; readonly deletion: string}> =>
	resources.flatMap(({address, deletion}) =>
		deletion.finalizers
			.filter(name => isThirdPartyFinalizer(name))
			.map(finalizerName => ({address, open: finalizerName, deletion: deletion.since})),
	);

export const finalizerOffers = (
	facts: Facts,
	resources = findTerminatingResources(facts),
): readonly RepairSuggestion[] =>
	findBlockingFinalizers(resources).map(({address, open: finalizerName, deletion}) =>
		createRepairSuggestion(facts, {
			fix: 'finalizer',
			title: `Remove ${finalizerName} from ${address}`,
			risk: 'high',
			evidence: [`${address} has been terminating since ${deletion}, waiting for ${finalizerName}`],
			effect:
				`The resource is deleted. ${finalizerName} is responsible for ` +
				`${describeFinalizerPurpose(finalizerName)}. Do this only if its controller cannot be restored.`,
			needs: null,
			choice: {objects: [address], finalizer: finalizerName},
		}),
	);
