/** Traces a request that the API server denied to a pod through its ServiceAccount, bindings and roles. */
import {buildGraph} from '../../../graph/graph.ts';
import {isGranted, listGrants, listBindings} from '../../../graph/permissions.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {createCause, formatResource, suspect, buildChartFix} from '../../causes/cause.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {parseDeniedPermission, parseGroupResource} from '../../facts/rbac.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {getLiveGraph, getStoredGraph} from '../../resources/graphs.ts';
import {getPreviousRevision} from '../../resources/lookup.ts';
import type {Facts, Workload} from '../../types.ts';
import {findLogEntry} from '../dependencies/log-search.ts';
import {quoteEntries} from '../pods/crash-output.ts';
import {describeImpact} from '../pods/impact.ts';

function detectDenial(facts: Facts, workload: Workload): Cause | null {
	const graph = getLiveGraph(facts);
	const account = graph.edgesFrom(workload.live, 'service-account')[0]?.to;
	const user = `system:serviceaccount:${account?.namespace}:${account?.name}`;
	const parse = (text: string) =>
		text.includes(user) ? parseDeniedPermission(text.replaceAll(String.raw`\"`, '"')) : null;
	const match = findLogEntry(facts, workload, text => parse(text)?.user === user);
	if (account === undefined || match === undefined) {
		return null;
	}

	const {verb, resource} = parse(match.entry.message)!;
	const wanted = {verb, ...parseGroupResource(resource)};
	const previous = getPreviousRevision(facts.history)?.record.decoded?.release;
	const before = previous ? getStoredGraph(previous) : buildGraph([]);
	const stored = before.find(workload);
	const wasGranted = stored ? isGranted(listGrants(before, stored), wanted) : false;
	const isReady = workload.health.status === 'ready';
	// Many programs probe for optional permissions, and a denial may have been fixed since.
	if (isGranted(listGrants(graph, workload.live), wanted) || (isReady && !wasGranted)) {
		return null;
	}

	const bindings = [...listBindings(graph, workload.live), ...(stored ? listBindings(before, stored) : [])];
	const roles = bindings.flatMap(binding => graph.edgesFrom(binding, 'role')).map(({to}) => to);
	return createCause({
		code: 'service-account-forbidden',
		rule: workload.isHook ? 'hook-failed' : 'not-ready',
		resource: workload,
		reason: 'Forbidden',
		confidence: wasGranted ? 'certain' : 'likely',
		summary: `${formatResource(workload)} lacks an RBAC permission: ${formatResource(account)} cannot ${verb} ${resource}`,
		impact: isReady
			? {level: 'degraded', summary: 'Its pods are ready, but the API server denies these requests.'}
			: describeImpact(facts, workload, []),
		evidence: quoteEntries(facts, match.log, [match.entry]),
		suspects: [
			...bindings.map(binding => suspect(getLiveObjectName(binding), /^(?:subjects|roleRef)/u)),
			...roles.map(role => suspect(role, /^rules/u)),
			suspect(workload, /\.serviceAccount/u),
		],
		fixes: [buildChartFix(`Bind ${formatResource(account)} to a role that allows ${verb} on ${resource}`)],
		explains: [workload],
		symptoms: ['objects-deleted-by-upgrade'],
	});
}

export const detectDeniedWorkloads: Detector = facts =>
	getWorkloads(facts).flatMap(workload => detectDenial(facts, workload) ?? []);
