/** Links the failure of a client to the failures of what it depends on. */
import {listDependencies} from '../../../graph/queries.ts';
import {isPodReady} from '../../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import type {Cause} from '../../causes/types.ts';
import {authenticationErrorPattern} from '../../facts/failure-kinds.ts';
import {isSameResource} from '../../facts/workloads.ts';
import {isUnavailableError, findDependencies} from '../../resources/dependencies.ts';
import {getLiveGraph, getStoredGraph} from '../../resources/graphs.ts';
import {findWorkload} from '../../resources/lookup.ts';
import type {ResourceReference, Facts} from '../../types.ts';

export const cannotReach = ({code, error}: Cause): boolean =>
	code === 'init-waiting' || isUnavailableError(error?.text ?? '');

const serversByClient = new WeakMap<Cause, readonly ResourceReference[]>();

/** Lists the Services that a client's error points at, and everything that they need in turn. */
function listServers(facts: Facts, client: Cause): readonly ResourceReference[] {
	const live = getLiveGraph(facts);
	const release = getLastRevision(facts.history)?.record.decoded?.release;
	const named = findDependencies(facts, client);
	// An error can be relayed from further down, and then names nothing that this client knows.
	const workload = named.some(item => item.live === null && !item.isConfirmed) ? live.find(client.resource) : null;
	const services = [
		...named.map(({service}) => service),
		...(workload ? live.edgesFrom(workload, 'address') : []).map(({to}) => to),
	];
	// A workload that was deleted is only in the manifest.
	const reached = [live, ...(release ? [getStoredGraph(release)] : [])].flatMap(graph =>
		services
			.map(service => graph.find(service))
			.flatMap(service => (service ? listDependencies(graph, service) : [])),
	);
	return [...services, ...reached.map(object => getLiveObjectName(object))];
}

function isServerOf(facts: Facts, client: Cause, {resource, explains = []}: Cause): boolean {
	const servers = serversByClient.get(client) ?? listServers(facts, client);
	serversByClient.set(client, servers);
	return (
		!isSameResource(client.resource, resource) &&
		[resource, ...explains].some(failing => servers.some(server => isSameResource(server, failing)))
	);
}

/** A client fails because its server is down. A server, in turn, logs the failed logins of its client. */
export function dependsOnServer(facts: Facts, effect: Cause, cause: Cause): boolean {
	if ([effect, cause].every(({error}) => authenticationErrorPattern.test(error?.text ?? ''))) {
		return effect.rule === 'log-errors' && cause.impact.level !== 'info' && isServerOf(facts, cause, effect);
	}

	const affectsUsers = ['outage', 'degraded'].includes(cause.impact.level);
	const isDown =
		(affectsUsers && (cause.rule !== 'log-errors' || effect.rule === 'log-errors')) ||
		(cause.code === 'pod-starting' && !findWorkload(facts, cause.resource)?.pods?.some(pod => isPodReady(pod)));
	return isDown && cannotReach(effect) && isServerOf(facts, effect, cause);
}
