import {getDeployedRevision, getLastRevision, getRevisionsVisibleToHelm} from '../../../release/history/revisions.ts';
import {recommendRevision} from '../../../release/history/rollback-target.ts';
import {exceedsStaleThreshold, getAgeSeconds} from '../../../release/history/timeout.ts';
import {getLastModifiedTime} from '../../../release/history/writers.ts';
import {joinWithAnd} from '../../../shared/format.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {wasAbandonedByLocalHelm} from '../../facts/locks/local-helm.ts';
import {
	buildRestoreOption,
	buildUninstallOption,
	buildWaitOption,
	offerLastGoodRevision,
} from '../../options/options.ts';
import type {Evidence, Facts, Option, OptionId} from '../../types.ts';
import {reportState} from '../../causes/cause.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
} from '../../causes/evidence.ts';
import {
	buildTerminatingEvidence,
	describeFinalizerWait,
	finalizerWarning,
	findTerminatingResources,
	listUniqueFinalizers,
} from '../foreign-resources.ts';
import {filterUnfinishedHooks, findStartedHooks, formatHookNames} from '../../facts/hook-runs.ts';
import {buildFinalizerOptions, checkTerminatingOrphans} from '../records/leftovers.ts';
import type {Detector} from '../../causes/types.ts';

/** Reports which resources still exist and which finalizers block their deletion. */
const buildUninstallProgressEvidence = (facts: Facts): readonly Evidence[] => {
	if (!facts.ownership.known) {
		return [createUncheckedEvidence('remaining resources and their finalizers')];
	}

	const stored = facts.ownership.value.filter(({revisions}) => revisions.includes(facts.history.helmView.last ?? -1));
	const remaining = stored.filter(({owner}) => owner.kind !== 'absent' && owner.kind !== 'unknown');
	return [
		createEvidence(
			`${remaining.length} of ${stored.length} resources still ` +
				(remaining.length === 1 ? 'exists' : 'exist') +
				(findTerminatingResources(facts).length === 0 ? ', and none is being deleted' : ''),
		),
		...buildTerminatingEvidence(findTerminatingResources(facts)),
	];
};

/** If nothing has been deleted yet, updating the release record is enough to cancel the uninstall. */
const areAllResourcesIntact = (facts: Facts): boolean =>
	facts.ownership.known &&
	facts.ownership.value
		.filter(({revisions}) => revisions.includes(facts.history.helmView.last ?? -1))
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

/** Helm exits when a pre-delete hook fails. A hook older than the record's last write belongs to an earlier attempt. */
export const hasUninstallStopped = (
	{clientDead, health, history, localRun}: Facts,
	lastWrite: number | null,
): boolean =>
	clientDead !== null ||
	history.revisions.some(revision => wasAbandonedByLocalHelm(localRun, revision)) ||
	(health.known &&
		health.value.hooks.some(
			({events, outcome, created}) =>
				outcome === 'failed' && events.includes('pre-delete') && (created ?? 0) >= (lastWrite ?? 0),
		));

export const detectUninstallStuck: Detector = facts => {
	const {history} = facts;
	const last = getLastRevision(history);
	if (last?.status !== 'uninstalling') {
		return checkTerminatingOrphans(facts);
	}

	const since = getLastModifiedTime(last.record.object);
	const hasStopped = hasUninstallStopped(facts, since);
	const overdue = hasStopped || exceedsStaleThreshold(since, facts);
	if (overdue === false || facts.lock?.verdict === 'held') {
		return [];
	}

	const age = getAgeSeconds(since, facts.now);
	const hooks = filterUnfinishedHooks(findStartedHooks(history, last, ['pre-delete']));
	const {why: reason} = recommendRevision(history, facts.apis);
	return reportState(facts, {
		rule: 'uninstall-stuck',
		symptoms: ['no-deployed-release'],
		confidence: overdue === null ? 'cannot-tell' : hasStopped ? 'certain' : 'likely',
		summary:
			'The uninstall did not ' +
			`finish${age === null || facts.nowIsFloor ? '' : `: uninstalling for ${formatShortDuration(age, 'sentence')}`}`,
		meaning:
			hooks.length > 0
				? (
						'Helm stopped during a pre-delete hook, which may have done its work. ' +
						(getDeployedRevision(history) === null
							? 'Helm rejects upgrades because there is no deployed revision.'
							: '')
					).trim()
				: 'First decide whether to remove or restore the release.',
		evidence: [
			{
				...createRecordEvidence(
					last,
					'uninstalling, last updated ' +
						(age === null
							? 'at an unknown time'
							: `${formatShortDuration(age, 'sentence')} ago by the server's clock`),
				),
				kind: 'status',
			},
			facts.clientDead === null
				? null
				: createEvidence(`the Helm client was declared dead: ${facts.clientDead}`, 'stated by you'),
			hooks.length === 0
				? null
				: createRecordEvidence(
						last,
						`pre-delete hooks started but have no recorded result: ${formatHookNames(hooks)}`,
					),
			buildDeployedEvidence(getDeployedRevision(history)),
			...buildWriterEvidence(last),
			...buildUninstallProgressEvidence(facts),
		],
		fixes: [
			...buildFinalizerWaitOptions(facts),
			areAllResourcesIntact(facts) ? buildRestoreOption(facts, last.revision) : null,
			offerLastGoodRevision(
				facts,
				`Restores the release (${reason}). Deleted resources are recreated; deleted PVCs come back empty.`,
			),
			buildUninstallOption(facts, {
				title: 'Uninstall again',
				noHooks: false,
				effect:
					hooks.length === 0
						? 'Deletes the remaining resources and the release records.'
						: 'Reruns the pre-delete hooks first, and gets stuck again if they still fail.',
			}),
			hooks.length === 0
				? null
				: buildUninstallOption(facts, {
						title: 'Uninstall without hooks',
						noHooks: true,
						effect:
							'Deletes the remaining resources and the release records. ' +
							'Any backup or cleanup that the hooks perform is skipped.',
					}),
			...buildFinalizerOptions(facts),
		],
		recommended: recommendStuckUninstallOption(facts),
		avoid: [
			finalizerWarning,
			'Do not delete the release ' +
				`${getRevisionsVisibleToHelm(history).length === 1 ? 'record' : 'records'}: ` +
				'the remaining resources would be orphaned.',
		],
	});
};
