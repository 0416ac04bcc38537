import {recordObservation} from '../../session/failing-revisions.ts';
import type {Session} from '../../session/types.ts';
import type {Facts, Triage} from '../../triage/types.ts';
import {findRevisionFailure} from '../../triage/verdict.ts';
import {isRunningSteadily} from './evaluate.ts';

/** Journals whether the deployed revision works, so that one that failed is not recommended as a rollback target. */
export async function rememberDiagnosis(session: Session, facts: Facts, triage: Triage): Promise<void> {
	const failure = findRevisionFailure(triage);
	if (failure !== undefined || isRunningSteadily({facts, triage})) {
		await recordObservation(session, facts.history, failure ?? null);
	}
}
