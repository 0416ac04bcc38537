import {getDeployedRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {formatBytes, formatCount, formatInteger} from '../../shared/format.ts';
import {findLogError, formatLogLocation} from '../detect/operations/failure.ts';
import {
	buildDeployedEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	getRevisionSizes,
} from '../detect/evidence.ts';
import {buildRepairOption} from '../recommend/options.ts';
import {pruneOffers} from '../repairs/records.ts';
import type {Facts, Finding, Rule} from '../types.ts';
import {offerUpgrade} from '../recommend/upgrade-options.ts';

/** The default `--history-max` of Helm 3 and 4. helm-triage rolls back without pruning, so a few more are normal. */
const defaultHistoryMax = 10;

/** Up to this many small records do not slow Helm noticeably. */
const largeHistoryRevisions = 100;

/** The total size at which listing the records becomes slow, however few there are. */
const largeHistoryBytes = 8 * 1024 * 1024;

/** Pruning is recommended only if this many successful revisions remain. */
const minSuccessfulRevisions = 3;

const evaluateLargeHistory = (facts: Facts): Finding | null => {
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
		return null;
	}

	const isHuge = revisions.length > largeHistoryRevisions || total >= largeHistoryBytes || logError !== null;
	const oldest = revisions.at(-1)!;
	const [biggest] = sizes.toSorted((a, b) => b.size - a.size);
	const isSafe =
		revisions.slice(0, defaultHistoryMax).filter(({completed}) => completed === true).length >=
		minSuccessfulRevisions;
	return {
		row: 'huge-ledger',
		severity: isHuge ? 'warning' : 'info',
		confidence: revisions.length > largeHistoryRevisions || total >= largeHistoryBytes ? 'certain' : 'likely',
		title: `This release has ${formatCount(revisions.length, 'revision')}${sizes.length === 0 ? '' : ` totaling ${formatBytes(total)}`}.`,
		meaning:
			'Helm reads every revision for each command. Nothing is broken, but list, upgrade and rollback ' +
			'slow down and eventually time out.',
		evidence: [
			createRecordEvidence(
				null,
				`${formatInteger(revisions.length)} records; Helm keeps ${defaultHistoryMax} by default`,
			),
			...(sizes.length < revisions.length
				? []
				: [createRecordEvidence(null, `total payload: ${formatBytes(total)}`)]),
			createRecordEvidence(oldest, `oldest record, created ${oldest.created ?? 'at an unknown time'}`),
			...(biggest === undefined
				? []
				: [createRecordEvidence(biggest.revision, `largest record, ${formatBytes(biggest.size)}`)]),
			...(logError === null
				? []
				: [
						createEvidence(
							`the log says: ${logError.text.split('\n')[0]!}`,
							formatLogLocation(facts, logError),
						),
					]),
			buildDeployedEvidence(getDeployedRevision(history)),
			createUncheckedEvidence(
				'other releases in this namespace, and records in other storage drivers',
				'not read',
			),
		],
		options: [
			...pruneOffers(facts).map(({title, effect, risk}) =>
				buildRepairOption(facts, {
					fix: 'prune',
					more: [`--keep=${defaultHistoryMax}`],
					title,
					effect,
					revision: null,
					risk,
				}),
			),
			offerUpgrade(facts, {
				title: 'Limit the history at the next upgrade',
				effect:
					`Helm prunes the oldest records, whatever their status, until ${defaultHistoryMax} remain. ` +
					'The deployed revision is kept.',
				flags: [`--history-max=${defaultHistoryMax}`],
				needs: 'a backup of any old revisions you may need',
			}),
		],
		recommended: isHuge && isSafe ? (pruneOffers(facts).length === 0 ? 'upgrade' : 'repair') : null,
		avoid: [
			'Do not delete records in bulk by the label owner=helm: that includes the latest and deployed revisions of every release.',
			'Do not set --history-max=1: it leaves nothing to roll back to.',
			...(isSafe
				? []
				: [
						`Do not prune now: fewer than ${minSuccessfulRevisions} of the last ${defaultHistoryMax} revisions succeeded.`,
					]),
		],
	};
};

export const largeHistoryRule: Rule = {
	id: 'huge-ledger',
	title: 'Release history too large',
	severity: 'warning',
	page: {
		meaning:
			"The release has far more than Helm's default of ten revisions, or very large ones. " +
			'--history-max=0 keeps every revision, as do some deployment tools.',
		impact:
			'Every Helm command reads all records of the release, and helm list reads all in the namespace. ' +
			'Commands slow down and fail with "unable to return a response in the time allotted", and etcd ' +
			'fills up.',
		evidence:
			'Check the number and size of the records, the oldest and the largest, and how many recent revisions succeeded.',
		safe:
			'Back up and prune the oldest records with helm-triage repair, and set --history-max on the next ' +
			'upgrade. Keep at least three successful revisions. ' +
			'Never delete the latest revision, the deployed one or a rollback target.',
		dangerous: 'Deleting records in bulk by label. Setting --history-max=1.',
		sources: [
			'helm/helm issues 8008, 11875 and 7997',
			'derailed/k9s issue 1618',
			'verified on Helm 3.22.0 and 4.3.1',
		],
	},
	evaluate: evaluateLargeHistory,
};
