import type {UnlockWay} from '../core/command/unlock-way.ts';
import {lockedRecord, type UnlockFacts} from '../core/plan/unlock/facts.ts';
import {unlockPlan, type UnlockPlan} from '../core/plan/unlock/unlock-plan.ts';
import {completionOf} from '../core/runbook/complete.ts';
import {whyNotSetAside} from '../core/runbook/set-aside.ts';
import type {Facts} from '../core/runbook/types.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import type {ReleaseQuery} from './find-release.ts';
import {identify} from './identify.ts';
import {doing, inside} from './progress.ts';
import {rehearsed} from './rehearsed.ts';
import {readFacts} from './triage-release.ts';
import {withRights} from './writes/with-rights.ts';

type UnlockInput = ReleaseQuery & {
	readonly way: UnlockWay;
	/** Blocker codes that the user acknowledged. */
	readonly acknowledge: readonly string[];
};

/**
 * Returns why an unlock strategy is unsafe, or null. Marking the revision failed is always allowed because it leaves
 * running workloads as they are.
 */
const againstWay = (facts: Facts, way: UnlockWay): string | null => {
	const record = lockedRecord(facts.history, way);
	if (record === null || way === 'failed') {
		return null;
	}

	if (way === 'aside') {
		return whyNotSetAside(facts, record);
	}

	const completion = completionOf(facts, record);
	return completion.may === 'yes' ? null : `Cannot mark revision ${record.revision} deployed: ${completion.may === 'against' ? completion.why : `it needs ${completion.why}`}.`;
};

/** Plans an unlock that edits only release records. Makes no changes. */
export async function * rehearseUnlock(session: Session, {namespace, name, way, acknowledge}: UnlockInput, signal: AbortSignal): Steps<UnlockPlan> {
	const read = yield * inside(readFacts(session, {namespace, name, live: true}, signal));
	if (!read.ok) {
		return read;
	}

	const {facts, history} = read.value;
	yield doing('identifying the cluster');
	const cluster = await identify(session, history.release.namespace ?? session.place.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const {world, readOnly, clientDead, config} = session;
	const unlock: UnlockFacts = {
		history,
		lock: facts.lock,
		clientDead,
		owners: facts.owners,
		cluster: cluster.value,
		way,
		against: againstWay(facts, way),
		protection: config.protection,
		acknowledge,
		denied: [],
		world,
		readOnly,
	};
	return rehearsed(await withRights(session, unlockPlan(unlock), denied => unlockPlan({...unlock, denied}), signal), signal);
}
