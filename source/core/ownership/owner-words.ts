import type {ExternalOwner} from './types.ts';

export const toolDisplayNames: Readonly<Record<ExternalOwner['tool'], string>> = {
	flux: 'Flux',
	argocd: 'Argo CD',
	terraform: 'Terraform',
	rancher: 'Rancher',
	fleet: 'Fleet',
	pulumi: 'Pulumi',
	crossplane: 'Crossplane',
	k3s: 'the k3s Helm controller',
};

/** How to stop each tool from reverting a manual change. */
export const pauseInstructions: Readonly<Record<ExternalOwner['tool'], string>> = {
	flux: 'suspend its HelmRelease (flux suspend helmrelease)',
	argocd: 'disable automated sync on its Application',
	terraform: 'make sure that no terraform apply is running or scheduled',
	rancher: 'make sure that no Rancher operation is running',
	fleet: 'pause its GitRepo or Bundle',
	pulumi: 'make sure that no Pulumi update is running or scheduled',
	crossplane: 'pause its Release (annotation crossplane.io/paused)',
	k3s: 'mark its HelmChart unmanaged (annotation helmcharts.helm.cattle.io/unmanaged)',
};

/** How to hand the release back to each tool without losing the manual change. */
export const resumeInstructions: Readonly<Record<ExternalOwner['tool'], string>> = {
	flux: 'make the same change in the source so that Flux does not revert it, then resume the HelmRelease (flux resume helmrelease)',
	argocd: 'make the same change in the source so that Argo CD does not revert it, then re-enable automated sync',
	terraform: 'make the same change in the Terraform configuration before the next apply',
	rancher: 'make the same change in the Rancher app before its next upgrade',
	fleet: 'make the same change in the source, then unpause the GitRepo or Bundle',
	pulumi: 'make the same change in the Pulumi program before the next update',
	crossplane: 'make the same change in the Release, then remove the crossplane.io/paused annotation',
	k3s: 'make the same change in the HelmChart, then remove the helmcharts.helm.cattle.io/unmanaged annotation',
};
