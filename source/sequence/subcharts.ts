import {getObjectList} from '../kubernetes/object-fields.ts';
import {joinWithAnd} from '../shared/format.ts';
import {formatGraphCycle, sortGraph} from '../shared/graph.ts';
import {getNonEmptyStringField, getObjectField, type ApiObject} from '../shared/json.ts';
import {describeMalformedList, parseListAnnotation, sequencingKeys, toStringList} from './annotations.ts';
import {batchResourceGroups} from './groups.ts';
import type {Batch, ChartTree, LintProblem, Resource} from './types.ts';

export const maxChartDepth = 50;

/** Turns `shop/charts/db/templates/a.yaml` into `shop, db`. A `charts` folder under `templates` is not a subchart. */
const getChartPath = ({document: {source}}: Resource): readonly string[] => {
	const segments = source?.split('/') ?? [];
	const path = segments.slice(0, 1);
	for (let index = 1; segments[index] === 'charts' && index + 2 < segments.length; index += 2) {
		path.push(segments[index + 1]!);
	}

	return path.slice(0, maxChartDepth);
};

export const getSubchartKey = (dependency: ApiObject): string =>
	getNonEmptyStringField(dependency, 'alias') ?? getNonEmptyStringField(dependency, 'name') ?? '';

const listDependencies = (chart: ChartTree | null): readonly ApiObject[] =>
	getObjectList(chart?.metadata ?? {}, 'dependencies');

const readSubchartAnnotation = ({metadata}: ChartTree): unknown => {
	const value = getObjectField(metadata, 'annotations')[sequencingKeys.subcharts] ?? null;
	return value === '' ? null : value;
};

export const declaresSubchartOrder = (chart: ChartTree): boolean =>
	readSubchartAnnotation(chart) !== null ||
	listDependencies(chart).some(dependency => Object.hasOwn(dependency, sequencingKeys.dependsOn)) ||
	(chart.subcharts ?? []).some(subchart => declaresSubchartOrder(subchart));

/** Sorts direct subcharts into levels of independent ones. `rendered` names those that Helm rendered something from. */
const sortSubcharts = (
	chart: ChartTree | null,
	rendered: readonly string[],
	report: (problem: Omit<LintProblem, 'source'>) => void,
): ReadonlyArray<readonly string[]> => {
	if (chart === null) {
		if (rendered.length > 1) {
			report({
				code: 'unknown-order',
				message:
					`The input lacks this file, so ${joinWithAnd(rendered)} are sorted by name. ` +
					'Use --chart for the declared order.',
			});
		}

		return rendered.map(name => [name]);
	}

	// Only a stored chart says which subcharts Helm enabled. For a local chart, Helm's output does.
	const declared = listDependencies(chart);
	const enabled = declared.filter(dependency =>
		chart.subcharts === null
			? dependency['enabled'] === true
			: rendered.includes(getSubchartKey(dependency)) ||
				![dependency['condition'], dependency['tags']].some(Boolean),
	);
	const resolve = (owner: string, reference: string): readonly string[] => {
		const exact = declared.filter(dependency => getSubchartKey(dependency) === reference);
		const matches = exact.length > 0 ? exact : declared.filter(({name}) => name === reference);
		const names = matches.filter(match => enabled.includes(match)).map(match => getSubchartKey(match));
		const subject = `${owner} depends on subchart ${reference}`;
		if (names.length > 1) {
			report({code: 'ambiguous-subchart', message: `${subject}, which is ambiguous. Use ${names.join(' or ')}.`});
		} else if (names.length === 0) {
			const reason = matches.length === 0 ? 'is not in dependencies' : 'is disabled or renders nothing';
			report({code: 'missing-subchart', message: `${subject}, which ${reason}.`});
		}

		return names.length === 1 ? names : [];
	};

	const graph = new Map<string, readonly string[]>();
	for (const dependency of enabled) {
		const name = getSubchartKey(dependency);
		const references = toStringList(dependency[sequencingKeys.dependsOn] ?? []);
		if (references === null) {
			report({
				code: 'malformed-list',
				message: `${sequencingKeys.dependsOn} of ${name} must be a list of names.`,
			});
		}

		graph.set(name, references?.flatMap(reference => resolve(name, reference)) ?? []);
	}

	// The annotation is only validated, because a chart's own resources always follow all of its subcharts.
	const references = parseListAnnotation(readSubchartAnnotation(chart));
	if (references === null) {
		report({code: 'malformed-list', message: `${describeMalformedList(sequencingKeys.subcharts)}.`});
	}

	for (const reference of references ?? []) {
		resolve('The chart', reference);
	}

	const {levels, cycles, blocked} = sortGraph(graph);
	for (const cycle of cycles) {
		const message = `Subchart ${formatGraphCycle(cycle, 'depends on')}. Remove one of these dependencies.`;
		report({code: 'cycle', message, members: cycle.slice(1).toSorted()});
	}

	const undeclared = rendered.filter(name => !graph.has(name));
	for (const name of undeclared) {
		report({
			code: 'undeclared-subchart',
			message: `Subchart ${name} is not an enabled entry of dependencies, so it follows those that are.`,
		});
	}

	return [...levels, blocked.toSorted(), undeclared];
};

