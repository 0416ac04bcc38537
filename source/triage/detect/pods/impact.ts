import {selects} from '../../../graph/graph.ts';
import {isBatchKind} from '../../../health/owned-pods.ts';
import type {EvaluatedPod} from '../../../health/pods.ts';
import {isPodActive, isPodReady} from '../../../kubernetes/fields.ts';
import {getIntegerField, getResourceStatus, getSpec} from '../../../kubernetes/object-fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {isUninstallStatus} from '../../../release/history/status.ts';
import {isApiObject} from '../../../shared/json.ts';
import type {Facts, Impact, Workload} from '../../types.ts';
import {formatResource} from '../../causes/cause.ts';
import {getWorkloads, listLiveResources} from '../../facts/workloads.ts';

const maxListedServices = 2;

/** A pod that runs for longer than this between crashes still serves most of the time. */
const maxUnstableRunMs = 10 * 60_000;

/** The Services that select only pods of this workload. */
function listDependentServices(facts: Facts, {pods}: Workload): readonly string[] {
	const allPods = getWorkloads(facts).flatMap(other => other.pods ?? []);
	return listLiveResources(facts)
		.filter(({kind, live}) => {
			const selected = kind === 'Service' && isApiObject(live) ? allPods.filter(pod => selects(live, pod)) : [];
			return selected.length > 0 && selected.every(pod => pods?.includes(pod));
		})
		.map(({name}) => name);
}

/** Pods that are ready between crashes do not count, so the impact is the same in every phase of a crash loop. */
export function describeImpact(facts: Facts, workload: Workload, failing: readonly EvaluatedPod[]): Impact {
	const {live, pods, isHook} = workload;
	const name = formatResource(workload);
	if (isHook || isBatchKind(workload.kind)) {
		const isUninstall = isUninstallStatus(getLastRevision(facts.history)?.status);
		return {
			level: 'blocked',
			summary: isHook && !isUninstall ? 'Deploys fail until this hook succeeds.' : `${name} does not complete.`,
		};
	}

	const status = getResourceStatus(live);
	const unstable = failing.filter(
		pod => pod.ready && pod.status === 'failed' && (pod.survivedMs ?? 0) <= maxUnstableRunMs,
	).length;
	const readyNow =
		pods?.filter(pod => isPodReady(pod)).length ??
		getIntegerField(status, 'readyReplicas') ??
		getIntegerField(status, 'numberReady') ??
		0;
	const ready = readyNow - unstable;
	const desired = Math.max(
		1,
		getIntegerField(getSpec(live), 'replicas') ??
			getIntegerField(status, 'desiredNumberScheduled') ??
			pods?.filter(pod => isPodActive(pod)).length ??
			1,
	);
	const count = `${ready}/${desired} pods ${unstable > 0 ? 'stay ready' : 'ready'}`;
	// The replacement is ready most of the time, and the impact must not depend on when it is sampled.
	if (failing[0]?.aftermath === 'repeated') {
		return {level: 'degraded', summary: `${name} keeps losing its pods: their replacements are evicted too.`};
	}

	if (ready >= desired) {
		return unstable === 0 && failing[0]?.ready === true
			? {level: 'risk', summary: `${count}, but they keep restarting.`}
			: {level: 'blocked', summary: `The rollout is stuck. Older pods still serve (${count}).`};
	}

	if (ready > 0) {
		return {level: 'degraded', summary: `${name} is degraded: ${count}.`};
	}

	if (unstable > 0) {
		return {level: 'outage', summary: `${name} is up only between crashes: ${count}.`};
	}

	const services = listDependentServices(facts, workload).slice(0, maxListedServices);
	return {
		level: 'outage',
		summary: [
			`${name} is down: ${count}.`,
			...services.map(service => `Service/${service} has no ready endpoints.`),
		].join(' '),
	};
}
