/** Identifies the cluster that a plan targets. It is checked before each step, and any change exits with code 7. */
export type ClusterIdentity = {
	readonly context: string | null;
	readonly server: string | null;
	readonly namespace: string;
	/**
	 * The UID of the `kube-system` namespace. Null if reading it is forbidden; the release records' UIDs then identify
	 * the cluster.
	 */
	readonly uid: string | null;
};
