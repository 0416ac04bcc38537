import {findErrorCause} from '../explain/causes.ts';
import {summarizeError} from '../explain/error-text.ts';
import type {ExplainFinding, RuleId} from '../explain/types.ts';
import {getLastRevision} from '../release/history/revisions.ts';
import {
	formatLogLocation,
	getLogErrors,
	lowercaseFirst,
	mayStillApply,
	parseRevisionError,
} from './detect/operations/failure.ts';
import {buildSameNameEvidence, createEvidence, createRecordEvidence, insertEvidence} from './detect/evidence.ts';
import {severitiesDescending} from './link/rank.ts';
import {runbookRules} from '../explain/catalog/runbook.ts';
import type {Facts, Finding, Rule} from './types.ts';

/**
 * For each log error, the rules that may report the same problem from cluster state, besides the error's own
 * alternatives.
 */
const relatedRulesByLogError: Readonly<Partial<Record<RuleId, readonly RuleId[]>>> = {
	'hook-failed': ['hook-leftover', 'pending-rollback', 'uninstall-stuck'],
	'wait-timed-out': ['wrong-rollback-target', 'failed-but-serving', 'not-ready', 'uninstall-stuck'],
	'no-deployed-release': ['uninstall-stuck', 'uninstalled-kept', 'ledger-mismatch', 'history-hole', 'corrupt-record'],
	'cluster-blocks': ['removed-api'],
	'removed-api': ['pending-rollback'],
	'apply-conflict': ['stolen-object', 'drift'],
	'ownership-refused': ['stolen-object'],
	'history-hole': ['no-deployed-release', 'uninstall-stuck'],
};

const maxReportedLogErrors = 5;

const hasEvidenceFrom = ({evidence}: Finding, where: string): boolean => evidence.some(item => item.where === where);

const addLogEvidence = (finding: Finding, facts: Facts, logError: ExplainFinding): Finding => {
	const where = formatLogLocation(facts, logError);
	return hasEvidenceFrom(finding, where)
		? finding
		: {
				...finding,
				evidence: insertEvidence(finding.evidence, [
					createEvidence(`the log says: ${summarizeError(logError.text)}`, where),
				]),
			};
};

type LogFindingSummary = Pick<Finding, 'severity' | 'confidence' | 'title' | 'meaning'>;

/** Classifies a log error that matches no finding as current, outdated or contradicted by the release records. */
const summarizeLogError = (facts: Facts, logError: ExplainFinding, rule: Rule): LogFindingSummary => {
	const cause = findErrorCause(logError);
	const {title} = cause ?? rule;
	const last = getLastRevision(facts.history);
	const past = facts.history.revisions.find(revision => parseRevisionError(revision)?.row === logError.row) ?? null;
	if (mayStillApply(facts, logError)) {
		return {
			severity: 'warning',
			confidence: logError.confidence === 'cannot-tell' ? 'cannot-tell' : 'likely',
			title: `Found only in the log: ${lowercaseFirst(title)}.`,
			meaning: cause === null ? rule.page.safe : `${cause.meaning} ${cause.fix}.`,
		};
	}

	return past === null
		? {
				severity: 'info',
				confidence: 'cannot-tell',
				title: `The release history does not confirm the log: ${lowercaseFirst(title)}.`,
				meaning:
					'The log predates ' +
					`${last === null ? 'the latest revision' : `revision ${last.revision} (${last.status ?? 'no status'})`}, ` +
					'or is from another release or cluster.',
			}
		: {
				severity: 'info',
				confidence: 'likely',
				title: `The log is about an earlier failure, in revision ${past.revision}: ${lowercaseFirst(title)}.`,
				meaning: `It was followed by revision ${last?.revision ?? 'unknown'} (${last?.status ?? 'no status'}).`,
			};
};

const buildLogOnlyFindings = (facts: Facts, logError: ExplainFinding): readonly Finding[] => {
	const rule = runbookRules.find(({id}) => id === logError.row);
	const last = getLastRevision(facts.history);
	return rule === undefined
		? []
		: [
				{
					row: rule.id,
					...summarizeLogError(facts, logError, rule),
					evidence: [
						createEvidence(
							`the log says: ${summarizeError(logError.text)}`,
							formatLogLocation(facts, logError),
						),
						...(logError.object === null
							? []
							: [createEvidence(`resource: ${logError.object}`, formatLogLocation(facts, logError))]),
						...(last === null
							? [
									createRecordEvidence(null, 'Helm finds no readable record of this release'),
									...buildSameNameEvidence(facts),
								]
							: [createRecordEvidence(last, `status of the latest revision: ${last.status ?? 'none'}`)]),
					],
					options: [],
					recommended: null,
					avoid: [
						'Do not act on a log alone: first check that it is from this release and newer than its latest revision.',
					],
				},
			];
};

/** A related finding from cluster state replaces a finding based only on the log, if it is at least as severe. */
const mergeLogError = (facts: Facts, logError: ExplainFinding, findings: readonly Finding[]): readonly Finding[] => {
	const where = formatLogLocation(facts, logError);
	const relatedRules = new Set([...logError.alternatives, ...(relatedRulesByLogError[logError.row] ?? [])]);
	const directFinding =
		findings.find(({row: rule}) => rule === logError.row) ??
		findings.find(finding => relatedRules.has(finding.row) && hasEvidenceFrom(finding, where));
	const relatedFinding = findings.find(finding => relatedRules.has(finding.row) && !hasEvidenceFrom(finding, where));
	if (
		directFinding === undefined ||
		(relatedFinding !== undefined &&
			hasEvidenceFrom(directFinding, where) &&
			severitiesDescending.indexOf(relatedFinding.severity) <=
				severitiesDescending.indexOf(directFinding.severity))
	) {
		return relatedFinding === undefined
			? [...findings, ...buildLogOnlyFindings(facts, logError)]
			: findings
					.filter(finding => finding !== directFinding)
					.map(finding => (finding === relatedFinding ? addLogEvidence(finding, facts, logError) : finding));
	}

	return findings.map(finding => (finding === directFinding ? addLogEvidence(finding, facts, logError) : finding));
};

/**
 * Merges log errors into the findings. An error that matches a finding becomes its evidence; any other becomes a new
 * finding.
 *
 * A new finding is `info` if the history contradicts or supersedes it, and a warning if that error leaves no record. It
 * is never certain and recommends nothing.
 */
export const mergeLogErrors = (facts: Facts, findings: readonly Finding[]): readonly Finding[] => {
	const logErrors = getLogErrors(facts);
	const distinctErrors = logErrors
		.filter(({row: rule}, index) => logErrors.findIndex(logError => logError.row === rule) === index)
		.slice(0, maxReportedLogErrors);
	let merged = findings;
	for (const logError of distinctErrors) {
		merged = mergeLogError(facts, logError, merged);
	}

	return merged;
};
