/** Decides the state of a release from its records, the health of its workloads and, if it was triaged, that result. */
import {getReleaseUrgency, type Urgency} from '../release/history/summaries.ts';
import type {LockClock} from '../release/history/timeout.ts';
import type {ReleaseSummary} from '../release/history/types.ts';
import {isUnhealthy} from './releases/evaluate.ts';
import type {RowWithHealth} from './releases/rows.ts';
import {failing, unknown, type Verdict} from './verdict.ts';

/** `needs` needs attention, `findings` works but has a warning, and `running` has an operation in progress. */
export type TriagedState = 'needs' | 'findings' | 'running' | 'fine' | 'unchecked' | 'gone';

/** `ready` has ready pods but was not triaged, and `empty` has no workloads. */
export type ReleaseState = TriagedState | 'ready' | 'empty' | 'helm2';

const statesByUrgency: Readonly<Record<Exclude<Urgency, 'fine'>, ReleaseState>> = {
	broken: 'needs',
	running: 'running',
	gone: 'gone',
};

export const isHelm2 = ({errors}: ReleaseSummary): boolean => errors.some(({code}) => code === 'helm2');

function decideUntriagedState(row: RowWithHealth, clock: LockClock): ReleaseState {
	const {health} = row;
	if (isUnhealthy(health)) {
		return 'needs';
	}

	if (isHelm2(row)) {
		return 'helm2';
	}

	const urgency = getReleaseUrgency(row, clock);
	if (urgency !== 'fine') {
		return statesByUrgency[urgency];
	}

	if (health.status === 'progressing') {
		return 'running';
	}

	// Ready pods do not rule out a deleted workload or a corrupt record.
	if (health.status === 'unknown' || !health.isVerified) {
		return 'unchecked';
	}

	return health.status === 'ready' ? 'ready' : 'empty';
}

/** Only triage makes a release `fine`. It can add a problem, but never hides one that the records or pods show. */
export function decideReleaseState(row: RowWithHealth, clock: LockClock, triaged?: TriagedState): ReleaseState {
	const listed = decideUntriagedState(row, clock);
	if (triaged === undefined || listed === 'helm2' || listed === 'gone' || listed === 'needs') {
		return listed;
	}

	if (triaged === 'needs' || triaged === 'findings' || (triaged === 'fine' && listed !== 'running')) {
		return triaged;
	}

	return listed === 'ready' ? 'unchecked' : listed;
}

/** The state of a release that has no row. As in the list, a running operation does not hide a failure. */
export const decideOpenReleaseState = ({status}: Verdict, triaged: TriagedState): TriagedState =>
	status === 'failing' ? 'needs' : triaged;

/** Ready pods do not show that a release works, so the list's own checks can only find that it fails. */
export function getRowVerdict({health, fluxProblem}: Pick<RowWithHealth, 'health' | 'fluxProblem'>): Verdict {
	const problem = isUnhealthy(health) ? health.problem : fluxProblem;
	return typeof problem === 'string'
		? failing(problem)
		: unknown(health.problem ?? (health.status === 'ready' ? 'pods ready; not triaged' : 'not triaged'));
}
