/** States of a HelmRelease that leave no trace in the release records. */
import {formatHelmRelease, isOverdue} from '../../../gitops/helm-release.ts';
import {checkSuspensionHolds, formatFluxReference} from '../../../gitops/kustomization.ts';
import type {FluxFacts} from '../../../gitops/types.ts';
import {listAt, textAt} from '../../../kubernetes/fields.ts';
import {getConditions} from '../../../kubernetes/object-fields.ts';
import {buildTriageCommand, buildWaitOption} from '../../options/options.ts';
import type {Evidence, Facts} from '../../types.ts';
import {buildInspection, createReleaseCause, type ReleaseCauseInput} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {isWithinFluxTimeout} from './attempt.ts';
import {buildControllerCheck, buildFluxOption, buildGitOption, offerGitRevert, offerFluxRecreation} from './options.ts';
import {checkRedeployment, findLastAttempt, listSpecChanges} from './spec-changes.ts';

function quoteConditions({helmRelease}: FluxFacts): readonly Evidence[] {
	const conditions = Map.groupBy(getConditions(helmRelease.live), ({message}) => message);
	return Array.from(conditions, ([message, same]) => {
		const {type, status, reason} = same.at(-1)!;
		return createEvidence(`${type}=${status} (${reason}): ${message}`, formatHelmRelease(helmRelease));
	});
}

type FluxCauseInput = Pick<ReleaseCauseInput, 'summary' | 'meaning'> & Partial<Cause>;

/** Recommends the first fix by default. */
export function createFluxCause(facts: Facts, flux: FluxFacts, {evidence = [], ...input}: FluxCauseInput): Cause {
	const {namespace, name, failure, state} = flux.helmRelease;
	// The conditions of a suspended HelmRelease are not updated.
	const isSuspended = state === 'suspended';
	return createReleaseCause(facts, {
		rule: 'gitops-failed',
		resource: {kind: 'HelmRelease', namespace, name},
		reason: isSuspended ? null : (failure?.reason ?? null),
		symptoms: facts.history.revisions.length === 0 ? ['no-deployed-release'] : [],
		recommended: input.fixes?.find(({id}) => id !== 'inspect')?.id ?? null,
		evidence: [...evidence, ...(isSuspended ? [] : quoteConditions(flux))],
		...input,
	});
}

const maxErrorLength = 240;

/** Redacts first, because a secret is no longer recognized once it has been cut. The evidence has the full text. */
export function shortenFluxError({redactor}: Facts, message: string): string {
	const text = redactor.text(message).replace(/^Helm \w+ failed for release \S+ with chart \S+: /u, '');
	return text.length > maxErrorLength
		? `${text.slice(0, maxErrorLength / 2)}…${text.slice(-maxErrorLength / 2)}`
		: text;
}

function describeSuspension(facts: Facts, flux: FluxFacts): FluxCauseInput {
	const subject = formatHelmRelease(flux.helmRelease);
	const [redeployment] = checkRedeployment(facts, flux);
	const undone = checkSuspensionHolds(flux, true);
	const resume = buildFluxOption(facts, flux, 'resume', redeployment ?? 'Flux deploys the current spec.');
	const corrections = [...offerGitRevert(facts, flux, listSpecChanges(facts, flux)), ...offerFluxRecreation(facts)];
	const {isRolledBack} = findLastAttempt(facts.history);
	return {
		code: 'flux-suspended',
		rule: 'gitops-suspended',
		severity: undone.length > 0 && redeployment !== undefined ? 'warning' : 'info',
		summary: `${subject} is suspended: ${redeployment === undefined ? 'changes in Git are not deployed' : 'fix it in Git, then resume it'}`,
		meaning: [...undone, redeployment ?? 'Flux deploys nothing until it is resumed.'].join(' '),
		evidence: [createEvidence('spec.suspend is true', subject)],
		...(redeployment === undefined
			? {fixes: [resume], recommended: isRolledBack ? resume.id : null}
			: {fixes: [...corrections, {...resume, risk: 'high'}], recommended: corrections[0]?.id ?? null}),
	};
}

function describeFailingReference(facts: Facts, flux: FluxFacts, meaning: string): FluxCauseInput {
	const {failing} = flux;
	const root = failing.at(-1)!;
	const dependency = failing.findLast(({kind}) => kind === 'HelmRelease');
	const error = shortenFluxError(facts, root.message);
	const evidence = failing.map(item => createEvidence(`${formatFluxReference(item)}: ${item.message}`));
	if (dependency === undefined) {
		return {
			code: 'flux-source',
			summary: `Flux cannot fetch the chart: ${formatFluxReference(root)}: ${error}`,
			meaning,
			evidence,
			fixes:
				root.state === 'invalid-reference' && root.kind !== 'HelmChart'
					? [
							buildGitOption(
								flux,
								`Add ${formatFluxReference(root)}`,
								'Create it, or refer to a source that exists.',
							),
						]
					: [],
		};
	}

	const upstream = dependency.release ?? {namespace: dependency.namespace, name: dependency.name};
	const effect = 'Flux continues by itself once the dependency is ready.';
	return {
		code: 'flux-dependency',
		summary: `Flux is waiting for a dependency: ${formatFluxReference(dependency)}: ${error}`,
		meaning,
		evidence,
		...(root.state === 'reconciling' && {severity: 'info'}),
		...(dependency.state === 'invalid-reference'
			? {fixes: [buildGitOption(flux, 'Fix spec.dependsOn', `Correct or remove the entry for ${upstream.name}.`)]}
			: {
					upstream,
					fixes: [
						buildInspection(
							`Triage ${upstream.namespace}/${upstream.name}`,
							buildTriageCommand(facts, {action: 'triage', release: upstream}),
							effect,
						),
					],
				}),
	};
}

