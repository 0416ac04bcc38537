/** Where the resources and permissions that a failing workload lacks are declared. */
import {listGrants} from '../../../graph/permissions.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {joinWithAnd} from '../../../shared/format.ts';
import {formatResource, toReference} from '../../causes/cause.ts';
import {findStored, getPreviousRevision, isInManifest} from '../../resources/lookup.ts';
import type {Facts, ResourceReference, Setting} from '../../types.ts';
import {getWideGraph} from '../calls.ts';
import type {Symptom} from '../symptoms.ts';

const maxListedResources = 6;

export function describePermissions(facts: Facts, {workload, messages}: Symptom): readonly Setting[] {
	const graph = getWideGraph(facts);
	const [edge] = graph.edgesFrom(workload.live, 'service-account');
	if (edge === undefined || !messages.some(text => /system:serviceaccount:|is forbidden/u.test(text))) {
		return [];
	}

	const byVerbs = Map.groupBy(
		Map.groupBy(listGrants(graph, workload.live), ({resource}) => resource),
		([, grants]) => [...new Set(grants.map(({verb}) => verb))].join(', '),
	);
	const rules = Array.from(
		byVerbs,
		([verbs, resources]) =>
			`${verbs} on ${joinWithAnd(
				resources.map(([name]) => name),
				maxListedResources,
			)}`,
	);
	const summary =
		rules.length === 0
			? `The release grants ${formatResource(edge.to)} nothing`
			: `The release grants ${formatResource(edge.to)} ${rules.join('; ')}`;
	return [{topic: 'permissions', resource: toReference(workload), summary, isMismatch: false}];
}

function findDeclaration(facts: Facts, target: ResourceReference): string {
	const last = getLastRevision(facts.history);
	const hook = last?.record.decoded?.release?.hooks.find(
		({kind, name}) => kind === target.kind && name === target.name,
	);
	if (hook !== undefined) {
		const hasRun = hook.lastRun.startedAt !== null;
		const policy = hook.deletePolicies.length === 0 ? '' : `, deleted on ${hook.deletePolicies.join(', ')}`;
		return `is a ${hook.events.join(', ')} hook${hasRun ? policy : `, which revision ${last!.revision} did not run`}`;
	}

	if (isInManifest(facts, target)) {
		return `is in the manifest of revision ${last?.revision}`;
	}

	return findStored(facts, target) === null
		? 'is not part of the release'
		: `was in revision ${getPreviousRevision(facts.history)?.revision}, and is no longer`;
}

/** The kubelet names what it cannot find, so that also counts for a resource that was not read. */
export function describeMissingReferences(facts: Facts, {workload, pod}: Symptom): readonly Setting[] {
	const detail = pod?.problem?.detail ?? workload.health.podRejection ?? '';
	const missing = getWideGraph(facts)
		.edgesFrom(workload.live, 'config', 'claim', 'service-account')
		.filter(
			({to, problem}) => (problem === 'missing' && !to.isOptional) || detail.includes(`"${to.name}" not found`),
		)
		.map(({to}) => toReference(to));
	return Array.from(new Map(missing.map(target => [formatResource(target), target])), ([name, target]) => ({
		topic: 'declaration',
		resource: toReference(workload),
		summary: `${name} ${findDeclaration(facts, target)}`,
		isMismatch: true,
	}));
}
