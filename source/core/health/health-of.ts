import {getApiGroup} from '../manifest/address.ts';
import {isApiObject, getStringField, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import {evaluateConditions, evaluateGenericStatus} from './common.ts';
import {isBuiltInGroup} from './kinds-with-pods.ts';
import {evaluateApiService} from './kinds/api-service.ts';
import {evaluateAutoscaler} from './kinds/autoscaler.ts';
import {evaluatePvc} from './kinds/claim.ts';
import {evaluateCronJob} from './kinds/cron-job.ts';
import {evaluateDaemonSet} from './kinds/daemon-set.ts';
import {evaluateCrd} from './kinds/definition.ts';
import {evaluateDeployment} from './kinds/deployment.ts';
import {evaluateDisruptionBudget} from './kinds/disruption-budget.ts';
import {evaluateIngress} from './kinds/ingress.ts';
import {evaluateJob} from './kinds/job.ts';
import type {KindEvaluator, HealthContext} from './kinds/judge.ts';
import {evaluateNamespace} from './kinds/namespace.ts';
import {evaluateStandalonePod} from './kinds/pod.ts';
import {evaluateReplicaSet} from './kinds/replica-set.ts';
import {evaluateService} from './kinds/service.ts';
import {evaluateStatefulSet} from './kinds/stateful-set.ts';
import {evaluatePersistentVolume} from './kinds/volume.ts';
import type {HealthResult} from './types.ts';
import {reportReady, reportUnknown} from './words.ts';

/** Kinds that need a status to be evaluated. The API server always returns one, even if it is empty. */
const statusRequiredEvaluators: ReadonlyMap<string, KindEvaluator> = new Map([
	['apps/Deployment', evaluateDeployment],
	['extensions/Deployment', evaluateDeployment],
	['apps/ReplicaSet', evaluateReplicaSet],
	['extensions/ReplicaSet', evaluateReplicaSet],
	['/ReplicationController', evaluateReplicaSet],
	['apps/StatefulSet', evaluateStatefulSet],
	['apps/DaemonSet', evaluateDaemonSet],
	['extensions/DaemonSet', evaluateDaemonSet],
	['batch/Job', evaluateJob],
	['/Pod', evaluateStandalonePod],
	['/PersistentVolumeClaim', evaluatePvc],
	['apiextensions.k8s.io/CustomResourceDefinition', evaluateCrd],
	['apiregistration.k8s.io/APIService', evaluateApiService],
]);

/** Kinds that are ready unless their status reports otherwise. */
const statusOptionalEvaluators: ReadonlyMap<string, KindEvaluator> = new Map([
	['batch/CronJob', evaluateCronJob],
	['/Service', evaluateService],
	['/PersistentVolume', evaluatePersistentVolume],
	['/Namespace', evaluateNamespace],
	['policy/PodDisruptionBudget', evaluateDisruptionBudget],
	['autoscaling/HorizontalPodAutoscaler', evaluateAutoscaler],
	['networking.k8s.io/Ingress', evaluateIngress],
	['extensions/Ingress', evaluateIngress],
]);

const evaluateByKind = (object: ApiObject, context: HealthContext): HealthResult => {
	const group = getApiGroup(getStringField(object, 'apiVersion') ?? '');
	const key = `${group}/${getStringField(object, 'kind') ?? ''}`;
	const evaluateStatus = statusRequiredEvaluators.get(key);
	if (evaluateStatus !== undefined) {
		return Object.hasOwn(object, 'status') ? evaluateStatus(object, context) : reportUnknown('it has no status, so its health is unknown');
	}

	const evaluate = statusOptionalEvaluators.get(key);
	return evaluate === undefined
		? evaluateConditions(object) ?? reportReady(isBuiltInGroup(group) ? null : 'it exists but does not report its health')
		: evaluate(object, context);
};

const emptyHealthContext: HealthContext = {now: null, warnings: []};

/**
 * Evaluates a live resource from its own status. `combineHealth` adds the state of its pods.
 * Follows kstatus (fluxcd/cli-utils), which Helm 4 uses for --wait: generic rules, kind-specific rules, then the
 * `Ready` condition. Stateless resources are ready once they exist.
 * Deliberate differences: a failed pod is failed, a LoadBalancer Service waits for its address,
 * HorizontalPodAutoscalers, APIServices and PersistentVolumes are evaluated, and a resource whose status was stripped
 * from a dump is unknown.
 * `context` provides the current time and warning events for pods. Without it, all grace periods count as expired.
 */
export const evaluateResourceHealth = (value: JsonValue, context: HealthContext = emptyHealthContext): HealthResult => isApiObject(value)
	? evaluateGenericStatus(value) ?? evaluateByKind(value, context)
	: reportUnknown('there is no resource to evaluate');
