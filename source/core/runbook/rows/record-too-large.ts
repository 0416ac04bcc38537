import {recordLimit} from '../../ledger/anomalies/size.ts';
import {deployedRevision} from '../../ledger/believed.ts';
import {bytes, thousands} from '../../text/numbers.ts';
import {deployedNow, inRecord, notSeen} from '../evidence.ts';
import {upgradeOption} from '../options.ts';
import {biggestParts, shareOfLimit, sizesOf, type Sized} from '../record-sizes.ts';
import {refusalEvidence, refusalOf, whatFailed, type Refusal} from '../refusal.ts';
import type {Evidence, Facts, Finding, Row} from '../types.ts';

/** Percentages of the size limit at which a record is reported as info and as a warning. */
const [near, close] = [70, 90];

const limit = `${thousands(recordLimit)} bytes`;

/** Reports the latest record's size, largest parts and growth. */
const sizeEvidence = ([newest, ...older]: readonly Sized[]): readonly Evidence[] => {
	if (newest === undefined) {
		return [];
	}

	const {revision, size} = newest;
	const oldest = older.at(-1);
	return [
		inRecord(revision, `${bytes(size)}, ${shareOfLimit(size)} % of the limit of ${limit}`),
		...biggestParts(revision).map(part => inRecord(revision, `uncompressed: ${part}`)),
		...(oldest === undefined || oldest.size === size ? [] : [inRecord(oldest.revision, `${bytes(oldest.size)}; the record has since ${oldest.size < size ? 'grown' : 'shrunk'} to ${bytes(size)}`)]),
	];
};

const refused = (facts: Facts, refusal: Refusal, sizes: readonly Sized[]): Pick<Finding, 'severity' | 'confidence' | 'title' | 'meaning' | 'evidence'> => ({
	severity: 'warning',
	confidence: sizes[0] !== undefined && shareOfLimit(sizes[0].size) >= near && refusal.confidence !== 'cannot-tell' ? 'certain' : refusal.confidence,
	title: `${whatFailed(refusal)} failed: its release record would exceed ${limit}.`,
	meaning: 'Nothing was applied or recorded, so the deployed revision is unchanged. Every upgrade with this chart fails the same way.',
	evidence: [...refusalEvidence(facts, refusal), ...sizeEvidence(sizes), notSeen('the rejected chart, which Helm did not store', 'not read')],
});

const foretold = (facts: Facts, sizes: readonly Sized[]): Pick<Finding, 'severity' | 'confidence' | 'title' | 'meaning' | 'evidence'> | null => {
	const [newest] = sizes;
	const share = newest === undefined ? 0 : shareOfLimit(newest.size);
	return newest === undefined || share < near
		? null
		: {
			severity: share >= close ? 'warning' : 'info',
			confidence: 'certain',
			title: `${newest.revision.revision === null ? 'The latest revision' : `Revision ${newest.revision.revision}`} uses ${share} % of the release record size limit.`,
			meaning: share >= close
				? 'If the chart or values grow slightly, the next upgrade will fail before anything is applied.'
				: 'Upgrades work for now, but will fail if the chart outgrows the limit.',
			evidence: [...sizeEvidence(sizes), deployedNow(deployedRevision(facts.history)), notSeen('how large the next chart will be', 'ask the chart maintainer')],
		};
};

const judge = (facts: Facts): Finding | null => {
	const sizes = sizesOf(facts.history);
	const refusal = refusalOf(facts, 'record-too-large');
	const told = refusal === null ? foretold(facts, sizes) : refused(facts, refusal, sizes);
	const parts = sizes[0] === undefined ? [] : biggestParts(sizes[0].revision, 1);
	return told === null
		? null
		: {
			row: 'record-too-large',
			...told,
			options: [{
				...upgradeOption('The smaller record fits within the limit. Running resources are not affected until then.'),
				title: 'Make the chart smaller, then upgrade',
				needs: `a smaller chart${parts.length === 0 ? '' : ` (largest part of the latest record: ${parts[0]})`}: exclude files with .helmignore, move out dashboards and CRDs, or split the chart; then your chart and values`,
			}],
			recommended: told.severity === 'info' || told.confidence === 'cannot-tell' ? null : 'upgrade',
			avoid: [
				'Do not change HELM_DRIVER to work around this: Helm would no longer see any existing release.',
				'Do not prune revisions to fix this: the limit applies to each record.',
			],
		};
};

export const recordTooLarge: Row = {
	id: 'record-too-large',
	title: 'Release record too large',
	severity: 'warning',
	words: {
		meaning: 'Helm compresses the chart files, values and manifest into one Secret. The API server limits a Secret to 1,048,576 bytes.',
		impact: 'An install or upgrade with a larger record fails before anything is applied: "Too long: may not be more than 1048576 bytes". The release keeps running but cannot be upgraded with this chart.',
		evidence: 'Check the size and growth of the records, and the largest parts of the latest one: chart files, templates, values, manifest, hooks or stray archives.',
		safe: 'Exclude unneeded files with .helmignore, move dashboards and CRDs out of the chart, or split it. Limiting the history does not help, because the limit applies to each record.',
		dangerous: 'Changing HELM_DRIVER without migrating, which hides all existing releases from Helm.',
		sources: ['helm/helm issues 6711, 7126 and 9788', 'werf/werf issue 6275', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
