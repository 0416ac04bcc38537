import type {HelmOutcome} from '../../core/plan/outcome.ts';
import type {Plan} from '../../core/plan/types.ts';
import type {Session} from '../../ports/session.ts';
import {loadHistoryOrNone} from '../load-history.ts';
import type {HelmAct, Moves} from './moves.ts';

/** Reloads the history after Helm exits, even on failure, and separates Helm's revision from concurrent writes. */
export async function * check<P extends Plan>(session: Session, {judge, look}: HelmAct<P>, ran: HelmOutcome<P>, waiting: AbortSignal): Moves<P, HelmOutcome<P>> {
	const outcome: HelmOutcome<P> = {...ran, phase: 'check'};
	yield {kind: 'partial', value: outcome};
	const {plan, before} = outcome;
	// Ignore the caller's signal: if the interruption left the release pending, the user needs to see that.
	const {signal} = new AbortController();
	const loaded = yield * loadHistoryOrNone(session, before.release, signal);
	if (!loaded.ok) {
		return outcome;
	}

	const after = loaded.value;
	const {revision, strangers: later} = judge.afterwards(plan, before, after);
	const known = new Set(later.map(stranger => stranger.revision));
	const checked: HelmOutcome<P> = {
		...outcome,
		after,
		revision,
		strangers: [...outcome.strangers.filter(stranger => !known.has(stranger.revision)), ...later],
	};
	return look === null ? checked : yield * look(session, checked, waiting);
}
