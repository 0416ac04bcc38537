import {getSecondsUntilStale} from '../../../release/history/lock.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {
	estimateEffectiveTimeout,
	exceedsStaleThreshold,
	getAgeSeconds,
	getLockPolicyTimeout,
	getStaleThresholdSeconds,
} from '../../../release/history/timeout.ts';
import type {Revision} from '../../../release/history/types.ts';
import {getLastModifiedTime} from '../../../release/history/writers.ts';
import {formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {buildWaitOption} from '../../options/options.ts';
import type {Facts} from '../../types.ts';
import {reportState} from '../../causes/cause.ts';
import {
	buildStatusAgeEvidence,
	buildWriterEvidence,
	createEvidence,
	createRecordEvidence,
} from '../../causes/evidence.ts';
import {buildHookEvidence, buildLiveEvidence} from '../live-state.ts';
import type {Cause, Detector} from '../../causes/types.ts';
import {buildClientEvidence, getLockActivity} from './evidence.ts';
import {describeUnfinishedHelmRun} from '../../facts/locks/local-helm.ts';
import {hasUninstallStopped} from './uninstall.ts';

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
		? `${prefix} and may still be running`
		: activity === 'moves'
			? `${prefix} and is still running`
			: `${prefix}, and its client pod is still running`;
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

const buildInProgressFinding = (facts: Facts, operation: RunningOperation): readonly Cause[] => {
	const {revision, left: secondsUntilStale, seen: activity} = operation;
	const isUninstall = revision.status === 'uninstalling';
	const timeout = estimateEffectiveTimeout(facts.history, getLockPolicyTimeout(facts.policies, facts.history));
	const threshold = getStaleThresholdSeconds(facts.staleAfter, timeout.seconds);
	const run = facts.localRun.known ? facts.localRun.value : null;
	return reportState(facts, {
		rule: 'operation-in-progress',
		symptoms: ['no-deployed-release', 'failed-but-serving'],
		confidence: run?.helm || getLockActivity(facts).activity?.byHelm === true ? 'certain' : 'likely',
		summary: run?.helm
			? `The ${run.action} is still running as local Helm process ${run.helm.pid}`
			: formatInProgressTitle(facts, operation),
		meaning: run?.helm
			? 'Wait for that process to exit, then run triage again to see its outcome.'
			: formatInProgressAdvice(operation),
		evidence: [
			buildStatusAgeEvidence(revision, facts),
			{
				...createRecordEvidence(
					revision,
					`considered stale after ${formatShortDuration(threshold, 'sentence')}`,
				),
				kind: 'status',
			},
			...buildWriterEvidence(revision),
			...(isUninstall ? [] : [...buildLiveEvidence(facts), ...buildHookEvidence(facts, revision)]),
			...buildClientEvidence(facts, revision),
		],
		fixes: [
			buildWaitOption(
				activity === null ? {kind: 'stale-lock', seconds: secondsUntilStale} : 'the operation to finish',
				'Either the Helm client finishes, or the operation becomes stale.',
			),
		],
		avoid: [
			isUninstall
				? 'Do not delete the release record: resources that are not yet deleted would be orphaned.'
				: 'Do not roll back while Helm may be running: both operations succeed and leave two deployed revisions.',
		],
	});
};

export const detectOperationInProgress: Detector = facts => {
	const last = getLastRevision(facts.history);
	if (last === null) {
		return [];
	}

	if (facts.lock?.verdict === 'held') {
		const signals = getLockActivity(facts);
		return buildInProgressFinding(facts, {
			revision: last,
			since: parseTimestamp(facts.lock.since),
			left:
				getSecondsUntilStale(
					facts.lock,
					{...facts, signals, policyTimeout: getLockPolicyTimeout(facts.policies, facts.history)},
					facts.history,
				) ?? 0,
			seen: signals.activity === null ? (signals.alive === null ? null : 'runs') : 'moves',
		});
	}

	const since = getLastModifiedTime(last.record.object);
	return last.status !== 'uninstalling' ||
		hasUninstallStopped(facts, since) ||
		exceedsStaleThreshold(since, facts) !== false
		? []
		: buildInProgressFinding(facts, {
				revision: last,
				since,
				left: Math.max(0, getStaleThresholdSeconds(facts.staleAfter) - (getAgeSeconds(since, facts.now) ?? 0)),
				seen: null,
			});
};

/** Reports the outcome of a Helm process that outlived the helm-triage that started it. */
export const detectUnattendedAction: Detector = facts => {
	const {localRun: ownRun} = facts;
	if (!ownRun.known || !ownRun.value?.outcome) {
		return [];
	}

	const {
		action,
		outcome: {result, message, logFile},
	} = ownRun.value;
	return reportState(facts, {
		rule: 'unattended-action',
		severity: result === 'succeeded' ? 'info' : 'warning',
		summary: `The last ${action} ${result === 'interrupted' ? 'reported no result' : result} after helm-triage had exited`,
		meaning: message,
		evidence: [
			createEvidence(describeUnfinishedHelmRun(ownRun.value), 'local journal'),
			logFile === null ? null : createEvidence(`Helm's output is in ${logFile}`, 'local journal'),
		],
		avoid: [`Do not repeat the ${action} before checking the release history.`],
	});
};
