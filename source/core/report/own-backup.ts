import type {SavedPlan} from '../plan/saved-plan.ts';
import type {AuditEntry} from './acts.ts';

/** A backup that helm-triage made on this machine before an action. */
export type LocalBackup = {
	/** The ID to pass to `undo`. */
	readonly id: string;
	/** The action's plan, or null if the plan file is unreadable. */
	readonly plan: SavedPlan | null;
	/** The number of release records in the backup. */
	readonly records: number;
	/** The action that made the backup, or null if it is not in the journal. */
	readonly act: AuditEntry | null;
};

/** If the plan is unreadable, falls back to the backup ID, which ends with the release's namespace and name. */
export const isBackupOfRelease = ({id, plan}: Pick<LocalBackup, 'id' | 'plan'>, {namespace, name}: {readonly namespace: string; readonly name: string}): boolean => plan === null
	? id.endsWith(`-${namespace}-${name}`)
	: plan.release.name === name && plan.release.namespace === namespace;
