import {getLastRevision} from '../../release/history/revisions.ts';
import type {Revision} from '../../release/history/types.ts';
import type {RecordPatch} from '../../release/storage/types.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import {formatReleaseArgument, quoteTriageCommand} from '../plan/commands.ts';
import {checkTargetNamespace} from '../preflight/flux.ts';
import {createCheckStep, createHistoryBackupStep, watchStep} from '../plan/build.ts';
import type {PlanStep} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {checkManagedByOtherTool, checkUninstallInProgress} from '../preflight/environment.ts';
import {checkMisplacedRecords} from '../preflight/records.ts';
import {buildUnlockPatch} from '../unlock/plan.ts';
import {buildStatusPatch, buildWritePlan, createWriteStep} from '../plan/writes.ts';
import {listUninstallResources, planUninstallResources} from './objects.ts';
import {getReleaseToUninstall, type CancelUninstallPlan, type UninstallFacts} from './types.ts';

/**
 * Lists deleted, terminating and unreadable resources. If there are any, editing the record is not enough to cancel the
 * uninstall.
 */
const listUnavailableResources = (facts: UninstallFacts): readonly string[] =>
	listUninstallResources(facts).flatMap(({address}) => {
		const found = facts.live.get(address);
		if (found?.known !== true) {
			return [`${address} could not be read`];
		}

		if (found.value === null) {
			return [`${address} was deleted`];
		}

		const deletion = getPendingDeletion(found.value);
		return deletion === null ? [] : [`${address} has been terminating since ${deletion.since}`];
	});

const maxListedUnavailableResources = 10;

const findCancelUninstallBlockers = (facts: UninstallFacts, last: Revision | null): readonly Blocker[] => {
	const {release} = facts;
	if (last?.status !== 'uninstalling') {
		return [
			{
				code: 'not-uninstalling',
				message:
					last === null
						? `${release.name} has no release record that Helm can read.`
						: `There is no uninstall to cancel: revision ${last.revision}, the latest that Helm can ` +
							`read, is ${last.status ?? 'missing a status'}.`,
				object: last?.record.object.name ?? null,
			},
		];
	}

	const unavailable = listUnavailableResources(facts);
	return compact([
		unavailable.length > 0 && {
			code: 'objects-gone' as const,
			message:
				`${formatCount(unavailable.length, 'resource')} of revision ${last.revision} ` +
				`${unavailable.length === 1 ? 'is' : 'are'} unavailable: ` +
				unavailable.slice(0, maxListedUnavailableResources).join('; ') +
				`${unavailable.length > maxListedUnavailableResources ? ` and ${unavailable.length - maxListedUnavailableResources} more` : ''}. ` +
				`Recreate missing resources with ${quoteTriageCommand(facts, `rollback ${formatReleaseArgument(facts)} ${last.revision}`)}; ` +
				'data in deleted PVCs is not recovered.',
		},
		...checkMisplacedRecords(facts),
		...checkTargetNamespace(facts),
		...checkUninstallInProgress(facts),
		...checkManagedByOtherTool(facts),
	]);
};

/**
 * If an older revision is still deployed, the uninstalling revision never succeeded. It is then marked failed so that
 * only one revision is deployed.
 */
const hasOtherDeployedRevision = ({history}: UninstallFacts, last: Revision): boolean =>
	history.revisions.some(
		revision => revision !== last && revision.record.decoded?.ok === true && revision.status === 'deployed',
	);

const buildCancelUninstallPatch = (facts: UninstallFacts, last: Revision): RecordPatch => {
	const patch = hasOtherDeployedRevision(facts, last)
		? buildUnlockPatch(last, 'failed')
		: buildStatusPatch(last, 'deployed', 'Brought back by helm-triage, was uninstalling');
	const deleted = getReleaseToUninstall(facts)?.deleted ?? null;
	return {
		...patch,
		// Helm 3 and 4 both accept an empty timestamp, which Helm 3 itself writes for a release that was never deleted.
		changes: [
			...patch.changes,
			...(deleted === null || deleted === '' ? [] : [{path: 'info.deleted', from: deleted, to: ''}]),
		],
	};
};

const buildCancelUninstallSteps = (facts: UninstallFacts, last: Revision): readonly PlanStep[] => {
	const status = hasOtherDeployedRevision(facts, last) ? 'failed' : 'deployed';
	return [
		createHistoryBackupStep(facts.history),
		createWriteStep(buildCancelUninstallPatch(facts, last), {
			title: `mark revision ${last.revision} ${status} (payload and label)`,
			effect:
				'Helm treats ' +
				`${status === 'deployed' ? `revision ${last.revision} as the current revision` : `revision ${last.revision} as failed and the deployed revision as current`}; ` +
				'live resources do not change',
		}),
		createCheckStep(`check that revision ${last.revision} is ${status}`, 'the write has completed'),
		watchStep,
	];
};

/**
 * Builds a plan that cancels an interrupted uninstall by editing the latest record. All resources must still exist.
 */
export const buildCancelUninstallPlan = (facts: UninstallFacts): CancelUninstallPlan => {
	const last = getLastRevision(facts.history);
	const ownedByOthers = planUninstallResources(facts)
		.filter(({owner}) => owner !== null && owner !== `${facts.cluster.namespace}/${facts.release.name}`)
		.map(({address, owner}) => `${address} (${owner!})`);
	return {
		...buildWritePlan('uninstall', facts, {
			from: facts.history.helmView.last,
			steps: last === null ? [] : buildCancelUninstallSteps(facts, last),
			blockers: findCancelUninstallBlockers(facts, last),
			notes: [
				'The effects of uninstall hooks that already ran are not reverted.',
				...(ownedByOthers.length === 0 ? [] : [`Now owned by another release: ${joinWithAnd(ownedByOthers)}.`]),
			],
		}),
		to: null,
		policy: null,
	};
};
