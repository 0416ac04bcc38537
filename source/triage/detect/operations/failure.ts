import {summarizeError} from '../../../explain/error-text.ts';
import {explainLog} from '../../../explain/explain-log.ts';
import type {Confidence, ExplainFinding, RuleId} from '../../../explain/types.ts';
import {formatResourceAddress, type ResourceAddress} from '../../../manifest/address.ts';
import {getDeployedRevision, getLastRevision, getRollbackTarget} from '../../../release/history/revisions.ts';
import type {ReleaseReference, Revision} from '../../../release/history/types.ts';
import {buildUpgradeOption, offerLastGoodRevision, warnAboutHooks} from '../../options/options.ts';
import {offerCrdUpgrade, offerUpgrade, whyUnrecordedChart} from '../../options/upgrade-options.ts';
import {formatOperation} from '../../revisions.ts';
import type {Evidence, Facts, LogFacts, Option, OptionId} from '../../types.ts';
import {createReleaseCause} from '../../causes/cause.ts';
import {
	buildDeployedEvidence,
	buildWriterEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	summarizeDescription,
} from '../../causes/evidence.ts';
import {describeKnownError} from './error-cause.ts';
import {shortenError} from '../pods/crash-output.ts';
import type {Cause} from '../../causes/types.ts';

/** Rules for errors that Helm also prints when it runs with the wrong namespace, context or storage driver. */
const wrongLocationRules: ReadonlySet<RuleId> = new Set(['no-deployed-release', 'name-in-use', 'history-hole']);

/** Whether the error's namespace is that of a resource, which may differ from the release namespace. */
const isResourceNamespace = ({object, namespace}: ExplainFinding): boolean =>
	(object?.namespace ?? object?.name) === namespace;

/** Matches release storage errors, which always concern the release namespace (`pkg/storage/driver`, Helm 3 and 4). */
const storageErrorPattern =
	/(?:query|list|get|create|update|delete):\s+failed\s+to\s+(?:query|list|get|create|update|delete)\b/iu;

/** Rules out errors that name another release, this release in another namespace, or another namespace's records. */
const mayConcernRelease = (logError: ExplainFinding, target: ReleaseReference): boolean => {
	const {release, namespace, text} = logError;
	const isHere = namespace === null || target.namespace === null || namespace === target.namespace;
	return release === null
		? isHere || !storageErrorPattern.test(text)
		: release === target.name && (isHere || isResourceNamespace(logError));
};

const filterReleaseErrors = ({findings: logErrors}: LogFacts, target: ReleaseReference): readonly ExplainFinding[] =>
	logErrors.filter(logError => mayConcernRelease(logError, target));

export const suggestsWrongLocation = (log: LogFacts, target: ReleaseReference): boolean =>
	filterReleaseErrors(log, target).some(({row}) => wrongLocationRules.has(row));

export const hasErrorsForRelease = (log: LogFacts, target: ReleaseReference): boolean =>
	filterReleaseErrors(log, target).length > 0;

/** Returns the log's errors for this release, root cause first. Empty if there is no log. */
export const getLogErrors = ({log, history}: Pick<Facts, 'log' | 'history'>): readonly ExplainFinding[] =>
	log.known ? filterReleaseErrors(log.value, history.release) : [];

export const findLogError = (
	facts: Pick<Facts, 'log' | 'history'>,
	...ruleIds: readonly RuleId[]
): ExplainFinding | null => getLogErrors(facts).find(({row}) => ruleIds.includes(row)) ?? null;

/** Example: `upgrade.log line 12`. */
export const formatLogLocation = ({log}: Pick<Facts, 'log'>, {line}: ExplainFinding): string =>
	`${log.known ? log.value.name : 'log'} line ${line}`;

/**
 * Errors that occur only after Helm has stored the revision, which it does before applying anything (`pkg/action`, Helm
 * 3 and 4).
 */
const recordedFailureRules: ReadonlySet<RuleId> = new Set([
	'wait-timed-out',
	'hook-failed',
	'hook-leftover',
	'immutable-field',
	'final-write-lost',
	'uninstall-stuck',
]);

/** Matches errors that Helm reports while it applies resources or runs hooks. */
const applyErrorPattern =
	/cannot\s+patch|failed\s+to\s+(?:create|replace|delete)\s+(?:resource|object)|server-side\s+apply\s+failed\s+for|while\s+applying\s+object|hooks\s+failed|failed\s+(?:pre|post)-|serversideapply\s+disabled|server-side\s+apply\s+and\s+force/iu;

/**
 * Whether this error always leaves a release record. If that record is missing, the log is not about the latest
 * operation.
 */
const leavesRecord = ({row, text}: ExplainFinding): boolean =>
	recordedFailureRules.has(row) || applyErrorPattern.test(text);

/** Why an operation failed, according to the latest record, or to a log if the failure left no record. */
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
const getFailureRuleId = ({row: ruleId, alternatives}: ExplainFinding): RuleId =>
	ruleId === 'hook-failed' && alternatives[0] === 'hook-leftover' ? 'hook-leftover' : ruleId;

/**
 * Parses a revision's description with the log parser, so that both give the same result. Returns null if it has no
 * known error.
 */
