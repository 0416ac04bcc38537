import type {RuleId} from '../explain/rule-id.ts';
import type {ExplainFinding} from '../explain/types.ts';
import type {ReleaseReference} from '../ledger/types.ts';
import type {Facts, LogFacts} from './types.ts';

/** Rules for errors that Helm also prints when it runs with the wrong namespace, context or storage driver. */
const wrongLocationRules: ReadonlySet<RuleId> = new Set(['no-deployed-release', 'name-in-use', 'history-hole']);

/** Whether the error's namespace is that of a resource, which may differ from the release namespace. */
const isResourceNamespace = ({object, namespace}: ExplainFinding): boolean => object?.split('/')[1] === namespace;

/** Matches release storage errors, which always concern the release namespace (`pkg/storage/driver`, Helm 3 and 4). */
const storageErrorPattern = /(?:query|list|get|create|update|delete):\s+failed\s+to\s+(?:query|list|get|create|update|delete)\b/iv;

/** Rules out errors that name another release, this release in another namespace, or another namespace's records. */
const mayConcernRelease = (logError: ExplainFinding, target: ReleaseReference): boolean => {
	const {release, namespace, text} = logError;
	const isHere = namespace === null || target.namespace === null || namespace === target.namespace;
	return release === null ? isHere || !storageErrorPattern.test(text) : release === target.name && (isHere || isResourceNamespace(logError));
};

const filterReleaseErrors = ({faults: logErrors}: LogFacts, target: ReleaseReference): readonly ExplainFinding[] => logErrors.filter(logError => mayConcernRelease(logError, target));

export const suggestsWrongLocation = (log: LogFacts, target: ReleaseReference): boolean => filterReleaseErrors(log, target).some(({row}) => wrongLocationRules.has(row));

export const hasErrorsForRelease = (log: LogFacts, target: ReleaseReference): boolean => filterReleaseErrors(log, target).length > 0;

/** Returns the log's errors for this release, root cause first. Empty if there is no log. */
export const getLogErrors = ({log, history}: Pick<Facts, 'log' | 'history'>): readonly ExplainFinding[] => log.known ? filterReleaseErrors(log.value, history.release) : [];

export const findLogError = (facts: Pick<Facts, 'log' | 'history'>, ...ruleIds: readonly RuleId[]): ExplainFinding | null => getLogErrors(facts).find(({row}) => ruleIds.includes(row)) ?? null;

/** Example: `upgrade.log line 12`. */
export const formatLogLocation = ({log}: Pick<Facts, 'log'>, {line}: ExplainFinding): string => `${log.known ? log.value.name : 'log'} line ${line}`;

/**
 * Errors that occur only after Helm has stored the revision, which it does before applying anything (`pkg/action`, Helm
 * 3 and 4).
 */
const recordedFailureRules: ReadonlySet<RuleId> = new Set(['wait-timed-out', 'hook-failed', 'hook-leftover', 'immutable-field', 'final-write-lost', 'uninstall-stuck']);

/** Matches errors that Helm reports while it applies resources or runs hooks. */
const applyErrorPattern = /cannot\s+patch|failed\s+to\s+(?:create|replace|delete)\s+(?:resource|object)|server-side\s+apply\s+failed\s+for|while\s+applying\s+object|hooks\s+failed|failed\s+(?:pre|post)-|serversideapply\s+disabled|server-side\s+apply\s+and\s+force/iv;

/**
 * Whether this error always leaves a release record. If that record is missing, the log is not about the latest
 * operation.
 */
export const leavesRecord = ({row, text}: ExplainFinding): boolean => recordedFailureRules.has(row) || applyErrorPattern.test(text);
