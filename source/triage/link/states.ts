import {ruleIds, type ExplainFinding, type RuleId} from '../../explain/types.ts';
import {getLogErrors} from '../detect/operations/failure.ts';
import {reportLogError} from '../detect/operations/log-errors.ts';
import type {Cause} from '../causes/types.ts';
import type {Facts} from '../types.ts';
import {rankSeverity} from './rank.ts';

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

/** A release state, and the errors in the user's log that confirm it. */
export type ConfirmedState = {readonly state: Cause; readonly logErrors: readonly ExplainFinding[]};

/** A related state of the cluster takes the place of one found only in the log, if it is at least as severe. */
function findConfirmation(
	logError: ExplainFinding,
	states: readonly Cause[],
): {readonly confirmed: Cause | undefined; readonly replaced?: Cause | undefined} {
	const rules = new Set([...logError.alternatives, ...(relatedRulesByLogError[logError.row] ?? [])]);
	const direct = states.find(({rule}) => rule === logError.row) ?? states.find(state => state.logError === logError);
	const related = states.find(state => rules.has(state.rule) && state.logError !== logError);
	return direct === undefined ||
		(related !== undefined && direct.logError === logError && rankSeverity(related) <= rankSeverity(direct))
		? {confirmed: related, replaced: direct}
		: {confirmed: direct};
}

/** Keeps the release states that no other state explains, and matches the errors in the log with them. */
export function linkStates(facts: Facts, detected: readonly Cause[]): readonly ConfirmedState[] {
	const sorted = detected.toSorted((a, b) => ruleIds.indexOf(a.rule) - ruleIds.indexOf(b.rule));
	const states = new Map<Cause, ExplainFinding[]>(sorted.map(state => [state, []]));
	for (const state of sorted.toReversed()) {
		if (states.keys().some(other => other !== state && other.symptoms?.includes(state.rule))) {
			states.delete(state);
		}
	}

	for (const [logError] of Map.groupBy(getLogErrors(facts), ({row}) => row)
		.values()
		.take(maxReportedLogErrors)) {
		const {confirmed, replaced} = findConfirmation(logError!, [...states.keys()]);
		if (replaced !== undefined) {
			states.delete(replaced);
		}

		if (confirmed === undefined) {
			states.set(reportLogError(facts, logError!)[0]!, []);
		} else if (confirmed.logError !== logError) {
			states.get(confirmed)!.push(logError!);
		}
	}

	return Array.from(states, ([state, logErrors]) => ({state, logErrors}));
}
