import type {Confidence} from '../explain/confidence.ts';
import {explainLog} from '../explain/explain-log.ts';
import type {RuleId} from '../explain/rule-id.ts';
import type {ExplainFinding} from '../explain/types.ts';
import {getDeployedRevision, getLastRevision} from '../ledger/believed.ts';
import type {Revision} from '../ledger/types.ts';
import {isRollback} from './base.ts';
import {buildDeployedEvidence, summarizeDescription, getFirstLine, createRecordEvidence, createUncheckedEvidence, createEvidence, buildWriterEvidence} from './evidence.ts';
import {formatHookNames, findStartedHooks} from './hooks.ts';
import {leavesRecord, formatLogLocation, getLogErrors} from './log-faults.ts';
import {buildRollbackOption, buildUpgradeOption} from './options.ts';
import {recommendRevision} from './recommend.ts';
import {getRollbackTarget} from './rollback-target.ts';
import type {Evidence, Facts, Finding, Option, OptionId} from './types.ts';

/**
 * Why an operation failed, according to the latest record, or to a log if the failure left no record. `said` is the
 * parsed error.
 */
export type OperationFailure = {
	/** The failed revision, or null if the error appears only in a log. */
	readonly revision: Revision | null;
	readonly row: RuleId;
	readonly confidence: Confidence;
	readonly parsed: ExplainFinding;
	/** The source of the error, such as `record 3` or `upgrade.log line 12`. */
	readonly where: string;
};

// Every rule parses the same descriptions, and a description never changes.
const revisionErrorCache = new WeakMap<Revision, ExplainFinding | null>();

/** A hook that failed because its resource already exists belongs to `hook-leftover`. */
const getFailureRuleId = ({row: ruleId, alternatives}: ExplainFinding): RuleId => ruleId === 'hook-failed' && alternatives[0] === 'hook-leftover' ? 'hook-leftover' : ruleId;

/**
 * Parses a revision's description with the log parser, so that both give the same result. Returns null if it has no
 * known error.
 */
export const parseRevisionError = (revision: Revision): ExplainFinding | null => {
	const found = revisionErrorCache.has(revision) ? revisionErrorCache.get(revision)! : explainLog(revision.description ?? '')[0] ?? null;
	revisionErrorCache.set(revision, found);
	return found;
};

const findFailureInRecord = ({history}: Facts): OperationFailure | null => {
	const last = getLastRevision(history);
	const parsedError = last?.status === 'failed' ? parseRevisionError(last) : null;
	return last === null || parsedError === null
		? null
		: {
			revision: last, row: getFailureRuleId(parsedError), confidence: parsedError.confidence, parsed: parsedError, where: `record ${last.revision}`,
		};
};

/** A log alone is never certain, because it may be outdated or from another cluster. */
const findFailureInLog = (facts: Facts, ruleId: RuleId): OperationFailure | null => {
	const parsedError = getLogErrors(facts).find(logError => getFailureRuleId(logError) === ruleId && mayStillApply(facts, logError)) ?? null;
	return parsedError === null
		? null
		: {
			revision: null, row: ruleId, confidence: parsedError.confidence === 'certain' ? 'likely' : parsedError.confidence, parsed: parsedError, where: formatLogLocation(facts, parsedError),
		};
};

/** Rules that are decided by the release records. A log cannot override them. */
const recordBasedRules: ReadonlySet<RuleId> = new Set(['stale-upgrade-lock', 'first-install-stuck', 'pending-rollback', 'operation-in-progress', 'final-write-lost', 'corrupt-record', 'ledger-mismatch', 'uninstalled-kept', 'failed-but-serving', 'no-deployed-release', 'history-hole']);

/** A log error can still apply if the release has no records, or if the error leaves none and no record reports it. */
export const mayStillApply = ({history}: Pick<Facts, 'history'>, logError: ExplainFinding): boolean => !recordBasedRules.has(logError.row)
	&& (history.revisions.length === 0 || (!leavesRecord(logError) && !history.revisions.some(revision => parseRevisionError(revision)?.row === logError.row)));

/**
 * Finds the last operation's failure in the latest record's description, or otherwise in the log. Returns null unless
 * the error belongs to the given rule.
 */
export const findOperationFailure = (facts: Facts, ruleId: RuleId): OperationFailure | null => {
	const found = findFailureInRecord(facts);
	return found?.row === ruleId ? found : findFailureInLog(facts, ruleId);
};

