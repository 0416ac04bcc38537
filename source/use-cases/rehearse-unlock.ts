import type {UnlockStrategy} from '../core/command/unlock-way.ts';
import {findRecordToUnlock, type UnlockFacts} from '../core/plan/unlock/facts.ts';
import {buildUnlockPlan, type UnlockPlan} from '../core/plan/unlock/unlock-plan.ts';
import {checkCompletion} from '../core/runbook/complete.ts';
import {findRecordRemovalBlocker} from '../core/runbook/set-aside.ts';
import type {Facts} from '../core/runbook/types.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import type {ReleaseQuery} from './find-release.ts';
import {identifyCluster} from './identify.ts';
import {createProgressStep, forwardProgress} from './progress.ts';
import {finishPlanning} from './rehearsed.ts';
import {collectReleaseFacts} from './triage-release.ts';
import {addPermissionBlockers} from './writes/with-rights.ts';

type UnlockInput = ReleaseQuery & {
	readonly strategy: UnlockStrategy;
	/** Blocker codes that the user acknowledged. */
	readonly acknowledge: readonly string[];
};

/**
 * Returns why an unlock strategy is unsafe, or null. Marking the revision failed is always allowed because it leaves
 * running workloads as they are.
 */
const findUnlockObjection = (facts: Facts, strategy: UnlockStrategy): string | null => {
	const record = findRecordToUnlock(facts.history, strategy);
	if (record === null || strategy === 'failed') {
		return null;
	}

	if (strategy === 'aside') {
		return findRecordRemovalBlocker(facts, record);
	}

	const completion = checkCompletion(facts, record);
	return completion.canComplete === 'yes' ? null : `Cannot mark revision ${record.revision} deployed: ${completion.canComplete === 'against' ? completion.why : `it needs ${completion.why}`}.`;
};

/** Plans an unlock that edits only release records. Makes no changes. */
export async function * planUnlock(session: Session, {namespace, name, strategy, acknowledge}: UnlockInput, signal: AbortSignal): AsyncTask<UnlockPlan> {
	const read = yield * forwardProgress(collectReleaseFacts(session, {namespace, name, live: true}, signal));
	if (!read.ok) {
		return read;
	}

	const {facts, history} = read.value;
	yield createProgressStep('identifying the cluster');
	const cluster = await identifyCluster(session, history.release.namespace ?? session.location.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const {backend, readOnly, clientDead, config} = session;
	const unlockFacts: UnlockFacts = {
		history,
		lock: facts.lock,
		clientDead,
		owners: facts.owners,
		cluster: cluster.value,
		strategy,
		against: findUnlockObjection(facts, strategy),
		protection: config.protection,
		acknowledge,
		denied: [],
		backend,
		readOnly,
	};
	return finishPlanning(await addPermissionBlockers(session, buildUnlockPlan(unlockFacts), denied => buildUnlockPlan({...unlockFacts, denied}), signal), signal);
}
