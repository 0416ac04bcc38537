import {compareValues} from '../../../diff/values.ts';
import {formatHelmRelease} from '../../../gitops/helm-release.ts';
import {describeKustomization} from '../../../gitops/kustomization.ts';
import type {FluxFacts} from '../../../gitops/types.ts';
import {getDeployedRevision, getLastRevision} from '../../../release/history/revisions.ts';
import {findHelmReleaseLabels} from '../../../release/record/flux-origin.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import {capitalize} from '../../../shared/format.ts';
import {buildKubectlCommand, buildTriageCommand} from '../../options/options.ts';
import {compareReleaseManifests, getReleaseResources, toDecodedRevision} from '../../revisions.ts';
import type {Change, Facts, Option} from '../../types.ts';
import {buildFix, buildInspection, formatNames, formatResource, usesServerSideApply} from '../../causes/cause.ts';
import {getMatchScore} from '../live-state.ts';
import {offerRecreation} from '../operations/recreate.ts';
import type {Cause} from '../../causes/types.ts';
import {describeGitChange, findLastAttempt, listSpecChanges, type SpecChange} from './spec-changes.ts';
import {getDriftDetectionMode} from '../../../drift/flux-ignore.ts';

export const buildFluxOption = (
	facts: Facts,
	{helmRelease}: FluxFacts,
	operation: 'suspend' | 'resume' | 'reset',
	effect: string,
): Option => ({
	id: 'flux',
	title: `${capitalize(operation)} ${formatHelmRelease(helmRelease)}`,
	risk: operation === 'suspend' ? 'low' : 'medium',
	...buildTriageCommand(facts, {action: 'flux', operation}),
	effect,
	undo: operation === 'suspend' ? 'Resume it.' : 'Suspend Flux and roll back.',
	revision: null,
});

export const buildGitOption = (flux: FluxFacts, title: string, instruction: string): Option => ({
	id: 'upgrade',
	title,
	risk: 'low',
	command: null,
	needs: ['a commit to the source that Flux deploys from'],
	effect: [instruction, ...describeKustomization(flux)].join(' '),
	undo: 'Revert the commit.',
	revision: null,
});

const isLastRevisionApplied = (facts: Facts): boolean =>
	getMatchScore(facts, facts.history.helmView.last)?.differs === 0;

/** A client-side upgrade patches from the deployed revision, so it cannot remove what only a failed revision added. */
function describeLeftoverFields(facts: Facts): string {
	const [deployed, last] = [getDeployedRevision, getLastRevision].map(get => toDecodedRevision(get(facts.history)));
	if (
		!deployed ||
		last?.revision.status !== 'failed' ||
		usesServerSideApply(facts) ||
		!isLastRevisionApplied(facts)
	) {
		return '';
	}

	const fields = compareReleaseManifests(deployed.release, last.release).changed.flatMap(({address, document}) => {
		const before = getReleaseResources(deployed.release).find(object => object.address === address);
		return [...compareValues(before?.document.value ?? null, document.value, null)]
			.filter(({change}) => change === 'added')
			.map(({path}) => `${formatFieldPath(path)} of ${document.kind}/${document.name}`);
	});
	return fields.length === 0 ? '' : ` Helm will not remove what the failed revision added: ${formatNames(fields)}.`;
}

/** Without a change to the chart or values, nothing shows that the cause is in Git. */
export const offerGitRevert = (facts: Facts, flux: FluxFacts, changes: readonly SpecChange[]): readonly Option[] =>
	changes.length === 0
		? []
		: [
				buildGitOption(
					flux,
					'Revert the change in Git',
					describeGitChange(flux, changes) + describeLeftoverFields(facts),
				),
			];

/** The alternative to a revert, if Flux's last attempt failed on an immutable field. */
export function offerFluxRecreation(facts: Facts): readonly Option[] {
	const {attempt} = findLastAttempt(facts.history);
	const option = attempt?.completed === false ? offerRecreation(facts, attempt) : null;
	return option === null ? [] : [option];
}

/**
 * Stands in for a rollback that the Helm CLI cannot run. A stalled HelmRelease does not correct drift. The previous
 * ReplicaSet is the right one only if the single failed revision changed the pod template, and nobody has since.
 */
export function offerRolloutUndo(
	facts: Facts,
	flux: FluxFacts,
	{resource, changes = []}: Cause,
	to: number,
): Option | null {
	const last = getLastRevision(facts.history);
	const isInTemplate = (change: Change): boolean =>
		formatResource(change.resource) === formatResource(resource) && change.path.startsWith('spec.template.');
	if (
		!['stalled', 'suspended'].includes(flux.helmRelease.state) ||
		resource.kind !== 'Deployment' ||
		last?.status !== 'failed' ||
		last.revision !== to + 1 ||
		!isLastRevisionApplied(facts) ||
		changes[0] === undefined ||
		!isInTemplate(changes[0])
	) {
		return null;
	}

	return buildFix(
		`Undo the rollout of ${formatResource(resource)}`,
		buildKubectlCommand(facts, ['rollout', 'undo', `deployment/${resource.name}`], resource.namespace),
		`Restores only its previous pod template. ${describeGitChange(flux, listSpecChanges(facts, flux, to))}`,
		'Run the command again.',
	);
}

/** For a HelmRelease that is known only from labels. A Kustomization would remove a field that kubectl manages. */
export function offerManualSuspension(facts: Facts, next: Option): Option | null {
	const helmRelease = findHelmReleaseLabels(getLastRevision(facts.history)?.record.decoded?.release?.manifest ?? '');
	if (helmRelease === null) {
		return null;
	}

	const flags = ['--type=merge', '--patch={"spec":{"suspend":true}}', '--field-manager=flux-client-side-apply'];
	const resource = `helmreleases.helm.toolkit.fluxcd.io/${helmRelease.name}`;
	return {
		...buildFix(
			`Suspend ${formatHelmRelease(helmRelease)}`,
			buildKubectlCommand(facts, ['patch', resource, ...flags], helmRelease.namespace),
			`Stops Flux from reverting the next step: ${next.title}. Fix the source before you resume it.`,
			'Set spec.suspend back to false.',
		),
		id: 'flux',
		risk: 'low',
	};
}

export const buildControllerCheck = (facts: Facts): Option =>
	buildInspection(
		'Show whether helm-controller is running',
		buildKubectlCommand(facts, ['get', 'pods', '--all-namespaces', '--selector=app=helm-controller'], null),
		'A restarted helm-controller clears its own lock and continues with the current spec.',
	);

export function describeDriftCorrection({helmRelease}: FluxFacts): string {
	if (helmRelease.state === 'suspended') {
		return 'Flux leaves manual edits in place while it is suspended.';
	}

	return getDriftDetectionMode(helmRelease) === 'enabled'
		? 'Drift detection is on: Flux reverts manual edits to the fields that it does not ignore.'
		: 'Drift correction is off: manual edits stay until the next upgrade.';
}
