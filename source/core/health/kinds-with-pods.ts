import {getApiGroup, type ObjectName} from '../manifest/address.ts';

type TypeMeta = Pick<ObjectName, 'apiVersion' | 'kind'>;

const builtInGroups = new Set(['', 'apps', 'autoscaling', 'batch', 'extensions', 'policy']);

export const isBuiltInGroup = (group: string): boolean => builtInGroups.has(group) || group.endsWith('.k8s.io');

const workloadKinds = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'Job', 'CronJob', 'Pod']);

/** True for workloads, and for custom resources because their operators may create pods. */
export const mayHavePods = ({apiVersion, kind}: TypeMeta): boolean => isBuiltInGroup(getApiGroup(apiVersion)) ? workloadKinds.has(kind) : true;

/** Whether the kind owns its pods through ReplicaSets. */
export const hasReplicaSets = ({kind}: TypeMeta): boolean => kind === 'Deployment';

/** Whether the kind owns its pods through Jobs. */
export const hasJobs = ({kind}: TypeMeta): boolean => kind === 'CronJob';

export const isPvcKind = ({apiVersion, kind}: TypeMeta): boolean => getApiGroup(apiVersion) === '' && kind === 'PersistentVolumeClaim';
