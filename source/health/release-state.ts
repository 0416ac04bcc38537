/** Decides the state of a release from its records, the health of its workloads and, if it was triaged, that result. */
import {getReleaseUrgency, type Urgency} from '../release/history/summaries.ts';
import type {LockClock} from '../release/history/timeout.ts';
import type {ReleaseSummary} from '../release/history/types.ts';
import {isUnhealthy} from './releases/evaluate.ts';
import type {RowWithHealth} from './releases/rows.ts';
import {failing, unknown, type Verdict} from './verdict.ts';

/**
 * Worst first. `triage/state.ts` decides among them.
 * - `down`: nothing serves, or nearly every request fails.
 * - `degraded`: some pods or requests fail.
 * - `blocked`: a deploy has failed, is locked or will fail.
 * - `at-risk`: it serves and deploys, but needs attention.
 * - `unknown`: nothing shows that it fails or that it works.
 * - `working`: it was seen to work.
 */
export const stateNames = ['down', 'degraded', 'blocked', 'at-risk', 'unknown', 'working'] as const;

export type StateName = (typeof stateNames)[number];

export type ReleaseState = {
	readonly name: StateName;
	/** A label of at most 16 characters, such as `crash loop`. Empty if there is nothing to add. */
	readonly problem: string;
};

export const compareStates = (a: StateName, b: StateName): number => stateNames.indexOf(a) - stateNames.indexOf(b);

export const needsAttention = (name: StateName): boolean => name !== 'unknown' && name !== 'working';

export const formatStateName = (name: StateName): string => (name === 'at-risk' ? 'at risk' : name);

/** The icon and color of each state, under the names that the UI gives them. */
export const stateStyles = {
	down: {glyph: 'broken', tone: 'bad'},
	degraded: {glyph: 'broken', tone: 'bad'},
	blocked: {glyph: 'attention', tone: 'attention'},
	'at-risk': {glyph: 'attention', tone: 'attention'},
	unknown: {glyph: null, tone: 'quiet'},
	working: {glyph: 'fine', tone: 'fine'},
} as const satisfies Record<StateName, unknown>;

/** `needs` needs attention, `findings` works but has a warning, and `running` has an operation in progress. */
export type TriagedState = 'needs' | 'findings' | 'running' | 'fine' | 'unchecked' | 'gone';

/** `ready` has ready pods but was not triaged, and `empty` has no workloads. */
export type ListedState = TriagedState | 'ready' | 'empty' | 'helm2';

const statesByUrgency: Readonly<Record<Exclude<Urgency, 'fine'>, ListedState>> = {
	broken: 'needs',
	running: 'running',
	gone: 'gone',
};

export const isHelm2 = ({errors}: ReleaseSummary): boolean => errors.some(({code}) => code === 'helm2');

function decideUntriagedState(row: RowWithHealth, clock: LockClock): ListedState {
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
export function decideReleaseState(row: RowWithHealth, clock: LockClock, triaged?: TriagedState): ListedState {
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
