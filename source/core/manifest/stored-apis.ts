/** A kind that stored manifests use but the API server no longer serves. */
export type RemovedApi = {
	readonly apiVersion: string;
	readonly kind: string;
	/** The revisions that use it, newest first. */
	readonly revisions: readonly number[];
	/** Addresses of the affected resources in the latest revision, the deployed revision and the rollback target. */
	readonly objects: readonly string[];
	/** The replacement API, or null if none is known. */
	readonly successor: {readonly apiVersion: string; readonly kind: string} | null;
	/** How many of the resources exist under the replacement API, or null if not checked. */
	readonly live: number | null;
};

/** The result of checking the kinds in all readable revisions against API discovery. */
export type StoredApis = {
	readonly gone: readonly RemovedApi[];
	/** Stored apiVersions whose group failed discovery, so it is unknown whether they were removed. */
	readonly unavailableGroups: readonly string[];
};
