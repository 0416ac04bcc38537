/** Renders public charts as further applications. The charts stay in the cache, and their programs come from Debian. */
import {existsSync} from 'node:fs';
import path from 'node:path';
import {execa} from 'execa';
import {parseManifest, readManifest, type Application} from './applications.ts';

type PublicChart = {
	readonly name: string;
	readonly version: string;
	readonly repository: string;
	/** Our release that the chart's application calls. */
	readonly calls?: string;
};

const publicCharts: readonly PublicChart[] = [
	{name: 'nats', version: '1.3.16', repository: 'https://nats-io.github.io/k8s/helm/charts'},
	{name: 'haproxy', version: '1.29.0', repository: 'https://haproxytech.github.io/helm-charts', calls: 'origin'},
];

function findChart(cache: string, {name, version, repository}: PublicChart): string {
	const folder = path.join(cache, 'charts', `${name}-${version}`);
	if (!existsSync(path.join(folder, 'Chart.yaml'))) {
		throw new Error(`Unpack version ${version} of the chart ${name} from ${repository} as ${folder}.`);
	}

	return folder;
}

async function renderChart(cache: string, helm: string, chart: PublicChart): Promise<Application> {
	const {name, calls} = chart;
	const values = path.join(import.meta.dirname, `values/${name}.yaml`);
	const flags = [`--values=${values}`, '--namespace=release-namespace', '--skip-tests'];
	const {stdout} = await execa(helm, ['template', name, findChart(cache, chart), ...flags]);
	return {
		name,
		releases: {...(calls !== undefined && {[calls]: readManifest(calls)}), [name]: parseManifest(stdout)},
	};
}

/** Call it before the node starts, which is when the node loads the images. */
export async function preparePublicCharts(cache: string, helm: string): Promise<readonly Application[]> {
	const applications = await Promise.all(publicCharts.map(async chart => renderChart(cache, helm, chart)));
	await execa('bash', [path.join(import.meta.dirname, 'images.sh'), path.join(cache, 'node/images')]);
	return applications;
}
