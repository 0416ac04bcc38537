import type {Revision} from '../../ledger/types.ts';
import {joinAnd} from '../../ledger/words.ts';
import {leavingOf} from '../../ownership/owner-of.ts';
import {counted} from '../../text/plural.ts';
import {backupOfAll, checkStep, watchStep} from '../shared-steps.ts';
import {ownedElsewhere, uninstallMayRun} from '../stops/others.ts';
import {recordElsewhere} from '../stops/records.ts';
import type {Stop} from '../stops/stop.ts';
import type {PlanStep, RecordPatch} from '../types.ts';
import {endPatch} from '../unlock/patches.ts';
import {planOfWrites} from '../writes/plan-of-writes.ts';
import {statusPatch} from '../writes/record-patch.ts';
import {writeStep} from '../writes/write-step.ts';
import {takenLast, takenRelease, type UninstallFacts} from './facts.ts';
import {takenObjects, uninstalledObjects} from './objects.ts';
import type {BringBackPlan} from './types.ts';

/**
 * Lists deleted, terminating and unreadable resources. If there are any, editing the record is not enough to cancel the
 * uninstall.
 */
const missing = (facts: UninstallFacts): readonly string[] => takenObjects(facts).flatMap(({address}) => {
	const found = facts.live.get(address);
	if (found?.known !== true) {
		return [`${address} could not be read`];
	}

	if (found.value === null) {
		return [`${address} was deleted`];
	}

	const leaving = leavingOf(found.value);
	return leaving === null ? [] : [`${address} has been terminating since ${leaving.since}`];
});

const most = 10;

const stopsOf = (facts: UninstallFacts, last: Revision | null): readonly Stop[] => {
	const {history: {release}, cluster} = facts;
	if (last?.status !== 'uninstalling') {
		return [{code: 'not-uninstalling', message: last === null ? `${release.name} has no release record that Helm can read.` : `There is no uninstall to cancel: revision ${last.revision}, the latest that Helm can read, is ${last.status ?? 'missing a status'}.`, object: last?.record.object.name ?? null}];
	}

	const gone = missing(facts);
	const name = `${release.namespace ?? cluster.namespace}/${release.name}`;
	return [
		...gone.length === 0
			? []
			: [{code: 'objects-gone' as const, message: `${counted(gone.length, 'resource')} of revision ${last.revision} ${gone.length === 1 ? 'is' : 'are'} unavailable: ${gone.slice(0, most).join('; ')}${gone.length > most ? ` and ${gone.length - most} more` : ''}. Recreate missing resources with \`helm-triage rollback ${name} ${last.revision}\`; data in deleted PVCs is not recovered.`, object: null}],
		...recordElsewhere(facts),
		...uninstallMayRun(facts),
		...ownedElsewhere(facts),
	];
};

/**
 * If an older revision is still deployed, the uninstalling revision never succeeded. It is then marked failed so that
 * only one revision is deployed.
 */
const hasDeployed = ({history}: UninstallFacts, last: Revision): boolean => history.revisions.some(revision => revision !== last && revision.record.decoded?.ok === true && revision.status === 'deployed');

const patchOf = (facts: UninstallFacts, last: Revision): RecordPatch => {
	const patch = hasDeployed(facts, last) ? endPatch(last, 'failed') : statusPatch(last, 'deployed', 'Brought back by helm-triage, was uninstalling');
	const deleted = takenRelease(facts)?.deleted ?? null;
	return {
		...patch,
		// Helm 3 and 4 both accept an empty timestamp, which Helm 3 itself writes for a release that was never deleted.
		changes: [...patch.changes, ...deleted === null || deleted === '' ? [] : [{path: 'info.deleted', from: deleted, to: ''}]],
	};
};

const stepsOf = (facts: UninstallFacts, last: Revision): readonly PlanStep[] => {
	const status = hasDeployed(facts, last) ? 'failed' : 'deployed';
	return [
		backupOfAll(facts.history),
		writeStep(patchOf(facts, last), {
			title: `mark revision ${last.revision} ${status} (payload and label)`,
			effect: `Helm treats ${status === 'deployed' ? `revision ${last.revision} as the current revision` : `revision ${last.revision} as failed and the deployed revision as current`}; live resources do not change`,
		}),
		checkStep(`check that revision ${last.revision} is ${status}`, 'the write has completed'),
		watchStep,
	];
};

/**
 * Builds a plan that cancels an interrupted uninstall by editing the latest record. All resources must still exist.
 * `denied` contains blockers for missing permissions.
 */
export const bringBackPlan = (facts: UninstallFacts, denied: readonly Stop[] = []): BringBackPlan => {
	const last = takenLast(facts);
	const foreign = uninstalledObjects(facts).filter(({owner, live}) => live !== null && owner !== null && owner !== `${facts.cluster.namespace}/${facts.history.release.name}`).map(({address, owner}) => `${address} (${owner!})`);
	return {
		...planOfWrites('uninstall', facts, {
			from: facts.history.believed.last,
			steps: last === null ? [] : stepsOf(facts, last),
			stops: [...stopsOf(facts, last), ...denied],
			notes: [
				'The effects of uninstall hooks that already ran are not reverted.',
				...foreign.length === 0 ? [] : [`Now owned by another release: ${joinAnd(foreign)}.`],
			],
		}),
		to: null,
		policy: null,
	};
};
