import type {Confidence} from '../explain/confidence.ts';
import {explainLog} from '../explain/explain-log.ts';
import type {RuleId} from '../explain/rule-id.ts';
import type {ExplainFinding} from '../explain/types.ts';
import {deployedRevision, lastRevision} from '../ledger/believed.ts';
import type {Revision} from '../ledger/types.ts';
import {isRollback} from './base.ts';
import {deployedNow, described, firstLine, inRecord, notSeen, seenAt, writtenBy} from './evidence.ts';
import {hookNames, startedHooks} from './hooks.ts';
import {leavesRecord, lineOf, logFaults} from './log-faults.ts';
import {rollbackOption, upgradeOption} from './options.ts';
import {recommendRevision} from './recommend.ts';
import {rollbackTarget} from './rollback-target.ts';
import type {Evidence, Facts, Finding, Option, OptionId} from './types.ts';

/**
 * Why an operation failed, according to the latest record, or to a log if the failure left no record. `said` is the
 * parsed error.
 */
export type Refusal = {
	/** The failed revision, or null if the error appears only in a log. */
	readonly revision: Revision | null;
	readonly row: RuleId;
	readonly confidence: Confidence;
	readonly said: ExplainFinding;
	/** The source of the error, such as `record 3` or `upgrade.log line 12`. */
	readonly where: string;
};

// Every rule parses the same descriptions, and a description never changes.
const known = new WeakMap<Revision, ExplainFinding | null>();

/** A hook that failed because its resource already exists belongs to `hook-leftover`. */
const rowOf = ({row, alternatives}: ExplainFinding): RuleId => row === 'hook-failed' && alternatives[0] === 'hook-leftover' ? 'hook-leftover' : row;

/**
 * Parses a revision's description with the log parser, so that both give the same result. Returns null if it has no
 * known error.
 */
export const saidOf = (revision: Revision): ExplainFinding | null => {
	const found = known.has(revision) ? known.get(revision)! : explainLog(revision.description ?? '')[0] ?? null;
	known.set(revision, found);
	return found;
};

const byRecord = ({history}: Facts): Refusal | null => {
	const last = lastRevision(history);
	const said = last?.status === 'failed' ? saidOf(last) : null;
	return last === null || said === null
		? null
		: {
			revision: last, row: rowOf(said), confidence: said.confidence, said, where: `record ${last.revision}`,
		};
};

/** A log alone is never certain, because it may be outdated or from another cluster. */
const byLog = (facts: Facts, row: RuleId): Refusal | null => {
	const said = logFaults(facts).find(fault => rowOf(fault) === row && isPresent(facts, fault)) ?? null;
	return said === null
		? null
		: {
			revision: null, row, confidence: said.confidence === 'certain' ? 'likely' : said.confidence, said, where: lineOf(facts, said),
		};
};

/** Rules that are decided by the release records. A log cannot override them. */
const ofRecords: ReadonlySet<RuleId> = new Set(['stale-upgrade-lock', 'first-install-stuck', 'pending-rollback', 'operation-in-progress', 'final-write-lost', 'corrupt-record', 'ledger-mismatch', 'uninstalled-kept', 'failed-but-serving', 'no-deployed-release', 'history-hole']);

/** A log error can still apply if the release has no records, or if the error leaves none and no record reports it. */
export const isPresent = ({history}: Pick<Facts, 'history'>, fault: ExplainFinding): boolean => !ofRecords.has(fault.row)
	&& (history.revisions.length === 0 || (!leavesRecord(fault) && !history.revisions.some(revision => saidOf(revision)?.row === fault.row)));

/**
 * Finds the last operation's failure in the latest record's description, or otherwise in the log. Returns null unless
 * the error belongs to the given rule.
 */
export const refusalOf = (facts: Facts, row: RuleId): Refusal | null => {
	const found = byRecord(facts);
	return found?.row === row ? found : byLog(facts, row);
};

