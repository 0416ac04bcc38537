import {formatHelmRelease} from '../../gitops/helm-release.ts';
import type {LiveHelmRelease} from '../../gitops/types.ts';
import {getAnnotations, textAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {JsonValue} from '../../shared/json.ts';
import {hashJson} from '../plan/build.ts';
import type {PlanStep} from '../plan/types.ts';
import {buildFieldChange, buildResourcePatch, createWriteStep} from '../writes/plan.ts';

export const fluxOperations = ['suspend', 'resume', 'reset'] as const;

export type FluxOperation = (typeof fluxOperations)[number];

const descriptions = {
	suspend: {
		effect: 'Flux starts no further upgrade or drift correction until the HelmRelease is resumed',
		reverse: 'resume the HelmRelease',
	},
	resume: {effect: 'Flux deploys the current spec', reverse: 'roll back with --suspend'},
	reset: {
		effect: 'Flux clears its failure counts and deploys the current spec again',
		reverse: 'roll back with --suspend',
	},
};

function listEdits({live}: LiveHelmRelease, operation: FluxOperation): ReadonlyArray<[string[], JsonValue]> {
	if (operation !== 'reset') {
		return [[['spec', 'suspend'], operation === 'suspend' ? true : null]];
	}

	// Flux needs the same new token in all three annotations. A timestamp would give each preview another digest.
	const token = hashJson([getAnnotations(live), textAt(live, 'status.lastHandledResetAt')]).slice(0, 16);
	return ['requestedAt', 'resetAt', 'forceAt'].map(key => [
		['metadata', 'annotations', `reconcile.fluxcd.io/${key}`],
		token,
	]);
}

export function createFluxStep(helmRelease: LiveHelmRelease, operation: FluxOperation): PlanStep {
	const {live, version} = helmRelease;
	const target = {...getLiveObjectName(live), uid: textAt(live, 'metadata.uid') ?? '', resourceVersion: version};
	const changes = listEdits(helmRelease, operation).flatMap(([keys, to]) => buildFieldChange(live, keys, to) ?? []);
	return createWriteStep(buildResourcePatch(target, changes), {
		title: `${operation} ${formatHelmRelease(helmRelease)}`,
		precondition: 'the HelmRelease still has the planned UID',
		...descriptions[operation],
	});
}
