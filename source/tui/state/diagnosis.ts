import type {ChangePhrase} from '../../diff/revision-changes.ts';
import type {ReleaseState} from '../../health/release-state.ts';
import type {TriagedRelease} from '../../triage/pipeline.ts';

export type ChangesByRevision = ReadonlyMap<number | null, readonly ChangePhrase[]>;

/** What the list keeps for every release. `requests` is the number of API requests that it took. */
export type Diagnosis = {
	readonly state: ReleaseState;
	readonly requests: number;
	/** The state changes with time alone: pods are too young to count as working, or a lock is not stale yet. */
	readonly isProvisional: boolean;
};

/** Only the selected release comes complete, because that includes its decoded records. */
export type ListedDiagnosis = {readonly diagnosis: Diagnosis; readonly release: TriagedRelease | null};

export const summarizeRelease = ({triage}: TriagedRelease, requests = 0): Diagnosis => ({
	state: triage.state,
	requests,
	isProvisional: triage.verdict === 'held' || triage.workloads.some(({isYoung}) => isYoung === true),
});
