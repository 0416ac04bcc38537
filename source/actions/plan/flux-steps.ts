import {formatHelmRelease} from '../../gitops/helm-release.ts';
import type {LiveHelmRelease} from '../../gitops/types.ts';
import {getAnnotations, textAt} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {JsonValue, Mapping} from '../../shared/json.ts';
import {replaceValue} from '../../values/paths.ts';
import {hashJson} from './build.ts';
import {type Plan, type PlanStep, listResourcePatches} from './types.ts';
import {buildFieldChange, buildResourcePatch, createWriteStep} from './writes.ts';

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

function listEdits({live, state}: LiveHelmRelease, operation: FluxOperation): ReadonlyArray<[string[], JsonValue]> {
	if (operation !== 'reset') {
		return [[['spec', 'suspend'], operation === 'suspend' ? true : null]];
	}

	// Flux needs the same new token in all three annotations. A timestamp would give each preview another digest.
	const token = hashJson([getAnnotations(live), textAt(live, 'status.lastHandledResetAt')]).slice(0, 16);
	const requests = ['requestedAt', 'resetAt', 'forceAt'].map((key): [string[], JsonValue] => [
		['metadata', 'annotations', `reconcile.fluxcd.io/${key}`],
		token,
	]);
	return state === 'suspended' ? [[['spec', 'suspend'], null], ...requests] : requests;
}

export function createFluxStep(helmRelease: LiveHelmRelease, operation: FluxOperation): PlanStep {
	const {live, version} = helmRelease;
	const target = {...getLiveObjectName(live), uid: textAt(live, 'metadata.uid') ?? '', resourceVersion: version};
	const changes = listEdits(helmRelease, operation).flatMap(([keys, to]) => buildFieldChange(live, keys, to) ?? []);
	return createWriteStep(buildResourcePatch(target, changes), {
		title: `${operation === 'reset' && helmRelease.state === 'suspended' ? 'resume and reset' : operation} ${formatHelmRelease(helmRelease)}`,
		precondition: 'the HelmRelease still has the planned UID',
		...descriptions[operation],
	});
}

/** An interrupted run leaves the HelmRelease suspended, and the same command then continues from there. */
export function whileSuspended(
	helmRelease: LiveHelmRelease,
	writes: readonly PlanStep[],
	last: 'resume' | 'reset',
): readonly PlanStep[] {
	const live = replaceValue(helmRelease.live, ['spec', 'suspend'], true) as Mapping;
	return [
		...(helmRelease.state === 'suspended' ? [] : [createFluxStep(helmRelease, 'suspend')]),
		...writes,
		createFluxStep({...helmRelease, live, state: 'suspended'}, last),
	];
}

/** After such a plan's last write, Flux may change the release records at any time. */
export const resumesFlux = (plan: Pick<Plan, 'steps'>): boolean =>
	listResourcePatches(plan).some(
		({target, changes}) =>
			target.kind === 'HelmRelease' &&
			changes.some(({pointer, to}) => pointer === '/spec/suspend' && to === null),
	);
