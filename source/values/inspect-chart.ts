/** Describes the values that a chart accepts, without rendering it. */
import {Buffer} from 'node:buffer';
import type {ChartFiles, Release} from '../helm/types.ts';
import {getObjectList} from '../kubernetes/object-fields.ts';
import {readChartFiles} from '../release/record/chart-files.ts';
import {getSubchartKey} from '../sequence/subcharts.ts';
import {parseHelmYaml} from '../shared/go-yaml/read.ts';
import {getOwnField, getStringField, type ApiObject, type JsonValue, type Mapping} from '../shared/json.ts';
import {listLeaves} from './paths.ts';
import {listConditions, readStoredChart, summaryTemplateName} from './subcharts.ts';
import {addReference, createUsageNode, followTemplates, type TemplateSource, type UsageNode} from './usage.ts';

type Files = ReadonlyArray<{readonly name: string; readonly text: string}>;

/** Charts pass strings in their values to `tpl`. */
const listEmbeddedTemplates = (content: JsonValue, values: UsageNode): readonly TemplateSource[] =>
	listLeaves(content, true).flatMap(({value}) =>
		typeof value === 'string' && value.includes('.Values') ? [{text: value, values}] : [],
	);

const readDependencies = (files: Files): readonly ApiObject[] =>
	files
		.filter(({name}) => name === 'Chart.yaml' || name === 'requirements.yaml')
		.flatMap(({text}) => {
			const parsed = parseHelmYaml(text);
			return parsed.ok ? getObjectList(parsed.value, 'dependencies') : [];
		});

/** Lists the templates of a chart and its subcharts. Whatever a missing subchart could read becomes opaque. */
function listSources(
	files: Files,
	dependencies: readonly ApiObject[],
	values: UsageNode,
	contents: readonly JsonValue[],
): readonly TemplateSource[] {
	const byFolder = Map.groupBy(files, ({name}) => /(?<=^charts\/)[^/]+(?=\/)/u.exec(name)?.[0] ?? null);
	const undeclared = [...byFolder.keys()].filter(
		folder => folder !== null && dependencies.every(({name}) => name !== folder),
	);
	const nested = [...dependencies, ...undeclared.map(name => ({name}))].flatMap(dependency => {
		const key = getSubchartKey(dependency);
		const subchartValues = addReference(values, [key]);
		const global = addReference(values, ['global']);
		subchartValues.children.set('global', global);
		for (const condition of listConditions(dependency)) {
			addReference(values, condition);
		}

		const own = (byFolder.get(getStringField(dependency, 'name') ?? '') ?? []).map(({name, text}) => ({
			name: name.split('/').slice(2).join('/'),
			text,
		}));
		const isMissing = own.every(({name}) => name === 'Chart.yaml');
		subchartValues.isOpaque = isMissing || Object.hasOwn(dependency, 'import-values');
		global.isOpaque ||= isMissing;
		return listSources(
			own,
			readDependencies(own),
			subchartValues,
			contents.map(content => getOwnField(content, key)),
		);
	});
	return [
		...(byFolder.get(null) ?? [])
			.filter(
				({name, text}) =>
					name.startsWith('templates/') ||
					(!/^(?:ci|tests|examples)\/|^values\.|\.md(?:\.gotmpl)?$/u.test(name) && text.includes('.Values')),
			)
			.map(({text}) => ({text, values})),
		...listEmbeddedTemplates(contents, values),
		...nested,
	];
}

function buildUsage(release: Release, chart: ChartFiles | undefined): UsageNode {
	const root = createUsageNode();
	// Without the templates, any value may be read.
	root.isPrinted = readStoredChart(release).isRedacted;
	const files =
		chart === undefined
			? readChartFiles(release, name => !name.startsWith('crds/'))
			: Object.entries(chart).map(([name, data]) => ({name, text: Buffer.from(data, 'base64').toString()}));
	const dependencies =
		chart === undefined
			? readStoredChart(release).subcharts.map(({key, dependency}) => dependency ?? {name: key})
			: readDependencies(files);
	try {
		followTemplates(listSources(files, dependencies, root, [release.config, release.chartValues]));
	} catch (error) {
		if (!(error instanceof RangeError)) {
			throw error;
		}

		// The templates are nested too deeply to follow.
		root.isOpaque = true;
	}

	return root;
}

const usages = new WeakMap<Release, UsageNode>();

/** `chart` is the complete chart that `release` was rendered from, if more than the stored one is available. */
export function inspectChart(release: Release, chart?: ChartFiles): UsageNode {
	if (chart !== undefined) {
		return buildUsage(release, chart);
	}

	const usage = usages.get(release) ?? buildUsage(release, chart);
	usages.set(release, usage);
	return usage;
}

function printUsage({path, children, isPrinted, isOpaque}: UsageNode): readonly string[] {
	const reference = `(index .Values ${path.map(key => JSON.stringify(key)).join(' ')})`;
	return [
		isPrinted ? `{{ ${reference} }}` : `{{ not ${isOpaque ? `(merge dict ${reference})` : reference} }}`,
		...children.values().flatMap(child => printUsage(child)),
	];
}

/** Returns a template that reads the same values as the stored ones, and contains nothing but their keys. */
export function summarizeTemplates(release: Release): readonly Mapping[] {
	const {hasTemplates, isRedacted} = readStoredChart(release);
	return hasTemplates && !isRedacted
		? [
				{
					name: summaryTemplateName,
					data: Buffer.from(printUsage(inspectChart(release)).join('\n')).toString('base64'),
				},
			]
		: [];
}
