/** Decides what the findings mean for a release and each of its workloads: failing, working or unknown. */
import {failing, findWorstVerdict, unknown, working, type Verdict} from '../health/verdict.ts';
import {getLastRevision} from '../release/history/revisions.ts';
import {capitalize, joinWithAnd} from '../shared/format.ts';
import {formatResource, toReference} from './causes/cause.ts';
import type {Cause} from './causes/types.ts';
import {doubtLabels, findDoubt} from './facts/doubts.ts';
import {findApplicationDoubt} from './facts/gitops.ts';
import {getWorkloads, isSameResource} from './facts/workloads.ts';
import type {Diagnosis} from './link/types.ts';
import {decideState} from './state.ts';
import type {Facts, Finding, Triage} from './types.ts';

export const listProblems = ({findings}: Pick<Triage, 'findings'>): readonly Finding[] =>
	findings.filter(({severity}) => severity !== 'info');

export const affectsUsers = ({impact}: Pick<Finding, 'impact'>): boolean =>
	impact.level === 'outage' || impact.level === 'degraded';

/** Whether the finding only says that Helm marked a revision as failed, which has since become fully ready. */
export const isOnlyFailedStatus = ({drift}: Pick<Facts, 'drift'>, {row, cause}: Finding): boolean =>
	(row === 'wait-timed-out' || row === 'failed-but-serving') &&
	cause === undefined &&
	drift.known &&
	drift.value.scores[0]?.whole === 'yes';

/** Unless they are critical, these affect a later Helm command, not what runs now or the latest deploy. */
const bookkeepingRuleIds: ReadonlySet<Finding['row']> = new Set([
	'ledger-mismatch',
	'corrupt-record',
	'wrong-rollback-target',
	'gitops-suspended',
]);

/** Whether users are affected, a workload fails, or the latest deploy has not taken effect. Drift is only a risk. */
function isFailure(facts: Pick<Facts, 'drift'>, finding: Finding): boolean {
	const {row, severity, impact, cause} = finding;
	if (severity !== 'warning') {
		// While Helm is running there is nothing to do but wait, even if its pods fail.
		return (
			severity === 'critical' ||
			(row === 'operation-in-progress' && cause !== undefined && impact.level !== 'info')
		);
	}

	// Pods that keep restarting fail even while they are ready. An operator's complaint about a ready resource may not.
	if (impact.level === 'risk') {
		return row === 'not-ready' && cause?.code !== 'resource-not-ready';
	}

	return (
		affectsUsers(finding) ||
		(!bookkeepingRuleIds.has(row) && !isOnlyFailedStatus(facts, finding) && impact.level === 'blocked')
	);
}

/** A suspended Flux release does not count, because `rollback --suspend` leaves it so on purpose. */
export const isFailingOrBlocked = (facts: Pick<Facts, 'drift'>, finding: Finding): boolean =>
	isFailure(facts, finding) || (finding.impact.level === 'blocked' && finding.row !== 'gitops-suspended');

/** Whether the revision fails, even if older pods still serve. Manual edits and dependencies do not count. */
export const findRevisionFailure = (triage: Pick<Triage, 'findings'>): Finding | undefined =>
	listProblems(triage).find(
		finding =>
			(affectsUsers(finding) || (finding.row === 'not-ready' && finding.cause !== undefined)) &&
			finding.row !== 'dependency-failed' &&
			// A CronJob's failed run may be that of an earlier revision.
			(finding.cause?.resource.kind !== 'CronJob' || (finding.changes ?? []).length > 0) &&
			finding.changes?.[0]?.revision !== null,
	);

/** Kubernetes' reason is the shortest label, but some reasons say nothing by themselves. */
const labelCause = ({reason, summary}: Pick<Cause, 'reason' | 'summary'>): string =>
	reason === null || ['Error', 'Failed', 'Unhealthy', 'ContainersNotReady'].includes(reason) ? summary : reason;

function judgeWorkloads(facts: Facts, failures: readonly Diagnosis[], all: readonly Diagnosis[]): Triage['workloads'] {
	const causes = failures
		.flatMap(({root, effects}) => [root, ...effects])
		.filter(({impact}) => impact.level !== 'info');
	return getWorkloads(facts)
		.filter(({isHook}) => !isHook)
		.map(workload => {
			const cause =
				causes.find(({resource}) => isSameResource(resource, workload)) ??
				causes.find(({explains}) => explains?.some(resource => isSameResource(resource, workload)));
			const doubt = findDoubt(facts, workload);
			// Errors that nothing shows to be harmful are no proof of health either.
			const logsErrors = all.some(
				({root}) => root.code === 'log-errors' && isSameResource(root.resource, workload),
			);
			const quiet = logsErrors ? unknown('errors in the log, with unknown effect') : working;
			const unconfirmed = doubt === null ? quiet : unknown(doubtLabels[doubt]);
			return cause === undefined
				? {...toReference(workload), ...unconfirmed, ...(doubt === 'young' && {isYoung: true})}
				: {...toReference(workload), ...failing(labelCause(cause))};
		});
}