const sourceFailure = ['flux-source', 'cannot fetch the chart'] as const;

/** The cause code and what Flux does, by the reason of the Ready condition. */
const failuresByReason = new Map<string, readonly [string, string]>([
	['ValuesError', ['flux-values-missing', 'cannot read the values']],
	['DependencyNotReady', ['flux-dependency', 'is waiting for a dependency']],
	['SourceNotReady', sourceFailure],
	['ArtifactFailed', sourceFailure],
]);

/** After an exact revert there is nothing to upgrade, and helm-controller 1.4.5 keeps reporting the old error. */
function isErrorOutdated({helmRelease: {live, failure, latest}}: FluxFacts): boolean {
	const [deployed] = listAt(live, 'status.history');
	return (
		failure?.reason === 'UpgradeFailed' &&
		latest.status === 'deployed' &&
		textAt(live, 'status.lastAttemptedConfigDigest') === textAt(deployed, 'configDigest') &&
		textAt(live, 'status.lastAttemptedRevision') === textAt(deployed, 'chartVersion') &&
		listAt(live, 'spec.postRenderers').length === 0
	);
}

function describeEarlyFailure(facts: Facts, flux: FluxFacts, meaning: string): FluxCauseInput {
	const {helmRelease} = flux;
	const {reason, message} = helmRelease.failure!;
	const [code, what] = failuresByReason.get(reason) ?? [
		'flux-release-failed',
		`cannot ${helmRelease.action} the release`,
	];
	const reset = buildFluxOption(facts, flux, 'reset', 'Clears an error that remains although its cause is fixed.');
	if (isErrorOutdated(flux)) {
		return {
			code,
			confidence: 'likely',
			summary: `Flux still reports an earlier error: ${shortenFluxError(facts, message)}`,
			meaning:
				'The chart and values match the deployed revision, but the HelmRelease is not ready until it upgrades.',
			fixes: [reset],
		};
	}

	return {
		code,
		summary: `Flux ${what}: ${shortenFluxError(facts, message)}`,
		meaning,
		fixes: reason === 'UpgradeFailed' ? [reset] : [],
		recommended: null,
	};
}

function describeState(facts: Facts, flux: FluxFacts): FluxCauseInput | null {
	const {helmRelease, failing} = flux;
	const {state, failure, isRemote} = helmRelease;
	const subject = formatHelmRelease(helmRelease);
	const hasRecords = facts.history.revisions.length > 0;
	const meaning =
		hasRecords || isRemote
			? 'Changes in Git are not deployed. Helm wrote no revision for them, so a rollback cannot help.'
			: 'The release is not installed: Helm has written no revision.';
	if (state === 'suspended') {
		return describeSuspension(facts, flux);
	}

	const isStuck = isOverdue(helmRelease, facts.now ?? 0) && !isWithinFluxTimeout(facts, flux);
	if (isStuck || (state === 'unobserved' && failure !== null)) {
		const wait = buildWaitOption('the next reconciliation', 'Flux tries the new spec after any running attempt.');
		return {
			code: 'flux-not-reconciling',
			summary: `helm-controller has not processed the latest change to ${subject}`,
			meaning: isStuck ? meaning : 'The spec before this change failed.',
			fixes: [...(isStuck ? [] : [wait]), buildControllerCheck(facts)],
		};
	}

	if (failing.length > 0) {
		return describeFailingReference(facts, flux, meaning);
	}

	if (state === 'blocked') {
		return describeEarlyFailure(facts, flux, meaning);
	}

	return hasRecords || state === 'retrying' || state === 'stalled'
		? null
		: {
				code: 'flux-no-records',
				rule: 'gitops-managed',
				summary: `${subject} ${isRemote ? 'deploys to another cluster' : 'has no release records yet'}`,
				meaning: isRemote
					? 'Its records and pods were not checked. Run triage with the context of that cluster.'
					: 'Flux installs the release when it next reconciles.',
			};
}

export const detectHelmReleaseState: Detector = facts => {
	const flux = facts.gitops?.flux;
	const input = flux && describeState(facts, flux);
	return flux && input ? [createFluxCause(facts, flux, input)] : [];
};