const findSubchart = (chart: ChartTree | null, name: string): ChartTree | null => {
	const dependency = listDependencies(chart).find(entry => getSubchartKey(entry) === name);
	const candidates = chart?.subcharts?.filter(({metadata}) => metadata['name'] === (dependency?.['name'] ?? name));
	return candidates?.find(({metadata}) => metadata['version'] === dependency?.['version']) ?? candidates?.[0] ?? null;
};

/** Independent subcharts advance together: their first batches become one batch, then their second ones. */
const mergeBatches = (charts: ReadonlyArray<readonly Batch[]>): readonly Batch[] =>
	Array.from({length: Math.max(0, ...charts.map(({length}) => length))}, (_, index) => {
		const parts = charts.flatMap(batches => batches[index] ?? []);
		return {
			type: parts.some(({type}) => type === 'groups') ? 'groups' : 'unsequenced',
			title: parts.map(({title}) => title).join('; '),
			chart: parts.length === 1 ? parts[0]!.chart : null,
			groups: [...new Set(parts.flatMap(({groups}) => groups))],
			dependsOn: [...new Set(parts.flatMap(({dependsOn}) => dependsOn))],
			objects: parts.flatMap(({objects}) => objects),
		};
	});

/** Orders the subcharts at every depth, each chart before its parent. Hooks are left out. Appends to `problems`. */
export const batchCharts = (
	all: readonly Resource[],
	root: ChartTree | null,
	problems: LintProblem[],
): readonly Batch[] => {
	const visit = (
		resources: readonly Resource[],
		chart: ChartTree | null,
		path: readonly string[],
	): readonly Batch[] => {
		const bySubchart = Map.groupBy(resources, resource => getChartPath(resource)[path.length] ?? null);
		const rendered = [...bySubchart.keys()].filter(name => name !== null).toSorted();
		const levels = sortSubcharts(chart, rendered, problem => {
			problems.push({...problem, source: `${path.join('/charts/')}/Chart.yaml`});
		});
		const label = `subchart ${path.slice(1).join('/')}`;
		const own = bySubchart.get(null)?.filter(({hook}) => hook === undefined) ?? [];
		return [
			...levels.flatMap(level =>
				mergeBatches(
					level.map(name => visit(bySubchart.get(name) ?? [], findSubchart(chart, name), [...path, name])),
				),
			),
			...batchResourceGroups(own, path.join('/') || null, problems).map(batch =>
				path.length === 1
					? batch
					: {...batch, title: batch.type === 'groups' ? `${label}: ${batch.title}` : label},
			),
		];
	};

	const [name] = all.values().flatMap(resource => getChartPath(resource));
	return visit(all, root, [name ?? getNonEmptyStringField(root?.metadata ?? {}, 'name') ?? '']);
};
