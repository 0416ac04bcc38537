import {getRule} from '../../../explain/catalog/runbook.ts';
import {summarizeError} from '../../../explain/error-text.ts';
import type {ExplainFinding} from '../../../explain/types.ts';
import {formatResourceAddress} from '../../../manifest/address.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../../release/history/revisions.ts';
import {isRollback} from '../../revisions.ts';
import type {Evidence, Facts} from '../../types.ts';
import {reportState, type ReleaseCauseInput} from '../../causes/cause.ts';
import {buildLatestRevisionEvidence, createEvidence, createRecordEvidence} from '../../causes/evidence.ts';
import type {Cause} from '../../causes/types.ts';
import {describeError} from './error-cause.ts';
import {
	formatLogLocation,
	formatResourceForTitle,
	lowercaseFirst,
	mayStillApply,
	parseRevisionError,
} from './failure.ts';
import {offerRecreation} from './recreate.ts';

type LogFindingSummary = Pick<ReleaseCauseInput, 'severity' | 'confidence' | 'summary' | 'meaning'>;

/** Classifies a log error that matches no finding as current, outdated or contradicted by the release records. */
const summarizeLogError = (facts: Facts, logError: ExplainFinding): LogFindingSummary => {
	const rule = getRule(logError.row);
	const cause = describeError(facts, logError);
	const {title} = cause ?? rule;
	const last = getLastRevision(facts.history);
	const past = facts.history.revisions.find(revision => parseRevisionError(revision)?.row === logError.row) ?? null;
	if (mayStillApply(facts, logError)) {
		return {
			severity: 'warning',
			confidence: logError.confidence === 'cannot-tell' ? 'cannot-tell' : 'likely',
			summary: `Found only in the log: ${lowercaseFirst(title)}`,
			meaning: cause === null ? rule.page.safe : `${cause.meaning} ${cause.fix}.`,
		};
	}

	// Helm can exit with an error and leave its revision pending.
	if (past === null && last !== null && ['held', 'cannot-tell'].includes(facts.lock?.verdict ?? '')) {
		return {
			severity: 'info',
			confidence: 'cannot-tell',
			summary: `The log may be from the Helm client of revision ${last.revision}: ${lowercaseFirst(title)}`,
			meaning: 'If it is, that client has exited, and you can declare it dead.',
		};
	}

	return past === null
		? {
				severity: 'info',
				confidence: 'cannot-tell',
				summary: `The release history does not confirm the log: ${lowercaseFirst(title)}`,
				meaning:
					'The log predates ' +
					`${last === null ? 'the latest revision' : `revision ${last.revision} (${last.status ?? 'no status'})`}, ` +
					'or is from another release or cluster.',
			}
		: {
				severity: 'info',
				confidence: 'likely',
				summary: `The log is about an earlier failure, in revision ${past.revision}: ${lowercaseFirst(title)}`,
				meaning: `It was followed by revision ${last?.revision ?? 'unknown'} (${last?.status ?? 'no status'}).`,
			};
};

/** The release works again after `--atomic`, but whoever brings that log still has to get the change through. */
function describeUndoneFailure(facts: Facts, logError: ExplainFinding): Partial<ReleaseCauseInput> {
	const [last, failed] = getRevisionsVisibleToHelm(facts.history);
	const isUndone =
		last?.status === 'deployed' &&
		isRollback(last) &&
		failed !== undefined &&
		parseRevisionError(failed)?.row === logError.row;
	const recreation = isUndone && logError.row === 'immutable-field' ? offerRecreation(facts, failed) : null;
	return recreation === null
		? {}
		: {
				severity: 'warning',
				summary: `Upgrade to revision ${failed!.revision} failed on an immutable field of ${formatResourceForTitle(logError.object, 'a resource')} and was rolled back`,
				meaning: 'The same upgrade fails again until the field is set back or the resource is recreated.',
				fixes: [recreation],
				recommended: recreation.id,
			};
}

export const quoteLogError = (facts: Facts, logError: ExplainFinding): Evidence =>
	createEvidence(`the log says: ${summarizeError(logError.text)}`, formatLogLocation(facts, logError));

/** Reports an error that nothing in the cluster confirms. It is never certain. */
export function reportLogError(facts: Facts, logError: ExplainFinding): readonly Cause[] {
	const last = getLastRevision(facts.history);
	const quote = quoteLogError(facts, logError);
	return reportState(facts, {
		rule: logError.row,
		logError,
		...summarizeLogError(facts, logError),
		...describeUndoneFailure(facts, logError),
		evidence: [
			quote,
			logError.object === null
				? null
				: createEvidence(`resource: ${formatResourceAddress(logError.object)}`, quote.where),
			...(last === null
				? [buildLatestRevisionEvidence(null)]
				: [createRecordEvidence(last, `status of the latest revision: ${last.status ?? 'none'}`)]),
		],
		avoid: [
			'Do not act on a log alone: first check that it is from this release and newer than its latest revision.',
		],
	});
}
