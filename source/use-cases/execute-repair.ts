import {getAcknowledgedCodes} from '../core/plan/reasons.ts';
import type {RepairOptions} from '../core/plan/repair/types.ts';
import type {Plan} from '../core/plan/types.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {executeWrites} from './execute-writes.ts';
import {loadHistoryOrEmpty} from './load-history.ts';
import {planRepair} from './rehearse-repair.ts';
import {collectJobLogBackups} from './repair/saved-logs.ts';
import {createRepairWriteSource} from './writes/repair-source.ts';

/** A confirmed repair plan and the options needed to rebuild it. */
type RepairExecution = {readonly plan: Plan; readonly choice: RepairOptions};

export async function * executeRepair(session: Session, {plan, choice}: RepairExecution, signal: AbortSignal): AsyncTask<WriteOutcome> {
	const {release: {namespace, name}} = plan;
	const acknowledge = getAcknowledgedCodes(plan);
	const loaded = yield * loadHistoryOrEmpty(session, plan.release, signal);
	if (!loaded.ok) {
		return loaded;
	}

	// Reloading the history is safe because each record is verified against the plan before it is written.
	const source = createRepairWriteSource({history: loaded.value, now: session.clock.now(), maxBytes: session.maxDecodedBytes});
	return yield * executeWrites(session, {
		plan,
		replan: replanSignal => planRepair(session, {
			namespace,
			name,
			choice,
			acknowledge,
		}, replanSignal),
		source,
		beside: async verifiedPlan => collectJobLogBackups(session, verifiedPlan, signal),
	}, signal);
}
