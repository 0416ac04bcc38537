import {isResourceIgnored} from '../../../drift/ignore.ts';
import type {ObjectDrift} from '../../../drift/types.ts';
import {findConditionWithStatus} from '../../../kubernetes/object-fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import {isApiObject} from '../../../shared/json.ts';
import {formatKindAndName} from '../live-state.ts';
import {createEvidence} from '../evidence.ts';
import {getPendingDeletion} from '../../ownership/owner.ts';
import type {Facts} from '../../types.ts';
import {offerRetry} from '../../recommend/upgrade-options.ts';
import {unreadySymptoms} from '../pods/pods.ts';
import type {Cause} from '../types.ts';
import {getWorkloads, isSameResource, listLiveResources} from '../pods/workloads.ts';

const servingKinds = new Set(['Deployment', 'StatefulSet', 'DaemonSet', 'Service', 'Ingress']);

/** A resource that was deleted or scaled to zero has no failing pod, yet serves nothing. */
function findManualOutage(resource: ObjectDrift): Cause | null {
	const isDeleted = resource.state === 'missing';
	const isScaledDown = resource.changes.some(
		({path, live}) => formatFieldPath(path) === 'spec.replicas' && live === 0,
	);
	if (!servingKinds.has(resource.kind) || isResourceIgnored(resource) || !(isDeleted || isScaledDown)) {
		return null;
	}

	return {
		code: isDeleted ? 'resource-deleted' : 'scaled-to-zero',
		rule: 'drift',
		resource,
		reason: null,
		summary: `${formatKindAndName(resource)} was ${isDeleted ? 'deleted' : 'scaled to 0 replicas'} outside Helm`,
		confidence: 'certain',
		impact: {level: 'outage', summary: `${formatKindAndName(resource)} serves no requests.`},
		evidence: [],
		suspects: [{resource, path: /^spec\.replicas$/v}],
		fixes: [],
	};
}

/** Reports a resource's own status, which is all there is for an APIService or a custom resource. */
function findFailedStatus(facts: Facts, resource: ObjectDrift): Cause | null {
	const {health, live} = resource;
	// Most operators report errors as Ready=False, which also means that they are still working.
	const reportsError =
		isApiObject(live) &&
		/Err|Fail|Invalid|NotFound/v.test(findConditionWithStatus(live, 'Ready', 'False')?.reason ?? '');
	const isStuck =
		health?.status === 'progressing' && (reportsError || getLastRevision(facts.history)?.status === 'failed');
	if (
		!health?.reason ||
		!(health.status === 'failed' || isStuck) ||
		live === null ||
		getPendingDeletion(live) !== null ||
		getWorkloads(facts).some(workload => isSameResource(workload, resource))
	) {
		return null;
	}

	const name = formatKindAndName(resource);
	return {
		code: 'resource-not-ready',
		rule: 'not-ready',
		resource,
		reason: null,
		summary: `${name} is not ready: ${health.reason}`,
		confidence: 'likely',
		impact: {level: 'blocked', summary: `Anything that depends on ${name} may fail.`},
		evidence: health.events.slice(0, 2).map(({reason, message}) => createEvidence(`${reason}: ${message}`, name)),
		suspects: [{resource, path: /^spec/v}],
		fixes: [
			{
				...offerRetry(facts, 'Upgrade only if the fix is in the chart or values.'),
				title: `Fix the error that ${name} reports`,
			},
		],
		symptoms: unreadySymptoms,
	};
}

export const detectResourceFailures = (facts: Facts): readonly Cause[] =>
	listLiveResources(facts).flatMap(
		resource =>
			(getLastRevision(facts.history)?.status === 'deployed' ? findManualOutage(resource) : null) ??
			findFailedStatus(facts, resource) ??
			[],
	);
