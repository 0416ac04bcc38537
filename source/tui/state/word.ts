import type {Question} from './question.ts';

/**
 * The user's confirmation that the Helm client that wrote a pending revision is dead. It applies only to that revision,
 * because a later one may belong to a running client.
 */
export type LockOverride = {readonly revision: number; readonly reason: string};

export const buildLockOverridePrompt = (release: string, revision: number): Question => ({
	id: 'client-dead',
	title: `Is the Helm client that wrote revision ${revision} of ${release} dead?`,
	lines: [
		'Confirming treats the lock as stale without waiting. A rollback records your reason in the journal.',
		'If the client is still running, it may overwrite your next change.',
	],
	steps: [{prompt: 'How do you know?', expected: null}],
});

export const formatExpiredOverride = ({revision}: LockOverride): string => `The latest revision changed, so your override for revision ${revision} no longer applies.`;
