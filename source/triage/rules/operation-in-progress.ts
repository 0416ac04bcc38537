import {getSecondsUntilStale} from '../../release/history/lock.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {
	estimateEffectiveTimeout,
	exceedsStaleThreshold,
	getAgeSeconds,
	getLockPolicyTimeout,
	getStaleThresholdSeconds,
} from '../../release/history/timeout.ts';
import type {Revision} from '../../release/history/types.ts';
import {getLastModifiedTime} from '../../release/history/writers.ts';
import {formatShortDuration, parseTimestamp} from '../../shared/time.ts';
import {buildHookEvidence, buildLiveEvidence} from '../detect/live-state.ts';
import {buildClientEvidence, getLockActivity} from '../detect/locks/evidence.ts';
import {buildStatusAgeEvidence, buildWriterEvidence, createRecordEvidence} from '../detect/evidence.ts';
import {buildWaitOption} from '../recommend/options.ts';
import type {Facts, Finding, Rule} from '../types.ts';

const operationLabelsByStatus: Readonly<Record<string, string>> = {
	'pending-install': 'The install',
	'pending-upgrade': 'The upgrade',
	'pending-rollback': 'The rollback',
	uninstalling: 'The uninstall',
};

type RunningOperation = {
	readonly revision: Revision;
	readonly since: number | null;
	/** Seconds until the operation is considered stale. */
	readonly left: number;
	/** Evidence of a running client: observed writes (`moves`) or a running pod (`runs`). */
	readonly seen: 'moves' | 'runs' | null;
};

const formatInProgressTitle = ({now}: Facts, {revision, since, seen: activity}: RunningOperation): string => {
	const subject =
		revision.status === 'uninstalling'
			? 'The uninstall'
			: `${operationLabelsByStatus[revision.status ?? ''] ?? 'The operation'} (revision ${revision.revision})`;
	const age = getAgeSeconds(since, now);
	const prefix = `${subject} started ${age === null ? 'a short time' : formatShortDuration(age, 'sentence')} ago`;
	return activity === null
		? `${prefix} and may still be running.`
		: activity === 'moves'
			? `${prefix} and is still running.`
			: `${prefix}, and its client pod is still running.`;
};

const formatInProgressAdvice = ({left: secondsUntilStale, seen: activity}: RunningOperation): string => {
	switch (activity) {
		case 'moves': {
			return 'Wait for it to finish: the release changed while it was being watched.';
		}

		case 'runs': {
			return 'Wait for that pod to exit. It will either complete the revision or leave a stale lock.';
		}

		case null: {
			return (
				`Wait: it is considered stale in ${formatShortDuration(secondsUntilStale, 'sentence')}. ` +
				'Helm writes nothing while it waits, so inactivity does not prove that it stopped.'
			);
		}
	}
};

const buildInProgressFinding = (facts: Facts, operation: RunningOperation): Finding => {
	const {revision, left: secondsUntilStale, seen: activity} = operation;
	const isUninstall = revision.status === 'uninstalling';
	const run = facts.localRun.known ? facts.localRun.value : null;
	return {
		row: 'operation-in-progress',
		severity: 'info',
		confidence: run?.helm || getLockActivity(facts).moved?.byHelm === true ? 'certain' : 'likely',
		title: run?.helm
			? `The ${run.action} is still running as local Helm process ${run.helm.pid}.`
			: formatInProgressTitle(facts, operation),
		meaning: run?.helm
			? 'Wait for that process to exit, then run triage again to see its outcome.'
			: formatInProgressAdvice(operation),
		evidence: [
			buildStatusAgeEvidence(revision, facts),
			createRecordEvidence(
				revision,
				'considered stale after ' +
					formatShortDuration(
						getStaleThresholdSeconds(
							facts.staleAfter,
							estimateEffectiveTimeout(facts.history, getLockPolicyTimeout(facts.policies, facts.history))
								.seconds,
						),
						'sentence',
					),
			),
			...buildWriterEvidence(revision),
			...(isUninstall ? [] : [...buildLiveEvidence(facts), ...buildHookEvidence(facts, revision)]),
			...buildClientEvidence(facts, revision),
		],
		options: [
			buildWaitOption(
				activity === null
					? `${formatShortDuration(secondsUntilStale, 'sentence')} more, or --client-dead REASON if ` +
							'you know that the client has exited'
					: 'the operation to finish',
				'Either the Helm client finishes, or the operation becomes stale.',
			),
		],
		recommended: null,
		avoid: [
			isUninstall
				? 'Do not delete the release record: resources that are not yet deleted would be orphaned.'
				: 'Do not roll back while Helm may be running: both operations succeed and leave two deployed revisions.',
		],
	};
};

const evaluateOperationInProgress = (facts: Facts): Finding | null => {
	const last = getLastRevision(facts.history);
	if (last === null) {
		return null;
	}

	if (facts.lock?.verdict === 'held') {
		const signs = getLockActivity(facts);
		return buildInProgressFinding(facts, {
			revision: last,
			since: parseTimestamp(facts.lock.since),
			left:
				getSecondsUntilStale(
					facts.lock,
					{...facts, signs, policyTimeout: getLockPolicyTimeout(facts.policies, facts.history)},
					facts.history,
				) ?? 0,
			seen: signs.moved === null ? (signs.alive === null ? null : 'runs') : 'moves',
		});
	}

	const since = getLastModifiedTime(last.record.object);
	return last.status !== 'uninstalling' || facts.clientDead !== null || exceedsStaleThreshold(since, facts) !== false
		? null
		: buildInProgressFinding(facts, {
				revision: last,
				since,
				left: Math.max(0, getStaleThresholdSeconds(facts.staleAfter) - (getAgeSeconds(since, facts.now) ?? 0)),
				seen: null,
			});
};

export const operationInProgressRule: Rule = {
	id: 'operation-in-progress',
	title: 'An operation may be running',
	severity: 'info',
	page: {
		meaning:
			'The latest revision is pending or uninstalling, and a Helm client may still be working on it. ' +
			"It is newer than --stale-after or three times Helm's timeout, whichever is longer, or there are " +
			'signs of activity: a change while it was watched, a write by Helm within the last timeout period, ' +
			'or a running client pod or local Helm process.',
		impact: 'Helm rejects other upgrades until the operation finishes. This is the purpose of the lock.',
		evidence:
			"Check the record's age by the server's clock, Helm's latest write, and the hook Jobs. " +
			'Watch for changes with --watch-for 20s. Find the pod, CI job, controller or colleague that ' +
			'started the operation.',
		safe:
			'Wait until the operation finishes or becomes stale, or ask whoever started it. ' +
			'If you know that the client has exited, pass --client-dead REASON.',
		dangerous: 'Rolling back while the client is running: both commands succeed and leave two deployed revisions.',
		sources: [
			'helm/helm issues 8987 and 11863',
			'helm/helm pull request 7322',
			'verified on Helm 3.22.0 and 4.3.1: a waiting client writes nothing',
		],
	},
	evaluate: evaluateOperationInProgress,
};
