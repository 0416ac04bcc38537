/** Looks for the complete chart of a release in Helm's cache, and then in its configured repositories. */
import {shortenAddress} from '../../diff/condense.ts';
import type {ChartFiles, Release} from '../../helm/types.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {fail, type Result} from '../../shared/result.ts';
import {listChartCopies, loadChartCopy} from '../../values/complete-chart.ts';
import {verifyStoredChart} from './render.ts';
import type {RenderContext, SelectedChart, UpgradeRequest} from './types.ts';

type ChartSearch = {
	readonly chart: SelectedChart | null;
	/** What was found, and why it was not used. */
	readonly warnings: readonly string[];
	/** A repository lists the chart, but the user has not asked for a download. */
	readonly canDownload: boolean;
};

async function loadVerifiedCopy(context: RenderContext, stored: Release, source: string): Promise<Result<ChartFiles>> {
	const files = await loadChartCopy(context.session, stored, source, context.signal);
	const mismatches = files.ok ? await verifyStoredChart(context, stored, files.value) : [];
	if (mismatches.length === 0) {
		return files;
	}

	const resources = mismatches.flatMap(({object}) => object ?? []).map(address => shortenAddress(address));
	return fail(
		'not-found',
		resources.length === 0
			? mismatches[0]!.message
			: `It differs from revision ${stored.version} in ${joinWithAnd(resources, 3)}.`,
	);
}

export async function findCompleteChart(
	context: RenderContext,
	stored: Release,
	{downloadChart = false}: UpgradeRequest,
): Promise<ChartSearch> {
	const label = `Chart ${stored.chart.name} ${stored.chart.version}`;
	const warnings: string[] = [];
	for (const location of ['cache', 'repositories'] as const) {
		const sources = await listChartCopies(context.session, stored, location, context.signal);
		if (!sources.ok) {
			warnings.push(`Could not search Helm's ${location}. ${sources.problem.message}`);
			continue;
		}

		if (location === 'repositories' && sources.value.length > 0 && !downloadChart) {
			warnings.push(`${label} is listed as ${joinWithAnd(sources.value, 3)}. Nothing was downloaded.`);
			return {chart: null, warnings, canDownload: true};
		}

		for (const source of sources.value) {
			const files = await loadVerifiedCopy(context, stored, source);
			const name = location === 'cache' ? "the chart in Helm's cache" : source;
			if (files.ok) {
				return {chart: {files: files.value, origin: 'search', source: name}, warnings, canDownload: false};
			}

			warnings.push(`Did not use ${name}. ${files.problem.message}`);
		}
	}

	const notFound = `${label} was not found in Helm's cache or repository indexes. If a repository has it, run \`helm repo add\` or \`helm repo update\`.`;
	return {chart: null, warnings: warnings.length > 0 ? warnings : [notFound], canDownload: false};
}
