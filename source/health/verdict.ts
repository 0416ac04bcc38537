/** The answer to "does it work?" that the list, history, triage, report, `watch` and the recovery check share. */
import type {Revision} from '../release/history/types.ts';

/** Worst first. `working` needs positive evidence: the absence of a finding is only `unknown`. */
const verdictStatuses = ['failing', 'unknown', 'working'] as const;

export type Verdict = {
	readonly status: (typeof verdictStatuses)[number];
	/** A label without a final period, such as `OOMKilled` or `no replicas`. Empty if there is nothing to add. */
	readonly reason: string;
};

export const working: Verdict = {status: 'working', reason: ''};

export const failing = (reason: string): Verdict => ({status: 'failing', reason});

export const unknown = (reason: string): Verdict => ({status: 'unknown', reason});

/** Of equally bad verdicts, the first wins. */
export function findWorstVerdict(verdicts: readonly Verdict[]): Verdict {
	const {status, reason} =
		verdicts.toSorted((a, b) => verdictStatuses.indexOf(a.status) - verdictStatuses.indexOf(b.status))[0] ??
		working;
	return {status, reason};
}

/**
 * What is known about whether a revision worked, whatever Helm recorded. `current` is the verdict on the release, which
 * applies to its latest revision. Earlier revisions have only what the local journal remembers.
 */
export function getRevisionVerdict({seenFailing}: Revision, current: Verdict | null): Verdict {
	return seenFailing !== undefined && (current?.status ?? 'unknown') === 'unknown'
		? failing(seenFailing)
		: (current ?? unknown(''));
}
