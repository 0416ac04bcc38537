import {getAcknowledgedCodes} from '../../core/plan/reasons.ts';
import type {Plan} from '../../core/plan/types.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {loadUsername} from '../person.ts';
import {readReleaseJournal} from '../read-own-entries.ts';
import {writeJournal, type JournalEntryInput} from './write-journal.ts';

/** Records the action in the journal before it runs. If the journal cannot be written, the action must not start. */
export const recordActionStart = async (session: Session, plan: Plan): Promise<Result<null>> => {
	await loadUsername(session);
	// Record the outcome of any unattended Helm run first, so that it is not attributed to this action.
	await readReleaseJournal(session, plan.release);
	const {clientDead, redactor} = session;
	const locked = plan.steps.some(({id}) => id === 'watch');
	const acknowledged = getAcknowledgedCodes(plan);
	const lines: JournalEntryInput[] = [
		...clientDead !== null && locked ? [{action: 'client-dead', step: null, result: 'declared', reason: redactor.text(clientDead)}] : [],
		{step: null, result: 'started', reason: [`from ${plan.from ?? 'unknown'}${plan.to === null ? '' : ` to ${plan.to}`}`, ...acknowledged.length === 0 ? [] : [`acknowledged ${acknowledged.join(', ')}`]].join('; ')},
	];
	for (const line of lines) {
		const written = await writeJournal(session, plan, line);
		if (!written.ok) {
			return written;
		}
	}

	return ok(null);
};
