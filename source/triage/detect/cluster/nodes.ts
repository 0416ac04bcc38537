/** Names the node that is at fault when pods cannot run or cannot be scheduled. */
import {listNodeObstacles, type NodeObstacle} from '../../../graph/nodes.ts';
import type {Edge} from '../../../graph/types.ts';
import {isBatchKind} from '../../../health/owned-pods.ts';
import {isPodReady, textAt, getName} from '../../../kubernetes/fields.ts';
import {findCondition} from '../../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../../kubernetes/resource-name.ts';
import {formatCount, chainComparisons} from '../../../shared/format.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatNames, formatResource, createCause, observe, buildInspection} from '../../causes/cause.ts';
import type {Detector, Cause} from '../../causes/types.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {getLiveGraph} from '../../resources/graphs.ts';
import {findWorkload} from '../../resources/lookup.ts';
import type {Facts, Option, Workload} from '../../types.ts';
import {shortenError} from '../pods/crash-output.ts';
import {unreadySymptoms} from '../pods/pods.ts';

const inspectNodes = (facts: Facts, names: readonly string[], effect: string): Option =>
	buildInspection(
		`Show the conditions and events of ${formatNames(names.map(name => `Node/${name}`))}`,
		buildKubectlCommand(facts, ['describe', ...names.slice(0, 3).map(name => `node/${name}`)], null),
		effect,
	);

const listUnreadyPods = ({pods}: Workload): readonly ApiObject[] =>
	(pods ?? []).filter(
		pod => !isPodReady(pod) && !['Succeeded', 'Failed'].includes(textAt(pod, 'status.phase') ?? ''),
	);

export const detectUnreadyNodes: Detector = facts => {
	const graph = getLiveGraph(facts);
	const findBrokenEdge = (pod: ApiObject): Edge | undefined =>
		graph.edgesFrom(pod, 'node').find(({problem}) => problem === 'not-ready');
	// A workload that also fails on a working node has another problem, and one that was replaced elsewhere has none.
	const stranded = getWorkloads(facts).flatMap(workload => {
		const edges = listUnreadyPods(workload)
			.filter(pod => textAt(pod, 'spec.nodeName') !== null)
			.map(pod => findBrokenEdge(pod));
		return workload.health.status === 'ready' || workload.isHook || edges.includes(undefined)
			? []
			: edges.map(edge => ({workload, node: edge!.targets[0]!}));
	});
	return Array.from(
		Map.groupBy(stranded, ({node}) => node),
		([node, group]) => {
			const resource = getLiveObjectName(node);
			const {reason, message} = findCondition(node, 'Ready')!;
			const workloads = [...new Set(group.map(({workload}) => workload))];
			const down = workloads.filter(({pods, kind}) => !isBatchKind(kind) && !pods?.some(pod => isPodReady(pod)));
			const names = formatNames((down.length > 0 ? down : workloads).map(workload => formatResource(workload)));
			return createCause({
				code: 'node-not-ready',
				rule: 'not-ready',
				resource,
				reason,
				summary: `${formatResource(resource)} is NotReady (${shortenError(message || reason).replace(/\.$/u, '')}), so pods of ${names} cannot run`,
				impact:
					down.length > 0
						? {level: 'outage', summary: `No pod of ${names} is ready.`}
						: {level: 'degraded', summary: `Only the pods of ${names} on other nodes work.`},
				evidence: [
					observe(resource, `${reason}: ${message}`),
					observe(resource, `runs ${formatCount(group.length, 'unready pod')} of this release`),
				],
				fixes: [
					inspectNodes(
						facts,
						[resource.name],
						'By default, pods are evicted after five minutes; a StatefulSet replaces them only once the node is back or deleted.',
					),
				],
				explains: [resource, ...workloads],
				symptoms: unreadySymptoms,
				avoid: ['Do not roll back: the cause is the node.'],
			});
		},
	);
};

const isReservedForRole = ({taint = ''}: NodeObstacle): boolean => taint.includes('node-role');

/** A node reports only the first filter that it fails, so the scheduler's message can mislead. */
export function traceToNodes(facts: Facts, cause: Cause): Cause | null {
	const pod = findWorkload(facts, cause.resource)?.pods?.find(item => getName(item) === cause.error?.pod);
	const obstacles = cause.code === 'unschedulable' && pod ? listNodeObstacles(getLiveGraph(facts), pod) : [];
	const groups = [...Map.groupBy(obstacles, ({reason, taint}) => taint ?? reason).values()]
		.map(group => ({...group[0]!, names: group.map(({node}) => getName(node))}))
		.toSorted((a, b) =>
			chainComparisons(
				Number(isReservedForRole(a)) - Number(isReservedForRole(b)),
				b.names.length - a.names.length,
			),
		);
	const [main] = groups;
	if (main === undefined) {
		return null;
	}

	const describe = ({reason, taint, names}: typeof main): string =>
		`${names.length === 1 ? `node ${names[0]} is` : `nodes ${formatNames(names)} are`} ${reason}${taint === undefined ? '' : ` with ${taint}`}`;
	return {
		...cause,
		startsWithWord: false,
		summary: `${formatResource(cause.resource)} cannot be scheduled: ${groups
			.slice(0, 2)
			.map(group => describe(group))
			.join('; ')}`,
		evidence: [
			observe(
				cause.resource,
				`its pods can run on ${formatCount(obstacles.length, 'node')}, and none accepts them`,
			),
			...cause.evidence,
		],
		fixes: main.reason === 'tainted' ? [] : [inspectNodes(facts, main.names, 'The scheduler retries by itself.')],
	};
}
