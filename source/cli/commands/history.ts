import {valued} from '../../core/command/flags.ts';
import type {JournalEntry} from '../../core/journal/journal-text.ts';
import {judgeLock} from '../../core/ledger/judge-lock.ts';
import type {History, Lock} from '../../core/ledger/types.ts';
import {lockTimeout} from '../../core/policy/lock-timeout.ts';
import {policiesFor} from '../../core/policy/policy-for.ts';
import {fail, type ExitCode} from '../../core/problem/problem.ts';
import {ownersOf} from '../../core/runbook/owners.ts';
import {words} from '../../core/text/shown.ts';
import {loadHistory} from '../../use-cases/load-history.ts';
import {readOwnEntries} from '../../use-cases/read-own-entries.ts';
import type {Command, Context} from '../command.ts';
import type {NamedRelease} from '../parse/release-name.ts';
import {releaseNamed, revisionFlag} from '../parse/release-named.ts';
import {journalJson, journalText, paragraphs} from './history/journal.ts';
import {historyJson} from './history/json.ts';
import {historyText} from './history/text.ts';

/** Exits 0 whenever the history can be read, even if the release is unhealthy. */
export const history: Command = {
	name: 'history',
	summary: 'Show the revisions, lock and inconsistencies of a release',
	usage: ['history NAME', 'history NAMESPACE/NAME@REVISION'],
	examples: ['history api -n payments', 'history payments/api --max 5'],
	notes: [
		'Lists the newest revision first, or starts at REVISION. Times come from the API server; · marks an unknown value. The lock and inconsistencies always cover the whole history.',
		'Actions that helm-triage ran from this machine follow the table (in JSON: `journal`, oldest first).',
	],
	flags: [valued('max N', 'text', 'Maximum number of revisions to list (default 0, no limit)'), revisionFlag],
	outputs: ['table', 'json'],
	async run(context) {
		const {output} = context;
		const release = releaseNamed(context, history, {revisions: true});
		return release.ok ? historyOf(release.value, context) : output.problem(release.problem);
	},
};

const historyOf = async ({namespace, name, revision}: NamedRelease, {output, open, flags, format, signal}: Context): Promise<ExitCode> => {
	const max = flags.text('max') ?? '0';
	if (!/^\d+$/v.test(max)) {
		return output.problem(fail('usage', `Invalid value "${max}" for --max.`, 'Use a whole number, or 0 for no limit.').problem);
	}

	const session = await open();

	if (!session.ok) {
		return output.problem(session.problem);
	}

	const {clock, staleAfter, clientDead, config, place} = session.value;
	const result = await output.drain(loadHistory(session.value, {namespace, name}, signal));

	if (!result.ok) {
		return output.problem(result.problem);
	}

	const {history: read, serverTime, serverTimeIsFloor} = result.value;
	const start = revision === null ? 0 : read.revisions.findIndex(entry => entry.revision === revision);
	if (revision !== null && start === -1) {
		return output.problem(fail('not-found', `Release ${name} has no revision ${revision}.`, 'Omit the revision to list all of them.').problem);
	}

	const revisions = read.revisions.slice(start, Number(max) === 0 ? undefined : start + Number(max));
	const lock: Lock | null = judgeLock(read, {
		now: serverTime,
		nowIsFloor: serverTimeIsFloor,
		staleAfter,
		clientDead,
		policyTimeout: lockTimeout(policiesFor({
			context: place.context, namespace: read.release.namespace ?? place.namespace, name: read.release.name, isOwned: ownersOf(read).length > 0,
		}, config.policies), read),
	});
	const entries = await readOwnEntries(session.value, read.release);
	if (!entries.ok) {
		output.remark(output.text(entries.problem.message));
	}

	await print({read: {...read, revisions}, lock, entries: entries.ok ? entries.value : []}, {today: serverTimeIsFloor ? clock.now() : serverTime ?? clock.now(), format, output});
	return 0;
};

type Told = {readonly read: History; readonly lock: Lock | null; readonly entries: readonly JournalEntry[]};

const print = async ({read, lock, entries}: Told, {today, format, output}: {readonly today: number; readonly format: string; readonly output: Context['output']}): Promise<void> => {
	if (format === 'json') {
		output.json({...historyJson(read, lock, output), journal: journalJson(entries, output)});
	} else {
		output.print(paragraphs([await historyText(read, lock, {today, output}), ...await journalText(entries, output)]));
	}

	if (!read.complete) {
		output.remark(words('Some release records could not be read. Their details come from labels only.'));
	}
};
