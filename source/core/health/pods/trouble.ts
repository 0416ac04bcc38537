import type {HealthStatus} from '../types.ts';

/**
 * The status of a pod or container and its cause.
 * `sure` marks a permanent failure, such as a missing Secret or an invalid image name. Otherwise a kubelet retry may
 * still succeed.
 */
export type PodDiagnosis = {
	readonly status: HealthStatus;
	readonly isDefinite: boolean;
	readonly reason: string | null;
	readonly container: string | null;
	readonly started: boolean;
	readonly previous: boolean;
};

/** Creates a diagnosis that is not tied to a container. */
export const createPodDiagnosis = (status: HealthStatus, reason: string | null, sure = false): PodDiagnosis => ({status, isDefinite: sure, reason, container: null, started: false, previous: false});

/** Higher is worse. */
export const getPodSeverity = ({status, isDefinite: sure, reason}: Pick<PodDiagnosis, 'status' | 'isDefinite' | 'reason'>): number => {
	const rank: Readonly<Record<HealthStatus, number>> = {failed: 4, unknown: 3, progressing: 2, ready: 0};
	return rank[status] + (sure ? 1 : 0) + (status === 'ready' && reason !== null ? 1 : 0);
};

export const findWorstDiagnosis = (diagnoses: readonly PodDiagnosis[]): PodDiagnosis | null => diagnoses.toSorted((a, b) => getPodSeverity(b) - getPodSeverity(a))[0] ?? null;
