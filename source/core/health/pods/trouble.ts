import type {HealthWord} from '../types.ts';

/**
 * The status of a pod or container and its cause.
 * `sure` marks a permanent failure, such as a missing Secret or an invalid image name. Otherwise a kubelet retry may
 * still succeed.
 */
export type Trouble = {
	readonly status: HealthWord;
	readonly sure: boolean;
	readonly reason: string | null;
	readonly container: string | null;
	readonly started: boolean;
	readonly previous: boolean;
};

/** Creates a diagnosis that is not tied to a container. */
export const podTrouble = (status: HealthWord, reason: string | null, sure = false): Trouble => ({status, sure, reason, container: null, started: false, previous: false});

/** Higher is worse. */
export const badness = ({status, sure, reason}: Pick<Trouble, 'status' | 'sure' | 'reason'>): number => {
	const rank: Readonly<Record<HealthWord, number>> = {failed: 4, unknown: 3, progressing: 2, ready: 0};
	return rank[status] + (sure ? 1 : 0) + (status === 'ready' && reason !== null ? 1 : 0);
};

export const worstTrouble = (troubles: readonly Trouble[]): Trouble | null => troubles.toSorted((one, other) => badness(other) - badness(one))[0] ?? null;
