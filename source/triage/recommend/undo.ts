import {compareValues} from '../../diff/values.ts';
import {validateImmutableFields} from '../../drift/predict/rejections.ts';
import {listEdits} from '../../drift/revert.ts';
import {isPodReady} from '../../kubernetes/fields.ts';
import {getSpec} from '../../kubernetes/object-fields.ts';
import {isSameQuantity} from '../../kubernetes/quantity.ts';
import {dataLossKinds} from '../../manifest/objects.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {getRemovedApisForRevision, type Recommendation} from '../../release/history/rollback-target.ts';
import {lookupField} from '../../shared/field-path.ts';
import {getObjectField, type ApiObject, type JsonValue} from '../../shared/json.ts';
import {formatResource, usesServerSideApply} from '../causes/cause.ts';
import {getForeignOwnedResources} from '../detect/foreign-resources.ts';
import {getWorkloads, isSameResource, listLiveResources} from '../facts/workloads.ts';
import type {Cause, Blame} from '../causes/types.ts';
import {hasMisplacedRecords} from '../link/rank.ts';
import {findStoredDocument} from '../resources/lookup.ts';
import {isRollback, toDecodedRevision, type DecodedRevision} from '../revisions.ts';
import type {Change, Facts, Finding, Option, Workload} from '../types.ts';
import {isSeriousLoss, predictDamage} from '../options/consequences.ts';
import {buildRollbackOption, buildTriageCommand, warnAboutHooks} from '../options/options.ts';
import {offerEditRevert} from '../edits/revert-edits.ts';
import {offerValueRestore} from '../options/upgrade-options.ts';

/** Whether a pod has every field of a revision's template. Defaults and injected fields are additions. */
function runsRevision(pod: ApiObject, workload: Workload, {release}: DecodedRevision): boolean {
	const template = lookupField(findStoredDocument(release, workload)?.value ?? null, ['spec', 'template']);
	const isZeroValue = (value: JsonValue): boolean =>
		['null', '{}', '[]', '""', 'false', '0'].includes(JSON.stringify(value));
	return (
		template !== null &&
		compareValues(template.value, pod as JsonValue, {group: '', kind: 'Pod'}).every(
			({path, before, after}) =>
				isZeroValue(before) || isSameQuantity(before, after) || path.includes('tolerations'),
		)
	);
}

const hasReadyPods = (workload: Workload | undefined, revision: DecodedRevision): boolean =>
	workload?.pods?.some(pod => isPodReady(pod) && runsRevision(pod, workload, revision)) === true;

const hasFailingPods = (workload: Workload, target: DecodedRevision, latest: DecodedRevision): boolean =>
	!hasReadyPods(workload, target) &&
	(workload.pods ?? []).some(
		pod =>
			workload.health.pods.some(
				({name, status, phase}) =>
					name === getObjectField(pod, 'metadata')['name'] && status === 'failed' && phase !== 'Failed',
			) &&
			runsRevision(pod, workload, target) &&
			!runsRevision(pod, workload, latest),
	);

/** The preflight checks that need no dry run. Returns why the rollback would fail or do harm, or null. */
function findRollbackObstacle(facts: Facts, latest: DecodedRevision, target: DecodedRevision): string | null {
	const [removedApi] = [latest, target].flatMap(({revision}) => getRemovedApisForRevision(facts, revision.revision));
	if (removedApi !== undefined) {
		return `The cluster no longer serves ${removedApi.apiVersion} ${removedApi.kind}.`;
	}

	const rejected = listLiveResources(facts).find(resource => {
		const desired = findStoredDocument(target.release, resource)?.value ?? null;
		return (
			desired !== null &&
			resource.live !== null &&
			(validateImmutableFields(desired, resource.live) !== null ||
				resource.changes.some(
					({next, blame}) => next.rollback.outcome === 'fails' && blame?.manager !== 'helm',
				))
		);
	});
	if (rejected !== undefined) {
		return `It would fail on an immutable field or a field conflict in ${formatResource(rejected)}.`;
	}

	return null;
}

/** The API server restores a removed `serviceAccountName` from its deprecated alias, `serviceAccount`. */
const addsServiceAccount = ({path, before}: Change): boolean => before === null && path.endsWith('.serviceAccountName');

/** An ordered StatefulSet never replaces an unready pod, so `helm rollback` alone would time out. */
const needsPodDeletion = (workload: Workload | undefined): boolean =>
	workload?.kind === 'StatefulSet' &&
	getSpec(workload.live)['podManagementPolicy'] !== 'Parallel' &&
	workload.health.pods.some(({ready}) => !ready);

