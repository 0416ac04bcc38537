/** Reads Chart.yaml at every depth. Helm cannot report these files, because it drops unknown fields. */
import {readdir, readFile, stat} from 'node:fs/promises';
import path from 'node:path';
import {gunzipSync} from 'node:zlib';
import {readArchive} from '../release/input/archive.ts';
import {maxChartDepth} from '../sequence/subcharts.ts';
import type {ChartTree} from '../sequence/types.ts';
import {describeFileError} from '../shared/files.ts';
import {parseHelmYaml} from '../shared/go-yaml/read.ts';
import {isMapping, type Mapping} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {maxChartBytes} from '../values/chart.ts';

/** Charts with apiVersion v1 list their dependencies in the second file. */
const metadataFiles = ['Chart.yaml', 'requirements.yaml'];

/** `segments` is the path inside the chart. */
type ChartFile = {readonly segments: readonly string[]; readonly bytes: Uint8Array};

const unpack = (archive: Uint8Array): readonly ChartFile[] =>
	readArchive(gunzipSync(archive, {maxOutputLength: maxChartBytes}), maxChartBytes)?.entries.map(({name, bytes}) => ({
		segments: name.split('/').slice(1),
		bytes,
	})) ?? [];

const readDirectory = async (root: string, parents: readonly string[] = []): Promise<readonly ChartFile[]> => {
	const files: ChartFile[] = [];
	const listsSubcharts = parents.length % 2 === 1;
	for (const name of await readdir(path.join(root, ...parents))) {
		if (listsSubcharts ? /^[._]/u.test(name) : ![...metadataFiles, 'charts'].includes(name)) {
			continue;
		}

		const segments = [...parents, name];
		const file = path.join(root, ...segments);
		const stats = await stat(file);
		if (stats.isDirectory()) {
			files.push(...(await readDirectory(root, segments)));
		} else if (stats.isFile()) {
			files.push({segments, bytes: await readFile(file)});
		}
	}

	return files;
};

/** Helm reports a missing or invalid file when it renders the chart. */
const parseMetadata = (files: readonly ChartFile[], name: string): Mapping => {
	const parsed = parseHelmYaml(new TextDecoder().decode(files.find(({segments}) => segments[0] === name)?.bytes));
	return parsed.ok && isMapping(parsed.value) ? parsed.value : {};
};

const toChartTree = (files: readonly ChartFile[], depth = 0): ChartTree => {
	const nested = files.filter(
		({segments}) => segments[0] === 'charts' && segments.length > 1 && depth < maxChartDepth,
	);
	return {
		metadata: Object.fromEntries(metadataFiles.flatMap(name => Object.entries(parseMetadata(files, name)))),
		subcharts: [...Map.groupBy(nested, ({segments}) => segments[1]!)].map(([name, entries]) =>
			toChartTree(
				name.endsWith('.tgz')
					? unpack(entries[0]!.bytes)
					: entries.map(({segments, bytes}) => ({segments: segments.slice(2), bytes})),
				depth + 1,
			),
		),
	};
};

export const readChartTree = async (chart: string): Promise<Result<ChartTree>> => {
	try {
		const stats = await stat(chart);
		return ok(toChartTree(stats.isDirectory() ? await readDirectory(chart) : unpack(await readFile(chart))));
	} catch (error) {
		return fail(
			(error as NodeJS.ErrnoException).code === 'ENOENT' ? 'not-found' : 'input-unreadable',
			`Cannot read the chart ${chart}: ${describeFileError(error)}.`,
			'Pass a chart directory or .tgz file. Download a remote chart with `helm pull` first.',
		);
	}
};