const operationPatterns: ReadonlyArray<readonly [RegExp, string]> = [
	[/installation\s+failed|continue with install|helm install/iv, 'Install'],
	[/upgrade\s+failed|continue with update|upgrade "|helm upgrade/iv, 'Upgrade'],
	[/rollback "|helm rollback/iv, 'Rollback'],
	[/uninstall/iv, 'Uninstall'],
];

/** Examples: `Upgrade to revision 4`, `Install`. Without a record, the operation is inferred from the error text. */
export const formatFailedOperation = ({revision, parsed: parsedError}: Pick<OperationFailure, 'revision' | 'parsed'>): string => {
	if (revision === null) {
		return operationPatterns.find(([pattern]) => pattern.test(parsedError.text))?.[1] ?? 'The Helm command';
	}

	const to = getRollbackTarget(revision);
	if (isRollback(revision)) {
		return to === null ? `Rollback (revision ${revision.revision})` : `Rollback to revision ${to}`;
	}

	return revision.revision === 1 ? 'Install' : `Upgrade to revision ${revision.revision}`;
};

/** The rule-specific parts of a finding about a failed operation. */
export type FailureDetails = {
	readonly title: string;
	readonly meaning: string;
	/** What must be fixed before the upgrade is retried. */
	readonly needs: string;
	readonly effect: string;
	/** Omits the rollback option, because it would fail the same way or change nothing. */
	readonly isRollbackIneffective?: boolean;
	/** Defaults to `upgrade`. Null recommends nothing. */
	readonly recommended?: OptionId | null;
	/** Options to list before the upgrade. */
	readonly first?: readonly Option[];
	readonly notChecked: string;
	readonly avoid: readonly string[];
};

const buildFailureRollbackOptions = (facts: Facts, last: Revision): readonly Option[] => {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	const hooks = findStartedHooks(facts.history, last, ['pre-install', 'pre-upgrade', 'post-upgrade', 'pre-rollback']);
	return to === null || to === getRollbackTarget(last)
		? []
		: [buildRollbackOption(facts, {
			to,
			risk: hooks.length > 0 ? 'high' : 'medium',
			warning: hooks.length === 0 ? 'This reverts the changes that were applied.' : `${formatHookNames(hooks)} may have run: a rollback does not undo the effects of hooks.`,
		})];
};

/** Lists the error, the resource and field that it names, and the deployed revision. */
export const buildFailureEvidence = (facts: Facts, {revision, parsed: parsedError, where}: OperationFailure): readonly Evidence[] => {
	const toEvidence = (what: string): Evidence => revision === null ? createEvidence(what, where) : createRecordEvidence(revision, what);
	return [
		toEvidence(`failed: ${revision === null ? getFirstLine(parsedError.text) : summarizeDescription(revision)}`),
		...(parsedError.object === null ? [] : [toEvidence(`resource: ${parsedError.object}`)]),
		...(parsedError.path === null ? [] : [toEvidence(`field: ${parsedError.path}`)]),
		...(parsedError.manager === null ? [] : [toEvidence(`field manager: ${parsedError.manager}`)]),
		...(revision === null ? buildUnrecordedFailureEvidence(facts) : []),
		buildDeployedEvidence(getDeployedRevision(facts.history)),
		...(revision === null ? [] : buildWriterEvidence(revision)),
	];
};

const buildUnrecordedFailureEvidence = ({history}: Facts): readonly Evidence[] => {
	const last = getLastRevision(history);
	return last === null ? [] : [createRecordEvidence(last, `the latest revision ${last.status === null ? 'has no status' : `is ${last.status}`}: the failure is older or left no record`)];
};

/** Builds the finding for a failed operation, with an option to retry the upgrade once the cause is fixed. */
export const buildFailureFinding = (facts: Facts, failure: OperationFailure, details: FailureDetails): Finding => ({
	row: failure.row,
	severity: 'warning',
	confidence: failure.confidence,
	title: details.title,
	meaning: details.meaning,
	evidence: [...buildFailureEvidence(facts, failure), createUncheckedEvidence(details.notChecked, 'not read')],
	options: [
		...(details.first ?? []),
		{...buildUpgradeOption(details.effect), needs: `${details.needs}; then your chart and values`},
		...(details.isRollbackIneffective === true || failure.revision === null ? [] : buildFailureRollbackOptions(facts, failure.revision)),
	],
	recommended: failure.confidence === 'cannot-tell' ? null : (details.recommended === undefined ? 'upgrade' : details.recommended),
	avoid: details.avoid,
});

/** Formats an address as `Deployment api`. Returns `fallback` if the address is missing or too long for a title. */
export const formatResourceForTitle = (object: string | null, fallback: string): string => {
	const [kind = '', ...rest] = object?.split('/') ?? [];
	const name = rest.at(-1) ?? '';
	const short = `${kind.split('.')[0]} ${name}`;
	return name === '' || short.length > 50 ? fallback : short;
};
