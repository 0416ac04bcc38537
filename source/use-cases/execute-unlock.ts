import type {UnlockWay} from '../core/command/unlock-way.ts';
import {acknowledgedCodes} from '../core/plan/reasons.ts';
import type {Plan} from '../core/plan/types.ts';
import type {WriteOutcome} from '../core/plan/writes/outcome.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {executeWrites} from './execute-writes.ts';
import {rehearseUnlock} from './rehearse-unlock.ts';
import {plannedChanges} from './writes/write-source.ts';

type UnlockExecution = {readonly plan: Plan; readonly way: UnlockWay};

export async function * executeUnlock(session: Session, {plan, way}: UnlockExecution, signal: AbortSignal): Steps<WriteOutcome> {
	const {release: {namespace, name}} = plan;
	const acknowledge = acknowledgedCodes(plan);
	return yield * executeWrites(session, {
		plan,
		again: again => rehearseUnlock(session, {
			namespace,
			name,
			way,
			acknowledge,
		}, again),
		source: plannedChanges(session.maxDecodedBytes),
	}, signal);
}
