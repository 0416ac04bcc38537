/** Helm accepts values that no template reads, so a misspelled or misplaced key silently has no effect. */
import type {Release} from '../../../helm/types.ts';
import {readChartFiles} from '../../../release/record/chart-files.ts';
import {lookupField} from '../../../shared/field-path.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../../shared/json.ts';
import type {Detector, PodFailure} from '../types.ts';
import {createEvidence} from '../evidence.ts';
import type {Facts, Option} from '../../types.ts';
import {
	formatSetFlag,
	formatValueKey,
	getLatestRelease,
	isPrintable,
	listLeaves,
	maxValueFlags,
	offerUpgrade,
	type ValueLeaf,
} from '../../recommend/upgrade-options.ts';
import {buildChartFix, createCause, formatNames} from '../cause.ts';

type IgnoredValue = ValueLeaf & {readonly intended: ValueLeaf['path']};

const normalize = (key: string): string => key.toLowerCase().replaceAll(/[_\-]|s$/gv, '');

/** Spells each key as the chart's defaults do, for as long as they have one like it. */
function correctSpelling(defaults: JsonValue, path: ValueLeaf['path']): ValueLeaf['path'] {
	const [key, ...rest] = path;
	if (typeof key !== 'string' || !isMapping(defaults)) {
		return path;
	}

	const match = Object.hasOwn(defaults, key)
		? key
		: Object.keys(defaults).find(other => normalize(other) === normalize(key));
	return match === undefined ? path : [match, ...correctSpelling(defaults[match]!, rest)];
}

const wouldTakeEffect = ({config, chartValues}: Release, {intended, value}: IgnoredValue): boolean =>
	typeof value !== 'object' &&
	lookupField(config, intended) === null &&
	!isJsonEqual(lookupField(chartValues, intended)?.value ?? null, value);

const getRenderedText = ({manifest, hooks}: Release): string =>
	[manifest, ...hooks.map(hook => hook.manifest)].join('\n').replaceAll('"', '');

function offerCorrection(facts: Facts, {config}: Release, values: readonly IgnoredValue[]): Option {
	const format = (side: 'path' | 'intended'): string => formatNames(values.map(item => formatValueKey(item[side])));
	const title = `Set ${format('intended')} instead of ${format('path')}`;
	const redacted = facts.redactor.json(config, ['values']);
	const flags = values.map(({path, intended, value}) =>
		lookupField(redacted, path)?.value === value ? formatSetFlag(formatValueKey(intended), value) : null,
	);
	return flags.length <= maxValueFlags && flags.every(flag => isPrintable(facts, flag))
		? offerUpgrade(facts, {title, flags, effect: 'The values take effect. Correct your values file too.'})
		: buildChartFix(title);
}

/** Finds settings for a failing field that the user supplied at another level than the chart's defaults have them. */
export function offerMisplacedValues(facts: Facts, {containerFields = []}: PodFailure): Option | null {
	const release = getLatestRelease(facts);
	if (release === null) {
		return null;
	}

	const fields = new Set<unknown>(
		containerFields.flatMap(field => /^(?:\w+Probe|resources|securityContext)/v.exec(field) ?? []),
	);
	const values = listLeaves(release.config, [])
		.flatMap(({path, value}) => {
			const index = path.findIndex(key => fields.has(key));
			const parent = path.slice(0, index);
			// Settings of a component that the chart knows, or of a subchart, are merely unused while it is disabled.
			if (index < 2 || lookupField(release.chartValues, parent) !== null) {
				return [];
			}

			const intended = parent
				.map((_, end) => [...parent.slice(0, end + 1), ...path.slice(index)])
				.findLast(candidate => lookupField(release.chartValues, candidate) !== null);
			const setting = `${path.at(-1)}:${JSON.stringify(value).replaceAll('"', '')}`;
			return intended === undefined || getRenderedText(release).replaceAll(' ', '').includes(setting)
				? []
				: [{path, value, intended}];
		})
		.filter(item => wouldTakeEffect(release, item));
	return values.length === 0 ? null : offerCorrection(facts, release, values);
}

function listMisspelledValues(release: Release): readonly IgnoredValue[] {
	const candidates = listLeaves(release.config, [])
		.map(leaf => ({...leaf, intended: correctSpelling(release.chartValues, leaf.path)}))
		.filter(item => wouldTakeEffect(release, item));
	if (candidates.length === 0) {
		return [];
	}

	const rendered = getRenderedText(release);
	const templates = readChartFiles(release, () => true)
		.map(({text}) => text)
		.join('\n');
	const readKeys = new Set(
		`${templates} ${JSON.stringify(release.config)
			.match(/\.Values[\w.]+/gv)
			?.join(' ')}`.match(/(?<=[."])[\w\-]+/gv),
	);
	return candidates.filter(({path, intended, value}) => {
		const index = path.findIndex((key, position) => key !== intended[position]);
		// A chart may accept both spellings, or copy a whole mapping. The templates of subcharts are not stored.
		return (
			readKeys.has(String(intended[index])) &&
			!readKeys.has(String(path[index])) &&
			!rendered.includes(`/charts/${path[0]}/`) &&
			!(index > 0 && rendered.includes(`${path[index]}:`)) &&
			!(typeof value === 'string' && rendered.includes(value))
		);
	});
}

export const detectMisspelledValues: Detector = facts => {
	const release = getLatestRelease(facts);
	const values = release?.status === 'deployed' ? listMisspelledValues(release) : [];
	if (release === null || values.length === 0) {
		return [];
	}

	return [
		createCause({
			code: 'value-ignored',
			rule: 'resource-misconfigured',
			resource: {...facts.release, kind: 'Release'},
			confidence: 'likely',
			summary: `The chart does not read ${formatNames(values.map(({path}) => formatValueKey(path)))}`,
			impact: {level: 'risk', summary: "The chart's defaults apply instead."},
			evidence: [
				createEvidence(`the chart has ${formatNames(values.map(({intended}) => formatValueKey(intended)))}`),
			],
			fixes: [offerCorrection(facts, release, values)],
		}),
	];
};
