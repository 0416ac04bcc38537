import type {JsonValue} from '../../../record/types.ts';
import {getFieldOrNull, getStringOr} from './around.ts';
import {usesLatestTag} from './image-tag.ts';
import type {DefaultingContext, FieldDefaults} from './types.ts';

const defaultFileMode = 0o644;

/** A volume without a source defaults to `emptyDir`. */
const getDefaultEmptyDir = ({stored, live}: DefaultingContext): JsonValue | undefined => {
	const listSources = (volume: DefaultingContext['stored']): readonly string[] => Object.keys(volume).filter(key => getFieldOrNull(volume, key) !== null && key !== 'name');
	return listSources(stored).length === 0 && listSources(live).every(key => key === 'emptyDir') ? {} : undefined;
};

const rbdDefaults: FieldDefaults = {
	'RBDVolumeSource.pool': 'rbd',
	'RBDVolumeSource.user': 'admin',
	'RBDVolumeSource.keyring': '/etc/ceph/keyring',
	'RBDPersistentVolumeSource.pool': 'rbd',
	'RBDPersistentVolumeSource.user': 'admin',
	'RBDPersistentVolumeSource.keyring': '/etc/ceph/keyring',
};

/** From `defaults.go` and the `+default` markers in `pkg/apis/core/v1` and `storage/v1` of Kubernetes 1.37.2. */
export const volumeDefaults: FieldDefaults = {
	...rbdDefaults,
	'Volume.emptyDir': getDefaultEmptyDir,
	'ConfigMapVolumeSource.defaultMode': defaultFileMode,
	'SecretVolumeSource.defaultMode': defaultFileMode,
	'DownwardAPIVolumeSource.defaultMode': defaultFileMode,
	'ProjectedVolumeSource.defaultMode': defaultFileMode,
	'ServiceAccountTokenProjection.expirationSeconds': 3600,
	'HostPathVolumeSource.type': '',
	'ISCSIVolumeSource.iscsiInterface': 'default',
	'ISCSIPersistentVolumeSource.iscsiInterface': 'default',
	'AzureDiskVolumeSource.cachingMode': 'ReadWrite',
	'AzureDiskVolumeSource.fsType': 'ext4',
	'AzureDiskVolumeSource.readOnly': false,
	'AzureDiskVolumeSource.kind': 'Shared',
	'ScaleIOVolumeSource.storageMode': 'ThinProvisioned',
	'ScaleIOVolumeSource.fsType': 'xfs',
	'ScaleIOPersistentVolumeSource.storageMode': 'ThinProvisioned',
	'ScaleIOPersistentVolumeSource.fsType': 'xfs',
	'ImageVolumeSource.pullPolicy': ({stored}) => usesLatestTag(getStringOr(stored, 'reference', '')) ? 'Always' : 'IfNotPresent',
	'PersistentVolumeClaimSpec.volumeMode': 'Filesystem',
	'PersistentVolumeClaimSpec.dataSourceRef': ({stored}) => getFieldOrNull(stored, 'dataSource') ?? undefined,
	'PersistentVolumeClaimSpec.dataSource': ({stored}) => getFieldOrNull(stored, 'dataSourceRef') ?? undefined,
	'PersistentVolumeSpec.persistentVolumeReclaimPolicy': 'Retain',
	'PersistentVolumeSpec.volumeMode': 'Filesystem',
	'StorageClass.reclaimPolicy': 'Delete',
	'StorageClass.volumeBindingMode': 'Immediate',
	'CSIDriverSpec.attachRequired': true,
	'CSIDriverSpec.fsGroupPolicy': 'ReadWriteOnceWithFSType',
	'CSIDriverSpec.podInfoOnMount': false,
	'CSIDriverSpec.preventPodSchedulingIfMissing': false,
	'CSIDriverSpec.requiresRepublish': false,
	'CSIDriverSpec.seLinuxMount': false,
	'CSIDriverSpec.storageCapacity': false,
	'CSIDriverSpec.volumeLifecycleModes': ['Persistent'],
};
