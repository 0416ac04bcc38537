import {valued, yes, type Flag} from '../../../core/command/flags.ts';

/** Flags shared by every command that changes the cluster. */
export const planFlags: readonly Flag[] = [
	yes('dry-run', 'Only print the plan; exits 3 if it is blocked, otherwise 0'),
	valued('confirm NAME', 'text', 'Confirm with the release name instead of a prompt; requires --digest'),
	valued('digest DIGEST', 'text', 'Digest of the plan you reviewed (at least 16 characters)'),
	valued('confirm-context NAME', 'text', 'Confirm the kube context; required if it looks like production'),
	valued('acknowledge CODE', 'list', 'Override one blocker (repeatable)'),
];
