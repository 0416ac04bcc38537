import {groupOf, type ObjectName} from '../manifest/address.ts';

type Kind = Pick<ObjectName, 'apiVersion' | 'kind'>;

const ownGroups = new Set(['', 'apps', 'autoscaling', 'batch', 'extensions', 'policy']);

export const isOwnGroup = (group: string): boolean => ownGroups.has(group) || group.endsWith('.k8s.io');

const workloads = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'ReplicationController', 'Job', 'CronJob', 'Pod']);

/** True for workloads, and for custom resources because their operators may create pods. */
export const mayHavePods = ({apiVersion, kind}: Kind): boolean => isOwnGroup(groupOf(apiVersion)) ? workloads.has(kind) : true;

/** Whether the kind owns its pods through ReplicaSets. */
export const hasReplicaSets = ({kind}: Kind): boolean => kind === 'Deployment';

/** Whether the kind owns its pods through Jobs. */
export const hasJobs = ({kind}: Kind): boolean => kind === 'CronJob';

export const isClaim = ({apiVersion, kind}: Kind): boolean => groupOf(apiVersion) === '' && kind === 'PersistentVolumeClaim';
