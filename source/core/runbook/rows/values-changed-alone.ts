import {printPath} from '../../drift/path.ts';
import {changedAlone} from '../alone.ts';
import {lastUpgrade} from '../base.ts';
import {differing} from '../differing.ts';
import {inRecord} from '../evidence.ts';
import type {Facts, Finding, Row} from '../types.ts';

const judge = ({history}: Facts): Finding | null => {
	const step = lastUpgrade(history);
	if (step === null || changedAlone(step) !== 'values') {
		return null;
	}

	const {before, after} = step;
	return {
		row: 'values-changed-alone',
		severity: 'info',
		confidence: 'certain',
		title: `Only values changed between revisions ${before.revision.revision} and ${after.revision.revision}.`,
		meaning: 'The chart is unchanged, so check the changed values.',
		evidence: [
			...differing(before.release.config, after.release.config).map(path => inRecord(after.revision, `${printPath(path)}: changed since revision ${before.revision.revision}`)),
			inRecord(after.revision, `chart ${after.revision.chart ?? 'unknown'} ${after.revision.chartVersion ?? ''} is unchanged`),
		],
		options: [],
		recommended: null,
		avoid: ['Do not change the chart version along with the values: it makes the cause harder to isolate.'],
	};
};

export const valuesChangedAlone: Row = {
	id: 'values-changed-alone',
	title: 'Only values changed',
	severity: 'info',
	words: {
		meaning: 'The latest revision has the same chart and version as the last successful one, but different values. This is context for another finding, not a problem by itself.',
		impact: 'If the upgrade failed, the likely cause is one of the changed values.',
		evidence: 'Diff the user-supplied values of the two revisions.',
		safe: 'Review the changed keys. To revert only one, upgrade the same chart with its old value.',
		dangerous: 'Changing the chart version while you investigate the values, which makes the cause harder to isolate.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