export const parseRevisionError = (revision: Revision): ExplainFinding | null => {
	const found = revisionErrorCache.has(revision)
		? revisionErrorCache.get(revision)!
		: (explainLog(revision.description ?? '')[0] ?? null);
	revisionErrorCache.set(revision, found);
	return found;
};

const findFailureInRecord = ({history}: Facts): OperationFailure | null => {
	const last = getLastRevision(history);
	const parsedError = last?.status === 'failed' ? parseRevisionError(last) : null;
	return last === null || parsedError === null
		? null
		: {
				revision: last,
				row: getFailureRuleId(parsedError),
				confidence: parsedError.confidence,
				parsed: parsedError,
				where: `revision ${last.revision}`,
			};
};

/** A log alone is never certain, because it may be outdated or from another cluster. */
const findFailureInLog = (facts: Facts, ruleId: RuleId): OperationFailure | null => {
	const parsedError =
		getLogErrors(facts).find(logError => getFailureRuleId(logError) === ruleId && mayStillApply(facts, logError)) ??
		null;
	return parsedError === null
		? null
		: {
				revision: null,
				row: ruleId,
				confidence: parsedError.confidence === 'certain' ? 'likely' : parsedError.confidence,
				parsed: parsedError,
				where: formatLogLocation(facts, parsedError),
			};
};

/** Rules that are decided by the release records. A log cannot override them. */
const recordBasedRules: ReadonlySet<RuleId> = new Set([
	'stale-upgrade-lock',
	'first-install-stuck',
	'pending-rollback',
	'operation-in-progress',
	'final-write-lost',
	'corrupt-record',
	'ledger-mismatch',
	'uninstalled-kept',
	'failed-but-serving',
	'no-deployed-release',
	'history-hole',
]);

/** A log error can still apply if the release has no records, or if the error leaves none and no record reports it. */
export const mayStillApply = ({history}: Pick<Facts, 'history'>, logError: ExplainFinding): boolean =>
	!recordBasedRules.has(logError.row) &&
	(history.revisions.length === 0 ||
		(!leavesRecord(logError) &&
			!history.revisions.some(revision => parseRevisionError(revision)?.row === logError.row)));

/**
 * Finds the last operation's failure in the latest record's description, or otherwise in the log. Returns null unless
 * the error belongs to the given rule.
 */
export const findOperationFailure = (facts: Facts, ruleId: RuleId): OperationFailure | null => {
	const found = findFailureInRecord(facts);
	return found?.row === ruleId ? found : findFailureInLog(facts, ruleId);
};

