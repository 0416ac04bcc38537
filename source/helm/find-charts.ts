/** Finds the copies of a chart that the local Helm knows of, without using the network. */
import {createReadStream} from 'node:fs';
import {readdir} from 'node:fs/promises';
import path from 'node:path';
import {buffer} from 'node:stream/consumers';
import {constants, gunzipSync} from 'node:zlib';
import {asList, asMapping, parseJson} from '../shared/json.ts';
import {ok, type Result} from '../shared/result.ts';
import {captureHelm, type LocalHelm} from './render.ts';
import type {ChartQuery} from './types.ts';

/** Matches `HELM_CONTENT_CACHE="/cache/helm/content"`, where Helm 4 keeps charts, and Helm 3's repository cache. */
const cacheSettingPattern = /^HELM_(?:CONTENT|REPOSITORY)_CACHE="(.+)"$/gmu;

const headBytes = 16 * 1024;

/** Helm 4 names a cached chart after its digest, but `helm package` puts `NAME/Chart.yaml` first in the archive. */
async function mayContainChart(file: string, {name, version}: ChartQuery): Promise<boolean> {
	if (!file.endsWith('.chart')) {
		return path.basename(file) === `${name}-${version}.tgz`;
	}

	try {
		const bytes = await buffer(createReadStream(file, {end: headBytes}));
		const head = gunzipSync(bytes, {finishFlush: constants.Z_SYNC_FLUSH});
		return head.includes(`${name}/Chart.yaml`) && head.includes(version);
	} catch {
		// Helm could not use this entry either.
		return false;
	}
}

async function searchCache(
	helm: LocalHelm,
	query: ChartQuery,
	signal: AbortSignal,
): Promise<Result<readonly string[]>> {
	const settings = await captureHelm(helm, ['env'], signal);
	if (!settings.ok) {
		return settings;
	}

	const found: string[] = [];
	for (const [, folder] of settings.value.matchAll(cacheSettingPattern)) {
		// The folder does not exist until Helm has downloaded something.
		for (const name of await readdir(folder!, {recursive: true}).catch(() => [])) {
			const file = path.resolve(folder!, name);
			if (await mayContainChart(file, query)) {
				found.push(file);
			}
		}
	}

	return ok(found);
}

/** Helm searches the indexes that `helm repo update` saved, and also matches parts of names and descriptions. */
async function searchRepositories(
	helm: LocalHelm,
	{name, version}: ChartQuery,
	signal: AbortSignal,
): Promise<Result<readonly string[]>> {
	const output = await captureHelm(
		helm,
		['search', 'repo', `--version=${version}`, '--output=json', '--', name],
		signal,
	);
	if (!output.ok) {
		return output.problem.helmError === 'no repositories configured' ? ok([]) : output;
	}

	return ok(
		asList(parseJson(output.value))
			.map(entry => asMapping(entry)['name'])
			.filter(reference => typeof reference === 'string')
			.filter(reference => reference.endsWith(`/${name}`)),
	);
}

export const findCharts = async (
	helm: LocalHelm,
	query: ChartQuery,
	signal: AbortSignal,
): Promise<Result<readonly string[]>> =>
	query.location === 'cache' ? searchCache(helm, query, signal) : searchRepositories(helm, query, signal);
