import type {Revision} from '../../../release/history/types.ts';
import {formatFieldPath} from '../../../shared/field-path.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../../shared/json.ts';
import {compareReleaseManifests, findLastUpgrade, hasSameUserValues, type RevisionPair} from '../../revisions.ts';
import type {Evidence} from '../../types.ts';
import {reportState} from '../../causes/cause.ts';
import {createRecordEvidence} from '../../causes/evidence.ts';
import type {Detector} from '../../causes/types.ts';

const stripImages = (value: JsonValue): JsonValue => {
	if (Array.isArray(value)) {
		return value.map((item: JsonValue) => stripImages(item));
	}

	return isMapping(value)
		? Object.fromEntries(
				Object.entries(value)
					.filter(([key, inner]) => key !== 'image' || typeof inner !== 'string')
					.map(([key, inner]) => [key, stripImages(inner)]),
			)
		: value;
};

const differsOnlyInImages = ({before, after}: RevisionPair): boolean => {
	const {created, changed, dropped} = compareReleaseManifests(before.release, after.release);
	if (created.length + dropped.length > 0 || changed.length === 0) {
		return false;
	}

	const old = compareReleaseManifests(after.release, before.release).changed;
	const values = new Map(old.map(({address, document}) => [address, document.value]));
	return changed.every(({address, document}) => {
		const value = values.get(address) ?? null;
		return (
			document.text.includes('image') &&
			value !== null &&
			document.value !== null &&
			!isJsonEqual(value, document.value) &&
			isJsonEqual(stripImages(value), stripImages(document.value))
		);
	});
};

const maxChangedValuePaths = 12;

const collectChangedValuePaths = (
	before: JsonValue,
	after: JsonValue,
	path: readonly string[],
): ReadonlyArray<readonly string[]> => {
	if (!isMapping(before) || !isMapping(after)) {
		return isJsonEqual(before, after) ? [] : [path];
	}

	const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
	return [...keys].flatMap(key =>
		Object.hasOwn(before, key) && Object.hasOwn(after, key)
			? collectChangedValuePaths(before[key]!, after[key]!, [...path, key])
			: [[...path, key]],
	);
};

const formatChart = ({chart, chartVersion}: Revision): string =>
	`chart ${chart ?? 'unknown'} ${chartVersion ?? '(unknown version)'}`;

/** Reports an upgrade that changed only images (however they were set), only values, or only the chart. */
export const detectSingleChange: Detector = facts => {
	const upgrade = findLastUpgrade(facts.history);
	if (upgrade === null) {
		return [];
	}

	const {before, after} = upgrade;
	const between = `changed between revisions ${before.revision.revision} and ${after.revision.revision}`;
	const changed = (what: string): Evidence =>
		createRecordEvidence(after.revision, `${what} changed since revision ${before.revision.revision}`);
	if (differsOnlyInImages(upgrade)) {
		return reportState(facts, {
			rule: 'image-changed-alone',
			summary: `Only images ${between}`,
			meaning: 'The rest of the manifest is unchanged, so check the new image.',
			evidence: compareReleaseManifests(before.release, after.release).changed.map(({address}) =>
				changed(`${address}: only the image`),
			),
			avoid: ['Do not debug the chart or values before you have checked the image.'],
		});
	}

	const [oldChart, newChart] = [formatChart(before.revision), formatChart(after.revision)];
	const hasSameValues = hasSameUserValues(before.release, after.release);
	if (hasSameValues === (oldChart === newChart)) {
		return [];
	}

	if (hasSameValues) {
		return reportState(facts, {
			rule: 'chart-changed-alone',
			summary: `Only the chart ${between}`,
			meaning: 'The values are unchanged, so check the chart and its defaults.',
			evidence: [
				createRecordEvidence(before.revision, oldChart),
				createRecordEvidence(after.revision, `${newChart}, with the same values`),
			],
			avoid: ['Do not use --reuse-values with a different chart version: it ignores the new defaults.'],
		});
	}

	// The values themselves are omitted because they may be secret.
	const paths = collectChangedValuePaths(before.release.config, after.release.config, []);
	return reportState(facts, {
		rule: 'values-changed-alone',
		summary: `Only values ${between}`,
		meaning: 'The chart is unchanged, so check the changed values.',
		evidence: [
			...paths.slice(0, maxChangedValuePaths).map(path => changed(`${formatFieldPath(path)}:`)),
			createRecordEvidence(after.revision, `${newChart} is unchanged`),
		],
		avoid: ['Do not change the chart version along with the values: it makes the cause harder to isolate.'],
	});
};
