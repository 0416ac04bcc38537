import {defineValueFlag} from '../../core/command/flags.ts';
import type {JournalEntry} from '../../core/journal/journal-text.ts';
import {evaluateLock} from '../../core/ledger/judge-lock.ts';
import type {History, Lock} from '../../core/ledger/types.ts';
import {getLockPolicyTimeout} from '../../core/policy/lock-timeout.ts';
import {resolveAllPolicies} from '../../core/policy/policy-for.ts';
import {fail, type ExitCode} from '../../core/problem/problem.ts';
import {findExternalOwners} from '../../core/runbook/owners.ts';
import {safeLiteral} from '../../core/text/shown.ts';
import {loadHistory} from '../../use-cases/load-history.ts';
import {readReleaseJournal} from '../../use-cases/read-own-entries.ts';
import type {Command, CommandContext} from '../command.ts';
import type {ReleaseArgument} from '../parse/release-name.ts';
import {resolveReleaseArgument, revisionFlag} from '../parse/release-named.ts';
import {serializeJournalEntries, formatJournalTable, joinParagraphs} from './history/journal.ts';
import {serializeHistory} from './history/json.ts';
import {formatHistoryOutput} from './history/text.ts';

/** Exits 0 whenever the history can be read, even if the release is unhealthy. */
export const historyCommand: Command = {
	name: 'history',
	summary: 'Show the revisions, lock and inconsistencies of a release',
	usage: ['history NAME', 'history NAMESPACE/NAME@REVISION'],
	examples: ['history api -n payments', 'history payments/api --max 5'],
	notes: [
		'Lists the newest revision first, or starts at REVISION. Times come from the API server; · marks an unknown value. The lock and inconsistencies always cover the whole history.',
		'Actions that helm-triage ran from this machine follow the table (in JSON: `journal`, oldest first).',
	],
	flags: [defineValueFlag('max N', 'text', 'Maximum number of revisions to list (default 0, no limit)'), revisionFlag],
	outputs: ['table', 'json'],
	async run(context) {
		const {output} = context;
		const release = resolveReleaseArgument(context, historyCommand, {revisions: true});
		return release.ok ? runHistory(release.value, context) : output.problem(release.problem);
	},
};

const runHistory = async ({namespace, name, revision}: ReleaseArgument, {output, open, flags, format, signal}: CommandContext): Promise<ExitCode> => {
	const max = flags.text('max') ?? '0';
	if (!/^\d+$/v.test(max)) {
		return output.problem(fail('usage', `Invalid value "${max}" for --max.`, 'Use a whole number, or 0 for no limit.').problem);
	}

	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const {clock, staleAfter, clientDead, config, location: place} = session.value;
	const result = await output.drain(loadHistory(session.value, {namespace, name}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {history: releaseHistory, serverTime, serverTimeIsFloor} = result.value;
	const start = revision === null ? 0 : releaseHistory.revisions.findIndex(entry => entry.revision === revision);
	if (revision !== null && start === -1) {
		return output.problem(fail('not-found', `Release ${name} has no revision ${revision}.`, 'Omit the revision to list all of them.').problem);
	}

	const revisions = releaseHistory.revisions.slice(start, Number(max) === 0 ? undefined : start + Number(max));
	const lock: Lock | null = evaluateLock(releaseHistory, {
		now: serverTime,
		nowIsFloor: serverTimeIsFloor,
		staleAfter,
		clientDead,
		policyTimeout: getLockPolicyTimeout(resolveAllPolicies({
			context: place.context, namespace: releaseHistory.release.namespace ?? place.namespace, name: releaseHistory.release.name, isOwned: findExternalOwners(releaseHistory).length > 0,
		}, config.policies), releaseHistory),
	});
	const entries = await readReleaseJournal(session.value, releaseHistory.release);
	if (!entries.ok) {
		output.remark(output.text(entries.problem.message));
	}

	await printHistory({read: {...releaseHistory, revisions}, lock, entries: entries.ok ? entries.value : []}, {localNow: serverTimeIsFloor ? clock.now() : serverTime ?? clock.now(), format, output});
	return 0;
};

type HistoryOutput = {readonly read: History; readonly lock: Lock | null; readonly entries: readonly JournalEntry[]};

const printHistory = async ({read: releaseHistory, lock, entries}: HistoryOutput, {localNow: nowMs, format, output}: {readonly localNow: number; readonly format: string; readonly output: CommandContext['output']}): Promise<void> => {
	if (format === 'json') {
		output.json({...serializeHistory(releaseHistory, lock, output), journal: serializeJournalEntries(entries, output)});
	} else {
		output.print(joinParagraphs([await formatHistoryOutput(releaseHistory, lock, {localNow: nowMs, output}), ...await formatJournalTable(entries, output)]));
	}

	if (!releaseHistory.complete) {
		output.remark(safeLiteral('Some release records could not be read. Their details come from labels only.'));
	}
};
