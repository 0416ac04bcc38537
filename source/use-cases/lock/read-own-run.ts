import {lastRevision} from '../../core/ledger/believed.ts';
import type {History} from '../../core/ledger/types.ts';
import {ownRunOf, type OwnRun} from '../../core/lock/own-run.ts';
import {isRollbackTo} from '../../core/plan/strangers.ts';
import {known, type Known} from '../../core/problem/known.ts';
import {actsOf, type Act} from '../../core/report/acts.ts';
import {isMutation} from '../../core/report/report.ts';
import type {Session} from '../../ports/session.ts';
import {readOwnEntries} from '../read-own-entries.ts';

const maxOutcomeAgeMs = 24 * 60 * 60 * 1000;

/** Whether the release has not been deployed again since the action. */
const isLatestChange = ({action, about, result}: Act, history: History): boolean => {
	const last = lastRevision(history);
	if (last === null || (action === 'uninstall' && result === 'succeeded')) {
		return last === null || last.status === 'uninstalled';
	}

	const {from, to} = /^from (?<from>\d+)(?: to (?<to>\d+))?/v.exec(about ?? '')?.groups ?? {};
	return last.revision === Number(from) || (last.revision === Number(from) + 1 && isRollbackTo(Number(to), last));
};

/** Looks in this machine's journal for a Helm run on the release that is still going, or that recently ended unattended. */
export const readOwnRun = async (session: Session, history: History): Promise<Known<OwnRun | null>> => {
	// Dry runs collect these facts too, and must not write to the journal.
	const entries = await readOwnEntries({...session, readOnly: true}, history.release);
	if (!entries.ok) {
		return {known: false, why: 'failed'};
	}

	const now = session.clock.now();
	const act = actsOf(entries.value).findLast(candidate => isMutation(candidate));
	const recovered = act?.steps.find(({result}) => result === 'recovered');
	if (act === undefined || act.result === null || recovered === undefined) {
		return known(act === undefined ? null : ownRunOf(entries.value, await session.helm?.running() ?? [], now));
	}

	const {began, person, action, result, why} = act;
	return known(now - Date.parse(recovered.time) < maxOutcomeAgeMs && isLatestChange(act, history)
		? {started: Date.parse(began), seen: now, person, action, helm: null, outcome: {result, message: why ?? '', logFile: recovered.reason}}
		: null);
};
