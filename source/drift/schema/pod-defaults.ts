import {getOwnField, type JsonValue} from '../../shared/json.ts';
import {findOwningManagers} from '../normalizer.ts';
import {
	getEnclosingPodSpec,
	getStringOr,
	hasFieldValue,
	type DefaultingContext,
	type FieldDefaults,
} from './default-context.ts';

/**
 * Whether an image uses the `latest` tag, explicitly or by default. A digest-only reference has no tag.
 *
 * As in Kubernetes' `parsers.ParseImageName`, the tag follows the last colon that has no slash after it.
 */
export const usesLatestTag = (image: string): boolean => {
	const [name = '', digest] = image.split('@');
	const tag = /:([^/:]+)$/u.exec(name)?.[1];
	return tag === undefined ? digest === undefined : tag === 'latest';
};

/**
 * The default depends on the stored image tag but is not recomputed when the image changes. A live policy that only
 * Helm or the API server wrote is therefore accepted as the default for an earlier image.
 */
const getDefaultPullPolicy = (defaultContext: DefaultingContext): JsonValue => {
	const policyForImage = usesLatestTag(getStringOr(defaultContext.stored, 'image', '')) ? 'Always' : 'IfNotPresent';
	const live = getOwnField(defaultContext.live, 'imagePullPolicy');
	const {managers, releaseManager} = defaultContext.context;
	const hasNoOtherOwner =
		managers.length > 0 &&
		findOwningManagers(defaultContext.context, defaultContext.path).every(
			({manager}) => manager === releaseManager,
		);
	return hasNoOtherOwner && (live === 'Always' || live === 'IfNotPresent') ? live : policyForImage;
};

const defaultForPodsOnly =
	(value: JsonValue) =>
	({context}: DefaultingContext): JsonValue | undefined =>
		context.group === '' && context.kind === 'Pod' ? value : undefined;

const containerDefaults: FieldDefaults = {
	imagePullPolicy: getDefaultPullPolicy,
	terminationMessagePath: '/dev/termination-log',
	terminationMessagePolicy: 'File',
	// Kubernetes 1.27 to 1.32 default to resizing without a restart.
	resizePolicy: defaultForPodsOnly([
		{resourceName: 'cpu', restartPolicy: 'NotRequired'},
		{resourceName: 'memory', restartPolicy: 'NotRequired'},
	]),
};

export const prefixWithGoType = (type: string, fields: FieldDefaults): FieldDefaults =>
	Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${type}.${name}`, value]));

/**
 * Defaults for Pods and Pod templates, from `SetDefaults_PodSpec`, `SetDefaults_Container` and related functions in
 * `pkg/apis/core/v1/defaults.go`. Verified on Kubernetes 1.37.2.
 */
export const podDefaults: FieldDefaults = {
	...prefixWithGoType('Container', containerDefaults),
	...prefixWithGoType('EphemeralContainer', containerDefaults),
	'PodSpec.dnsPolicy': 'ClusterFirst',
	'PodSpec.restartPolicy': 'Always',
	'PodSpec.schedulerName': 'default-scheduler',
	'PodSpec.securityContext': {},
	'PodSpec.terminationGracePeriodSeconds': 30,
	'PodSpec.serviceAccount': ({stored}) => stored['serviceAccountName'],
	'PodSpec.serviceAccountName': ({stored}) => stored['serviceAccount'],
	'PodSpec.enableServiceLinks': defaultForPodsOnly(true),
	'ContainerPort.protocol': 'TCP',
	'ContainerPort.hostPort': defaultContext =>
		getOwnField(getEnclosingPodSpec(defaultContext), 'hostNetwork') === true
			? getOwnField(defaultContext.stored, 'containerPort')
			: undefined,
	'Probe.failureThreshold': 3,
	'Probe.periodSeconds': 10,
	'Probe.successThreshold': 1,
	'Probe.timeoutSeconds': 1,
	'HTTPGetAction.path': '/',
	'HTTPGetAction.scheme': 'HTTP',
	'HTTPGetAction.protocol': 'HTTP1',
	'GRPCAction.service': '',
	'ObjectFieldSelector.apiVersion': 'v1',
	'ResourceFieldSelector.divisor': '0',
	'FileKeySelector.optional': false,
	// Requests default to the limits in Pods, but not in Pod templates.
	'ResourceRequirements.requests': ({stored, context}) =>
		context.group === '' && context.kind === 'Pod' && hasFieldValue(stored, 'limits')
			? getOwnField(stored, 'limits')
			: undefined,
};

const defaultFileMode = 0o644;

/** A volume without a source defaults to `emptyDir`. */
const getDefaultEmptyDir = ({stored, live}: DefaultingContext): JsonValue | undefined => {
	const listSources = (volume: DefaultingContext['stored']): readonly string[] =>
		Object.keys(volume).filter(key => getOwnField(volume, key) !== null && key !== 'name');
	return listSources(stored).length === 0 && listSources(live).every(key => key === 'emptyDir') ? {} : undefined;
};

const rbdDefaults: FieldDefaults = {pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring'};

/** From `defaults.go` and the `+default` markers in `pkg/apis/core/v1` and `storage/v1` of Kubernetes 1.37.2. */
export const volumeDefaults: FieldDefaults = {
	...prefixWithGoType('RBDVolumeSource', rbdDefaults),
	...prefixWithGoType('RBDPersistentVolumeSource', rbdDefaults),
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
	'ImageVolumeSource.pullPolicy': ({stored}) =>
		usesLatestTag(getStringOr(stored, 'reference', '')) ? 'Always' : 'IfNotPresent',
	'PersistentVolumeClaimSpec.volumeMode': 'Filesystem',
	'PersistentVolumeClaimSpec.dataSourceRef': ({stored}) => getOwnField(stored, 'dataSource') ?? undefined,
	'PersistentVolumeClaimSpec.dataSource': ({stored}) => getOwnField(stored, 'dataSourceRef') ?? undefined,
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
