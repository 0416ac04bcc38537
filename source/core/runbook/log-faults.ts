import type {RuleId} from '../explain/rule-id.ts';
import type {ExplainFinding} from '../explain/types.ts';
import type {ReleaseReference} from '../ledger/types.ts';
import type {Facts, LogFacts} from './types.ts';

/** Rules for errors that Helm also prints when it runs with the wrong namespace, context or storage driver. */
const ofWrongPlaces: ReadonlySet<RuleId> = new Set(['no-deployed-release', 'name-in-use', 'history-hole']);

/** Whether the error's namespace is that of a resource, which may differ from the release namespace. */
const isOfObject = ({object, namespace}: ExplainFinding): boolean => object?.split('/')[1] === namespace;

/** Matches release storage errors, which always concern the release namespace (`pkg/storage/driver`, Helm 3 and 4). */
const ofStorage = /(?:query|list|get|create|update|delete):\s+failed\s+to\s+(?:query|list|get|create|update|delete)\b/iv;

/** Rules out errors that name another release, this release in another namespace, or another namespace's records. */
const isAbout = (fault: ExplainFinding, here: ReleaseReference): boolean => {
	const {release, namespace, text} = fault;
	const isHere = namespace === null || here.namespace === null || namespace === here.namespace;
	return release === null ? isHere || !ofStorage.test(text) : release === here.name && (isHere || isOfObject(fault));
};

const faultsOf = ({faults}: LogFacts, here: ReleaseReference): readonly ExplainFinding[] => faults.filter(fault => isAbout(fault, here));

export const asksElsewhere = (log: LogFacts, here: ReleaseReference): boolean => faultsOf(log, here).some(({row}) => ofWrongPlaces.has(row));

export const tellsOf = (log: LogFacts, here: ReleaseReference): boolean => faultsOf(log, here).length > 0;

/** Returns the log's errors for this release, root cause first. Empty if there is no log. */
export const logFaults = ({log, history}: Pick<Facts, 'log' | 'history'>): readonly ExplainFinding[] => log.known ? faultsOf(log.value, history.release) : [];

export const logFault = (facts: Pick<Facts, 'log' | 'history'>, ...rows: readonly RuleId[]): ExplainFinding | null => logFaults(facts).find(({row}) => rows.includes(row)) ?? null;

/** Example: `upgrade.log line 12`. */
export const lineOf = ({log}: Pick<Facts, 'log'>, {line}: ExplainFinding): string => `${log.known ? log.value.name : 'log'} line ${line}`;

/**
 * Errors that occur only after Helm has stored the revision, which it does before applying anything (`pkg/action`, Helm
 * 3 and 4).
 */
const afterRecord: ReadonlySet<RuleId> = new Set(['wait-timed-out', 'hook-failed', 'hook-leftover', 'immutable-field', 'final-write-lost', 'uninstall-stuck']);

/** Matches errors that Helm reports while it applies resources or runs hooks. */
const atWork = /cannot\s+patch|failed\s+to\s+(?:create|replace|delete)\s+(?:resource|object)|server-side\s+apply\s+failed\s+for|while\s+applying\s+object|hooks\s+failed|failed\s+(?:pre|post)-|serversideapply\s+disabled|server-side\s+apply\s+and\s+force/iv;

/**
 * Whether this error always leaves a release record. If that record is missing, the log is not about the latest
 * operation.
 */
export const leavesRecord = ({row, text}: ExplainFinding): boolean => afterRecord.has(row) || atWork.test(text);
