import type {HelmOutcome} from '../../core/plan/outcome.ts';
import type {Plan} from '../../core/plan/types.ts';
import type {Session} from '../../ports/session.ts';
import {loadHistoryOrEmpty} from '../load-history.ts';
import type {HelmExecution, HelmRunSteps} from './moves.ts';

/** Reloads the history after Helm exits, even on failure, and separates Helm's revision from concurrent writes. */
export async function * readStateAfterHelm<P extends Plan>(session: Session, {evaluator, inspectResult: postCheck}: HelmExecution<P>, runOutcome: HelmOutcome<P>, waitSignal: AbortSignal): HelmRunSteps<P, HelmOutcome<P>> {
	const outcome: HelmOutcome<P> = {...runOutcome, phase: 'check'};
	yield {kind: 'partial', value: outcome};
	const {plan, before} = outcome;
	// Ignore the caller's signal: if the interruption left the release pending, the user needs to see that.
	const {signal} = new AbortController();
	const loaded = yield * loadHistoryOrEmpty(session, before.release, signal);
	if (!loaded.ok) {
		return outcome;
	}

	const after = loaded.value;
	const {revision, strangers: concurrentWrites} = evaluator.afterwards(plan, before, after);
	const concurrentRevisions = new Set(concurrentWrites.map(write => write.revision));
	const checked: HelmOutcome<P> = {
		...outcome,
		after,
		revision,
		strangers: [...outcome.strangers.filter(write => !concurrentRevisions.has(write.revision)), ...concurrentWrites],
	};
	return postCheck === null ? checked : yield * postCheck(session, checked, waitSignal);
}
