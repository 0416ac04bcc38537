import {buildAuditEntries, formatAuditResult} from '../../audit/entries.ts';
import type {JournalEntry} from '../../audit/journal-format.ts';
import {resolveAllPolicies} from '../../config/resolve-policy.ts';
import {getRowVerdict} from '../../health/release-state.ts';
import {collectHealthFacts} from '../../health/releases/collect.ts';
import {buildHealthIndex, unknownHealth, type HealthFacts} from '../../health/releases/evaluate.ts';
import {getRevisionVerdict, type Verdict} from '../../health/verdict.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {evaluateLock} from '../../release/history/lock.ts';
import {getLockPolicyTimeout} from '../../release/history/timeout.ts';
import type {History, Lock, Revision} from '../../release/history/types.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import {readReleaseJournal} from '../../session/journal.ts';
import {loadHistory, type LoadedHistory} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import type {ExitCode} from '../../shared/result.ts';
import {joinSafeText, safeLiteral, type SafeText} from '../../shared/safe-text.ts';
import {findExternalOwners} from '../../triage/ownership/gitops.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatHistoryOutput, serializeHistory, type HistoryState} from '../output/history.ts';
import {toUtcTimestamp} from '../output/json.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {createTableCell, formatTerminalTable} from '../output/table.ts';
import {resolveReleaseArgument, revisionFlag, type ReleaseArgument} from '../parse/arguments.ts';

const journalColumns = [
	{title: safeLiteral('RUN BY HELM-TRIAGE'), align: 'left', minWidth: null},
	{title: safeLiteral('USER'), align: 'left', minWidth: 6},
	{title: safeLiteral('ACTION'), align: 'left', minWidth: null},
	{title: safeLiteral('RESULT'), align: 'left', minWidth: 10},
	{title: safeLiteral('BACKUP'), align: 'left', minWidth: null},
] as const;

/**
 * Formats a table of the actions that helm-triage ran on the release from this machine, newest first. Returns no lines
 * if there are none.
 */
const formatJournalTable = async (entries: readonly JournalEntry[], output: Output): Promise<readonly SafeText[]> => {
	const auditEntries = buildAuditEntries(entries).toReversed();
	return auditEntries.length === 0
		? []
		: [
				await formatTerminalTable(
					journalColumns,
					auditEntries.map(entry => [
						createTableCell(toUtcTimestamp(entry.began)),
						createTableCell(output.line(entry.person)),
						createTableCell(output.line(entry.action)),
						createTableCell(output.line(formatAuditResult(entry))),
						createTableCell(output.command(entry.backupId)),
					]),
					output,
				),
			];
};

/** Keeps the journal's order, oldest first. */
const serializeJournalEntries = (entries: readonly JournalEntry[], output: Output): SafeJson =>
	entries.map(({time, person, action, digest, step, result, reason, details = []}) => ({
		time: output.text(time),
		person: output.text(person),
		action: output.text(action),
		digest: output.name(digest),
		step: output.text(step),
		result: output.text(result),
		reason: output.text(reason),
		details: details.map(detail => output.text(detail)),
	}));

const joinParagraphs = (texts: readonly SafeText[]): SafeText => joinSafeText(texts, safeLiteral('\n\n'));

/** Exits 0 whenever the history can be read, even if the release is unhealthy. */
export const historyCommand: Command = {
	name: 'history',
	summary: 'Show the revisions, lock and inconsistencies of a release',
	usage: ['history NAME', 'history NAMESPACE/NAME@REVISION'],
	examples: ['history api -n payments', 'history payments/api --max 5'],
	notes: [
		'Lists the newest revision first, or starts at REVISION. Times come from the API server; ' +
			'· marks an unknown value. The lock and inconsistencies always cover the whole history.',
		'A revision is reported as failing if its pods fail now, or if triage saw it fail from this machine.',
		'Actions that helm-triage ran from this machine follow the table (in JSON: `journal`, oldest first).',
	],
	flags: [
		defineValueFlag('max N', 'text', 'Maximum number of revisions to list (default 0, no limit)'),
		revisionFlag,
		defineBooleanFlag('no-health', 'Do not read workloads and pods'),
	],
	outputs: ['table', 'json'],
	async run(context) {
		const release = unwrap(resolveReleaseArgument(context, historyCommand, {revisions: true}));
		return runHistory(release, context);
	},
};

