import type {ObjectDrift} from '../../drift/types.ts';
import {inspectHealth, type HealthTarget} from '../../health/collect.ts';
import {createDependentsFinder, isBuiltInGroup, mayHavePods} from '../../health/owned-pods.ts';
import {getApiGroup} from '../../kubernetes/resource-name.ts';
import type {CachedSession} from '../../session/types.ts';
import {isApiObject} from '../../shared/json.ts';
import {drainSteps} from '../../shared/progress.ts';
import type {LiveHealth, Workload} from '../types.ts';

type WorkloadQuery = {
	readonly resources: readonly ObjectDrift[];
	readonly hooks: readonly HealthTarget[];
	/** Also reads the logs of ready pods. */
	readonly sampleLogs: boolean;
};

/** Joins resources and hooks with their pods, events and logs. The drift check has already cached the lists. */
export async function collectWorkloads(
	session: CachedSession,
	{resources, hooks, sampleLogs}: WorkloadQuery,
	signal: AbortSignal,
): Promise<Pick<LiveHealth, 'workloads' | 'replicaSets' | 'readErrors'>> {
	const targets = [...resources.filter(({state}) => state !== 'unlisted'), ...hooks].filter(
		target => target.live !== null && mayHavePods(target),
	);
	const inspection = await drainSteps(inspectHealth(session, targets, signal, sampleLogs ? 'all' : 'failing'));
	if (!inspection.ok) {
		return {};
	}

	const workloads = [...Map.groupBy(targets, ({namespace}) => namespace)].flatMap(([namespace, group]) => {
		const related = inspection.value.getRelated(namespace);
		const findDependents = createDependentsFinder(related.pods ?? [], related.between);
		return group.flatMap((target): Workload[] => {
			const {apiVersion, kind, name, live, address} = target;
			const health = inspection.value.health.get(address);
			if (health === undefined || !isApiObject(live)) {
				return [];
			}

			const {pods, between: podOwners} = kind === 'Pod' ? {pods: [live], between: []} : findDependents(live);
			if (pods.length === 0 && !isBuiltInGroup(getApiGroup(apiVersion))) {
				return [];
			}

			return [
				{
					kind,
					namespace,
					name,
					isHook: hooks.includes(target),
					live,
					health,
					pods: related.pods === null && kind !== 'Pod' ? null : pods,
					podOwners,
					events: related.warnings,
					logs: inspection.value.logs.get(address) ?? [],
				},
			];
		});
	});
	const replicaSets = [...new Set(targets.map(({namespace}) => namespace))]
		.flatMap(namespace => inspection.value.getRelated(namespace).between)
		.filter(({kind}) => kind === 'ReplicaSet');
	return {workloads, replicaSets, readErrors: workloads.length === 0 ? [] : inspection.value.readErrors};
}
