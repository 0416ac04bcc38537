import type {JsonValue} from '../../../record/types.ts';
import {getFieldOrNull, hasFieldValue, toMappingOrEmpty, getStringOr} from './around.ts';
import type {DefaultingContext, FieldDefaults} from './types.ts';

const rollingUpdateType = 'RollingUpdate';

const defaultForRollingUpdate = (value: JsonValue) => ({stored}: DefaultingContext): JsonValue | undefined => getStringOr(stored, 'type', rollingUpdateType) === rollingUpdateType ? value : undefined;

const getDefaultCompletions = ({stored}: DefaultingContext): JsonValue | undefined => hasFieldValue(stored, 'parallelism') ? undefined : 1;

/** From `defaults.go` in `pkg/apis/apps/v1`, `batch/v1` and `core/v1`. Verified on Kubernetes 1.37.2. */
export const workloadDefaults: FieldDefaults = {
	'DeploymentSpec.replicas': 1,
	'DeploymentSpec.progressDeadlineSeconds': 600,
	'DeploymentSpec.revisionHistoryLimit': 10,
	'DeploymentStrategy.type': rollingUpdateType,
	'DeploymentStrategy.rollingUpdate': defaultForRollingUpdate({maxSurge: '25%', maxUnavailable: '25%'}),
	'RollingUpdateDeployment.maxSurge': '25%',
	'RollingUpdateDeployment.maxUnavailable': '25%',
	'StatefulSetSpec.replicas': 1,
	'StatefulSetSpec.revisionHistoryLimit': 10,
	'StatefulSetSpec.podManagementPolicy': 'OrderedReady',
	'StatefulSetSpec.persistentVolumeClaimRetentionPolicy': {whenDeleted: 'Retain', whenScaled: 'Retain'},
	'StatefulSetPersistentVolumeClaimRetentionPolicy.whenDeleted': 'Retain',
	'StatefulSetPersistentVolumeClaimRetentionPolicy.whenScaled': 'Retain',
	'StatefulSetUpdateStrategy.type': rollingUpdateType,
	'StatefulSetUpdateStrategy.rollingUpdate': defaultForRollingUpdate({maxUnavailable: 1, partition: 0}),
	'RollingUpdateStatefulSetStrategy.maxUnavailable': 1,
	'RollingUpdateStatefulSetStrategy.partition': 0,
	'DaemonSetSpec.revisionHistoryLimit': 10,
	'DaemonSetUpdateStrategy.type': rollingUpdateType,
	'DaemonSetUpdateStrategy.rollingUpdate': defaultForRollingUpdate({maxSurge: 0, maxUnavailable: 1}),
	'RollingUpdateDaemonSet.maxSurge': 0,
	'RollingUpdateDaemonSet.maxUnavailable': 1,
	'ReplicaSetSpec.replicas': 1,
	'ReplicationControllerSpec.replicas': 1,
	'ReplicationControllerSpec.selector': ({stored}) => getFieldOrNull(toMappingOrEmpty(getFieldOrNull(toMappingOrEmpty(getFieldOrNull(stored, 'template')), 'metadata')), 'labels') ?? undefined,
	'JobSpec.completions': getDefaultCompletions,
	'JobSpec.parallelism': 1,
	'JobSpec.backoffLimit': ({stored}) => hasFieldValue(stored, 'backoffLimitPerIndex') ? 2_147_483_647 : 6,
	'JobSpec.completionMode': 'NonIndexed',
	'JobSpec.manualSelector': false,
	'JobSpec.podReplacementPolicy': ({stored}) => hasFieldValue(stored, 'podFailurePolicy') ? 'Failed' : 'TerminatingOrFailed',
	'JobSpec.suspend': false,
	'PodFailurePolicyOnPodConditionsPattern.status': 'True',
	'CronJobSpec.concurrencyPolicy': 'Allow',
	'CronJobSpec.failedJobsHistoryLimit': 1,
	'CronJobSpec.successfulJobsHistoryLimit': 3,
	'CronJobSpec.suspend': false,
};
