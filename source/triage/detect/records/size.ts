import {describeLargestParts, maxRecordBytes} from '../../../release/history/anomalies.ts';
import {getDeployedRevision, getRevisionsVisibleToHelm} from '../../../release/history/revisions.ts';
import type {History, Revision} from '../../../release/history/types.ts';
import {formatBytes, formatCount, formatInteger} from '../../../shared/format.ts';
import {buildRepairOption, buildUpgradeOption} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import {defaultHistoryMax, minCompletedRevisions, pruneOffers} from './repairs/records.ts';
import type {Evidence, Facts, Option} from '../../types.ts';
import {reportState, type ReleaseCauseInput} from '../../causes/cause.ts';
import {buildDeployedEvidence, createRecordEvidence, createUncheckedEvidence} from '../../causes/evidence.ts';
import {
	buildFailureEvidence,
	findLogError,
	findOperationFailure,
	formatFailedOperation,
	linkFailure,
	type OperationFailure,
} from '../operations/failure.ts';
import type {Detector} from '../../causes/types.ts';

/** `size` is the number of bytes that count toward the API server's limit. */
type RevisionSize = {readonly revision: Revision; readonly size: number};

/** Returns the sizes of the records whose body was read, newest first. */
const getRevisionSizes = (history: History): readonly RevisionSize[] =>
	getRevisionsVisibleToHelm(history).flatMap(revision => {
		const size = revision.record.decoded?.sizes.payload ?? null;
		return size === null ? [] : [{revision, size}];
	});

/** Returns a size as a whole percentage of the 1,048,576-byte limit. */
const toPercentOfLimit = (size: number): number => Math.floor((100 * size) / maxRecordBytes);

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
		...describeLargestParts(revision.record).map(part => createRecordEvidence(revision, `uncompressed: ${part}`)),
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
): Pick<ReleaseCauseInput, 'severity' | 'confidence' | 'summary' | 'meaning' | 'evidence'> => ({
	severity: 'warning',
	confidence:
		sizes[0] !== undefined &&
		toPercentOfLimit(sizes[0].size) >= sizeInfoPercent &&
		failure.confidence !== 'cannot-tell'
			? 'certain'
			: failure.confidence,
	summary: `${formatFailedOperation(failure)} failed: its release record would exceed ${sizeLimitLabel}`,
	meaning:
		'Nothing was applied or recorded, so the deployed revision is unchanged. Every upgrade with this chart fails the same way.',
	evidence: [
		...buildFailureEvidence(facts, failure),
		...buildSizeEvidence(sizes),
		createUncheckedEvidence('the rejected chart, which Helm did not store'),
	],
});