const operations: ReadonlyArray<readonly [RegExp, string]> = [
	[/installation\s+failed|continue with install|helm install/iv, 'Install'],
	[/upgrade\s+failed|continue with update|upgrade "|helm upgrade/iv, 'Upgrade'],
	[/rollback "|helm rollback/iv, 'Rollback'],
	[/uninstall/iv, 'Uninstall'],
];

/** Examples: `Upgrade to revision 4`, `Install`. Without a record, the operation is inferred from the error text. */
export const whatFailed = ({revision, said}: Pick<Refusal, 'revision' | 'said'>): string => {
	if (revision === null) {
		return operations.find(([pattern]) => pattern.test(said.text))?.[1] ?? 'The Helm command';
	}

	const to = rollbackTarget(revision);
	if (isRollback(revision)) {
		return to === null ? `Rollback (revision ${revision.revision})` : `Rollback to revision ${to}`;
	}

	return revision.revision === 1 ? 'Install' : `Upgrade to revision ${revision.revision}`;
};

/** The rule-specific parts of a finding about a failed operation. */
export type Told = {
	readonly title: string;
	readonly meaning: string;
	/** What must be fixed before the upgrade is retried. */
	readonly needs: string;
	readonly effect: string;
	/** Omits the rollback option, because it would fail the same way or change nothing. */
	readonly noWayBack?: boolean;
	/** Defaults to `upgrade`. Null recommends nothing. */
	readonly recommended?: OptionId | null;
	/** Options to list before the upgrade. */
	readonly first?: readonly Option[];
	readonly unseen: string;
	readonly avoid: readonly string[];
};

const wayBack = (facts: Facts, last: Revision): readonly Option[] => {
	const {revision: to} = recommendRevision(facts.history, facts.apis);
	const hooks = startedHooks(facts.history, last, ['pre-install', 'pre-upgrade', 'post-upgrade', 'pre-rollback']);
	return to === null || to === rollbackTarget(last)
		? []
		: [rollbackOption(facts, {
			to,
			risk: hooks.length > 0 ? 'high' : 'medium',
			warning: hooks.length === 0 ? 'This reverts the changes that were applied.' : `${hookNames(hooks)} may have run: a rollback does not undo the effects of hooks.`,
		})];
};

/** Lists the error, the resource and field that it names, and the deployed revision. */
export const refusalEvidence = (facts: Facts, {revision, said, where}: Refusal): readonly Evidence[] => {
	const from = (what: string): Evidence => revision === null ? seenAt(what, where) : inRecord(revision, what);
	return [
		from(`failed: ${revision === null ? firstLine(said.text) : described(revision)}`),
		...(said.object === null ? [] : [from(`resource: ${said.object}`)]),
		...(said.path === null ? [] : [from(`field: ${said.path}`)]),
		...(said.manager === null ? [] : [from(`field manager: ${said.manager}`)]),
		...(revision === null ? noRecordOf(facts) : []),
		deployedNow(deployedRevision(facts.history)),
		...(revision === null ? [] : writtenBy(revision)),
	];
};

const noRecordOf = ({history}: Facts): readonly Evidence[] => {
	const last = lastRevision(history);
	return last === null ? [] : [inRecord(last, `the latest revision ${last.status === null ? 'has no status' : `is ${last.status}`}: the failure is older or left no record`)];
};

/** Builds the finding for a failed operation, with an option to retry the upgrade once the cause is fixed. */
export const refusalFinding = (facts: Facts, refusal: Refusal, told: Told): Finding => ({
	row: refusal.row,
	severity: 'warning',
	confidence: refusal.confidence,
	title: told.title,
	meaning: told.meaning,
	evidence: [...refusalEvidence(facts, refusal), notSeen(told.unseen, 'not read')],
	options: [
		...(told.first ?? []),
		{...upgradeOption(told.effect), needs: `${told.needs}; then your chart and values`},
		...(told.noWayBack === true || refusal.revision === null ? [] : wayBack(facts, refusal.revision)),
	],
	recommended: refusal.confidence === 'cannot-tell' ? null : (told.recommended === undefined ? 'upgrade' : told.recommended),
	avoid: told.avoid,
});

/** Formats an address as `Deployment api`. Returns `fallback` if the address is missing or too long for a title. */
export const shortName = (object: string | null, fallback: string): string => {
	const [kind = '', ...rest] = object?.split('/') ?? [];
	const name = rest.at(-1) ?? '';
	const short = `${kind.split('.')[0]} ${name}`;
	return name === '' || short.length > 50 ? fallback : short;
};
