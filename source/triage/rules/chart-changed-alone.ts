import {findLastUpgrade, findSingleChange} from '../revisions.ts';
import {createRecordEvidence} from '../detect/evidence.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateOnlyChartChanged = ({history}: Facts): Finding | null => {
	const upgrade = findLastUpgrade(history);
	if (upgrade === null || findSingleChange(upgrade) !== 'chart') {
		return null;
	}

	const {before, after} = upgrade;
	return {
		row: 'chart-changed-alone',
		severity: 'info',
		confidence: 'certain',
		title: `Only the chart changed between revisions ${before.revision.revision} and ${after.revision.revision}.`,
		meaning: 'The values are unchanged, so check the chart and its defaults.',
		evidence: [
			createRecordEvidence(
				before.revision,
				`chart ${before.revision.chart ?? 'unknown'} ${before.revision.chartVersion ?? '(unknown version)'}`,
			),
			createRecordEvidence(
				after.revision,
				`chart ${after.revision.chart ?? 'unknown'} ` +
					`${after.revision.chartVersion ?? '(unknown version)'}, with the same values`,
			),
		],
		options: [],
		recommended: null,
		avoid: ['Do not use --reuse-values with a different chart version: it ignores the new defaults.'],
	};
};

export const onlyChartChangedRule: Rule = {
	id: 'chart-changed-alone',
	title: 'Only the chart changed',
	severity: 'info',
	page: {
		meaning:
			'The latest revision has the same values as the last successful one, but a different chart or ' +
			'chart version. This is context for another finding, not a problem by itself.',
		impact: "If the upgrade failed, the likely cause is in the new chart's templates, defaults or hooks.",
		evidence: 'Compare the chart names and versions, and diff the two manifests.',
		safe: "Read the chart's changelog. To revert only the chart, upgrade to the old version with the same values.",
		dangerous: 'Using --reuse-values with a different chart version, which ignores the new defaults.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateOnlyChartChanged,
};
