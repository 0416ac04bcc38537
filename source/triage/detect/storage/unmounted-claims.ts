import {listClaimMounts} from '../../../graph/claims.ts';
import {getContainers, getPodTemplate} from '../../../kubernetes/fields.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {isApiObject} from '../../../shared/json.ts';
import {createCause, formatResource, suspect, buildChartFix} from '../../causes/cause.ts';
import type {Detector} from '../../causes/types.ts';
import {listSymptoms} from '../../evidence/symptoms.ts';
import {mentionsPath} from '../../facts/failure-kinds.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {findStored} from '../../resources/lookup.ts';
import {isRollback} from '../../revisions.ts';

/** A database that loses its mount starts with an empty directory, and is ready. */
export const detectUnmountedClaims: Detector = facts => {
	const last = getLastRevision(facts.history);
	const graph = getLiveGraph(facts);
	return (last === null || isRollback(last) ? [] : getWorkloads(facts)).flatMap(workload => {
		const mounts = listClaimMounts(workload.live);
		const containers = new Set(getContainers(getPodTemplate(workload.live)).map(({name}) => name));
		const lost = listClaimMounts(findStored(facts, workload) ?? {}).find(
			old =>
				containers.has(old.container) &&
				!mounts.some(({claim, path}) => claim === old.claim || mentionsPath(old.path, path)),
		);
		if (lost === undefined) {
			return [];
		}

		const claim = {kind: 'PersistentVolumeClaim', namespace: workload.namespace, name: lost.claim};
		// A claim that the upgrade deleted is reported as such, and one that moved to another workload is still in use.
		const isDeleted = findStored(facts, claim) !== null && !isApiObject(graph.find(claim));
		const hasMoved = getWorkloads(facts).some(
			other =>
				findStored(facts, other) === null &&
				listClaimMounts(other.live).some(mount => mount.claim === claim.name),
		);
		return isDeleted || hasMoved
			? []
			: createCause({
					code: 'claim-unmounted',
					rule: 'storage-unavailable',
					resource: workload,
					summary: `${formatResource(workload)} no longer mounts ${formatResource(claim)} at ${lost.path}`,
					impact: {
						level: listSymptoms(facts).length > 0 ? 'degraded' : 'risk',
						summary:
							'The application does not see its stored data, and what it writes there now is lost with the pod.',
					},
					suspects: [suspect(workload, /\.volume(?:Mount)?s\b/u)],
					fixes: [buildChartFix(`Mount ${formatResource(claim)} again`)],
					caution: `First copy what was written to ${lost.path} since the upgrade: it is lost with the pod.`,
					avoid: ['Do not delete the claim: it has the earlier data.'],
				});
	});
};
