import type {Confidence} from '../../../explain/types.ts';
import {emptyLockSignals, type EvaluatedLock, type LockSignals} from '../../../release/history/lock.ts';
import {
	findRevisionSupersededByPending,
	getDeployedRevision,
	getLastRevision,
} from '../../../release/history/revisions.ts';
import {isPending} from '../../../release/history/status.ts';
import type {Lock, Revision} from '../../../release/history/types.ts';
import {toKnown, type MaybeKnown} from '../../../shared/result.ts';
import {formatAge, formatShortDuration, parseTimestamp} from '../../../shared/time.ts';
import {
	buildLockSignals,
	describeInactivity,
	describeObservedChange,
	describeRunnerPod,
	findLatestHelmWrite,
	listResourceManagers,
	type HelmWriteSummary,
} from '../../facts/locks/activity.ts';
import {describeRunningHelm, describeUnfinishedHelmRun, wasAbandonedByLocalHelm} from '../../facts/locks/local-helm.ts';
import {startedAfterRecord} from '../../facts/locks/runner-pods.ts';
import type {Evidence, Facts} from '../../types.ts';
import {
	buildDeployedEvidence,
	buildStatusAgeEvidence,
	buildWriterEvidence,
	createEvidence,
	createRecordEvidence,
	createUncheckedEvidence,
	limitEvidence,
} from '../../causes/evidence.ts';
import {findStartedHooks, formatHookNames} from '../../facts/hook-runs.ts';
import {buildHookEvidence, buildLiveEvidence} from '../live-state.ts';

type LockActivityFacts = Pick<Facts, 'history' | 'now' | 'drift' | 'health' | 'samples' | 'runners' | 'localRun'>;

/** Finds Helm's latest write to the live resources of the latest revision. */
const getLastHelmWrite = ({drift}: Pick<Facts, 'drift'>): MaybeKnown<HelmWriteSummary> =>
	drift.known ? toKnown(findLatestHelmWrite(listResourceManagers(drift.value.report.objects))) : drift;

/**
 * Collects signs that the client holding the lock is still active. Without a pending record, only a local Helm process
 * counts.
 */
export const getLockActivity = ({
	history,
	now,
	drift,
	health,
	samples,
	runners,
	localRun: ownRun,
}: LockActivityFacts): LockSignals => {
	const last = getLastRevision(history);
	const hooks = health.known ? health.value.hooks : [];
	return last === null || !isPending(last.status)
		? {...emptyLockSignals, alive: describeRunningHelm(ownRun)}
		: buildLockSignals(
				last,
				{
					samples,
					runners,
					localRun: ownRun,
					work: getLastHelmWrite({drift}),
					hookCreations: hooks.flatMap(({kind, name, created}) =>
						created === null ? [] : [{what: `hook ${kind}/${name}`, at: created}],
					),
				},
				now,
			);
};

/** Limits both the observed changes and the client pods that are listed. */
const maxListedClientEvidence = 3;

const buildLockWatchEvidence = ({samples, now}: Facts): readonly Evidence[] => {
	if (!samples.known) {
		return [];
	}

	const changes = samples.value.changes.map(change => describeObservedChange(change, now));
	const items = (changes.length === 0 ? [describeInactivity(samples.value)] : changes).map(what =>
		createEvidence(what, 'lock watch'),
	);
	return limitEvidence(items, maxListedClientEvidence, 'changed', 'lock watch').map(item => ({
		...item,
		kind: 'activity',
	}));
};

const buildClientPodEvidence = ({runners, now}: Facts, createdAtMs: number | null): readonly Evidence[] => {
	if (!runners.known) {
		return [];
	}

	const {found, searched} = runners.value;
	if (found.length === 0 && searched.length > 0) {
		const scope = `namespace ${searched[0]!}${searched.length === 1 ? '' : ' or the CI namespaces tried'}`;
		return [createEvidence(`no Helm client pod found in ${scope}; the client may be running elsewhere`, 'pods')];
	}

	const items = found.map(runner => {
		const isLate = runner.tie === 'writer' && createdAtMs !== null && startedAfterRecord(runner, createdAtMs);
		return createEvidence(
			describeRunnerPod(runner, now) + (isLate ? ', after the record was created' : ''),
			'pods',
		);
	});
	return limitEvidence(items, maxListedClientEvidence, 'pods were running when the record was created', 'pods');
};

