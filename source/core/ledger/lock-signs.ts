/** Evidence, other than a lock's age, of whether its Helm client is still running. */
export type LockSignals = {
	/** A change observed between two samples. `byHelm` means that a Helm client made it. */
	readonly moved: {readonly label: string; readonly byHelm: boolean} | null;
	/** Describes a pod or local Helm process that is still working on this release. */
	readonly alive: string | null;
	/** Describes the terminated pod that created the release record. */
	readonly ended: string | null;
	/**
	 * Helm's latest write since the record was created. The client may wait a full timeout after it. `at` is in epoch
	 * milliseconds.
	 */
	readonly lastWrite: {readonly what: string; readonly at: number} | null;
};

export const emptyLockSignals: LockSignals = {
	moved: null, alive: null, ended: null, lastWrite: null,
};
