/** Loads charts through Helm. Unlike a release record, they include their subcharts. */
import {hasControlCharacters} from '../helm/command.ts';
import type {ChartFiles, ChartLocation, ChartRequest, HelmRunner, Release} from '../helm/types.ts';
import {parseHelmYaml} from '../shared/go-yaml/read.ts';
import {asMapping} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {readChartFile, unpackChart} from './chart.ts';

type ChartSession = {readonly helm: Pick<HelmRunner, 'fetchChart' | 'findCharts'> | null};

export async function loadChart(
	{helm}: ChartSession,
	request: ChartRequest,
	signal: AbortSignal,
): Promise<Result<ChartFiles>> {
	const archive =
		(await helm?.fetchChart?.(request, signal)) ??
		fail('usage', 'The demo can only use the stored chart.', 'Leave out --chart and --dependency-update.');
	return archive.ok ? unpackChart(archive.value) : archive;
}

export async function listChartCopies(
	{helm}: ChartSession,
	{chart: {name, version}}: Release,
	location: ChartLocation,
	signal: AbortSignal,
): Promise<Result<readonly string[]>> {
	return name === null || version === null || hasControlCharacters(name + version) || helm?.findCharts === undefined
		? ok([])
		: helm.findCharts({name, version, location}, signal);
}

/** A name and version do not identify a chart, so the caller must check that it renders the stored manifest. */
export async function loadChartCopy(
	session: ChartSession,
	{chart: {name, version}}: Release,
	source: string,
	signal: AbortSignal,
): Promise<Result<ChartFiles>> {
	const chart = await loadChart(session, {source, version, dependencyUpdate: false}, signal);
	if (!chart.ok) {
		return chart;
	}

	const parsed = parseHelmYaml(readChartFile(chart.value, 'Chart.yaml'));
	const metadata = asMapping(parsed.ok ? parsed.value : null);
	return metadata['name'] === name && metadata['version'] === version
		? chart
		: fail('not-found', 'It has another name or version.');
}
