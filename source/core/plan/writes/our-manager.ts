/** Identifies helm-triage's writes in `managedFields` and in the release history. */
export const triageFieldManager = 'helm-triage';
