import {getRollbackTarget} from '../../release/history/revisions.ts';
import {checkAutoscaledReplicas, checkOwnershipTakeover, resourceChecks} from '../apply/preflight.ts';
import {listHooksForEvents} from '../plan/hooks.ts';
import {findStoredRevision, isSequencedRollback, type ApplyCheck, type ApplyFacts} from '../preflight/apply-facts.ts';
import {
	checkActiveLock,
	checkApiVersionDeletionBug,
	checkApplyMethodPreserved,
	checkHelmSupported,
	checkManagedByOtherTool,
	checkUninstallInProgress,
} from '../preflight/environment.ts';
import {checkRollbackNamespace} from '../preflight/flux.ts';
import {checkLeftoverRollbackHooks} from '../preflight/hook-objects.ts';
import {type ManifestGroup, checkManifests} from '../preflight/manifest.ts';
import {
	checkLatestRecordDecodable,
	checkMisplacedRecords,
	checkNoOpRollback,
	checkRollbackArguments,
	checkRollbackRecordInfo,
	checkRollbackTarget,
	checkTargetCompleted,
} from '../preflight/records.ts';
import {checkFailedHooks} from '../preflight/resources.ts';
import {checkSequencingPreserved} from '../preflight/sequencing.ts';

const describeFailureEffect = (facts: ApplyFacts): string =>
	isSequencedRollback(facts)
		? 'leave the latest revision superseded and the new one failed'
		: 'leave the release stuck in pending-rollback';

const listRollbackManifests = (facts: ApplyFacts): readonly ManifestGroup[] => {
	const {current, target, hooks, history, to} = facts;
	const {last} = history.helmView;
	const effect = `Helm cannot load that manifest and would ${describeFailureEffect(facts)}`;
	return [
		{where: `the latest revision (${last ?? 'unknown'})`, revision: last, documents: current, effect},
		{where: `revision ${to}`, revision: to, documents: target, effect},
		{where: `the hooks of revision ${to}`, revision: to, documents: hooks, effect},
	];
};

/**
 * Helm 3 and 4 write `pending-rollback` first and leave that status if the latest manifest, the target manifest or a
 * hook is invalid or uses a kind that is not served (verified with a cold discovery cache).
 */
const checkRollbackManifests: ApplyCheck = facts =>
	checkManifests(facts, listRollbackManifests(facts), `A removed API would ${describeFailureEffect(facts)}`);

const checkFailedRollbackHooks: ApplyCheck = ({history, to, policy}) => {
	const last = findStoredRevision(history, history.helmView.last);
	return last?.status === 'pending-rollback' && getRollbackTarget(last) === to && !policy.noHooks.value
		? checkFailedHooks(
				listHooksForEvents(last.record.decoded?.release ?? null, ['pre-rollback', 'post-rollback']),
				`rollback to revision ${to}`,
				'If it fails, the release stays pending-rollback.',
			).map(blocker => ({...blocker, remedy: 'no-hooks'}))
		: [];
};

/** In display order: hard blockers first, then those that the user can acknowledge. */
export const rollbackChecks: readonly ApplyCheck[] = [
	checkRollbackArguments,
	checkRollbackTarget,
	checkLatestRecordDecodable,
	checkRollbackNamespace,
	checkMisplacedRecords,
	checkRollbackRecordInfo,
	checkActiveLock,
	checkUninstallInProgress,
	checkManagedByOtherTool,
	checkRollbackManifests,
	...resourceChecks,
	checkOwnershipTakeover,
	checkAutoscaledReplicas,
	checkFailedRollbackHooks,
	checkLeftoverRollbackHooks,
	checkTargetCompleted,
	checkNoOpRollback,
	checkApplyMethodPreserved,
	checkSequencingPreserved,
	checkApiVersionDeletionBug,
	checkHelmSupported,
];
