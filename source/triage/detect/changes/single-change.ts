/** The timeline shows what an upgrade changed. These findings only give scripts a rule for its simplest forms. */
import type {RuleId} from '../../../explain/types.ts';
import {reportState} from '../../causes/cause.ts';
import {buildStatusEvidence} from '../../causes/evidence.ts';
import type {Detector} from '../../causes/types.ts';
import {listFieldChanges} from '../../evidence/field-changes.ts';
import {compareReleaseManifests, findLastUpgrade, hasSameUserValues, type RevisionPair} from '../../revisions.ts';
import type {Facts} from '../../types.ts';

function differsOnlyInImages({redactor}: Facts, {before, after}: RevisionPair): boolean {
	const {created, changed, dropped} = compareReleaseManifests(before.release, after.release);
	return (
		created.length + dropped.length === 0 &&
		changed.length > 0 &&
		changed.every(resource => {
			const fields = listFieldChanges(redactor, [{resource}], before.release, after.release);
			return fields.length > 0 && fields.every(({path}) => path.at(-1) === 'image');
		})
	);
}

function classifyUpgrade(facts: Facts, upgrade: RevisionPair): readonly [RuleId, string] | null {
	const [before, after] = [upgrade.before.revision, upgrade.after.revision];
	if (differsOnlyInImages(facts, upgrade)) {
		return ['image-changed-alone', 'images'];
	}

	const hasSameChart = before.chart === after.chart && before.chartVersion === after.chartVersion;
	if (hasSameChart === hasSameUserValues(upgrade.before.release, upgrade.after.release)) {
		return null;
	}

	return hasSameChart ? ['values-changed-alone', 'values'] : ['chart-changed-alone', 'the chart'];
}

export const detectSingleChange: Detector = facts => {
	const upgrade = findLastUpgrade(facts.history);
	const [rule, subject] = (upgrade && classifyUpgrade(facts, upgrade)) ?? [];
	if (upgrade === null || rule === undefined) {
		return [];
	}

	return reportState(facts, {
		rule,
		summary: `Only ${subject} changed between revisions ${upgrade.before.revision.revision} and ${upgrade.after.revision.revision}`,
		meaning: 'The timeline has the changed fields.',
		evidence: [buildStatusEvidence(upgrade.after.revision)],
		avoid: ['Do not change anything else in the next upgrade: it makes the cause harder to isolate.'],
	});
};
