/** Adapts the options of every finding to the tool that manages the release. */
import {formatHelmRelease, summarizeFluxProblem} from '../../gitops/helm-release.ts';
import {checkSuspensionHolds} from '../../gitops/kustomization.ts';
import {wouldRollbackMisplaceResources} from '../../gitops/target-namespace.ts';
import type {FluxFacts} from '../../gitops/types.ts';
import {formatValuePath} from '../../values/paths.ts';
import {lockRuleIds} from '../link/rank.ts';
import {pauseInstructions, toolDisplayNames, type ExternalOwner} from '../owners.ts';
import {hasKind} from '../prerequisites.ts';
import {formatSetting, getValueChanges} from '../request.ts';
import {runsRollback} from './assess.ts';
import {buildTriageCommand} from '../options/options.ts';
import type {Advice, Facts, Option, OptionId} from '../types.ts';
import {createEvidence} from '../causes/evidence.ts';
import {failedStates} from '../detect/operations/failure.ts';
import type {Cause} from '../causes/types.ts';
import {isLockedByFlux} from '../detect/gitops/attempt.ts';
import {
	buildControllerCheck,
	buildFluxOption,
	buildGitOption,
	offerGitRevert,
	offerManualSuspension,
	offerRolloutUndo,
	describeDriftCorrection,
} from '../detect/gitops/options.ts';
import {hasRecoveredSinceTimeout, offerResetAfterTimeout} from '../detect/gitops/remediation.ts';
import {checkRedeployment, describeGitChange, listSpecChanges} from '../detect/gitops/spec-changes.ts';
import {adviseWithoutRecords} from './stand-in.ts';

const addPause = (option: Option, text: string): Option => ({
	...option,
	needs: [{kind: 'pause', text}, ...option.needs],
});

/** Without knowing what the tool would do next, only pausing it can be recommended. */
function requirePause(facts: Facts, owners: readonly ExternalOwner[], {options, recommended, avoid}: Advice): Advice {
	const {tool} = owners[0]!;
	const pause = `${toolDisplayNames[tool]} paused first: ${pauseInstructions[tool]}`;
	const next = options.find(({id}) => id === recommended && id !== 'upgrade' && id !== 'wait');
	const suspension = next && tool === 'flux' && !isLockedByFlux(facts) ? offerManualSuspension(facts, next) : null;
	return {
		options: [
			...(suspension ? [suspension] : []),
			...options.map(option => (option.id === 'wait' ? option : addPause(option, pause))),
		],
		recommended: suspension?.id ?? null,
		avoid: [`Do not act until ${toolDisplayNames[tool]} is paused: it can undo your changes.`, ...avoid],
		evidence: owners.map(owner =>
			createEvidence(`managed by ${toolDisplayNames[owner.tool]}: ${owner.mark}`, owner.where),
		),
	};
}

function addSuspendFlag(facts: Facts, option: Option): Option {
	const built = buildTriageCommand(facts, {...option.request!, suspend: true, isBlocked: undefined});
	const {command} = built;
	if (command === null) {
		return {...option, ...built};
	}

	const needs = option.needs.map(item => (hasKind(item, 'run') ? {...item, command} : item));
	return {...option, ...built, command: option.command === null ? null : command, needs};
}

function adaptRollback(facts: Facts, flux: FluxFacts, cause: Cause, option: Option): Option {
	const {state} = flux.helmRelease;
	if (option.revision === facts.history.helmView.last && state === 'ready') {
		const effect = 'Flux upgrades with the same spec, which restores missing resources and edited fields.';
		return {...buildFluxOption(facts, flux, 'reset', effect), title: 'Have Flux apply the release again'};
	}

	const changes = listSpecChanges(facts, flux, option.revision, cause.changes);
	if (wouldRollbackMisplaceResources(facts.history, option.revision!)) {
		return (
			(option.risk === 'high' ? null : offerRolloutUndo(facts, flux, cause, option.revision!)) ??
			offerGitRevert(facts, flux, changes)[0] ??
			buildGitOption(flux, `Return to revision ${option.revision} in Git`, describeGitChange(flux, changes))
		);
	}

	return {
		...addSuspendFlag(facts, option),
		title: state === 'suspended' ? option.title : `Suspend Flux and roll back to revision ${option.revision}`,
		effect: [option.effect, ...checkSuspensionHolds(flux, true), describeGitChange(flux, changes)].join(' '),
	};
}

const appliesCrds = (request: Option['request']): boolean =>
	request?.action === 'upgrade' && request.applyCrds === true;

function adaptUpgrade(facts: Facts, flux: FluxFacts, cause: Cause, {title, request}: Option): Option {
	const edits = getValueChanges(request)
		.filter(change => change.kind !== 'restore')
		.map(change =>
			change.kind === 'set' ? `set ${formatSetting(change)}` : `unset ${formatValuePath(change.path)}`,
		);
	const subject = formatHelmRelease(flux.helmRelease);
	if (appliesCrds(request)) {
		const instruction = `Set spec.upgrade.crds to CreateReplace in ${subject}. Flux then applies crds/ before each upgrade.`;
		return buildGitOption(flux, 'Have Flux apply the CRDs of the chart', instruction);
	}

	const changes = flux.helmRelease.state === 'ready' ? [] : listSpecChanges(facts, flux, null, cause.changes);
	const [revert] = offerGitRevert(facts, flux, changes);
	if (revert !== undefined) {
		return revert;
	}

	return buildGitOption(
		flux,
		`${title} (in Git)`,
		edits.length === 0 ? `Change ${subject} or its chart.` : `In the values of ${subject}, ${edits.join(' and ')}.`,
	);
}

