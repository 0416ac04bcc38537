import {getDeployedRevision, getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {recommendRevision} from '../../release/history/rollback-target.ts';
import {exceedsStaleThreshold, getAgeSeconds} from '../../release/history/timeout.ts';
import {getLastModifiedTime} from '../../release/history/writers.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {formatShortDuration} from '../../shared/time.ts';
import {filterUnfinishedHooks, findStartedHooks, formatHookNames} from '../detect/hooks/hook-runs.ts';
import {buildFinalizerOptions, checkTerminatingOrphans} from '../detect/records/leftovers.ts';
import {
	buildTerminatingEvidence,
	describeFinalizerWait,
	findTerminatingResources,
	listUniqueFinalizers,
} from '../detect/foreign-resources.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
} from '../detect/evidence.ts';
import {buildRestoreOption, buildRollbackOption, buildUninstallOption, buildWaitOption} from '../recommend/options.ts';
import type {Evidence, Facts, Finding, Option, OptionId, Rule} from '../types.ts';

/** Reports which resources still exist and which finalizers block their deletion. */
const buildUninstallProgressEvidence = (facts: Facts): readonly Evidence[] => {
	if (!facts.ownership.known) {
		return [createUncheckedEvidence('remaining resources and their finalizers', 'not read')];
	}

	const stored = facts.ownership.value.filter(({revisions}) => revisions.includes(facts.history.believed.last ?? -1));
	const remaining = stored.filter(({owner}) => owner.kind !== 'absent' && owner.kind !== 'unknown');
	return [
		createEvidence(
			`${remaining.length} of ${stored.length} resources still ` +
				(remaining.length === 1 ? 'exists' : 'exist') +
				(findTerminatingResources(facts).length === 0 ? ', and none is being deleted' : ''),
			'live resources',
		),
		...buildTerminatingEvidence(facts),
	];
};

/** If nothing has been deleted yet, updating the release record is enough to cancel the uninstall. */
const areAllResourcesIntact = (facts: Facts): boolean =>
	facts.ownership.known &&
	facts.ownership.value
		.filter(({revisions}) => revisions.includes(facts.history.believed.last ?? -1))
		.every(({owner, deletion}) => owner.kind !== 'absent' && owner.kind !== 'unknown' && deletion === null);

/**
 * While a finalizer blocks deletion, neither uninstall nor rollback helps: anything written to a terminating resource
 * is deleted with it.
 */
const buildFinalizerWaitOptions = (facts: Facts): readonly Option[] => {
	const finalizers = listUniqueFinalizers(findTerminatingResources(facts));
	return finalizers.length === 0
		? []
		: [
				buildWaitOption(
					describeFinalizerWait(joinWithAnd(finalizers)),
					'The resources are deleted. Then uninstall again, or roll back to recreate them. ' +
						'An earlier rollback would only update terminating resources.',
				),
			];
};

const recommendStuckUninstallOption = (facts: Facts): OptionId | null => {
	if (buildFinalizerWaitOptions(facts).length > 0) {
		return 'wait';
	}

	return areAllResourcesIntact(facts) ? 'complete' : null;
};

