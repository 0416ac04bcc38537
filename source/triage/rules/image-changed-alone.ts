import {compareReleaseManifests, findLastUpgrade, findSingleChange} from '../revisions.ts';
import {createRecordEvidence} from '../detect/evidence.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const evaluateOnlyImageChanged = ({history}: Facts): Finding | null => {
	const upgrade = findLastUpgrade(history);
	if (upgrade === null || findSingleChange(upgrade) !== 'image') {
		return null;
	}

	const {before, after} = upgrade;
	return {
		row: 'image-changed-alone',
		severity: 'info',
		confidence: 'certain',
		title: `Only images changed between revisions ${before.revision.revision} and ${after.revision.revision}.`,
		meaning: 'The rest of the manifest is unchanged, so check the new image.',
		evidence: compareReleaseManifests(before.release, after.release).changed.map(({address}) =>
			createRecordEvidence(
				after.revision,
				`${address}: only the image changed since revision ${before.revision.revision}`,
			),
		),
		options: [],
		recommended: null,
		avoid: ['Do not debug the chart or values before you have checked the image.'],
	};
};

export const onlyImageChangedRule: Rule = {
	id: 'image-changed-alone',
	title: 'Only images changed',
	severity: 'info',
	page: {
		meaning:
			'The latest manifest differs from the last successful one only in its images. ' +
			'This is context for another finding, not a problem by itself.',
		impact: 'If the upgrade failed, the likely cause is the image: it cannot be pulled, does not start or behaves differently.',
		evidence: 'Diff the two manifests and check the pod statuses.',
		safe:
			'First check that the new image can be pulled and starts. ' +
			'To revert only the image, roll back or upgrade with the previous image.',
		dangerous: 'Debugging the chart or other values, which did not change.',
		sources: ['verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateOnlyImageChanged,
};
