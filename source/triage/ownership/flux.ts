import {findConditionWithStatus, getSpec} from '../../kubernetes/object-fields.ts';
import type {ApiObject} from '../../shared/json.ts';
import {buildKubectlCommand} from '../recommend/options.ts';
import {getName, textAt, type Labels} from '../../kubernetes/fields.ts';
import type {Facts, Finding, Option} from '../types.ts';
import type {FluxHelmRelease} from './owner.ts';

export const parseHelmRelease = (object: ApiObject): FluxHelmRelease => ({
	namespace: textAt(object, 'metadata.namespace') ?? '',
	name: getName(object),
	isSuspended: getSpec(object)['suspend'] === true,
	stalled: findConditionWithStatus(object, 'Stalled', 'True')?.message ?? null,
});

/** Flux labels every resource with its HelmRelease, whose name and namespace can differ from those of the release. */
export function findHelmReleaseInLabels(labelSets: readonly Labels[]): FluxHelmRelease | null {
	for (const {'helm.toolkit.fluxcd.io/name': name, 'helm.toolkit.fluxcd.io/namespace': namespace} of labelSets) {
		if (name !== undefined && namespace !== undefined) {
			return {namespace, name};
		}
	}

	return null;
}

/**
 * Returns the first step for a release that Flux manages: suspend it before a manual fix, or reset it if it has
 * stalled. The commands use kubectl, because the Flux CLI may not be installed.
 */
export function offerFluxStep(
	facts: Facts,
	{options, recommended}: Finding,
	{namespace, name, stalled = null}: FluxHelmRelease,
): Option | null {
	const resource = `helmreleases.helm.toolkit.fluxcd.io/${name}`;
	const manualFix = options.find(({id}) => id === recommended && id !== 'upgrade' && id !== 'wait');
	if (manualFix !== undefined) {
		return {
			id: 'flux',
			title: `Suspend HelmRelease ${namespace}/${name}`,
			risk: 'low',
			...buildKubectlCommand(
				facts,
				['patch', resource, '--type=merge', '--patch={"spec":{"suspend":true}}'],
				namespace,
			),
			effect: `Stops Flux from reverting the next step: ${manualFix.title}. Fix the source before you resume it.`,
			undo: 'Set spec.suspend back to false.',
			revision: null,
		};
	}

	// Flux honors a reset or force request only if its value is new and equals requestedAt.
	const annotations = ['requestedAt', 'resetAt', 'forceAt'].map(
		key => `reconcile.fluxcd.io/${key}=${facts.now ?? 0}`,
	);
	return stalled === null
		? null
		: {
				id: 'flux',
				title: `Reset HelmRelease ${namespace}/${name}`,
				risk: 'medium',
				...buildKubectlCommand(facts, ['annotate', '--overwrite', resource, ...annotations], namespace),
				effect: 'Flux clears its failure counts and upgrades again. Fix the cause of the failure first.',
				undo: 'Revert the change in the source.',
				revision: null,
			};
}
