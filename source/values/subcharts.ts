/** What a release record says about its subcharts. Helm stores their names, but not their files. */
import {Buffer} from 'node:buffer';
import type {Release} from '../helm/types.ts';
import {listAt} from '../kubernetes/fields.ts';
import {getObjectList} from '../kubernetes/object-fields.ts';
import {readChartObject} from '../release/record/chart-files.ts';
import {getSubchartKey} from '../sequence/subcharts.ts';
import {getNonEmptyStringField, getObjectField, getStringField, type ApiObject, type Mapping} from '../shared/json.ts';
import {overlaps, type ValuePath} from './paths.ts';

export type Subchart = {
	/** The alias or name, which is also the key of its values. */
	readonly key: string;
	/** Its entry in Chart.yaml, with the name and version from the lock file. Null if it was not declared. */
	readonly dependency: Mapping | null;
	readonly isLocked: boolean;
	/** Null if it cannot be fetched. */
	readonly repository: string | null;
	readonly hasResources: boolean;
};

type StoredChart = {
	readonly metadata: Mapping;
	readonly hasTemplates: boolean;
	/** A snapshot replaces every template with a fingerprint. Older ones have no summary of them. */
	readonly isRedacted: boolean;
	readonly subcharts: readonly Subchart[];
	/** The names of disabled subcharts. Only the lock file has them, without their aliases and conditions. */
	readonly disabled: readonly string[];
};

/** The values that enable or disable a dependency. */
export const listConditions = (dependency: ApiObject): ReadonlyArray<readonly string[]> => [
	...(getNonEmptyStringField(dependency, 'condition')?.split(',') ?? []).map(path => path.trim().split('.')),
	...(Array.isArray(dependency['tags']) ? dependency['tags'].map(tag => ['tags', String(tag)]) : []),
];

/** Helm overwrites the name of a dependency with its alias, which leaves the repository and version to go by. */
function canBeLockedAs(dependency: ApiObject, locked: ApiObject): boolean {
	if (getNonEmptyStringField(dependency, 'alias') === null) {
		return dependency['name'] === locked['name'];
	}

	const repository = getStringField(dependency, 'repository') ?? '';
	const version = getStringField(dependency, 'version') ?? '';
	const prefix = /^\d[\d.]*(?=[*.x]*$)|(?<=^[\^~])\d+(?=[\d*.x]*$)/u.exec(version)?.[0] ?? '';
	return (
		(repository === (locked['repository'] ?? '') || /^(?:@|alias:)/u.test(repository)) &&
		(getStringField(locked, 'version') ?? '').replace(/^v/u, '').startsWith(prefix)
	);
}

/** The lock file lists all dependencies in order, and the record the enabled ones. Takes the earliest match of each. */
function matchInOrder(
	dependencies: readonly ApiObject[],
	lock: readonly ApiObject[],
): ReadonlyArray<ApiObject | undefined> {
	let next = 0;
	return dependencies.map(dependency => {
		const index = lock.findIndex((locked, position) => position >= next && canBeLockedAs(dependency, locked));
		next = Math.max(next, index + 1);
		return lock[index];
	});
}

export const summaryTemplateName = 'templates/_helm-triage-values.tpl';

const isFingerprint = (file: ApiObject): boolean =>
	/[\da-f]{32}-redacted\n?$/iu.test(Buffer.from(getStringField(file, 'data')?.slice(-80) ?? '', 'base64').toString());

function parseStoredChart(release: Release): StoredChart {
	const {manifest, hooks} = release;
	const chart = readChartObject(release);
	const metadata = getObjectField(chart, 'metadata') as Mapping;
	const dependencies = getObjectList(metadata, 'dependencies');
	const lock = listAt(chart, 'lock.dependencies');
	const earliest = matchInOrder(dependencies, lock);
	const latest = matchInOrder(dependencies.toReversed(), lock.toReversed()).toReversed();
	const matches = dependencies.map((dependency, index) =>
		earliest[index] !== undefined && earliest[index]['name'] === latest[index]?.['name']
			? earliest[index]
			: lock.find(({name}) => name === dependency['name']),
	);
	const sources = [
		...Array.from(manifest.matchAll(/^# Source: (.+)/gmu), match => match[1]!),
		...hooks.map(({path}) => path),
	];
	const rendered = new Set(sources.flatMap(source => /(?<=^[^/]+\/charts\/)[^/]+/u.exec(source) ?? []));
	const declared = dependencies.map((stored, index): Subchart => {
		const dependency = {...stored, ...matches[index]} as Mapping;
		const key = getSubchartKey(stored);
		const isLocked = matches[index] !== undefined;
		const repository = getStringField(dependency, 'repository') ?? '';
		const hasName = isLocked || getNonEmptyStringField(stored, 'alias') === null;
		const canFetch = hasName && /^(?:https?:|oci:|alias:|@)/u.test(repository);
		return {key, dependency, isLocked, repository: canFetch ? repository : null, hasResources: rendered.has(key)};
	});
	const undeclared = [...rendered]
		.filter(key => declared.every(subchart => subchart.key !== key))
		.map(key => ({key, dependency: null, isLocked: false, repository: null, hasResources: true}));
	const templates = getObjectList(chart, 'templates');
	return {
		metadata,
		hasTemplates: templates.length > 0,
		isRedacted:
			templates.some(file => isFingerprint(file)) && templates.every(({name}) => name !== summaryTemplateName),
		subcharts: [...declared, ...undeclared],
		disabled: lock.filter(locked => !matches.includes(locked)).map(locked => getSubchartKey(locked)),
	};
}

const storedCharts = new WeakMap<Release, StoredChart>();

export function readStoredChart(release: Release): StoredChart {
	const chart = storedCharts.get(release) ?? parseStoredChart(release);
	storedCharts.set(release, chart);
	return chart;
}

/** Whether a value can change what a subchart renders. */
export const addressesSubchart = (path: ValuePath, {key, dependency}: Subchart): boolean =>
	[[key], ['global'], ...listConditions(dependency ?? {})].some(prefix => overlaps(prefix, path));

/** An umbrella chart may have no templates of its own. */
export function hasStoredChart(release: Release): boolean {
	const {hasTemplates, subcharts} = readStoredChart(release);
	return hasTemplates || subcharts.length > 0;
}