const buildLocalRunEvidence = ({localRun: ownRun, history}: Facts): readonly Evidence[] =>
	ownRun.known &&
	ownRun.value !== null &&
	(ownRun.value.exit === undefined || wasAbandonedByLocalHelm(ownRun, getLastRevision(history)!))
		? [createEvidence(describeUnfinishedHelmRun(ownRun.value), 'local journal')]
		: [];

/** Helm's latest write to a live resource shows how far the operation got. */
const buildLastWriteEvidence = (facts: Facts, createdAtMs: number | null): readonly Evidence[] => {
	const lastWrite = getLastHelmWrite(facts);
	if (!lastWrite.known || createdAtMs === null || lastWrite.value.objects === 0) {
		return [];
	}

	const {newest} = lastWrite.value;
	if (newest === null || newest.at < createdAtMs) {
		return [createEvidence('Helm has not changed any resources since the record was created')];
	}

	const elapsedSeconds = Math.floor((newest.at - createdAtMs) / 1000);
	return [
		createEvidence(
			`${newest.manager} last updated a resource ` +
				(elapsedSeconds === 0
					? 'right after the record was created'
					: `${formatShortDuration(elapsedSeconds, 'sentence')} after the record was created`) +
				(facts.now === null ? '' : `, ${formatAge(newest.at, facts.now, 'sentence')}`),
			newest.what,
		),
	];
};

/**
 * Collects evidence of whether a pending revision's Helm client is still running: observed changes, its latest write,
 * and candidate pods. Unreadable pods are reported separately as not checked.
 */
export const buildClientEvidence = (facts: Facts, pending: Revision): readonly Evidence[] => {
	const createdAtMs = parseTimestamp(pending.record.object.createdAt);
	return [
		...buildLockWatchEvidence(facts),
		...buildLastWriteEvidence(facts, createdAtMs),
		...buildLocalRunEvidence(facts),
		...buildClientPodEvidence(facts, createdAtMs),
		...(facts.drift.known ? [] : [createUncheckedEvidence('live resources and hook Jobs')]),
	];
};

/**
 * A stale lock is `certain` if the user passed `--client-dead` or the client's pod has terminated. Age and inactivity
 * only make it `likely`.
 */
export const getLockConfidence = (lock: Lock, facts: Facts): Confidence =>
	lock.verdict === 'cannot-tell'
		? 'cannot-tell'
		: facts.clientDead === null && getLockActivity(facts).ended === null
			? 'likely'
			: 'certain';

/** Builds the evidence shared by all lock findings: age, deployed revision, hooks, live state and client activity. */
export const buildLockEvidence = (facts: Facts, lock: EvaluatedLock, pending: Revision): readonly Evidence[] => {
	const hooks = findStartedHooks(facts.history, pending, [
		'pre-install',
		'post-install',
		'pre-upgrade',
		'post-upgrade',
		'pre-rollback',
		'post-rollback',
	]);
	const superseded = findRevisionSupersededByPending(facts.history, pending);
	return [
		buildStatusAgeEvidence(pending, facts),
		...(facts.clientDead === null
			? []
			: [
					{
						...createEvidence(`the Helm client is no longer running: ${facts.clientDead}`, 'stated by you'),
						kind: 'statement' as const,
					},
				]),
		...lock.caveats.map(what => createRecordEvidence(null, what)),
		buildDeployedEvidence(getDeployedRevision(facts.history)),
		...(superseded === null
			? []
			: [
					createRecordEvidence(
						superseded,
						`superseded after revision ${pending.revision} was created, which Helm does only once ` +
							'everything is applied and ready',
					),
				]),
		...(hooks.length === 0
			? []
			: [createRecordEvidence(pending, `hooks started with no recorded completion: ${formatHookNames(hooks)}`)]),
		...buildWriterEvidence(pending),
		...buildLiveEvidence(facts),
		...buildHookEvidence(facts, pending),
		...buildClientEvidence(facts, pending),
	];
};
