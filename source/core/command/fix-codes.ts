/** The values accepted by `repair --fix CODE`. Scripts rely on them. */
export const fixCodes = [
	'labels', // Reconcile a record's labels and body
	'deployed', // Resolve multiple deployed revisions
	'apis', // Map API versions that the cluster no longer serves in a stored manifest
	'keep', // Add the keep resource policy to the stored manifest
	'aside', // Back up and delete a corrupted or copied record
	'hook-jobs', // Delete leftover hook Jobs
	'finalizer', // Remove a finalizer from a terminating resource
	'prune', // Delete old revisions
] as const;

export type FixCode = typeof fixCodes[number];
