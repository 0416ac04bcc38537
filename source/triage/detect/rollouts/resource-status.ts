import {isResourceIgnored} from '../../../drift/ignore.ts';
import {isPersonManager} from '../../../drift/managed-fields/managers.ts';
import type {ObjectDrift} from '../../../drift/types.ts';
import {listEdges} from '../../../graph/graph.ts';
import {isHeadless} from '../../../graph/ports.ts';
import {formatStatusReason} from '../../../health/messages.ts';
import {isBuiltInGroup} from '../../../health/owned-pods.ts';
import {isAbandonedRollout} from '../../../health/status.ts';
import {isTerminating} from '../../../kubernetes/fields.ts';
import {getConditions, hasStatus, type Condition} from '../../../kubernetes/object-fields.ts';
import {getApiGroup, getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import {isApiObject, type ApiObject} from '../../../shared/json.ts';
import {offerEditRevert} from '../../edits/revert-edits.ts';
import {listSymptoms} from '../../evidence/symptoms.ts';
import {getLiveGraph, getStoredGraph} from '../../resources/graphs.ts';
import {findWorkload} from '../../resources/lookup.ts';
import type {Facts} from '../../types.ts';
import {buildPatchFix, createCause, formatResource, observe, suspect, toReference} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import {unreadySymptoms} from '../pods/pods.ts';
import {wasDeletedByPlan} from '../../facts/unfinished-plan.ts';
import {listLiveResources} from '../../facts/workloads.ts';
import type {Cause} from '../../causes/types.ts';

export const servingKinds: ReadonlySet<string> = new Set([
	'Deployment',
	'StatefulSet',
	'DaemonSet',
	'Service',
	'Ingress',
]);

/** A headless Service that no client is configured with, for pods that are reached through another Service. */
function isSpareService(facts: Facts, resource: ObjectDrift): boolean {
	const release = getLastRevision(facts.history)?.record.decoded?.release;
	const graph =
		release && resource.kind === 'Service' && listSymptoms(facts).length === 0 ? getStoredGraph(release) : null;
	const service = graph?.find(resource);
	if (!graph || !service || graph.edgesTo(resource, 'backend').length > 0) {
		return false;
	}

	const workloads = graph.edgesFrom(service, 'selector').flatMap(({targets}) => targets);
	const hasClient = graph.edgesTo(resource, 'address').some(({from}) => !workloads.includes(from));
	const isReachable = (workload: ApiObject): boolean =>
		getLiveGraph(facts)
			.edgesTo(getLiveObjectName(workload), 'selector')
			.some(({from}) => !isHeadless(from));
	return (
		isHeadless(service) && !hasClient && workloads.length > 0 && workloads.every(workload => isReachable(workload))
	);
}

/**
 * A resource that was deleted or scaled to zero has no failing pod, yet serves nothing. Drift excludes replicas that an
 * autoscaler manages, so scaling to zero on demand is not reported.
 */
function findManualOutage(facts: Facts, resource: ObjectDrift): Cause | null {
	const scaling = [...resource.changes, ...resource.extras.filter(({blame}) => isPersonManager(blame?.manager))].find(
		({path, after}) => formatFieldPath(path) === 'spec.replicas' && after === 0,
	);
	if (
		!servingKinds.has(resource.kind) ||
		isResourceIgnored(resource) ||
		wasDeletedByPlan(facts, resource) ||
		getLastRevision(facts.history)?.status !== 'deployed'
	) {
		return null;
	}

	const name = formatResource(resource);
	const shared = {rule: 'drift', resource, suspects: [suspect(resource, /^spec\.replicas$/u)]} as const;
	if (scaling !== undefined) {
		const isDeclared = typeof scaling.before === 'number';
		return createCause({
			...shared,
			code: 'scaled-to-zero',
			summary: `${name} was scaled to 0 replicas outside Helm`,
			impact: {level: 'outage', summary: 'It runs no pods.'},
			fixes: [
				isDeclared
					? offerEditRevert(facts, [resource])
					: buildPatchFix(facts, `Scale ${name} to 1 replica`, resource, [['spec', 'replicas'], 1]),
			],
			prefersFix: true,
		});
	}

	const impact = isSpareService(facts, resource)
		? ({level: 'risk', summary: 'Another Service still leads to its pods, and nothing is seen to fail.'} as const)
		: ({level: 'outage', summary: `${name} serves no requests.`} as const);
	return resource.state === 'missing'
		? createCause({...shared, code: 'resource-deleted', summary: `${name} was deleted outside Helm`, impact})
		: null;
}

const isError = (condition: Condition): boolean =>
	/Err|Fail|Invalid|NotFound|Degraded|Stalled|Denied/u.test(condition.type + condition.reason) ||
	isAbandonedRollout(condition);

/** Lists the conditions that report a problem. Errors come first, and `Ready` last, because it sums up the others. */
function listFailingConditions(live: ApiObject): readonly Condition[] {
	const rank = (condition: Condition): number => (isError(condition) ? 0 : 2) + Number(condition.type === 'Ready');
	return getConditions(live)
		.filter(condition =>
			/(?<!No)(?:Err|Fail|Invalid)|Degraded|Stalled|Denied|^(?:Not|Un)/u.test(condition.type)
				? hasStatus(condition, 'True')
				: hasStatus(condition, 'False') &&
					(isError(condition) ||
						/Ready|Available|Healthy|Synced|Valid|Accepted|Programmed|Reconciled|Succe/u.test(
							condition.type,
						)),
		)
		.toSorted((a, b) => rank(a) - rank(b));
}

const formatCondition = (condition: Condition): string =>
	formatStatusReason(`${condition.type} is ${condition.status}`, condition);

/** Reports a resource's own status, which is all there is for an APIService or a custom resource. */
function findFailedStatus(facts: Facts, resource: ObjectDrift): Cause | null {
	const {apiVersion, health, live} = resource;
	const isBuiltIn = isBuiltInGroup(getApiGroup(apiVersion));
	if (health === null || !isApiObject(live) || isTerminating(live) || (isBuiltIn && findWorkload(facts, resource))) {
		return null;
	}

	// Most operators report errors as Ready=False, which also means that they are still working.
	const conditions = isBuiltIn ? [] : listFailingConditions(live);
	const error = conditions.find(condition => isError(condition));
	const isStuck = health.status === 'progressing' && getLastRevision(facts.history)?.status === 'failed';
	const [first] = conditions;
	const reason = first === undefined || first.type === 'Ready' ? health.reason : formatCondition(first);
	if (reason === null || !(health.status === 'failed' || isStuck || error !== undefined)) {
		return null;
	}

	const name = formatResource(resource);
	const isReady = health.status === 'ready';
	return createCause({
		code: 'resource-not-ready',
		rule: 'not-ready',
		resource,
		summary: `${name} ${isReady ? 'reports an error' : 'is not ready'}: ${reason}`,
		confidence: 'likely',
		impact: {level: isReady ? 'risk' : 'blocked', summary: `Anything that depends on ${name} may fail.`},
		evidence: [
			...conditions.slice(1).map(condition => observe(resource, formatCondition(condition))),
			...health.events.slice(0, 2).map(event => createEvidence(`${event.reason}: ${event.message}`, name)),
		],
		suspects: [suspect(resource, /^spec/u)],
		controlled: listEdges(live, 'controls')
			.filter(({to}) => findWorkload(facts, to))
			.map(({to}) => toReference(to)),
		symptoms: isReady ? [] : unreadySymptoms,
	});
}

export const detectResourceFailures = (facts: Facts): readonly Cause[] =>
	listLiveResources(facts).flatMap(
		resource => findManualOutage(facts, resource) ?? findFailedStatus(facts, resource) ?? [],
	);