type Observed = Pick<Triage, 'findings' | 'live' | 'hasUnreadWorkloads'>;

/** Looks for what keeps a release without failures from being called working, apart from its workloads. */
function judgeCoverage(facts: Facts, {findings, live, hasUnreadWorkloads}: Observed): Verdict {
	const status = getLastRevision(facts.history)?.status ?? 'not installed';
	if (status !== 'deployed' && !findings.some(finding => isOnlyFailedStatus(facts, finding))) {
		return unknown(status);
	}

	if (live === null) {
		return unknown('live resources not read');
	}

	if (live.unread > 0 || hasUnreadWorkloads) {
		return unknown('some resources, events or logs not read');
	}

	// The Service may belong to a component that was disabled on purpose, or may be the way into the application.
	const unserved = findings.find(
		({cause, impact}) => cause?.code === 'service-selects-no-pods' && impact.level === 'risk',
	);
	if (unserved !== undefined) {
		return unknown(`${formatResource(unserved.cause!.resource)} lost its pods`);
	}

	return live.ready < live.objects ? unknown(`${live.ready} of ${live.objects} resources ready`) : working;
}

const shortDoubtLabels = {
	'no-run': 'no completed run',
	'no-replicas': 'no replicas',
	unread: 'pods not read',
	unready: 'not ready yet',
	young: 'just started',
} as const satisfies Record<keyof typeof doubtLabels, string>;

/** Says in the width of a column why a release without failures is not known to work. */
function labelDoubt(facts: Facts, diagnoses: readonly Diagnosis[], {live, hasUnreadWorkloads}: Observed): string {
	const status = getLastRevision(facts.history)?.status ?? 'no usable record';
	if (status !== 'deployed') {
		return status;
	}

	const [doubt] = getWorkloads(facts).flatMap(item => (item.isHook ? [] : (findDoubt(facts, item) ?? [])));
	if (doubt !== undefined) {
		return shortDoubtLabels[doubt];
	}

	if (live === null || live.unread > 0 || hasUnreadWorkloads) {
		return 'not fully read';
	}

	return diagnoses.some(({root}) => root.code === 'log-errors') ? 'errors in log' : 'not ready yet';
}

const maxNamedWorkloads = 3;

/** `diagnoses` are in the order of the findings. */
export function judgeRelease(
	facts: Facts,
	diagnoses: readonly Diagnosis[],
	observed: Observed,
): Pick<Triage, 'state' | 'observed' | 'workloads' | 'unproven'> {
	const failures = observed.findings.filter(finding => isFailure(facts, finding));
	const workloads = judgeWorkloads(
		facts,
		diagnoses.filter((_, index) => failures.includes(observed.findings[index]!)),
		diagnoses,
	);
	const unproven = Map.groupBy(
		workloads.filter(({status}) => status === 'unknown'),
		({reason}) => reason,
	);
	const applicationDoubt = facts.release.standIn?.type === 'application' ? findApplicationDoubt(facts) : null;
	const verdict = findWorstVerdict([
		...failures.map(({cause, title}) => failing(cause ? labelCause(cause) : title.replace(/\.$/u, ''))),
		...workloads.map(item => ({...item, reason: item.reason && `${formatResource(item)}: ${item.reason}`})),
		judgeCoverage(facts, observed),
		applicationDoubt === null ? working : unknown(applicationDoubt),
	]);
	const isDeployed = getLastRevision(facts.history)?.status === 'deployed';
	const doubt = verdict.status === 'working' ? null : (applicationDoubt ?? labelDoubt(facts, diagnoses, observed));
	return {
		state: decideState(observed.findings, isDeployed, doubt),
		observed: verdict,
		workloads,
		unproven: Array.from(
			unproven,
			([reason, items]) =>
				`${capitalize(reason)}: ${joinWithAnd(
					items.map(item => formatResource(item)),
					maxNamedWorkloads,
				)}.`,
		),
	};
}
