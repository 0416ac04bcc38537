/** Identifies helm-triage's writes in `managedFields` and in the release history. */
export const ourManager = 'helm-triage';