const operationPatterns: ReadonlyArray<readonly [RegExp, string]> = [
	[/installation\s+failed|continue with install|helm install/iu, 'Install'],
	[/upgrade\s+failed|continue with update|upgrade "|helm upgrade/iu, 'Upgrade'],
	[/rollback "|helm rollback/iu, 'Rollback'],
	[/uninstall/iu, 'Uninstall'],
];

/** Without a record, the operation is inferred from the error text. */
export const formatFailedOperation = ({revision, parsed}: Pick<OperationFailure, 'revision' | 'parsed'>): string =>
	revision === null
		? (operationPatterns.find(([pattern]) => pattern.test(parsed.text))?.[1] ?? 'The Helm command')
		: formatOperation(revision);

/** The rule-specific parts of a finding about a failed operation. */
export type FailureDetails = {
	/** Follows `Upgrade to revision 2 failed: `. */
	readonly problem: string;
	readonly meaning: string;
	/** What must be fixed before the upgrade is retried. */
	readonly needs: string;
	readonly effect: string;
	/** The cluster shows the cause, so the catalogue's general description does not replace this one. */
	readonly isObserved?: boolean;
	/** Omits the rollback option, because it would fail the same way or change nothing. */
	readonly isRollbackIneffective?: boolean;
	/** Defaults to `upgrade`. Null recommends nothing. */
	readonly recommended?: OptionId | null;
	/** Options to list before the upgrade. */
	readonly first?: readonly Option[];
	/** Replaces the plain retry. */
	readonly upgrade?: Option;
	/** The open question, unless `liveEvidence` answers it. */
	readonly notChecked: string;
	readonly liveEvidence?: readonly Evidence[];
	readonly avoid: readonly string[];
};

/** Lists the error, the resource and field that it names, and the deployed revision. */
export const buildFailureEvidence = (
	facts: Facts,
	{revision, parsed: parsedError, where}: OperationFailure,
): readonly Evidence[] => {
	const last = getLastRevision(facts.history);
	const status = last?.status ? `is ${last.status}` : 'has no status';
	const toEvidence = (what: string): Evidence =>
		revision === null ? createEvidence(what, where) : createRecordEvidence(revision, what);
	return [
		toEvidence(`failed: ${revision === null ? summarizeError(parsedError.text) : summarizeDescription(revision)}`),
		...(parsedError.object === null ? [] : [toEvidence(`resource: ${formatResourceAddress(parsedError.object)}`)]),
		...(parsedError.path === null ? [] : [toEvidence(`field: ${parsedError.path}`)]),
		...(parsedError.manager === null ? [] : [toEvidence(`field manager: ${parsedError.manager}`)]),
		...(revision === null && last !== null
			? [createRecordEvidence(last, `the latest revision ${status}: the failure is older or left no record`)]
			: []),
		buildDeployedEvidence(getDeployedRevision(facts.history)),
		...(revision === null ? [] : buildWriterEvidence(revision)),
	];
};

export const lowercaseFirst = (text: string): string =>
	text.replace(/^(?!Flux|Helm)./u, letter => letter.toLowerCase());

function offerUpgradeAfterFailure(
	facts: Facts,
	{row, revision}: OperationFailure,
	{effect, needs}: Pick<FailureDetails, 'effect' | 'needs'>,
): Option {
	// Without a record of the attempt, the stored chart and values are not the ones that failed.
	if (revision === null) {
		return {...buildUpgradeOption(effect), needs: [`${needs}; then run the failed command again`]};
	}

	return row === 'immutable-field' || row === 'object-invalid'
		? {...buildUpgradeOption(effect), needs: [`${needs}; then helm-triage upgrade with --set, -f or --chart`]}
		: offerUpgrade(facts, {effect, needs});
}

/** Formats an address as `Deployment api`. Returns `fallback` if the address is missing or too long for a title. */
export const formatResourceForTitle = (object: ResourceAddress | null, fallback: string): string => {
	const short = object && `${object.kind} ${object.name}`;
	return short === null || short.length > 50 ? fallback : short;
};

/** States that say that the latest revision failed, but not why. */
export const failedStates: readonly RuleId[] = ['no-deployed-release', 'failed-but-serving', 'wait-timed-out'];

/** Only a recorded error explains the failed revision, because a log may be out of date. */
export const linkFailure = ({revision, parsed}: OperationFailure): Pick<Cause, 'symptoms' | 'logError'> =>
	revision === null ? {logError: parsed} : {symptoms: failedStates};

/** Reports a failed operation, with an option to retry the upgrade once the cause is fixed. */
export function createFailureCause(facts: Facts, failure: OperationFailure, input: FailureDetails): Cause {
	const {row, confidence, parsed, revision} = failure;
	const known = input.isObserved === true ? null : describeKnownError(facts, parsed);
	const resource = parsed.isBroad ? '' : formatResourceForTitle(parsed.object, '');
	const details = {
		...input,
		...(known !== null && {
			problem: lowercaseFirst(known.title) + (resource === '' ? '' : ` (${resource})`),
			meaning: known.meaning,
			needs: `a fix first: ${lowercaseFirst(known.fix)}`,
			effect: 'Applies the chart once the cause is gone.',
			avoid: ['Do not force the upgrade: it does not address this error.'],
		}),
		// The fixes of a rule may delete or overwrite something, which needs more than a broad match.
		...(parsed.isBroad && {first: [], upgrade: undefined, recommended: null}),
	};
	const {problem, meaning, avoid, first = [], liveEvidence = [], recommended = 'upgrade'} = details;
	const hooks = warnAboutHooks(facts, ['pre-install', 'pre-upgrade', 'post-upgrade', 'pre-rollback']);
	const rollback = offerLastGoodRevision(
		facts,
		hooks ?? 'This reverts the changes that were applied.',
		hooks === null ? 'medium' : 'high',
	);
	const lacksCrd =
		revision === null &&
		getLastRevision(facts.history) !== null &&
		['kind-not-served', 'crd-outdated'].includes(known?.code ?? '');
	const canRollBack =
		details.isRollbackIneffective !== true &&
		revision !== null &&
		rollback !== null &&
		rollback.revision !== getRollbackTarget(revision);
	return createReleaseCause(facts, {
		rule: row,
		severity: 'warning',
		confidence,
		...linkFailure(failure),
		// That state would offer the rollback.
		...(revision !== null &&
			details.isRollbackIneffective === true && {symptoms: [...failedStates, 'wrong-rollback-target']}),
		summary: `${formatFailedOperation(failure)} failed: ${problem}`,
		meaning,
		evidence: [
			...buildFailureEvidence(facts, failure),
			...(liveEvidence.length > 0 ? liveEvidence : [createUncheckedEvidence(details.notChecked)]),
		],
		fixes: [
			...first,
			details.upgrade ?? offerUpgradeAfterFailure(facts, failure, details),
			...(lacksCrd ? [offerCrdUpgrade(facts, {whyChart: whyUnrecordedChart})] : []),
			...(canRollBack ? [rollback] : []),
		],
		recommended: confidence === 'cannot-tell' ? null : recommended,
		avoid,
	});
}

/** An error that no rule recognizes is still the best description of the failure. Returns the end of a summary. */
export function quoteUnknownError({redactor}: Facts, revision: Revision): string {
	const error = /^\w+ "[^"]*" failed: (.+)/su.exec(redactor.text(revision.description ?? ''))?.[1];
	const parsed = parseRevisionError(revision);
	const isRecognized = parsed !== null && !parsed.isBroad && !recordBasedRules.has(parsed.row);
	return error === undefined || isRecognized ? '' : `. Helm reported: ${shortenError(error)}`;
}
