/** The best changes of one timeline entry, and how to choose between entries. */
import {chainComparisons} from '../../shared/format.ts';
import type {Blame, Cause} from '../causes/types.ts';
import {findSymptomOf, maxLeadMs} from '../evidence/symptoms.ts';
import type {Facts} from '../types.ts';
import type {RankedChange} from './rank.ts';
import {entryWeights, thresholds} from './weights.ts';

/** `time` is null for a deletion, which is newer than the latest revision. */
export type Candidate = {readonly blame: Blame; readonly weight: number; readonly time: number | null};

export const noBlame: Blame = {
	changes: [],
	edits: [],
	baselines: [],
	values: [],
	survivesRollback: null,
	causedByRollback: false,
};

export const getError = ({error, summary}: Cause): NonNullable<Cause['error']> =>
	error ?? {text: summary, pod: null, container: null, isApplication: false};

/** What the error says for a change. A detector that names the failing fields leaves only time to decide. */
export function weighEvidence(cause: Cause, {score, isOnlyOfKind, suspect}: RankedChange): number {
	if (!getError(cause).isApplication && suspect.relation === undefined) {
		return entryWeights.likely;
	}

	if (score < thresholds.likely) {
		return score > 0 ? entryWeights.candidate : entryWeights.routine;
	}

	if (isOnlyOfKind) {
		return entryWeights.onlyOfKind;
	}

	return score >= thresholds.specific ? entryWeights.specific : entryWeights.likely;
}

/** The API server's times have whole seconds, and a node's clock may differ. */
const clockToleranceMs = 2000;

/** How long before the failure something happened, or 0 if at about the same time. Null if it is not close to it. */
export function findLead(facts: Facts, {resource}: Cause, time: number | null): number | null {
	const onset = findSymptomOf(facts, resource)?.onset ?? null;
	if (onset === null || onset.kind === 'earlier-error' || time === null) {
		return null;
	}

	const lead = onset.time - time;
	return time <= (onset.latest ?? onset.time) + clockToleranceMs && lead <= maxLeadMs ? Math.max(lead, 0) : null;
}

export function chooseCandidate(facts: Facts, cause: Cause, candidates: readonly Candidate[]): Blame {
	const getWeight = ({weight, time}: Candidate): number => {
		const isClose = time === null || findLead(facts, cause, time) !== null;
		return weight + Number(isClose && getError(cause).isApplication) * entryWeights.close;
	};

	const getTime = ({time}: Candidate): number => time ?? Number.MAX_SAFE_INTEGER;
	const compare = (a: Candidate, b: Candidate): number =>
		chainComparisons(getWeight(b) - getWeight(a), getTime(b) - getTime(a));
	const ranked = candidates.toSorted(compare);
	return (ranked.find(({blame}) => blame.isRoutine !== true) ?? ranked[0])?.blame ?? noBlame;
}