/** The revision to return to, and what is known about doing so. */
type Reversal = {
	readonly latest: DecodedRevision;
	readonly target: DecodedRevision;
	readonly workload: Workload | undefined;
	/** Why undoing the change would not fix the failure. */
	readonly doubt: string | null;
	readonly losesData: boolean;
};

function findReversal(facts: Facts, cause: Cause, {baselines, changes, causedByRollback}: Blame): Reversal | null {
	const latest = toDecodedRevision(getLastRevision(facts.history));
	const workload = getWorkloads(facts).find(candidate => isSameResource(candidate, cause.resource));
	// Without --wait, Helm also records broken revisions as successful. Ready pods are better evidence.
	const serving = baselines.find(baseline => hasReadyPods(workload, baseline));
	const hasNoPods = ({release}: DecodedRevision): boolean =>
		lookupField(findStoredDocument(release, cause.resource)?.value ?? null, ['spec', 'replicas'])?.value === 0;
	const running = baselines.find(baseline => !hasNoPods(baseline)) ?? baselines[0];
	const target = causedByRollback ? running : (serving ?? running);
	if (latest === null || target === undefined || cause.impact.level === 'info') {
		return null;
	}

	const to = target.revision.revision;
	const failing = getWorkloads(facts).find(candidate => hasFailingPods(candidate, target, latest));
	const doubt =
		(hasNoPods(target) ? `${formatResource(cause.resource)} had no pods at revision ${to}.` : null) ??
		(failing === undefined ? null : `Pods of ${formatResource(failing)} also fail at revision ${to}.`) ??
		(changes.every(change => addsServiceAccount(change))
			? 'Kubernetes keeps serviceAccountName when a manifest removes it.'
			: null) ??
		(isRollback(latest.revision) && serving === undefined && !causedByRollback
			? `Revision ${latest.revision.revision} is itself a rollback, and no pod shows that revision ${to} works.`
			: null);
	const losesData = predictDamage(facts, buildRollbackOption(facts, {to: to!})).some(item => isSeriousLoss(item));
	return {latest, target, workload, doubt, losesData};
}

/** Undoes only the blamed values, which often works where a rollback does not. */
function offerFixForward(
	facts: Facts,
	cause: Cause,
	{changes, values}: Blame,
	{latest, target, workload, doubt, losesData}: Reversal,
): Option | null {
	const isUnsafeDowngrade = changes.some(({path}) => path.endsWith('.image')) && workload?.isHook === true;
	const touchesData = changes.some(
		({resource, path}) =>
			dataLossKinds.has(resource.kind) ||
			path.includes('volumeClaimTemplates') ||
			(['', 'spec.replicas'].includes(path) && losesData),
	);
	const isUnrelated = cause.prefersFix === true && changes.some(({valuePath}) => valuePath === null);
	// A client-side patch starts from the deployed revision, so it cannot remove what only a failed one added.
	const leavesFields =
		latest.revision.status === 'failed' &&
		!usesServerSideApply(facts) &&
		workload?.isHook !== true &&
		changes.some(({before, path}) => before === null && path !== '');
	const option =
		doubt !== null || leavesFields || isUnsafeDowngrade || touchesData || isUnrelated
			? null
			: offerValueRestore(facts, values, target.release);
	const replaced = cause.fixes.find(({id}) => id === 'upgrade');
	return option === null || replaced === undefined
		? option
		: {...option, effect: `${option.effect} Alternative: ${replaced.title}.`};
}

function warnAboutRemovedClaim(changes: Blame['changes']): string | null {
	const removal = changes.find(
		({resource, parts}) => resource.kind === 'PersistentVolumeClaim' && parts?.verb === 'removed',
	);
	return removal ? `If ${formatResource(removal.resource)} is gone, Helm creates it without its data.` : null;
}

