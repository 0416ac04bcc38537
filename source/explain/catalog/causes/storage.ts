import type {CauseEntries} from '../types.ts';

export const storageCauses: CauseEntries = {
	'storage-class-missing': {
		label: 'no StorageClass',
		title: 'A Pending claim names a class that does not exist',
		fix: 'Delete the unbound claim and its StatefulSet, then upgrade',
	},
	'storage-class-unset': {
		label: 'no StorageClass',
		title: 'A Pending claim has no class',
		fix: 'Patch the class, or provide a default',
	},
	'provisioning-failed': {
		label: 'not provisioned',
		title: 'The provisioner reports an error or does nothing',
		fix: 'Repair the CSI driver',
	},
	'volume-unavailable': {
		label: 'no volume',
		title: 'A static volume is missing, reserved or does not fit',
		fix: 'Create it, or patch a stale claimRef',
	},
	'claim-not-mounted': {
		label: 'unused PVC',
		title: '--wait timed out on a WaitForFirstConsumer claim without a pod',
		fix: 'Mount or remove it',
	},
	'claim-unmounted': {
		label: 'PVC unmounted',
		title: 'An upgrade removed the mount of a claim that still exists',
		fix: 'Roll back, or mount it again',
	},
	'claim-shared': {
		label: 'shared PVC',
		title: 'Two pods mount one claim, and the application locks its data',
		fix: 'Run one replica, or use separate claims',
	},
	'claim-older-than-release': {
		label: 'old PVC',
		title: 'A claim has the password or data format of an earlier installation',
		fix: 'Use the earlier credentials or version',
	},
	'volume-data-unusable': {
		label: 'unusable volume',
		title: 'A volume is full, or its files are damaged, locked or have the wrong mode',
		fix: 'Repair the volume; a rollback does not',
	},
	'volume-lost': {label: 'volume lost', title: 'The volume of a bound claim was deleted', fix: 'Recreate the volume'},
	'claim-terminating': {
		label: 'PVC terminating',
		title: 'A mounted claim is being deleted',
		fix: 'Patch the volume to Retain',
	},
	'volume-resize-failed': {label: 'resize failed', title: 'An expansion failed', fix: 'Resolve the quoted error'},
};
