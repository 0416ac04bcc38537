import {maxRecordBytes} from '../../release/history/anomalies.ts';
import {getDeployedRevision} from '../../release/history/revisions.ts';
import {formatBytes, formatInteger} from '../../shared/format.ts';
import {
	buildFailureEvidence,
	findOperationFailure,
	formatFailedOperation,
	type OperationFailure,
} from '../detect/operations/failure.ts';
import {
	buildDeployedEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	describeLargestParts,
	getRevisionSizes,
	toPercentOfLimit,
	type RevisionSize,
} from '../detect/evidence.ts';
import {buildUpgradeOption} from '../recommend/options.ts';
import type {Evidence, Facts, Finding, Rule} from '../types.ts';

/** Percentages of the size limit at which a record is reported as info and as a warning. */
const [sizeInfoPercent, sizeWarningPercent] = [70, 90];

const sizeLimitLabel = `${formatInteger(maxRecordBytes)} bytes`;

/** Reports the latest record's size, largest parts and growth. */
const buildSizeEvidence = ([newest, ...older]: readonly RevisionSize[]): readonly Evidence[] => {
	if (newest === undefined) {
		return [];
	}

	const {revision, size} = newest;
	const oldest = older.at(-1);
	return [
		createRecordEvidence(
			revision,
			`${formatBytes(size)}, ${toPercentOfLimit(size)} % of the limit of ${sizeLimitLabel}`,
		),
		...describeLargestParts(revision).map(part => createRecordEvidence(revision, `uncompressed: ${part}`)),
		...(oldest === undefined || oldest.size === size
			? []
			: [
					createRecordEvidence(
						oldest.revision,
						`${formatBytes(oldest.size)}; the record has since ` +
							`${oldest.size < size ? 'grown' : 'shrunk'} to ${formatBytes(size)}`,
					),
				]),
	];
};

const describeSizeFailure = (
	facts: Facts,
	failure: OperationFailure,
	sizes: readonly RevisionSize[],
): Pick<Finding, 'severity' | 'confidence' | 'title' | 'meaning' | 'evidence'> => ({
	severity: 'warning',
	confidence:
		sizes[0] !== undefined &&
		toPercentOfLimit(sizes[0].size) >= sizeInfoPercent &&
		failure.confidence !== 'cannot-tell'
			? 'certain'
			: failure.confidence,
	title: `${formatFailedOperation(failure)} failed: its release record would exceed ${sizeLimitLabel}.`,
	meaning:
		'Nothing was applied or recorded, so the deployed revision is unchanged. Every upgrade with this chart fails the same way.',
	evidence: [
		...buildFailureEvidence(facts, failure),
		...buildSizeEvidence(sizes),
		createUncheckedEvidence('the rejected chart, which Helm did not store', 'not read'),
	],
});

const checkSizeNearLimit = (
	facts: Facts,
	sizes: readonly RevisionSize[],
): Pick<Finding, 'severity' | 'confidence' | 'title' | 'meaning' | 'evidence'> | null => {
	const [newest] = sizes;
	const percent = newest === undefined ? 0 : toPercentOfLimit(newest.size);
	return newest === undefined || percent < sizeInfoPercent || facts.history.release.driver === 'sql'
		? null
		: {
				severity: percent >= sizeWarningPercent ? 'warning' : 'info',
				confidence: 'certain',
				title:
					`${newest.revision.revision === null ? 'The latest revision' : `Revision ${newest.revision.revision}`} ` +
					`uses ${percent} % of the release record size limit.`,
				meaning:
					percent >= sizeWarningPercent
						? 'If the chart or values grow slightly, the next upgrade will fail before anything is applied.'
						: 'Upgrades work for now, but will fail if the chart outgrows the limit.',
				evidence: [
					...buildSizeEvidence(sizes),
					buildDeployedEvidence(getDeployedRevision(facts.history)),
					createUncheckedEvidence('how large the next chart will be', 'ask the chart maintainer'),
				],
			};
};

const evaluateRecordTooLarge = (facts: Facts): Finding | null => {
	const sizes = getRevisionSizes(facts.history);
	const failure = findOperationFailure(facts, 'record-too-large');
	const summary = failure === null ? checkSizeNearLimit(facts, sizes) : describeSizeFailure(facts, failure, sizes);
	const parts = sizes[0] === undefined ? [] : describeLargestParts(sizes[0].revision, 1);
	return summary === null
		? null
		: {
				row: 'record-too-large',
				...summary,
				options: [
					{
						...buildUpgradeOption(
							'The smaller record fits within the limit. Running resources are not affected until then.',
						),
						title: 'Make the chart smaller, then upgrade',
						needs:
							'a smaller ' +
							`chart${parts.length === 0 ? '' : ` (largest part of the latest record: ${parts[0]})`}: ` +
							'exclude files with .helmignore, move out dashboards and CRDs, or split the chart; ' +
							'then helm-triage upgrade with --chart',
					},
				],
				recommended: summary.severity === 'info' || summary.confidence === 'cannot-tell' ? null : 'upgrade',
				avoid: [
					'Do not change HELM_DRIVER to work around this: Helm would no longer see any existing release.',
					'Do not prune revisions to fix this: the limit applies to each record.',
				],
			};
};

export const recordTooLargeRule: Rule = {
	id: 'record-too-large',
	title: 'Release record too large',
	severity: 'warning',
	page: {
		meaning:
			'Helm compresses the chart files, values and manifest into one Secret. The API server limits a Secret to 1,048,576 bytes.',
		impact:
			'An install or upgrade with a larger record fails before anything is applied: "Too long: ' +
			'may not be more than 1048576 bytes". The release keeps running but cannot be upgraded with this chart.',
		evidence:
			'Check the size and growth of the records, and the largest parts of the latest one: ' +
			'chart files, templates, values, manifest, hooks or stray archives.',
		safe:
			'Exclude unneeded files with .helmignore, move dashboards and CRDs out of the chart, or split it. ' +
			'Limiting the history does not help, because the limit applies to each record.',
		dangerous: 'Changing HELM_DRIVER without migrating, which hides all existing releases from Helm.',
		sources: ['helm/helm issues 6711, 7126 and 9788', 'werf/werf issue 6275', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	evaluate: evaluateRecordTooLarge,
};
