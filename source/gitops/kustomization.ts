import {getAnnotations, getLabels, listAt, objectAt, textAt} from '../kubernetes/fields.ts';
import type {FluxFacts, FluxReference} from './types.ts';

export const formatFluxReference = ({kind, namespace, name}: FluxReference): string => `${kind} ${namespace}/${name}`;

/** Example: `Kustomization flux-system/apps applies the HelmRelease from ./apps in GitRepository fleet.` */
export function describeKustomization({kustomization}: FluxFacts): readonly string[] {
	if (kustomization === null) {
		return [];
	}

	const {live} = kustomization;
	const repository = `${textAt(live, 'spec.sourceRef.kind')} ${textAt(live, 'spec.sourceRef.name')}`;
	const origin = live === null ? '' : ` from ${textAt(live, 'spec.path') ?? './'} in ${repository}`;
	return [`${formatFluxReference(kustomization)} applies the HelmRelease${origin}.`];
}

/**
 * Warns if `spec.suspend` will not keep the given value. kustomize-controller restores the fields that are in Git and
 * removes those that kubectl added. It leaves the fields of other managers, such as helm-triage and the Flux CLI.
 */
export function checkSuspensionHolds({helmRelease, kustomization}: FluxFacts, suspend: boolean): readonly string[] {
	const {live, state} = helmRelease;
	const metadata = {...getLabels(live), ...getAnnotations(live)};
	const policy = metadata['kustomize.toolkit.fluxcd.io/ssa']?.toLowerCase() ?? '';
	if (
		kustomization === null ||
		objectAt(kustomization.live, 'spec')['suspend'] === true ||
		metadata['kustomize.toolkit.fluxcd.io/reconcile'] === 'disabled' ||
		['ignore', 'ifnotpresent'].includes(policy)
	) {
		return [];
	}

	const managers = listAt(live, 'metadata.managedFields')
		.filter(entry => 'f:suspend' in objectAt(entry, 'fieldsV1.f:spec'))
		.map(entry => textAt(entry, 'manager') ?? '');
	const subject = formatFluxReference(kustomization);
	if ((state === 'suspended') !== suspend) {
		return managers.includes('kustomize-controller')
			? [
					`${subject} will ${suspend ? 'undo the suspension' : 'suspend it again'}, because Git sets ` +
						`spec.suspend to ${!suspend}. Change that in Git, or suspend the Kustomization first.`,
				]
			: [];
	}

	return suspend && policy !== 'merge' && managers.length > 0 && managers.every(name => name.startsWith('kubectl'))
		? [`${subject} will undo the suspension, because it removes fields that kubectl set. Set spec.suspend in Git.`]
		: [];
}
