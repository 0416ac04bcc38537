import type {UnlockStrategy} from '../core/command/unlock-way.ts';
import {getAcknowledgedCodes} from '../core/plan/reasons.ts';
import type {Plan} from '../core/plan/types.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {executeWrites} from './execute-writes.ts';
import {planUnlock} from './rehearse-unlock.ts';
import {createPatchWriteSource} from './writes/write-source.ts';

type UnlockExecution = {readonly plan: Plan; readonly strategy: UnlockStrategy};

export async function * executeUnlock(session: Session, {plan, strategy}: UnlockExecution, signal: AbortSignal): AsyncTask<WriteOutcome> {
	const {release: {namespace, name}} = plan;
	const acknowledge = getAcknowledgedCodes(plan);
	return yield * executeWrites(session, {
		plan,
		replan: replanSignal => planUnlock(session, {
			namespace,
			name,
			strategy,
			acknowledge,
		}, replanSignal),
		source: createPatchWriteSource(session.maxDecodedBytes),
	}, signal);
}
