import type {RuleId} from '../explain/rule-id.ts';
import type {ExplainFinding} from '../explain/types.ts';
import {lastRevision} from '../ledger/believed.ts';
import {elsewhereEvidence} from './elsewhere.ts';
import {firstLine, inRecord, seenAt, withSeen} from './evidence.ts';
import {lineOf, logFaults} from './log-faults.ts';
import {severities} from './precedence.ts';
import {isPresent, saidOf} from './refusal.ts';
import {rows} from './rows.ts';
import type {Facts, Finding, Row} from './types.ts';

/**
 * For each log error, the rules that may report the same problem from cluster state, besides the error's own
 * alternatives.
 */
const shownAs: Readonly<Partial<Record<RuleId, readonly RuleId[]>>> = {
	'hook-failed': ['hook-leftover', 'pending-rollback', 'uninstall-stuck'],
	'wait-timed-out': ['wrong-rollback-target', 'failed-but-serving', 'not-ready', 'uninstall-stuck'],
	'no-deployed-release': ['uninstall-stuck', 'uninstalled-kept', 'ledger-mismatch', 'history-hole', 'corrupt-record'],
	'cluster-blocks': ['removed-api'],
	'removed-api': ['pending-rollback'],
	'apply-conflict': ['stolen-object', 'drift'],
	'ownership-refused': ['stolen-object'],
	'history-hole': ['no-deployed-release', 'uninstall-stuck'],
};

const most = 5;

const isFrom = ({evidence}: Finding, where: string): boolean => evidence.some(one => one.where === where);

const joined = (finding: Finding, facts: Facts, fault: ExplainFinding): Finding => {
	const where = lineOf(facts, fault);
	return isFrom(finding, where)
		? finding
		: {
			...finding,
			evidence: withSeen(finding.evidence, [seenAt(`the log says: ${firstLine(fault.text)}`, where)]),
		};
};

const small = (text: string): string => `${text.charAt(0).toLowerCase()}${text.slice(1)}`;

type Told = Pick<Finding, 'severity' | 'confidence' | 'title' | 'meaning'>;

/** Classifies a log error that matches no finding as current, outdated or contradicted by the release records. */
const toldOf = (facts: Facts, fault: ExplainFinding, {title, words}: Row): Told => {
	const last = lastRevision(facts.history);
	const past = facts.history.revisions.find(revision => saidOf(revision)?.row === fault.row) ?? null;
	if (isPresent(facts, fault)) {
		return {
			severity: 'warning',
			confidence: fault.confidence === 'cannot-tell' ? 'cannot-tell' : 'likely',
			title: `Found only in the log: ${small(title)}.`,
			meaning: words.safe,
		};
	}

	return past === null
		? {
			severity: 'info',
			confidence: 'cannot-tell',
			title: `The release history does not confirm the log: ${small(title)}.`,
			meaning: `The log predates ${last === null ? 'the latest revision' : `revision ${last.revision} (${last.status ?? 'no status'})`}, or is from another release or cluster.`,
		}
		: {
			severity: 'info',
			confidence: 'likely',
			title: `The log is about an earlier failure, in revision ${past.revision}: ${small(title)}.`,
			meaning: `It was followed by revision ${last?.revision ?? 'unknown'} (${last?.status ?? 'no status'}).`,
		};
};

const alone = (facts: Facts, fault: ExplainFinding): readonly Finding[] => {
	const row = rows.find(({id}) => id === fault.row);
	const last = lastRevision(facts.history);
	return row === undefined
		? []
		: [{
			row: row.id,
			...toldOf(facts, fault, row),
			evidence: [
				seenAt(`the log says: ${firstLine(fault.text)}`, lineOf(facts, fault)),
				...(fault.object === null ? [] : [seenAt(`resource: ${fault.object}`, lineOf(facts, fault))]),
				...(last === null ? [inRecord(null, 'Helm finds no readable record of this release'), ...elsewhereEvidence(facts)] : [inRecord(last, `status of the latest revision: ${last.status ?? 'none'}`)]),
			],
			options: [],
			recommended: null,
			avoid: ['Do not act on a log alone: first check that it is from this release and newer than its latest revision.'],
		}];
};

/** A related finding from cluster state replaces a finding based only on the log, if it is at least as severe. */
const joinOne = (facts: Facts, fault: ExplainFinding, found: readonly Finding[]): readonly Finding[] => {
	const where = lineOf(facts, fault);
	const meant = new Set([...fault.alternatives, ...shownAs[fault.row] ?? []]);
	const own = found.find(({row}) => row === fault.row) ?? found.find(finding => meant.has(finding.row) && isFrom(finding, where));
	const shown = found.find(finding => meant.has(finding.row) && !isFrom(finding, where));
	if (own === undefined || (shown !== undefined && isFrom(own, where) && severities.indexOf(shown.severity) <= severities.indexOf(own.severity))) {
		return shown === undefined ? [...found, ...alone(facts, fault)] : found.filter(finding => finding !== own).map(finding => finding === shown ? joined(finding, facts, fault) : finding);
	}

	return found.map(finding => finding === own ? joined(finding, facts, fault) : finding);
};

/**
 * Merges log errors into the findings. An error that matches a finding becomes its evidence; any other becomes a new
 * finding.
 *
 * A new finding is `info` if the history contradicts or supersedes it, and a warning if that error leaves no record. It
 * is never certain and recommends nothing.
 */
export const joinLog = (facts: Facts, found: readonly Finding[]): readonly Finding[] => {
	const faults = logFaults(facts);
	const first = faults.filter(({row}, index) => faults.findIndex(fault => fault.row === row) === index).slice(0, most);
	let all = found;
	for (const fault of first) {
		all = joinOne(facts, fault, all);
	}

	return all;
};
