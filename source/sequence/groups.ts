import {findReachable, formatGraphCycle, reverseGraph, sortGraph, type Graph} from '../shared/graph.ts';
import {describeMalformedList, parseListAnnotation, readAnnotation, sequencingKeys} from './annotations.ts';
import type {Batch, LintProblem, Resource} from './types.ts';

type Member = {readonly resource: Resource; readonly dependencies: readonly string[]};

const readMember = (resource: Resource, problems: LintProblem[]): Member => {
	const {document, label, source} = resource;
	const group = readAnnotation(document, sequencingKeys.group);
	const lists = [sequencingKeys.groupDependencies, sequencingKeys.validGroupDependencies].map(key => ({
		key,
		names: parseListAnnotation(readAnnotation(document, key)),
	}));
	const malformed = lists.find(({names}) => names === null);
	if (malformed !== undefined) {
		const message = `${label}: ${describeMalformedList(malformed.key)}.`;
		problems.push({code: 'malformed-list', message, source});
		return {resource: {...resource, unsequenced: 'its dependency list is malformed'}, dependencies: []};
	}

	if (typeof group === 'string') {
		return {resource: {...resource, group}, dependencies: [...new Set(lists.flatMap(({names}) => names!))]};
	}

	for (const {key} of lists.filter(({names}) => names!.length > 0)) {
		const message = `${label}: ${key} is ignored without ${sequencingKeys.group}.`;
		problems.push({code: 'ignored-annotation', message, source});
	}

	return {resource: {...resource, unsequenced: 'no resource group'}, dependencies: []};
};

const lintMembers = (members: readonly Member[], graph: Graph, problems: LintProblem[]): void => {
	const groupsByAddress = new Map<string, string | undefined>();
	for (const {resource, dependencies} of members) {
		const {address, label, source, group} = resource;
		const other = groupsByAddress.get(address) ?? group;
		groupsByAddress.set(address, other);
		if (other !== group) {
			const message = `${label} is in both group ${other} and group ${group}. Keep one definition.`;
			problems.push({code: 'multiple-groups', message, source});
		}

		for (const missing of dependencies.filter(name => !graph.has(name))) {
			const message = `${label}: group ${group} depends on ${missing}, which is not a group of this chart.`;
			problems.push({code: 'missing-group', message, source});
		}
	}
};

/** Orders one chart's own resources: a batch for each level of groups, then the rest. Appends to `problems`. */
export const batchResourceGroups = (
	resources: readonly Resource[],
	chart: string | null,
	problems: LintProblem[],
): readonly Batch[] => {
	const members = resources.map(resource => readMember(resource, problems));
	const grouped = members.filter(({resource}) => resource.group !== undefined);
	const groups = Map.groupBy(grouped, ({resource}) => resource.group!);
	const graph: Graph = new Map(
		groups.entries().map(([name, list]) => [name, [...new Set(list.flatMap(({dependencies}) => dependencies))]]),
	);
	lintMembers(grouped, graph, problems);

	const {levels, cycles, blocked} = sortGraph(graph);
	for (const cycle of cycles) {
		problems.push({
			code: 'cycle',
			message: `Resource group ${formatGraphCycle(cycle, 'depends on')}. Remove one of these dependencies.`,
			source: groups.get(cycle[0]!)!.find(({dependencies}) => dependencies.includes(cycle[1]!))!.resource.source,
			members: cycle.slice(1).toSorted(),
		});
	}

	const excluded = new Map(blocked.map(name => [name, `group ${name} is blocked by a dependency cycle`]));
	const dependents = reverseGraph(graph);
	const broken = findReachable(
		dependents,
		[...dependents.keys()].filter(name => !graph.has(name)),
	);
	for (const name of broken) {
		const cause = graph.get(name)!.find(other => !graph.has(other) || broken.has(other))!;
		excluded.set(name, `group ${name} depends on ${graph.has(cause) ? 'unsequenced' : 'missing'} group ${cause}`);
	}

	// A sole group stays sequenced.
	for (const name of graph.size - broken.size > 1 ? (levels[0] ?? []) : []) {
		if (!broken.has(name) && (dependents.get(name) ?? []).every(other => broken.has(other))) {
			excluded.set(name, `group ${name} is isolated (no dependencies or dependents)`);
		}
	}

	const batches = levels.map((level): Batch => {
		const names = level.filter(name => !excluded.has(name));
		return {
			type: 'groups',
			title: names.join(', '),
			chart,
			groups: names,
			dependsOn: [...new Set(names.flatMap(name => graph.get(name)!))].toSorted(),
			objects: names.flatMap(name => groups.get(name)!.map(({resource}) => resource)),
		};
	});
	const rest = members.flatMap(({resource}) => {
		const unsequenced = resource.unsequenced ?? excluded.get(resource.group!);
		return unsequenced === undefined ? [] : [{...resource, unsequenced}];
	});
	batches.push({type: 'unsequenced', title: 'unsequenced', chart, groups: [], dependsOn: [], objects: rest});
	return batches.filter(({objects}) => objects.length > 0);
};
