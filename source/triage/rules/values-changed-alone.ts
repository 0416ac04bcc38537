import {formatFieldPath} from '../../shared/field-path.ts';
import {isJsonEqual, isMapping, type JsonValue} from '../../shared/json.ts';
import {findLastUpgrade, findSingleChange} from '../revisions.ts';
import {createRecordEvidence} from '../detect/evidence.ts';
import type {Facts, Finding, Rule} from '../types.ts';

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

/**
 * Returns the first `maxChangedValuePaths` paths whose values differ. The values are omitted because they may be
 * secret.
 */
const findChangedValuePaths = (before: JsonValue, after: JsonValue): ReadonlyArray<readonly string[]> =>
	collectChangedValuePaths(before, after, []).slice(0, maxChangedValuePaths);

const evaluateOnlyValuesChanged = ({history}: Facts): Finding | null => {
	const upgrade = findLastUpgrade(history);
	if (upgrade === null || findSingleChange(upgrade) !== 'values') {
		return null;
	}

	const {before, after} = upgrade;
	return {
		row: 'values-changed-alone',
		severity: 'info',
		confidence: 'certain',
		title: `Only values changed between revisions ${before.revision.revision} and ${after.revision.revision}.`,
		meaning: 'The chart is unchanged, so check the changed values.',
		evidence: [
			...findChangedValuePaths(before.release.config, after.release.config).map(path =>
				createRecordEvidence(
					after.revision,
					`${formatFieldPath(path)}: changed since revision ${before.revision.revision}`,
				),
			),
			createRecordEvidence(
				after.revision,
				`chart ${after.revision.chart ?? 'unknown'} ${after.revision.chartVersion ?? ''} is unchanged`,
			),
		],
		options: [],
		recommended: null,
		avoid: ['Do not change the chart version along with the values: it makes the cause harder to isolate.'],
	};
};

export const onlyValuesChangedRule: Rule = {
	id: 'values-changed-alone',
	title: 'Only values changed',
	severity: 'info',
	page: {
		meaning:
			'The latest revision has the same chart and version as the last successful one, but different ' +
			'values. This is context for another finding, not a problem by itself.',
		impact: 'If the upgrade failed, the likely cause is one of the changed values.',
		evidence: 'Diff the user-supplied values of the two revisions.',
		safe: 'Review the changed keys. To revert only one, upgrade the same chart with its old value.',
		dangerous:
			'Changing the chart version while you investigate the values, which makes the cause harder to isolate.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateOnlyValuesChanged,
};
