import {formatFieldPath} from '../../drift/path.ts';
import {findSingleChange} from '../alone.ts';
import {findLastUpgrade} from '../base.ts';
import {findChangedValuePaths} from '../differing.ts';
import {createRecordEvidence} from '../evidence.ts';
import type {Facts, Finding, Rule} from '../types.ts';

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
			...findChangedValuePaths(before.release.config, after.release.config).map(path => createRecordEvidence(after.revision, `${formatFieldPath(path)}: changed since revision ${before.revision.revision}`)),
			createRecordEvidence(after.revision, `chart ${after.revision.chart ?? 'unknown'} ${after.revision.chartVersion ?? ''} is unchanged`),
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
		meaning: 'The latest revision has the same chart and version as the last successful one, but different values. This is context for another finding, not a problem by itself.',
		impact: 'If the upgrade failed, the likely cause is one of the changed values.',
		evidence: 'Diff the user-supplied values of the two revisions.',
		safe: 'Review the changed keys. To revert only one, upgrade the same chart with its old value.',
		dangerous: 'Changing the chart version while you investigate the values, which makes the cause harder to isolate.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateOnlyValuesChanged,
};
