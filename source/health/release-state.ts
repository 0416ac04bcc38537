/** The states that every screen and command uses for a release. */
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

/** Ready pods do not show that a release works, so the list's own checks can only find that it fails. */
export function getRowVerdict({health, gitOpsProblem}: Pick<RowWithHealth, 'health' | 'gitOpsProblem'>): Verdict {
	const problem = isUnhealthy(health) ? health.problem : gitOpsProblem;
	return typeof problem === 'string'
		? failing(problem)
		: unknown(health.problem ?? (health.status === 'ready' ? 'pods ready; not triaged' : 'not triaged'));
}
