/** Addresses that cannot work, whatever the application says about them. */
import {listDependencies} from '../../../graph/queries.ts';
import {mentionsError} from '../../../health/logs/wording.ts';
import {getPodTemplate, textAt, objectAt, getName} from '../../../kubernetes/fields.ts';
import {getSpec, getStringList} from '../../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {formatResource, suspect, buildChartFix, createCause, observe} from '../../causes/cause.ts';
import type {Cause, ChangeSearch} from '../../causes/types.ts';
import {nameResolutionErrorPattern, connectionErrorPattern} from '../../facts/failure-kinds.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {findSimilarService} from '../../resources/dependencies.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {findWorkload, isInManifest} from '../../resources/lookup.ts';
import type {Facts, Workload} from '../../types.ts';
import {quoteEntries} from '../pods/crash-output.ts';
import {cannotReach} from './clients.ts';
import {explainFailure} from './explain-failure.ts';
import {findLogEntry} from './log-search.ts';

/** With these policies, a pod asks the name servers of its node or of its own `dnsConfig`. */
export function traceToDnsPolicy(facts: Facts, cause: Cause, search: ChangeSearch): Cause | null {
	const workload = findWorkload(facts, cause.resource);
	const spec = getSpec(getPodTemplate(workload?.live ?? null));
	const policy = textAt(spec, 'dnsPolicy') ?? 'ClusterFirst';
	const usesNodeDns = policy === 'Default' || (policy === 'ClusterFirst' && spec['hostNetwork'] === true);
	// A custom name server may forward to the cluster's, in which case the pod searches the cluster domain.
	const usesOwnDns =
		policy === 'None' &&
		!getStringList(objectAt(spec, 'dnsConfig'), 'searches').some(domain => /\bsvc\./u.test(domain));
	const edge =
		workload && (usesNodeDns || usesOwnDns)
			? getLiveGraph(facts)
					.edgesFrom(workload.live, 'address')
					.find(({state}) => state === 'resolved')
			: undefined;
	const isOtherError = cause.code === 'oom-killed' || (mentionsError(cause.quote ?? '') && !cannotReach(cause));
	if (
		edge === undefined ||
		isOtherError ||
		search.listLikelyChanges(cause).some(({path}) => !/dns|hostNetwork/u.test(path))
	) {
		return null;
	}

	const setting = policy === 'ClusterFirst' ? 'hostNetwork' : `dnsPolicy ${policy}`;
	return explainFailure(cause, {
		code: 'cluster-dns-bypassed',
		summary: `${formatResource(cause.resource)} probably cannot resolve ${formatResource(edge.to)}: with ${setting}, it does not use the cluster's DNS`,
		suspects: [suspect(cause.resource, /\.(?:dnsPolicy|dnsConfig|hostNetwork)/u)],
		fixes: [
			buildChartFix(
				`Set dnsPolicy to ${spec['hostNetwork'] === true ? 'ClusterFirstWithHostNet' : 'ClusterFirst'}`,
			),
		],
	});
}

/** Finds an address that misses a Service by little, in a workload that reports no error itself. */
export function detectMistypedAddress(facts: Facts, workload: Workload): Cause | null {
	const graph = getLiveGraph(facts);
	const [edge, similar] =
		graph
			.edgesFrom(workload.live, 'address')
			.filter(({problem, to}) => problem === 'missing' && !isInManifest(facts, to))
			.map(item => [item, findSimilarService(graph, item.to, item.to.port ?? null)] as const)
			.find(([, service]) => service !== undefined) ?? [];
	if (edge === undefined) {
		return null;
	}

	const match = getWorkloads(facts)
		.filter(other => other === workload || listDependencies(graph, other.live).includes(workload.live))
		.flatMap(
			client =>
				findLogEntry(
					facts,
					client,
					text => nameResolutionErrorPattern.test(text) || connectionErrorPattern.test(text),
				) ?? [],
		)[0];
	return createCause({
		code: 'dependency-missing',
		rule: match === undefined ? 'resource-misconfigured' : 'dependency-failed',
		resource: workload,
		confidence: 'likely',
		summary: `${formatResource(workload)} is configured with ${formatResource(edge.to)}, which does not exist`,
		impact:
			match === undefined
				? {level: 'info', summary: 'This is harmless if nothing uses the address.'}
				: {level: 'degraded', summary: 'Requests that need that server fail.'},
		evidence: [
			observe(getLiveObjectName(similar), `has a similar name and port ${edge.to.port}`),
			...(match ? quoteEntries(facts, match.log, [match.entry]) : []),
		],
		suspects: [suspect(workload, /\.(?:env|args|command)/u), suspect(edge.to)],
		fixes: [buildChartFix(`Connect to ${getName(similar)} instead of ${edge.to.name}`)],
	});
}
