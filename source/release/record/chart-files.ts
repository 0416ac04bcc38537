import {Buffer} from 'node:buffer';
import type {Release} from '../../helm/types.ts';
import {getObjectList} from '../../kubernetes/object-fields.ts';
import {compact} from '../../shared/compact.ts';
import {
	asList,
	asMapping,
	asNonEmptyString,
	getObjectField,
	getStringField,
	parseJson,
	truncateToDisplayDepth,
	type ApiObject,
	type JsonValue,
} from '../../shared/json.ts';
import {printYaml} from '../../shared/print-yaml.ts';

type ChartFile = {readonly name: string; readonly text: string};

/** A parsed chart can take megabytes, so it is shared only until the garbage collector reclaims it. */
const parsedCharts = new WeakMap<Release, WeakRef<ApiObject>>();

/** Returns the `chart` field of the release record. */
export function readChartObject(release: Release): ApiObject {
	const chart = parsedCharts.get(release)?.deref() ?? getObjectField(parseJson(release.json), 'chart');
	parsedCharts.set(release, new WeakRef(chart));
	return chart;
}

/** Decodes the stored chart's files whose path passes the filter. Helm does not store subcharts. */
export function readChartFiles(release: Release, isWanted: (path: string) => boolean): readonly ChartFile[] {
	const chart = readChartObject(release);
	return [...getObjectList(chart, 'templates'), ...getObjectList(chart, 'files')].flatMap(file => {
		const name = getStringField(file, 'name') ?? '';
		return isWanted(name)
			? [{name, text: Buffer.from(getStringField(file, 'data') ?? '', 'base64').toString()}]
			: [];
	});
}

/** Joins the manifests in the stored chart's `crds/` directory, like `helm show crds`. */
export const readChartCrds = (release: Release): string =>
	/"crds[/\\]/u.test(release.json)
		? readChartFiles(release, path => /^crds\/.*\.(?:ya?ml|json)$/iu.test(path))
				.map(
					({name, text}) =>
						`---\n# Source: ${name.replaceAll(/\s/gu, ' ')}\n${text}${text.endsWith('\n') ? '' : '\n'}`,
				)
				.join('')
		: '';

export type ExtractedFile = readonly [name: string, content: string | Uint8Array];

/** Rebuilds the chart directory. Helm does not store subcharts. */
export const listChartFiles = (release: Release): readonly ExtractedFile[] => {
	const chart = asMapping(truncateToDisplayDepth(readChartObject(release) as JsonValue));
	const {metadata = null, lock = null, schema, templates, files} = chart;
	const stored = [templates, files].flatMap(list => asList(list)).map(file => asMapping(file));
	return compact<ExtractedFile>([
		metadata !== null && ['Chart.yaml', printYaml(metadata)],
		metadata !== null && ['values.yaml', printYaml(release.chartValues)],
		lock !== null && ['Chart.lock', printYaml(lock)],
		typeof schema === 'string' && ['values.schema.json', Buffer.from(schema, 'base64')],
		...stored.map(
			({name, data}) =>
				[asNonEmptyString(name) ?? '', Buffer.from(asNonEmptyString(data) ?? '', 'base64')] as const,
		),
	]);
};
