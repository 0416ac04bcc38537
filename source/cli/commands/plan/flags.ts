import {defineValueFlag, defineBooleanFlag, type Flag} from '../../../core/command/flags.ts';

/** Flags shared by every command that changes the cluster. */
export const planFlags: readonly Flag[] = [
	defineBooleanFlag('dry-run', 'Only print the plan; exits 3 if it is blocked, otherwise 0'),
	defineValueFlag('confirm NAME', 'text', 'Confirm with the release name instead of a prompt; requires --digest'),
	defineValueFlag('digest DIGEST', 'text', 'Digest of the plan you reviewed (at least 16 characters)'),
	defineValueFlag('confirm-context NAME', 'text', 'Confirm the kube context; required if it looks like production'),
	defineValueFlag('acknowledge CODE', 'list', 'Override one blocker (repeatable)'),
];
