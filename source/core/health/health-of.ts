import {groupOf} from '../manifest/address.ts';
import {isApiObject, textAt, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import {judgeConditions, judgeFirst} from './common.ts';
import {isOwnGroup} from './kinds-with-pods.ts';
import {judgeApiService} from './kinds/api-service.ts';
import {judgeAutoscaler} from './kinds/autoscaler.ts';
import {judgeClaim} from './kinds/claim.ts';
import {judgeCronJob} from './kinds/cron-job.ts';
import {judgeDaemonSet} from './kinds/daemon-set.ts';
import {judgeDefinition} from './kinds/definition.ts';
import {judgeDeployment} from './kinds/deployment.ts';
import {judgeDisruptionBudget} from './kinds/disruption-budget.ts';
import {judgeIngress} from './kinds/ingress.ts';
import {judgeJob} from './kinds/job.ts';
import type {Judge, JudgeBy} from './kinds/judge.ts';
import {judgeNamespace} from './kinds/namespace.ts';
import {judgeBarePod} from './kinds/pod.ts';
import {judgeReplicaSet} from './kinds/replica-set.ts';
import {judgeService} from './kinds/service.ts';
import {judgeStatefulSet} from './kinds/stateful-set.ts';
import {judgeVolume} from './kinds/volume.ts';
import type {Judgement} from './types.ts';
import {ready, unknown} from './words.ts';

/** Kinds that need a status to be evaluated. The API server always returns one, even if it is empty. */
const withStatus: ReadonlyMap<string, Judge> = new Map([
	['apps/Deployment', judgeDeployment],
	['extensions/Deployment', judgeDeployment],
	['apps/ReplicaSet', judgeReplicaSet],
	['extensions/ReplicaSet', judgeReplicaSet],
	['/ReplicationController', judgeReplicaSet],
	['apps/StatefulSet', judgeStatefulSet],
	['apps/DaemonSet', judgeDaemonSet],
	['extensions/DaemonSet', judgeDaemonSet],
	['batch/Job', judgeJob],
	['/Pod', judgeBarePod],
	['/PersistentVolumeClaim', judgeClaim],
	['apiextensions.k8s.io/CustomResourceDefinition', judgeDefinition],
	['apiregistration.k8s.io/APIService', judgeApiService],
]);

/** Kinds that are ready unless their status reports otherwise. */
const others: ReadonlyMap<string, Judge> = new Map([
	['batch/CronJob', judgeCronJob],
	['/Service', judgeService],
	['/PersistentVolume', judgeVolume],
	['/Namespace', judgeNamespace],
	['policy/PodDisruptionBudget', judgeDisruptionBudget],
	['autoscaling/HorizontalPodAutoscaler', judgeAutoscaler],
	['networking.k8s.io/Ingress', judgeIngress],
	['extensions/Ingress', judgeIngress],
]);

const judgeKind = (object: ApiObject, by: JudgeBy): Judgement => {
	const group = groupOf(textAt(object, 'apiVersion') ?? '');
	const key = `${group}/${textAt(object, 'kind') ?? ''}`;
	const byStatus = withStatus.get(key);
	if (byStatus !== undefined) {
		return Object.hasOwn(object, 'status') ? byStatus(object, by) : unknown('it has no status, so its health is unknown');
	}

	const other = others.get(key);
	return other === undefined
		? judgeConditions(object) ?? ready(isOwnGroup(group) ? null : 'it exists but does not report its health')
		: other(object, by);
};

const alone: JudgeBy = {now: null, warnings: []};

/**
 * Evaluates a live resource from its own status. `combineHealth` adds the state of its pods.
 * Follows kstatus (fluxcd/cli-utils), which Helm 4 uses for --wait: generic rules, kind-specific rules, then the
 * `Ready` condition. Stateless resources are ready once they exist.
 * Deliberate differences: a failed pod is failed, a LoadBalancer Service waits for its address,
 * HorizontalPodAutoscalers, APIServices and PersistentVolumes are evaluated, and a resource whose status was stripped
 * from a dump is unknown.
 * `context` provides the current time and warning events for pods. Without it, all grace periods count as expired.
 */
export const healthOf = (value: JsonValue, by: JudgeBy = alone): Judgement => isApiObject(value)
	? judgeFirst(value) ?? judgeKind(value, by)
	: unknown('there is no resource to evaluate');
