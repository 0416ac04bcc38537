import {Buffer} from 'node:buffer';
import {gunzipSync} from 'node:zlib';
import {getStringField, parseJson, type JsonValue, type Mapping} from '../shared/json.ts';
import type {ChartFiles, HelmInputs, Release} from '../helm/types.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {listChartFiles} from '../release/record/chart-files.ts';
import {printYaml} from '../shared/print-yaml.ts';
import {readArchive} from '../release/input/archive.ts';
import {listLeaves, replaceValue} from './paths.ts';
import {readStoredChart, type Subchart} from './subcharts.ts';

/** Helm's own limit for a decompressed chart. */
export const maxChartBytes = 100 * 1024 * 1024;

const encode = (content: string | Uint8Array): string => Buffer.from(content).toString('base64');

export const readChartFile = (chart: ChartFiles, name: string): string =>
	Buffer.from(chart[name] ?? '', 'base64').toString();

/** `.helmignore` has already been applied. */
const isNeeded = (name: string): boolean => name !== '.helmignore';

/** A lock file does not affect rendering, and has the time of the last dependency update. */
export const withoutLockFiles = (chart: ChartFiles): ChartFiles =>
	Object.fromEntries(Object.entries(chart).filter(([name]) => !['Chart.lock', 'requirements.lock'].includes(name)));

const listDependencies = (subcharts: readonly Subchart[]): readonly Mapping[] =>
	subcharts.map(({dependency}) => dependency).filter(dependency => dependency !== null);

/** A chart that only depends on the subcharts, for Helm to fetch them. */
export const createDependencyChart = (subcharts: readonly Subchart[]): ChartFiles => ({
	'Chart.yaml': encode(
		printYaml({
			apiVersion: 'v2',
			name: 'dependencies',
			version: '0.0.0',
			dependencies: listDependencies(subcharts),
		}),
	),
});

/** Empty charts in place of subcharts. Their defaults are already part of the stored ones. */
export const stubSubcharts = (subcharts: readonly Subchart[]): ChartFiles =>
	Object.fromEntries(
		listDependencies(subcharts).map(dependency => {
			const name = getStringField(dependency, 'name') ?? '';
			const version =
				/\d+(?:\.\d+){0,2}(?:-[\w.-]+)?/u.exec(getStringField(dependency, 'version') ?? '')?.[0] ?? '0.0.0';
			return [`charts/${name}/Chart.yaml`, encode(printYaml({apiVersion: 'v2', name, version}))];
		}),
	);

/** Drops the Kubernetes version constraint, and any schema that is not wanted or would make Helm download another. */
export const prepareForTemplate = (chart: ChartFiles, keepsSchema: boolean): ChartFiles => {
	const canValidate = (data: string): boolean =>
		keepsSchema &&
		listLeaves(parseJson(atob(data)), true).every(({path, value}) => {
			const key = String(path.at(-1));
			return (
				!/^\$(?:schema|ref|\w+Ref)$/u.test(key) ||
				(typeof value === 'string' && /^(?:#|https?:\/\/json-schema\.org\/)/u.test(value))
			);
		});
	return {
		...Object.fromEntries(
			Object.entries(chart).filter(([name, data]) => !name.includes('values.schema.json') || canValidate(data)),
		),
		'Chart.yaml': btoa(atob(chart['Chart.yaml'] ?? '').replace(/^kubeVersion:.*/mu, '')),
	};
};

/** Keeps the lock file, which the next upgrade needs to identify aliased and disabled subcharts. */
export const rebuildChart = (release: Release): ChartFiles => {
	const {metadata, subcharts} = readStoredChart(release);
	const dependencies = listDependencies(subcharts);
	const replacements = new Map([
		['Chart.yaml', printYaml({...metadata, dependencies})],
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

type IdentifierReplacer = (identifier: string) => string | undefined;

/** Replaces whole identifiers inside template actions. The result is only ever rendered for comparison. */
const replaceInActions = (template: string, replace: IdentifierReplacer): string =>
	template.replaceAll(/\{\{.*?\}\}/gsu, action =>
		action.replaceAll(/"(?:\\.|[^"\\])*"?|`[^`]*`?|\)?[\w$.]+/gu, token =>
			/^[")`]/u.test(token) ? token : (replace(token) ?? token),
		),
	);

const replaceIdentifiers = (
	chart: ChartFiles,
	replace: IdentifierReplacer,
	names = /(?:^|\/)templates\//u,
): ChartFiles =>
	Object.fromEntries(
		Object.entries(chart).map(([name, data]) => [
			name,
			names.test(name) ? btoa(replaceInActions(atob(data), replace)) : data,
		]),
	);

/** The backticks and the hexadecimal output need no escaping in YAML. */
const unsaltedFunctions = new Map([
	['bcrypt', 'sha256sum'],
	['htpasswd', 'printf `%x:%x`'],
]);

/** Makes password hashes depend only on their arguments, also in the values and files that a chart passes to `tpl`. */
export const removeSalts = ({chart, values}: HelmInputs): HelmInputs => {
	const replace: IdentifierReplacer = identifier => unsaltedFunctions.get(identifier);
	let replaced: JsonValue = values;
	for (const {path, value} of listLeaves(values, true)) {
		if (typeof value === 'string' && value.includes('{{')) {
			replaced = replaceValue(replaced, path, replaceInActions(value, replace));
		}
	}

	return {chart: replaceIdentifiers(chart, replace, /(?<!\.tgz)$/u), values: replaced as Mapping};
};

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