/** Flux answers any change to the records with an upgrade or a new install. */
const recordOptionIds: ReadonlySet<OptionId> = new Set(['mark-failed', 'complete', 'set-aside', 'repair', 'uninstall']);

const needsSuspension = ({id, request}: Option): boolean =>
	request?.release === undefined &&
	request?.suspend !== true &&
	(recordOptionIds.has(id) || ['upgrade', 'adopt'].includes(request?.action ?? ''));

function adaptOption(facts: Facts, flux: FluxFacts, cause: Cause, option: Option): Option {
	if (option.request?.release !== undefined) {
		return option;
	}

	if (runsRollback(option)) {
		return adaptRollback(facts, flux, cause, option);
	}

	if (option.id === 'upgrade' || appliesCrds(option.request)) {
		return adaptUpgrade(facts, flux, cause, option);
	}

	if (flux.helmRelease.state === 'suspended') {
		return option;
	}

	// The repair resumes Flux, which must not bring back a change that has failed.
	if (option.request?.action === 'repair' && checkRedeployment(facts, flux).length === 0) {
		const effect = `${option.effect} Flux is suspended meanwhile, and then deploys the current spec.`;
		return {...addSuspendFlag(facts, option), effect};
	}

	return needsSuspension(option) ? addPause(option, 'the HelmRelease suspended first') : option;
}

/** Returns a step that takes precedence over the one that would be recommended without Flux. */
function findFirstStep(facts: Facts, flux: FluxFacts, cause: Cause, preferred: Option | undefined): Option | undefined {
	const {state} = flux.helmRelease;
	if (state === 'suspended' || preferred?.id === 'wait') {
		return undefined;
	}

	if (isLockedByFlux(facts) && [...lockRuleIds, 'final-write-lost'].includes(cause.rule)) {
		return buildControllerCheck(facts);
	}

	if (state === 'stalled' && cause.isReleaseState === true && hasRecoveredSinceTimeout(facts)) {
		return offerResetAfterTimeout(facts, flux);
	}

	if (
		state === 'stalled' &&
		preferred === undefined &&
		cause.isReleaseState === true &&
		failedStates.includes(cause.rule)
	) {
		return offerGitRevert(facts, flux, listSpecChanges(facts, flux))[0];
	}

	return preferred !== undefined && needsSuspension(preferred)
		? buildFluxOption(facts, flux, 'suspend', `Keeps Flux from interfering with the next step: ${preferred.title}.`)
		: undefined;
}

function listWarnings(facts: Facts, {helmRelease}: FluxFacts): readonly string[] {
	const {state, storageNamespace} = helmRelease;
	if (facts.release.targetNamespace !== undefined) {
		return [
			`Do not run helm rollback or helm upgrade: they can create duplicates in namespace ${storageNamespace}.`,
		];
	}

	return state === 'suspended'
		? []
		: ['Do not run helm rollback or helm upgrade without suspending Flux: it replaces that revision.'];
}

function adviseUnderFlux(facts: Facts, flux: FluxFacts, cause: Cause, advice: Advice): Advice {
	const {helmRelease} = flux;
	const adapted = advice.options.map(option => adaptOption(facts, flux, cause, option));
	const preferred = adapted[advice.options.findIndex(({id}) => id === advice.recommended)];
	const isInfo = cause.severity === 'info';
	const first = (isInfo ? undefined : findFirstStep(facts, flux, cause, preferred)) ?? preferred;
	const options = [...(first ? [first] : []), ...adapted].filter(
		(option, index, all) => all.findIndex(({title}) => title === option.title) === index,
	);
	const status = summarizeFluxProblem(helmRelease, facts.now ?? 0) ?? `managed by Flux (${helmRelease.state})`;
	const concernsEdits = cause.rule === 'drift' || cause.changes?.some(({revision}) => revision === null) === true;
	const where = formatHelmRelease(helmRelease);
	const hasOwnFinding = helmRelease.state === 'stalled' || helmRelease.state === 'retrying';
	const notes = [
		{...createEvidence(status, where), ...(hasOwnFinding && {brief: null})},
		...(concernsEdits || preferred?.id === 'fix' ? [createEvidence(describeDriftCorrection(flux), where)] : []),
	];
	return {
		options,
		recommended: first === undefined || first.id === 'inspect' ? null : first.id,
		avoid: isInfo ? advice.avoid : [...listWarnings(facts, flux), ...advice.avoid],
		evidence: [...(advice.evidence ?? []), ...(isInfo ? [] : notes)],
	};
}

export function adviseForOwners(facts: Facts, cause: Cause, advice: Advice): Advice {
	if (cause.rule.startsWith('gitops-')) {
		return advice;
	}

	if (facts.release.standIn !== undefined) {
		return adviseWithoutRecords(facts, cause, advice);
	}

	const flux = facts.gitops?.flux;
	const others = facts.owners.filter(({tool}) => tool !== 'flux' || !flux);
	const adapted = flux ? adviseUnderFlux(facts, flux, cause, advice) : advice;
	return others.length === 0 || cause.severity === 'info' ? adapted : requirePause(facts, others, adapted);
}
