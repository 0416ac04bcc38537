import type {Release} from '../../../helm/types.ts';
import {lookupField} from '../../../shared/field-path.ts';
import {isJsonSuperset} from '../../../shared/json.ts';
import {formatValuePath, listLeaves} from '../../../values/paths.ts';
import {findDefaultsOrigin} from '../../../values/revisions.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import {createCause} from '../../causes/cause.ts';
import {createEvidence} from '../../causes/evidence.ts';
import type {Detector} from '../../causes/types.ts';
import {getValuesSubject} from '../../edits/value-corrections.ts';

const hasVersion = (text: string, version: string | null): boolean =>
	text.match(/\d+(?:\.\d+)*/gu)?.includes(/\d+(?:\.\d+)*/u.exec(version ?? '')?.[0] ?? '') ?? false;

/** Finds a default that keeps an image at the app version of the earlier chart. */
function findStaleImage(
	{chart, chartValues, config, manifest}: Release,
	origin: Release,
): {readonly key: string; readonly image: string} | undefined {
	const images = (manifest.match(/(?<=\bimage: *["']?)[\w.\-/:]+/gu) ?? []).filter(
		image => !hasVersion(image, chart.appVersion),
	);
	return listLeaves(chartValues, false).flatMap(({path, value}) => {
		const isStale =
			typeof value === 'string' &&
			hasVersion(value, origin.chart.appVersion) &&
			lookupField(config, path) === null;
		const image = isStale ? images.find(name => name === value || name.includes(`:${value}`)) : undefined;
		return image === undefined ? [] : [{key: formatValuePath(path), image}];
	})[0];
}

/** `--reuse-values` keeps the defaults of the old chart, including its image tags. */
export const detectStaleDefaults: Detector = facts => {
	const release = getValuesSubject(facts)?.release;
	if (release?.status !== 'deployed') {
		return [];
	}

	const origin = findDefaultsOrigin(facts.history, release);
	const {version, appVersion} = release.chart;
	if (origin.chart.version === version) {
		return [];
	}

	const stale = findStaleImage(release, origin);
	// Without supplied values, reused defaults look the same as defaults that the new chart did not change.
	const hasSuppliedDefaults = !isJsonSuperset(origin.chartValues, release.chartValues);
	if (stale === undefined && !hasSuppliedDefaults) {
		return [];
	}

	const reuse = `--reuse-values ${hasSuppliedDefaults ? '' : 'probably '}kept`;
	return [
		createCause({
			code: 'stale-defaults',
			rule: 'values-ineffective',
			resource: {...facts.release, kind: 'Release'},
			confidence: 'likely',
			summary:
				stale === undefined
					? `Chart ${version} uses the defaults of chart ${origin.chart.version}, as after --reuse-values`
					: `The release lists app version ${appVersion} but deploys ${stale.image}: ${reuse} the old ${stale.key}`,
			impact:
				stale === undefined
					? {level: 'info', summary: 'Any default that the new chart added or changed is missing.'}
					: {level: 'blocked', summary: `The fixes in version ${appVersion} are not deployed.`},
			evidence: [
				createEvidence(
					`revision ${release.version} stores the values of revision ${origin.version} (chart ${origin.chart.version}) as its defaults`,
					'the release records',
				),
			],
			fixes: [
				offerUpgrade(facts, {
					title: `Upgrade with the defaults of chart ${version}`,
					effect: 'Keeps your values. In your pipeline, replace --reuse-values with --reset-then-reuse-values.',
					version: version ?? undefined,
					whyChart: 'the release record lacks its defaults',
				}),
			],
		}),
	];
};
