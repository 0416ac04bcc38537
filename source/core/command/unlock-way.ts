/** Unlock strategies that only change release records. `aside` backs up and deletes the pending record. */
export type UnlockStrategy = 'failed' | 'deployed' | 'aside';