const evaluateUninstallStuck = (facts: Facts): Finding | null => {
	const {history} = facts;
	const last = getLastRevision(history);
	if (last?.status !== 'uninstalling') {
		return checkTerminatingOrphans(facts);
	}

	const since = getLastModifiedTime(last.record.object);
	const overdue = facts.clientDead === null ? exceedsStaleThreshold(since, facts) : true;
	if (overdue === false || facts.lock?.verdict === 'held') {
		return null;
	}

	const age = getAgeSeconds(since, facts.now);
	const hooks = filterUnfinishedHooks(findStartedHooks(history, last, ['pre-delete']));
	const {revision: to, why: reason} = recommendRevision(history, facts.apis);
	return {
		row: 'uninstall-stuck',
		severity: 'critical',
		confidence: overdue === null ? 'cannot-tell' : facts.clientDead === null ? 'likely' : 'certain',
		title:
			'The uninstall did not ' +
			`finish${age === null || facts.nowIsFloor ? '' : `: uninstalling for ${formatShortDuration(age, 'sentence')}`}.`,
		meaning:
			hooks.length > 0
				? (
						'A pre-delete hook did not finish, so the resources may all still exist. ' +
						(getDeployedRevision(history) === null
							? 'Helm rejects upgrades because there is no deployed revision.'
							: '')
					).trim()
				: 'Some resources were deleted and others may remain. First decide whether to remove or restore the release.',
		evidence: [
			createRecordEvidence(
				last,
				'uninstalling, last updated ' +
					(age === null
						? 'at an unknown time'
						: `${formatShortDuration(age, 'sentence')} ago by the server's clock`),
			),
			...(facts.clientDead === null
				? []
				: [createEvidence(`the Helm client was declared dead: ${facts.clientDead}`, '--client-dead')]),
			...(hooks.length === 0
				? []
				: [
						createRecordEvidence(
							last,
							`pre-delete hooks started but have no recorded result: ${formatHookNames(hooks)}`,
						),
					]),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(last),
			...buildUninstallProgressEvidence(facts),
		],
		options: [
			...buildFinalizerWaitOptions(facts),
			...(areAllResourcesIntact(facts) ? [buildRestoreOption(facts, last.revision)] : []),
			...(to === null
				? []
				: [
						buildRollbackOption(facts, {
							to,
							risk: 'medium',
							warning: `Restores the release (${reason}). Deleted resources are recreated; deleted PVCs come back empty.`,
						}),
					]),
			buildUninstallOption(facts, {
				title: 'Uninstall again',
				noHooks: false,
				effect:
					hooks.length === 0
						? 'Deletes the remaining resources and the release records.'
						: 'Reruns the pre-delete hooks first, and gets stuck again if they still fail.',
			}),
			...(hooks.length === 0
				? []
				: [
						buildUninstallOption(facts, {
							title: 'Uninstall without hooks',
							noHooks: true,
							effect:
								'Deletes the remaining resources and the release records. ' +
								'Any backup or cleanup that the hooks perform is skipped.',
						}),
					]),
			...buildFinalizerOptions(facts),
		],
		recommended: recommendStuckUninstallOption(facts),
		avoid: [
			'Do not remove finalizers: the external resources they clean up would be left behind.',
			'Do not delete the release ' +
				`${getRevisionsVisibleToHelm(history).length === 1 ? 'record' : 'records'}: ` +
				'the remaining resources would be orphaned.',
		],
	};
};

export const uninstallStuckRule: Rule = {
	id: 'uninstall-stuck',
	title: 'An uninstall did not finish',
	severity: 'critical',
	page: {
		meaning:
			'Helm sets the status to uninstalling before it deletes anything. ' +
			'The status remains if a pre-delete hook fails, a resource cannot be deleted, or the client is ' +
			'interrupted.',
		impact:
			'The release is not locked, but upgrades fail with "has no deployed releases" unless an older record ' +
			'is still labeled deployed, and installs fail because the name is in use. ' +
			'Some resources may already be deleted.',
		evidence:
			"Check the pre-delete hook's Job, resources with a deletionTimestamp and their finalizers, and " +
			'whether the controllers for those finalizers are running.',
		safe:
			'To remove the release, restore any controller that a finalizer depends on, then uninstall again. ' +
			'Use --no-hooks only if a hook is the sole blocker and you know what it does. ' +
			'To restore the release when no resources are missing, run helm-triage uninstall --bring-back, which ' +
			'only updates the record. Otherwise roll back to the last working revision, which recreates deleted ' +
			'resources.',
		dangerous:
			'Removing all finalizers. Deleting the release record, which orphans its resources. Deleting CRDs first.',
		sources: [
			'helm/helm issues 11513, 10113 and 8380',
			'projectsveltos/addon-controller issue 1632',
			'pkg/action/uninstall.go of Helm 3 and 4',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateUninstallStuck,
};