/** Reads the records and, at the same time, checks the pods as `list` does. */
async function readHistory(
	session: Session,
	query: ReleaseQuery,
	{output, flags, signal}: CommandContext,
): Promise<LoadedHistory & {readonly current: Verdict}> {
	const healthRead = new AbortController();
	const healthSignal = AbortSignal.any([signal, healthRead.signal]);
	const readHealth = async (namespace: string): Promise<HealthFacts | null> =>
		flags.isSet('no-health') ? null : collectHealthFacts(session, namespace, healthSignal);
	const expected = query.namespace ?? session.location.namespace;
	const prefetched = readHealth(expected);
	try {
		const loaded = await output.finish(loadHistory(session, query, signal));
		const target = getTargetNamespace(loaded.history.release) ?? expected;
		const facts = await (target === expected ? prefetched : readHealth(target));
		const index = facts && buildHealthIndex(facts, loaded.serverTime ?? session.clock.now());
		const health = index?.releases.get(`${target}/${query.name}`) ?? unknownHealth;
		return {...loaded, current: getRowVerdict({health})};
	} finally {
		healthRead.abort();
	}
}

const runHistory = async ({namespace, name, revision}: ReleaseArgument, context: CommandContext): Promise<ExitCode> => {
	const {output, open, flags, format} = context;
	const max = flags.text('max') ?? '0';
	if (!/^\d+$/u.test(max)) {
		throw new CommandError('usage', `Invalid value "${max}" for --max.`, 'Use a whole number, or 0 for no limit.');
	}

	const session = unwrap(await open());
	const {clock, staleAfter, clientDead, config, location} = session;
	const {
		history: releaseHistory,
		serverTime,
		serverTimeIsFloor,
		current,
	} = await readHistory(session, {namespace, name}, context);
	const getVerdict = (item: Revision): Verdict =>
		getRevisionVerdict(item, item === releaseHistory.revisions[0] ? current : null);
	const start = revision === null ? 0 : releaseHistory.revisions.findIndex(entry => entry.revision === revision);
	if (revision !== null && start === -1) {
		throw new CommandError(
			'not-found',
			`Release ${name} has no revision ${revision}.`,
			'Omit the revision to list all of them.',
		);
	}

	const revisions = releaseHistory.revisions.slice(start, Number(max) === 0 ? undefined : start + Number(max));
	// Resolving the policy searches the whole record for owners, and only a lock needs it.
	const lock: Lock | null = evaluateLock(releaseHistory, {
		now: serverTime,
		nowIsFloor: serverTimeIsFloor,
		staleAfter,
		clientDead,
		policyTimeout: releaseHistory.revisions.every(({status}) => status === 'deployed' || status === 'superseded')
			? null
			: getLockPolicyTimeout(
					resolveAllPolicies(
						{
							context: location.context,
							namespace: releaseHistory.release.namespace ?? location.namespace,
							name: releaseHistory.release.name,
							isOwned: findExternalOwners(releaseHistory).length > 0,
						},
						config.policies,
					),
					releaseHistory,
				),
	});
	const entries = await readReleaseJournal(session, releaseHistory.release);
	if (!entries.ok) {
		output.remark(output.text(entries.problem.message));
	}

	await printHistory(
		{read: {...releaseHistory, revisions}, lock, getVerdict, entries: entries.ok ? entries.value : []},
		{localNow: serverTimeIsFloor ? clock.now() : (serverTime ?? clock.now()), format, output},
	);
	return 0;
};

type HistoryOutput = HistoryState & {readonly read: History; readonly entries: readonly JournalEntry[]};

const printHistory = async (
	{read: releaseHistory, entries, ...state}: HistoryOutput,
	{
		localNow: nowMs,
		format,
		output,
	}: {readonly localNow: number; readonly format: string; readonly output: CommandContext['output']},
): Promise<void> => {
	if (format === 'json') {
		output.json({
			...serializeHistory(releaseHistory, state.lock, output, state.getVerdict),
			journal: serializeJournalEntries(entries, output),
		});
	} else {
		output.print(
			joinParagraphs([
				await formatHistoryOutput(releaseHistory, state, {localNow: nowMs, output}),
				...(await formatJournalTable(entries, output)),
			]),
		);
	}

	if (!releaseHistory.complete) {
		output.remark(safeLiteral('Some release records could not be read. Their details come from labels only.'));
	}
};
