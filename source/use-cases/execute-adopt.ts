import type {AdoptOptions} from '../core/plan/adopt/types.ts';
import {getAcknowledgedCodes} from '../core/plan/reasons.ts';
import type {Plan} from '../core/plan/types.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import type {AdoptSources} from './adopt/read-sources.ts';
import {executeWrites} from './execute-writes.ts';
import {planAdopt} from './rehearse-adopt.ts';
import {createPatchWriteSource} from './writes/write-source.ts';

/** A confirmed adoption plan and the inputs needed to rebuild it. */
type AdoptExecution = AdoptOptions & {readonly plan: Plan; readonly sources: AdoptSources};

export async function * executeAdopt(session: Session, {plan, sources, direction, keep}: AdoptExecution, signal: AbortSignal): AsyncTask<WriteOutcome> {
	const {release: {namespace, name}} = plan;
	const acknowledge = getAcknowledgedCodes(plan);
	return yield * executeWrites(session, {
		plan,
		replan: replanSignal => planAdopt(session, {
			namespace,
			name,
			direction,
			keep,
			sources,
			acknowledge,
		}, replanSignal),
		source: createPatchWriteSource(session.maxDecodedBytes),
	}, signal);
}
