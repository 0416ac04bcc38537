import {lastRevision} from '../../ledger/believed.ts';
import {effectiveTimeout} from '../../ledger/effective-timeout.ts';
import {secondsToStale} from '../../ledger/judge-lock.ts';
import {ageOf, isOverdue, staleThreshold} from '../../ledger/lock-clock.ts';
import {millisecondsOf} from '../../ledger/times.ts';
import type {Revision} from '../../ledger/types.ts';
import {lastChange} from '../../ledger/writers.ts';
import {lockTimeout} from '../../policy/lock-timeout.ts';
import {span} from '../../text/times.ts';
import {clientEvidence} from '../client-evidence.ts';
import {inRecord, statusFor, writtenBy} from '../evidence.ts';
import {hookEvidence, liveEvidence} from '../live-evidence.ts';
import {signsOf} from '../lock-facts.ts';
import {waitOption} from '../options.ts';
import type {Facts, Finding, Row} from '../types.ts';

const verbs: Readonly<Record<string, string>> = {
	'pending-install': 'The install',
	'pending-upgrade': 'The upgrade',
	'pending-rollback': 'The rollback',
	uninstalling: 'The uninstall',
};

type Work = {
	readonly revision: Revision;
	readonly since: number | null;
	/** Seconds until the operation is considered stale. */
	readonly left: number;
	/** Evidence of a running client: observed writes (`moves`) or a running pod (`runs`). */
	readonly seen: 'moves' | 'runs' | null;
};

const titleOf = ({now}: Facts, {revision, since, seen}: Work): string => {
	const what = revision.status === 'uninstalling' ? 'The uninstall' : `${verbs[revision.status ?? ''] ?? 'The operation'} (revision ${revision.revision})`;
	const age = ageOf(since, now);
	const began = `${what} started ${age === null ? 'a short time' : span(age, 'sentence')} ago`;
	return seen === null ? `${began} and may still be running.` : (seen === 'moves' ? `${began} and is still running.` : `${began}, and its client pod is still running.`);
};

const meaningOf = ({left, seen}: Work): string => {
	switch (seen) {
		case 'moves': {
			return 'Wait for it to finish: the release changed while it was being watched.';
		}

		case 'runs': {
			return 'Wait for that pod to exit. It will either complete the revision or leave a stale lock.';
		}

		case null: {
			return `Wait: it is considered stale in ${span(left, 'sentence')}. Helm writes nothing while it waits, so inactivity does not prove that it stopped.`;
		}
	}
};

const finding = (facts: Facts, work: Work): Finding => {
	const {revision, left, seen} = work;
	const isUninstall = revision.status === 'uninstalling';
	const run = facts.ownRun.known ? facts.ownRun.value : null;
	return {
		row: 'operation-in-progress',
		severity: 'info',
		confidence: run?.helm || signsOf(facts).moved?.byHelm === true ? 'certain' : 'likely',
		title: run?.helm ? `The ${run.action} is still running as local Helm process ${run.helm.pid}.` : titleOf(facts, work),
		meaning: run?.helm ? 'Wait for that process to exit, then run triage again to see its outcome.' : meaningOf(work),
		evidence: [
			statusFor(revision, facts),
			inRecord(revision, `considered stale after ${span(staleThreshold(facts.staleAfter, effectiveTimeout(facts.history, lockTimeout(facts.policies, facts.history)).seconds), 'sentence')}`),
			...writtenBy(revision),
			...(isUninstall ? [] : [...liveEvidence(facts), ...hookEvidence(facts, revision)]),
			...clientEvidence(facts, revision),
		],
		options: [waitOption(
			seen === null ? `${span(left, 'sentence')} more, or --client-dead REASON if you know that the client has exited` : 'the operation to finish',
			'Either the Helm client finishes, or the operation becomes stale.',
		)],
		recommended: null,
		avoid: [isUninstall
			? 'Do not delete the release record: resources that are not yet deleted would be orphaned.'
			: 'Do not roll back while Helm may be running: both operations succeed and leave two deployed revisions.'],
	};
};

const judge = (facts: Facts): Finding | null => {
	const last = lastRevision(facts.history);
	if (last === null) {
		return null;
	}

	if (facts.lock?.verdict === 'held') {
		const signs = signsOf(facts);
		return finding(facts, {
			revision: last,
			since: millisecondsOf(facts.lock.since),
			left: secondsToStale(facts.lock, {...facts, signs, policyTimeout: lockTimeout(facts.policies, facts.history)}, facts.history) ?? 0,
			seen: signs.moved === null ? (signs.alive === null ? null : 'runs') : 'moves',
		});
	}

	const since = lastChange(last.record.object);
	return last.status !== 'uninstalling' || facts.clientDead !== null || isOverdue(since, facts) !== false
		? null
		: finding(facts, {
			revision: last,
			since,
			left: Math.max(0, staleThreshold(facts.staleAfter) - (ageOf(since, facts.now) ?? 0)),
			seen: null,
		});
};

export const operationInProgress: Row = {
	id: 'operation-in-progress',
	title: 'An operation may be running',
	severity: 'info',
	words: {
		meaning: 'The latest revision is pending or uninstalling, and a Helm client may still be working on it. It is newer than --stale-after or three times Helm\'s timeout, whichever is longer, or there are signs of activity: a change while it was watched, a write by Helm within the last timeout period, or a running client pod or local Helm process.',
		impact: 'Helm rejects other upgrades until the operation finishes. This is the purpose of the lock.',
		evidence: 'Check the record\'s age by the server\'s clock, Helm\'s latest write, and the hook Jobs. Watch for changes with --watch-for 20s. Find the pod, CI job, controller or colleague that started the operation.',
		safe: 'Wait until the operation finishes or becomes stale, or ask whoever started it. If you know that the client has exited, pass --client-dead REASON.',
		dangerous: 'Rolling back while the client is running: both commands succeed and leave two deployed revisions.',
		sources: ['helm/helm issues 8987 and 11863', 'helm/helm pull request 7322', 'verified on Helm 3.22.0 and 4.3.1: a waiting client writes nothing'],
	},
	judge,
};