const checkSizeNearLimit = (
	facts: Facts,
	sizes: readonly RevisionSize[],
): Pick<ReleaseCauseInput, 'severity' | 'confidence' | 'summary' | 'meaning' | 'evidence'> | null => {
	const [newest] = sizes;
	const percent = newest === undefined ? 0 : toPercentOfLimit(newest.size);
	return newest === undefined || percent < sizeInfoPercent || facts.history.release.driver === 'sql'
		? null
		: {
				severity: percent >= sizeWarningPercent ? 'warning' : 'info',
				confidence: 'certain',
				summary:
					`${newest.revision.revision === null ? 'The latest revision' : `Revision ${newest.revision.revision}`} ` +
					`uses ${percent} % of the release record size limit`,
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

export const detectRecordTooLarge: Detector = facts => {
	const sizes = getRevisionSizes(facts.history);
	const failure = findOperationFailure(facts, 'record-too-large');
	const summary = failure === null ? checkSizeNearLimit(facts, sizes) : describeSizeFailure(facts, failure, sizes);
	const parts = sizes[0] === undefined ? [] : describeLargestParts(sizes[0].revision.record).slice(0, 1);
	if (summary === null) {
		return [];
	}

	return reportState(facts, {
		rule: 'record-too-large',
		...(failure !== null && linkFailure(failure)),
		...summary,
		fixes: [
			{
				...buildUpgradeOption(
					'The smaller record fits within the limit. Running resources are not affected until then.',
				),
				title: 'Make the chart smaller, then upgrade',
				needs: [
					'a smaller ' +
						`chart${parts.length === 0 ? '' : ` (largest part of the latest record: ${parts[0]})`}: ` +
						'exclude files with .helmignore, or split the chart; ' +
						'then helm-triage upgrade with --chart',
				],
			},
		],
		recommended: summary.severity === 'info' || summary.confidence === 'cannot-tell' ? null : 'upgrade',
		avoid: [
			'Do not change HELM_DRIVER to work around this: Helm would no longer see any existing release.',
			'Do not prune revisions to fix this: the limit applies to each record.',
		],
	});
};

/** Up to this many small records do not slow Helm noticeably. */
const largeHistoryRevisions = 100;

/** The total size at which listing the records becomes slow, however few there are. */
const largeHistoryBytes = 8 * 1024 * 1024;

/**
 * Offers to set --history-max. If `repair` can delete the old revisions instead, this option is advice without a command,
 * because triage dry-runs every command that it prints, and the dry run of an upgrade runs Helm three times.
 */
function offerHistoryLimit(facts: Facts, canPrune: boolean): Option {
	const flag = `--history-max=${defaultHistoryMax}`;
	const title = 'Limit the history at the next upgrade';
	const needs = 'a backup of any old revisions you may need';
	const effect = `Helm prunes the oldest records, whatever their status, until ${defaultHistoryMax} remain. The deployed revision is kept.`;
	return canPrune
		? {...buildUpgradeOption(effect), title, needs: [`${flag} in your helm upgrade command, and ${needs}`]}
		: offerUpgrade(facts, {title, effect, needs, historyMax: defaultHistoryMax});
}

export const detectLargeHistory: Detector = facts => {
	const {history} = facts;
	const revisions = getRevisionsVisibleToHelm(history);
	const sizes = getRevisionSizes(history);
	const total = sizes.reduce((sum, {size}) => sum + size, 0);
	const logError = findLogError(facts, 'huge-ledger');
	if (
		revisions.length <= defaultHistoryMax &&
		total < largeHistoryBytes &&
		(logError === null || revisions.length === 0)
	) {
		return [];
	}

	const isHuge = revisions.length > largeHistoryRevisions || total >= largeHistoryBytes || logError !== null;
	const oldest = revisions.at(-1)!;
	const [biggest] = sizes.toSorted((a, b) => b.size - a.size);
	const isSafe =
		revisions.slice(0, defaultHistoryMax).filter(({completed}) => completed === true).length >=
		minCompletedRevisions;
	const repairs = pruneOffers(facts).map(offer => buildRepairOption(facts, offer));
	return reportState(facts, {
		rule: 'huge-ledger',
		severity: isHuge ? 'warning' : 'info',
		confidence: revisions.length > largeHistoryRevisions || total >= largeHistoryBytes ? 'certain' : 'likely',
		summary: `This release has ${formatCount(revisions.length, 'revision')}${sizes.length === 0 ? '' : ` totaling ${formatBytes(total)}`}`,
		meaning:
			'Helm reads every revision for each command. Nothing is broken, but list, upgrade and rollback ' +
			'slow down and eventually time out.',
		evidence: [
			createRecordEvidence(null, `Helm keeps ${defaultHistoryMax} revisions by default`),
			createRecordEvidence(oldest, `oldest record, created ${oldest.created ?? 'at an unknown time'}`),
			biggest === undefined
				? null
				: createRecordEvidence(biggest.revision, `largest record, ${formatBytes(biggest.size)}`),

			buildDeployedEvidence(getDeployedRevision(history)),
			createUncheckedEvidence('other releases in this namespace, and records in other storage drivers'),
		],
		fixes: [...repairs, offerHistoryLimit(facts, repairs.length > 0)],
		recommended: isHuge && isSafe ? (repairs.length === 0 ? 'upgrade' : 'repair') : null,
		avoid: [
			'Do not delete records in bulk by the label owner=helm: that includes the latest and deployed revisions of every release.',
			'Do not set --history-max=1: it leaves nothing to roll back to.',
			isSafe
				? null
				: `Do not prune now: fewer than ${minCompletedRevisions} of the last ${defaultHistoryMax} revisions succeeded.`,
		],
	});
};
