import {buildAuditEntries, formatAuditResult, type AuditEntry} from '../../audit/entries.ts';
import type {JournalEntry} from '../../audit/journal-format.ts';
import {resolveAllPolicies} from '../../config/resolve-policy.ts';
import {getRowVerdict} from '../../health/release-state.ts';
import {collectHealthFacts} from '../../health/releases/collect.ts';
import {
	buildHealthIndex,
	isUnhealthy,
	unknownHealth,
	type HealthFacts,
	type ReleaseHealth,
} from '../../health/releases/evaluate.ts';
import {getRevisionVerdict, type Verdict} from '../../health/verdict.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {evaluateLock} from '../../release/history/lock.ts';
import {getLockPolicyTimeout} from '../../release/history/timeout.ts';
import type {Lock, Revision} from '../../release/history/types.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import {readReleaseJournal} from '../../session/journal.ts';
import {loadHistory, type LoadedHistory} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import type {ExitCode} from '../../shared/result.ts';
import {safeLiteral} from '../../shared/safe-text.ts';
import {findExternalOwners} from '../../triage/ownership/gitops.ts';
import {decidePodState} from '../../triage/state.ts';
import {CommandError, unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatRevisionTable, describeHistory, serializeHistory} from '../output/history.ts';
import {toUtcTimestamp} from '../output/json.ts';
import {joinBlocks, type Lines} from '../output/layout.ts';
import type {Output, SafeJson} from '../output/output.ts';
import {buildRevisionRows} from '../output/revision-rows.ts';
import {formatTerminalTable, type Column} from '../output/table.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/arguments.ts';

/** The actions that helm-triage ran on the release from this machine, newest first. */
function formatJournalTable(entries: readonly JournalEntry[], output: Output): Lines {
	const actions = buildAuditEntries(entries).toReversed();
	const columns: ReadonlyArray<Column<AuditEntry>> = [
		{title: 'RUN BY HELM-TRIAGE', cell: ({began}) => toUtcTimestamp(began)},
		{title: 'USER', minWidth: 6, cell: ({person}) => output.line(person)},
		{title: 'ACTION', cell: ({action}) => output.line(action)},
		{
			title: 'RESULT',
			minWidth: 10,
			cell: entry => output.line(entry.result === 'succeeded' ? 'completed' : formatAuditResult(entry)),
		},
		{title: 'BACKUP', cell: ({backupId}) => output.command(backupId)},
	];
	return actions.length === 0 ? [] : [formatTerminalTable(columns, actions, output)];
}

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

/** Exits 0 whenever the history can be read, even if the release is unhealthy. */
export const historyCommand: Command = {
	name: 'history',
	summary: 'Show the revisions, lock and inconsistencies of a release',
	usage: ['history NAME', 'history NAMESPACE/NAME@REVISION'],
	examples: ['history api -n payments', 'history payments/api --max 5'],
	notes: [
		'Lists the newest revision first, or starts at REVISION. Times come from the API server; ' +
			'· marks an unknown value. The lock and inconsistencies always cover the whole history.',
		'RESULT says whether the pods fail now, or triage saw a revision fail from this machine. It reads no logs, so an ' +
			'empty cell does not mean that the revision works. The rollback candidate is chosen from the records alone.',
		'-o wide adds the duration, chart, writer and description of each revision.',
		'Actions that helm-triage ran from this machine follow the table (in JSON: `journal`, oldest first).',
	],
	flags: [
		defineValueFlag('max N', 'text', 'Maximum number of revisions to list (default 0, no limit)'),
		revisionFlag,
		defineBooleanFlag('no-health', 'Do not read workloads and pods'),
	],
	outputs: ['table', 'json', 'wide'],
	run: async context => runHistory(context),
};

/** Reads the records and, at the same time, checks the pods as `list` does. */
async function readHistory(
	session: Session,
	query: ReleaseQuery,
	{output, flags, signal}: CommandContext,
): Promise<LoadedHistory & {readonly health: ReleaseHealth}> {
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
		return {...loaded, health};
	} finally {
		healthRead.abort();
	}
}

const runHistory = async (context: CommandContext): Promise<ExitCode> => {
	const {namespace, name, revision} = unwrap(resolveReleaseArgument(context, historyCommand, {revisions: true}));
	const {output, open, flags, format} = context;
	const max = flags.text('max') ?? '0';
	if (!/^\d+$/u.test(max)) {
		throw new CommandError('usage', `Invalid value "${max}" for --max.`, 'Use a whole number, or 0 for no limit.');
	}

	const session = unwrap(await open());
	const {clock, staleAfter, clientDead, config, location} = session;
	const {history, serverTime, serverTimeIsFloor, health} = await readHistory(session, {namespace, name}, context);
	const current = getRowVerdict({health});
	const getVerdict = (item: Revision): Verdict =>
		getRevisionVerdict(item, item === history.revisions[0] ? current : null);
	const start = revision === null ? 0 : history.revisions.findIndex(entry => entry.revision === revision);
	if (revision !== null && start === -1) {
		throw new CommandError(
			'not-found',
			`Release ${name} has no revision ${revision}.`,
			'Omit the revision to list all of them.',
		);
	}

	const revisions = history.revisions.slice(start, Number(max) === 0 ? undefined : start + Number(max));
	// Resolving the policy searches the whole record for owners, and only a lock needs it.
	const lock: Lock | null = evaluateLock(history, {
		now: serverTime,
		nowIsFloor: serverTimeIsFloor,
		staleAfter,
		clientDead,
		policyTimeout: history.revisions.every(({status}) => status === 'deployed' || status === 'superseded')
			? null
			: getLockPolicyTimeout(
					resolveAllPolicies(
						{
							context: location.context,
							namespace: history.release.namespace ?? location.namespace,
							name: history.release.name,
							isOwned: findExternalOwners(history).length > 0,
						},
						config.policies,
					),
					history,
				),
	});
	const entries = await readReleaseJournal(session, history.release);
	if (!entries.ok) {
		output.remark(output.text(entries.problem.message));
	}

	const listed = {...history, revisions};
	const journal = entries.ok ? entries.value : [];
	if (format === 'json') {
		output.json({
			...serializeHistory(listed, lock, output, getVerdict),
			journal: serializeJournalEntries(journal, output),
		});
	} else {
		const now = serverTimeIsFloor ? clock.now() : (serverTime ?? clock.now());
		const podState = isUnhealthy(health) ? decidePodState(health) : null;
		const rows = buildRevisionRows(history, revisions, podState, session.redactor);
		output.print(
			joinBlocks(
				[formatRevisionTable(rows, now, output, format === 'wide')],
				describeHistory(listed, lock, output),
				formatJournalTable(journal, output),
			),
		);
	}

	if (!history.complete) {
		output.remark(safeLiteral('Some release records could not be read. Their details come from labels only.'));
	}

	return 0;
};
