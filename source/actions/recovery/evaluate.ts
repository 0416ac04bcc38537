/** Decides from one diagnosis whether a release has recovered. */
import {findDecisiveJob, findLatestJob, usesCurrentTemplate} from '../../health/jobs.ts';
import {isBatchKind, mayHavePods} from '../../health/owned-pods.ts';
import type {Hook} from '../../helm/types.ts';
import {isPodReady} from '../../kubernetes/fields.ts';
import {getLastRevision, getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import {isPending} from '../../release/history/status.ts';
import type {Revision} from '../../release/history/types.ts';
import {formatCount} from '../../shared/format.ts';
import {findMaxOrNull, formatDuration} from '../../shared/time.ts';
import {
	doubtLabels,
	findDoubt,
	formatResource,
	getWorkloadReadErrors,
	getWorkloads,
	isSameResource,
	listLiveResources,
	listLogTrends,
} from '../../triage/queries.ts';
import type {Finding, ResourceReference} from '../../triage/types.ts';
import {affectsUsers, isFailingOrBlocked, isOnlyFailedStatus, listProblems} from '../../triage/verdict.ts';
import {findOutstandingRestart, findUnfinishedUninstall} from './outstanding.ts';
import type {Assessment, Expectation, Sample, Symptoms} from './types.ts';
import {
	countRestarts,
	getPodUid,
	listActivePods,
	listLongRunning,
	measureSurvival,
	measureWorkloads,
} from './uptime.ts';

const fadedErrorMs = 12_000;

/** A single restart of a healthy pod, as after a node reboot, is not a symptom. */
export function captureSymptoms({facts, triage}: Omit<Sample, 'pods'>): Symptoms {
	const findings = listProblems(triage);
	const workloads = listLongRunning(facts);
	const survived = workloads.flatMap(workload => {
		const name = formatResource(workload);
		const isDiagnosed = findings.some(({cause}) => cause !== undefined && formatResource(cause.resource) === name);
		const pods = isDiagnosed
			? (workload.pods ?? [])
			: listActivePods(workload).filter(pod => !isPodReady(pod) || countRestarts([pod]) > 1);
		const seconds = measureSurvival(pods, facts.now);
		return seconds === null ? [] : [[name, seconds] as const];
	});
	return {
		findings,
		running: workloads.filter(workload => listActivePods(workload).length > 0).map(item => formatResource(item)),
		workloadsWithUnreadablePods: workloads.filter(({pods}) => pods === null).map(item => formatResource(item)),
		survivedSeconds: Object.fromEntries(survived),
		podUids: workloads.flatMap(({pods}) => (pods ?? []).map(pod => getPodUid(pod))),
	};
}

export const describeWorkloads = (sample: Sample, expectation: Expectation): readonly string[] =>
	measureWorkloads(sample, expectation).map(({name, pods, restarts, uptime}) => {
		const running = uptime === null || uptime.passed === 0 ? '' : `, running for ${formatDuration(uptime.passed)}`;
		return `${name}: ${pods.ready}/${pods.total} pods ready${running}${restarts === 0 ? '' : `, ${formatCount(restarts, 'restart')}`}.`;
	});

/**
 * Finds a hook that an unfinished operation left undone and that the action did not run either. Only an install runs
 * install hooks. A rollback does not need the hooks of the upgrade that it reverts.
 */
function findSkippedHook({history, health}: Sample['facts'], {action, from}: Expectation): Hook | undefined {
	const getHooks = ({record}: Revision): readonly Hook[] => record.decoded?.release?.hooks ?? [];
	const [latest, ...older] = getRevisionsVisibleToHelm(history);
	if (latest === undefined || (action !== 'unlock' && (latest.status !== 'deployed' || latest.revision === from))) {
		return undefined;
	}

	const wasNeverInstalled =
		(older.at(-1) ?? latest).revision === 1 && older.every(({completed}) => completed !== true);
	const attempts = [latest, ...(wasNeverInstalled ? older : older.slice(0, 1))].flatMap(revision =>
		getHooks(revision),
	);
	return getHooks(latest).find(hook => {
		const isSame = ({kind, name}: Pick<Hook, 'kind' | 'name'>): boolean => kind === hook.kind && name === hook.name;
		const phases = new Set(attempts.filter(other => isSame(other)).map(({lastRun}) => lastRun.phase));
		const isOwed =
			(wasNeverInstalled && hook.events.includes('post-install')) ||
			(phases.has('Failed') && !hook.events.includes('test') && (wasNeverInstalled || action !== 'rollback'));
		const live = health.known ? health.value.hooks.find(other => isSame(other)) : undefined;
		return isOwed && !phases.has('Succeeded') && live?.outcome !== 'succeeded';
	});
}

const notConfirmed = (status: 'pending' | 'unknown', outlook: Assessment['outlook'], reason: string): Assessment => ({
	verdict: 'not-confirmed',
	status,
	outlook,
	reason,
});

const notRecovered = (status: 'remains' | 'changed', outlook: Assessment['outlook'], reason: string): Assessment => ({
	verdict: 'not-recovered',
	status,
	outlook,
	reason,
});

function describeUnfinishedRollout({facts, pods}: Sample): string | null {
	if (pods !== null && pods.ready < pods.total) {
		return `the rollout has not finished (${pods.ready} of ${formatCount(pods.total, 'pod')} updated and ready).`;
	}

	const latest = getLastRevision(facts.history);
	if (latest !== null && isPending(latest.status)) {
		return `revision ${latest.revision} is still ${latest.status}.`;
	}

	// An operator's pods may not be visible, so its resource's status counts too.
	const unready = [
		...listLongRunning(facts),
		...listLiveResources(facts).filter(resource => mayHavePods(resource) && !isBatchKind(resource.kind)),
	].find(({health}) => health?.status === 'progressing' || health?.status === 'failed');
	return unready === undefined
		? null
		: `${formatResource(unready)} is not ready (${unready.health?.reason ?? 'no reason reported'}).`;
}

/** The failed status is then the purpose of the action, not a new problem. */
const wasMarkedFailed = ({history}: Sample['facts'], {action}: Expectation): boolean =>
	action === 'unlock' && getLastRevision(history)?.status === 'failed';

/** Whether the finding rests on the log of ready pods, which have logged no error for a while. */
function hasFaded({facts}: Sample, {cause, evidence, survivedMs = null}: Finding): boolean {
	const workload = getWorkloads(facts).find(
		candidate => cause !== undefined && isSameResource(candidate, cause.resource),
	);
	if (workload?.health.status !== 'ready' || survivedMs !== null || evidence.every(({kind}) => kind !== 'log')) {
		return false;
	}

	const errors = listLogTrends(facts, workload).flatMap(trend => trend.errors);
	const latest = findMaxOrNull(errors.map(({time}) => time));
	return latest !== null && (facts.now ?? latest) - latest > fadedErrorMs;
}

/** Whether a CronJob's failure is that of an earlier template, or a run that may end it is under way. */
function awaitsNextRun({facts}: Sample, resource: ResourceReference): boolean {
	const {live = {}, podOwners = []} = getWorkloads(facts).find(item => isSameResource(item, resource)) ?? {};
	const [latest, decisive] = [findLatestJob(podOwners), findDecisiveJob(live, podOwners)];
	return latest !== null && (latest !== decisive || !usesCurrentTemplate(latest, live));
}

const describeMissingRun = (resource: ResourceReference): Assessment =>
	notConfirmed('pending', 'unsettled', `${formatResource(resource)} has ${doubtLabels['no-run']}.`);

/** A problem also disappears if its workload no longer runs. */
function findIdleWorkload({facts}: Sample, {symptoms, action}: Expectation): Assessment | null {
	const wasFailing = (resource: ResourceReference): boolean =>
		symptoms.findings.some(({cause}) => cause !== undefined && isSameResource(cause.resource, resource));
	const hadPods = (resource: ResourceReference): boolean =>
		symptoms.running?.includes(formatResource(resource)) ?? false;
	const workloads = getWorkloads(facts).filter(({isHook}) => !isHook);
	const stopped = workloads.find(
		workload => (wasFailing(workload) || hadPods(workload)) && findDoubt(facts, workload) === 'no-replicas',
	);
	if (stopped !== undefined) {
		const reason = `${formatResource(stopped)} has no pods after the ${action}.`;
		return symptoms.findings.length > 0
			? notRecovered('changed', 'final', reason)
			: notConfirmed('unknown', 'final', reason);
	}

	// A custom resource counts as a workload only while it has pods.
	const emptied = listLiveResources(facts).find(
		resource => hadPods(resource) && !workloads.some(workload => isSameResource(workload, resource)),
	);
	if (emptied !== undefined) {
		return notConfirmed('pending', 'unsettled', `${formatResource(emptied)} has no pods after the ${action}.`);
	}

	const job = workloads.find(workload => wasFailing(workload) && findDoubt(facts, workload) === 'no-run');
	return job === undefined ? null : describeMissingRun(job);
}

function findRemainingProblem(sample: Sample, expectation: Expectation): Assessment | null {
	const [original] = expectation.symptoms.findings;
	const problems = listProblems(sample.triage).filter(finding => !isOnlyFailedStatus(sample.facts, finding));
	const same = problems.find(
		({row, cause}) => row === original?.row || (cause !== undefined && cause.code === original?.cause?.code),
	);
	const isIntended = (finding: Finding): boolean =>
		wasMarkedFailed(sample.facts, expectation) && finding.cause === undefined && !affectsUsers(finding);
	// Errors that were already logged before the latest revision are only a note in triage.
	const sameErrors = sample.triage.findings.find(
		({cause}) => original?.row === 'log-errors' && cause?.code === 'log-errors',
	);
	const problem =
		same ??
		sameErrors ??
		problems.find(finding => isFailingOrBlocked(sample.facts, finding) && !isIntended(finding));
	if (problem?.cause?.code === 'dependency-restarted') {
		return notConfirmed('pending', 'unsettled', problem.title);
	}

	if (problem !== undefined && hasFaded(sample, problem)) {
		return notConfirmed(
			'pending',
			'unsettled',
			`${formatResource(problem.cause!.resource)} has stopped logging errors, but too recently to be sure.`,
		);
	}

	if (problem?.cause?.resource.kind === 'CronJob' && awaitsNextRun(sample, problem.cause.resource)) {
		return describeMissingRun(problem.cause.resource);
	}

	if (problem !== undefined) {
		// Old pods keep failing until the rollout replaces them.
		const isReplacing =
			describeUnfinishedRollout(sample) !== null &&
			!measureWorkloads(sample, expectation).some(({isFailing}) => isFailing);
		const outlook = isReplacing ? 'unsettled' : problem.cause === undefined ? 'final' : 'failing';
		return notRecovered((same ?? sameErrors) === undefined ? 'changed' : 'remains', outlook, problem.title);
	}

	const hook = findSkippedHook(sample.facts, expectation);
	return hook === undefined
		? null
		: notRecovered(
				'remains',
				'final',
				`the ${hook.events[0]} hook ${hook.kind}/${hook.name} has not succeeded, and the ${expectation.action} did not run it.`,
			);
}

function findMissingEvidence(sample: Sample, expectation: Expectation): Assessment | null {
	const {health} = sample.facts;
	if (!health.known || listLongRunning(sample.facts).some(({pods}) => pods === null)) {
		return notConfirmed('unknown', 'failing', `${health.known ? 'pods' : 'live resources'} could not be read.`);
	}

	// Triage finds no problem in a resource that it could not read.
	const unseen = listLiveResources(sample.facts).find(
		resource =>
			resource.state === 'unknown' &&
			(mayHavePods(resource) ||
				expectation.symptoms.findings.some(({cause}) => cause && isSameResource(cause.resource, resource))),
	);
	if (unseen !== undefined) {
		return notConfirmed('unknown', 'failing', `${formatResource(unseen)} could not be read.`);
	}

	const idle = findIdleWorkload(sample, expectation);
	if (idle !== null) {
		return idle;
	}

	const unread = listLongRunning(sample.facts).find(({logs = []}) => logs.length === 0);
	if (
		unread !== undefined &&
		getWorkloadReadErrors(sample.facts).length > 0 &&
		expectation.symptoms.findings.some(({row}) => row === 'log-errors' || row === 'dependency-failed')
	) {
		return notConfirmed('unknown', 'failing', `the logs of ${formatResource(unread)} could not be read.`);
	}

	const young = measureWorkloads(sample, expectation).filter(
		({uptime}) => uptime !== null && uptime.passed < uptime.total,
	);
	const looping = young.find(({restarts}) => restarts > 1);
	if (looping !== undefined) {
		return notRecovered(
			'remains',
			'unsettled',
			`${looping.name} restarted ${formatCount(looping.restarts, 'time')} after the ${expectation.action}.`,
		);
	}

	const rollout = describeUnfinishedRollout(sample);
	if (rollout !== null) {
		return notConfirmed('pending', 'unsettled', rollout);
	}

	const uptime = young[0]?.uptime ?? null;
	return (
		uptime && {
			...notConfirmed(
				'pending',
				'unsettled',
				`${uptime.workload} has run for ${formatDuration(uptime.passed)} of the ${formatDuration(uptime.total)} needed to confirm it.`,
			),
			uptime,
		}
	);
}

/** New pods must outlast the crashes of the earlier ones. If those could not be read, no uptime is known to suffice. */
function findMissingBaseline({symptoms, action}: Expectation): Assessment | null {
	const [name] = symptoms.workloadsWithUnreadablePods ?? [];
	return name === undefined
		? null
		: notConfirmed('unknown', 'final', `the pods of ${name} could not be read before the ${action}.`);
}

function assessSymptoms(sample: Sample, expectation: Expectation): Assessment {
	const {last} = sample.facts.history.helmView;
	if (expectation.revision !== null && last !== expectation.revision) {
		return notConfirmed('unknown', 'final', `another client has since deployed revision ${last}.`);
	}

	const [other] = listProblems(sample.triage);
	const note = other ?? sample.triage.findings.find(({row}) => row === 'gitops-suspended');
	const gone =
		expectation.symptoms.findings.length === 0
			? ''
			: `The ${expectation.action === 'unlock' ? 'lock' : 'problem'} is gone. `;
	return (
		findUnfinishedUninstall(sample) ??
		findRemainingProblem(sample, expectation) ??
		findMissingEvidence(sample, expectation) ??
		findOutstandingRestart(sample, expectation) ??
		findMissingBaseline(expectation) ?? {
			verdict: 'recovered',
			status: other === undefined ? 'resolved' : 'changed',
			outlook: 'final',
			reason: `${gone}${note === undefined ? 'Nothing needs attention.' : `Triage also reports: ${note.title}`}`,
		}
	);
}

/** An undo returns to an earlier state, including its findings. Only a new failure of a workload counts against it. */
function assessUndo(sample: Sample, {symptoms}: Expectation, assessment: Assessment): Assessment {
	const problems = listProblems(sample.triage);
	const isKnown = ({cause}: Finding): boolean =>
		cause === undefined ||
		symptoms.findings.some(
			known => known.cause !== undefined && isSameResource(known.cause.resource, cause.resource),
		);
	const latest = getLastRevision(sample.facts.history);
	const isLocked = assessment.status === 'pending' && latest !== null && isPending(latest.status);
	if (
		(assessment.verdict !== 'not-recovered' && !isLocked) ||
		problems.some(finding => affectsUsers(finding) && !isKnown(finding))
	) {
		return assessment;
	}

	return {
		...assessment,
		verdict: 'as-planned',
		status: assessment.status === 'remains' ? 'remains' : 'changed',
		outlook: 'final',
		reason: isLocked ? `revision ${latest.revision} is ${latest.status} again.` : assessment.reason,
	};
}

/** Judges a revert without the edits of the resources that the user left out. */
function assessRevert(sample: Sample, expectation: Expectation, assessment: Assessment): Assessment {
	const resources = listLiveResources(sample.facts).filter(({address}) => expectation.reverted?.includes(address));
	const isReverted = (resource: ResourceReference): boolean => resources.some(item => isSameResource(item, resource));
	const isOtherEdit = ({row, cause, changes = []}: Finding): boolean =>
		row === 'drift' &&
		(cause === undefined || !isReverted(cause.resource)) &&
		!changes.some(({resource}) => isReverted(resource));
	const left = listProblems(sample.triage).find(finding => isOtherEdit(finding));
	if (left === undefined || resources.length === 0 || resources.some(({state}) => state !== 'equal')) {
		return assessment;
	}

	const findings = sample.triage.findings.filter(finding => !isOtherEdit(finding));
	const rest = assessSymptoms({...sample, triage: {findings}}, expectation);
	return rest.verdict === 'recovered'
		? {...rest, verdict: 'as-planned', status: 'remains', reason: left.title}
		: rest;
}

export function assessRecovery(sample: Sample, expectation: Expectation): Assessment {
	const assessment = assessSymptoms(sample, expectation);
	if (assessment.verdict === 'recovered') {
		return assessment;
	}

	return expectation.action === 'undo'
		? assessUndo(sample, expectation, assessment)
		: assessRevert(sample, expectation, assessment);
}

/** Whether every workload is ready and has not crashed recently. One good sample between crashes is not enough. */
export const isRunningSteadily = ({facts, triage}: Omit<Sample, 'pods'>): boolean =>
	facts.health.known &&
	!listProblems(triage).some(finding => affectsUsers(finding)) &&
	listLongRunning(facts).every(
		({health, pods}) => health.status === 'ready' && pods !== null && measureSurvival(pods, facts.now) === null,
	);
