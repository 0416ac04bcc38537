import {Buffer} from 'node:buffer';
import {createHash} from 'node:crypto';
import type {ClusterIdentity} from '../helm/cluster-identity.ts';
import type {Plan, PlannedPatch} from './types.ts';
import {formatRecordAddress} from './writes/record-address.ts';

/** This is not a valid Kubernetes name, so it cannot collide with a release record's file. */
export const backupPlanFileName = '_plan.json';

/** The `format` in a new backup's plan file. It covers the whole folder. Backups without one are read the same way. */
export const backupFormat = 'helm-triage/backup/v1';

/** The backup subfolder for live resources, stored exactly as the API returned them. */
export const backupResourceFolder = 'objects/';

/**
 * `%` is a safe separator because resource names cannot contain it. Overlong names are truncated and given a hash
 * suffix.
 */
export const getResourceBackupPath = (address: string): string => {
	const name = address.replaceAll('/', '%');
	return `${backupResourceFolder}${Buffer.byteLength(name) <= 200 ? name : `${name.slice(0, 150)}%${createHash('sha256').update(name).digest('hex').slice(0, 16)}`}.json`;
};

/** The part of a plan that is stored with its backup so that it can be undone. */
export type SavedPlan = {
	readonly action: string;
	readonly digest: string;
	readonly release: {readonly namespace: string; readonly name: string; readonly driver: string};
	readonly cluster: Pick<ClusterIdentity, 'context' | 'server' | 'uid'>;
	/** Our own writes in order, plus the records that an uninstall deletes. Empty if only Helm made changes. */
	readonly writes: readonly PlannedPatch[];
};

/**
 * Lists the records that Helm's uninstall deletes, oldest first, as our own deletions so that undo can recreate them.
 */
const listUninstallRecordDeletions = ({action, release, cluster, prunes}: Plan): readonly PlannedPatch[] => action === 'uninstall'
	? prunes.toReversed().map(({name}) => ({
		subject: 'record',
		object: formatRecordAddress({kind: release.driver === 'configmap' ? 'ConfigMap' : 'Secret', namespace: release.namespace ?? cluster.namespace, name}),
		operation: 'delete',
		changes: [],
	}))
	: [];

export const serializeBackupPlan = (plan: Plan): string => {
	const {action, digest, release, cluster, steps} = plan;
	const saved: SavedPlan = {
		action,
		digest,
		release: {namespace: release.namespace ?? cluster.namespace, name: release.name, driver: release.driver},
		cluster: {context: cluster.context, server: cluster.server, uid: cluster.uid},
		writes: [...listUninstallRecordDeletions(plan), ...steps.flatMap(({patch}) => patch === null ? [] : [patch])],
	};
	return `${JSON.stringify({format: backupFormat, ...saved}, null, '\t')}\n`;
};