function offerRollback(
	facts: Facts,
	{changes, survivesRollback, caution, causedByRollback, isByElimination}: Blame,
	{latest, target, workload, doubt, losesData}: Reversal,
): {readonly option: Option; readonly isSafe: boolean} | null {
	const to = target.revision.revision;
	if (to === null || workload?.isHook === true || target.release.manifest === latest.release.manifest) {
		return null;
	}

	const obstacle = findRollbackObstacle(facts, latest, target) ?? doubt;
	const hookWarning = survivesRollback === null ? warnAboutHooks(facts, ['pre-upgrade', 'post-upgrade']) : null;
	const later = latest.revision.revision === to + 1 ? '' : `, and everything else since revision ${to}`;
	const warning = obstacle ?? caution ?? warnAboutRemovedClaim(changes) ?? hookWarning;
	const isSafe = obstacle === null && survivesRollback === null && !losesData;
	const isGuess =
		!causedByRollback &&
		(isByElimination === true || changes.every(({confidence}) => confidence === 'cannot-tell'));
	const isPlain = warning === null && later === '' && !causedByRollback && !isGuess;
	const effect = causedByRollback
		? `Undoes the rollback, which does not fit the data that revision ${to} left. ` +
			'Whatever prompted the rollback returns.'
		: `Reverts the change made by revision ${changes[0]?.revision}${later}.`;
	const option = {
		...buildRollbackOption(facts, {to, risk: isSafe ? (isPlain ? 'low' : 'medium') : 'high'}),
		isGuess,
		...(causedByRollback && {title: `Return to revision ${to}`}),
		effect: warning === null ? effect : `${effect} ${warning}`,
	};
	return {
		isSafe,
		option: needsPodDeletion(workload)
			? {
					...option,
					...buildTriageCommand(facts, {action: 'rollback', to}),
					effect: `${option.effect} Also deletes the stuck pod, which helm rollback would leave in place.`,
				}
			: option,
	};
}

function offerRevert(facts: Facts, {edits, changes}: Blame): Option | null {
	const resource = edits[0]?.resource;
	const revision = getLastRevision(facts.history)?.revision ?? null;
	if (resource === undefined || revision === null) {
		return null;
	}

	const name = formatResource(resource);
	if (resource.state === 'missing') {
		// Helm would also overwrite another owner's resources, or act in the wrong namespace.
		if (getForeignOwnedResources(facts).length > 0 || hasMisplacedRecords(facts)) {
			return null;
		}

		const warning = dataLossKinds.has(resource.kind) ? 'Deleted data is not restored.' : null;
		return {
			...buildRollbackOption(facts, {to: revision, risk: 'medium', warning}),
			id: 'fix',
			title: `Recreate ${name} by applying revision ${revision} again`,
		};
	}

	const edited = [...new Set(edits.map(edit => edit.resource))].filter(item => listEdits(item).length > 0);
	const isGuess = changes.every(({confidence}) => confidence === 'cannot-tell');
	return edited.length === 0 ? null : {...offerEditRevert(facts, edited), id: 'fix', risk: 'medium', isGuess};
}

/** Recommends undoing the blamed change if that is safe, and the cause's own fix otherwise. */
export function recommendFix(facts: Facts, cause: Cause, blame: Blame): Pick<Finding, 'options' | 'recommended'> {
	const reversal = findReversal(facts, cause, blame);
	const rollback = reversal === null ? null : offerRollback(facts, blame, reversal);
	const forward = reversal === null ? null : offerFixForward(facts, cause, blame, reversal);
	const fixes = cause.fixes.map(fix => (fix.id === 'upgrade' ? (forward ?? fix) : fix));
	const undo = rollback?.isSafe === true ? rollback.option : offerRevert(facts, blame);
	// A setting that was seen to be at fault is a better lead than the time of a change.
	const hasProvenFix = fixes.some(fix => fix.id === 'upgrade' && fix.command !== null && fix.isGuess === false);
	const prefersFix = cause.prefersFix === true || (undo?.isGuess === true && hasProvenFix);
	const options = [...(prefersFix ? [...fixes, undo] : [undo, ...fixes]), forward, rollback?.option ?? null]
		.filter(option => option !== null)
		.filter(({id}, index, all) => all.findIndex(other => other.id === id) === index);
	const best = options.find(option => option.id !== 'inspect' && (option === undo || option !== rollback?.option));
	return {options, recommended: best?.id ?? null};
}

/** Replaces the target chosen from the records alone if the main finding recommends another revision. */
export function refineRollbackTarget(target: Recommendation, finding: Finding | undefined): Recommendation {
	const revision =
		finding?.cause !== undefined && finding.upstream === undefined && finding.recommended === 'rollback'
			? (finding.options.find(({id}) => id === 'rollback')?.revision ?? null)
			: null;
	if (revision === null || revision === target.revision) {
		return target;
	}

	const passedOver = [
		...target.passedOver.filter(skipped => skipped.revision !== revision),
		...(target.revision === null ? [] : [{revision: target.revision, why: 'it is not known to fix the failure'}]),
	];
	return {revision, why: 'the last working revision before the change that caused the failure', passedOver};
}
