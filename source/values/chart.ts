import {Buffer} from 'node:buffer';
import {gunzipSync} from 'node:zlib';
import {getObjectField, parseJson, type ApiObject, type Mapping} from '../shared/json.ts';
import type {ChartFiles, Release} from '../helm/types.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {getObjectList} from '../kubernetes/object-fields.ts';
import {listChartFiles} from '../release/record/chart-files.ts';
import {printYaml} from '../shared/print-yaml.ts';
import {readArchive} from '../release/input/archive.ts';

/** Helm's own limit for a decompressed chart. */
const maxChartBytes = 100 * 1024 * 1024;

const encode = (content: string | Uint8Array): string => Buffer.from(content).toString('base64');

/** Lock files have a timestamp, and `.helmignore` has already been applied. */
const isNeeded = (name: string): boolean => !['Chart.lock', 'requirements.lock', '.helmignore'].includes(name);

const readStoredChart = (release: Release): Record<'metadata' | 'lock', ApiObject> => {
	const chart = getObjectField(parseJson(release.json) as Mapping, 'chart');
	return {metadata: getObjectField(chart, 'metadata'), lock: getObjectField(chart, 'lock')};
};

/** Pins each dependency to its locked version. Helm stores only enabled ones, and overwrites a name with its alias. */
export const listStoredDependencies = (release: Release): readonly ApiObject[] => {
	const {metadata, lock} = readStoredChart(release);
	return getObjectList(metadata, 'dependencies').map(dependency => {
		const candidates = getObjectList(lock, 'dependencies').filter(
			({repository}) => repository === dependency['repository'],
		);
		const isUnambiguous = new Set(candidates.map(({name}) => name)).size === 1;
		return {...dependency, ...candidates.find(({name}) => isUnambiguous || name === dependency['name'])};
	});
};

export const rebuildChart = (release: Release): ChartFiles => {
	const dependencies = listStoredDependencies(release) as readonly Mapping[];
	const replacements = new Map([
		['Chart.yaml', printYaml({...(readStoredChart(release).metadata as Mapping), dependencies})],
		['requirements.yaml', printYaml({dependencies})],
	]);
	return Object.fromEntries(
		listChartFiles(release)
			.filter(([name]) => isNeeded(name))
			.map(([name, content]) => [name, encode(replacements.get(name) ?? content)]),
	);
};

export const unpackChart = (bytes: Uint8Array): Result<ChartFiles> => {
	const invalid = fail(
		'usage',
		'The chart is not a valid chart archive.',
		'Pass a chart directory or a .tgz file from `helm package`.',
	);
	try {
		const archive = readArchive(gunzipSync(bytes, {maxOutputLength: maxChartBytes}), maxChartBytes);
		return archive?.error === null
			? ok(
					Object.fromEntries(
						archive.entries
							.map(entry => [entry.name.slice(entry.name.indexOf('/') + 1), encode(entry.bytes)] as const)
							.filter(([name]) => isNeeded(name)),
					),
				)
			: invalid;
	} catch {
		return invalid;
	}
};

/** Replaces whole identifiers inside template actions. The result is only ever rendered for comparison. */
const replaceIdentifiers = (chart: ChartFiles, replace: (identifier: string) => string | undefined): ChartFiles =>
	Object.fromEntries(
		Object.entries(chart).map(([name, data]) => [
			name,
			/(?:^|\/)templates\//v.test(name)
				? btoa(
						atob(data).replaceAll(/\{\{.*?\}\}/gsv, action =>
							action.replaceAll(/"(?:\\.|[^"\\])*"?|`[^`]*`?|\)?[\w$.]+/gv, token =>
								/^["\)`]/v.test(token) ? token : (replace(token) ?? token),
							),
						),
					)
				: data,
		]),
	);

/** Two renders within a second would hide a timestamp, so the second one sees another year, day and time. */
export const shiftChartClock = (chart: ChartFiles): ChartFiles =>
	replaceIdentifiers(chart, identifier => (identifier === 'now' ? '(now | dateModify "9601h1m1s")' : undefined));

/** Makes the templates see the `.Release` fields that they saw when a revision was rendered. */
export const pinChartRevision = (chart: ChartFiles, revision: number, isInstall: boolean): ChartFiles => {
	const fields = new Map([
		['Revision', `(${revision})`],
		['IsInstall', `(${isInstall})`],
		['IsUpgrade', `(${!isInstall})`],
	]);
	return replaceIdentifiers(chart, identifier => fields.get(identifier.split('.Release.')[1] ?? ''));
};
