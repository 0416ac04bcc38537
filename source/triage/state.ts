/** Decides the state of a release: from its findings, or before triage from its row in the release list. */
import {getRule} from '../explain/catalog/runbook.ts';
import {findCauseLabel} from '../explain/causes.ts';
import type {RuleId} from '../explain/types.ts';
import {compareStates, type ReleaseState, type StateName} from '../health/release-state.ts';
import {isUnhealthy, type ReleaseHealth} from '../health/releases/evaluate.ts';
import type {RowWithHealth} from '../health/releases/rows.ts';
import {isPending} from '../release/history/status.ts';
import {exceedsStaleThreshold, type LockClock} from '../release/history/timeout.ts';
import {parseTimestamp} from '../shared/time.ts';
import {lockRuleIds} from './link/rank.ts';
import type {Finding} from './types.ts';

/** The impact `blocked` also covers changes without effect and failed Jobs. These stop no deploy. */
const statesOfUnblockedRules: Readonly<Partial<Record<RuleId, StateName>>> = {
	'stale-config': 'at-risk',
	'values-ineffective': 'at-risk',
	'crd-outdated': 'at-risk',
	'rollout-stalled': 'at-risk',
	'resource-misconfigured': 'at-risk',
	'gitops-suspended': 'at-risk',
	'ledger-mismatch': 'at-risk',
	'corrupt-record': 'at-risk',
	'wrong-rollback-target': 'at-risk',
	'traffic-blocked': 'degraded',
};

/** A rollout that cannot finish is a failed deploy, unlike one that was paused or partitioned. */
const stuckRolloutCodes: ReadonlySet<string> = new Set(['rollout-deadlock', 'pod-stuck-on-old-revision']);

function classifyBlockedImpact({row, severity, cause}: Finding, isDeployed: boolean): StateName {
	if (!isDeployed || severity === 'critical' || stuckRolloutCodes.has(cause?.code ?? '')) {
		return 'blocked';
	}

	const isBatch = cause?.resource.kind === 'CronJob' || cause?.resource.kind === 'Job';
	if (row === 'not-ready' && (isBatch || cause?.code === 'resource-not-ready')) {
		return 'degraded';
	}

	return statesOfUnblockedRules[row] ?? 'blocked';
}

function classifyFinding(finding: Finding, isDeployed: boolean): StateName | null {
	const {row, severity, impact, cause} = finding;
	const isLock = row === 'operation-in-progress';
	if (severity === 'info' && !isLock) {
		return null;
	}

	if (impact.level === 'outage') {
		return 'down';
	}

	// Pods that keep restarting fail even while they are ready.
	const isRestarting = impact.level === 'risk' && row === 'not-ready' && cause?.code !== 'resource-not-ready';
	if (impact.level === 'degraded' || isRestarting) {
		return 'degraded';
	}

	if (isLock || finding.failsNextDeploy) {
		return 'blocked';
	}

	return impact.level === 'blocked' ? classifyBlockedImpact(finding, isDeployed) : 'at-risk';
}

/** Null for a remark. `isDeployed` says whether Helm marked the latest revision as deployed. */
function getFindingState(finding: Finding, isDeployed: boolean): ReleaseState | null {
	const name = classifyFinding(finding, isDeployed);
	if (name === null) {
		return null;
	}

	// While older pods serve, a lock or a hook matters more than why a new pod fails.
	const isOperation = lockRuleIds.includes(finding.row) || finding.row === 'hook-failed';
	const cause = name === 'blocked' && isOperation ? undefined : finding.cause;
	return {name, problem: (cause && findCauseLabel(cause.code)) ?? getRule(finding.row).label};
}

/** The worst finding decides. Without one, a release works only if `doubt`, which labels missing evidence, is null. */
export function decideState(findings: readonly Finding[], isDeployed: boolean, doubt: string | null): ReleaseState {
	const [worst] = findings
		.flatMap(finding => getFindingState(finding, isDeployed) ?? [])
		.toSorted((a, b) => compareStates(a.name, b.name));
	return worst ?? {name: doubt === null ? 'working' : 'unknown', problem: doubt ?? ''};
}

const fromRule = (name: StateName, rule: RuleId): ReleaseState => ({name, problem: getRule(rule).label});

const staleLockRules: Readonly<Record<string, RuleId>> = {
	'pending-install': 'first-install-stuck',
	'pending-rollback': 'pending-rollback',
	uninstalling: 'uninstall-stuck',
};

function decideRecordState(row: RowWithHealth, clock: LockClock): ReleaseState | null {
	const {status, errors, newest, gitOpsProblem} = row;
	if (errors.some(({code}) => code === 'helm2')) {
		return {name: 'unknown', problem: 'Helm 2 record'};
	}

	if (newest?.decoded?.ok === false) {
		return fromRule('blocked', 'corrupt-record');
	}

	if (isPending(status) || status === 'uninstalling') {
		const since = parseTimestamp(status === 'uninstalling' ? row.updated : row.created);
		const isStale = exceedsStaleThreshold(since, clock) === true;
		return fromRule(
			'blocked',
			isStale ? (staleLockRules[status ?? ''] ?? 'stale-upgrade-lock') : 'operation-in-progress',
		);
	}

	if (gitOpsProblem !== undefined) {
		return fromRule('blocked', 'gitops-failed');
	}

	if (status === 'failed') {
		return fromRule('blocked', 'failed-but-serving');
	}

	if (status === 'uninstalled') {
		return fromRule('unknown', 'uninstalled-kept');
	}

	return errors.length > 0 || (newest !== null && status !== 'deployed')
		? fromRule('at-risk', 'ledger-mismatch')
		: null;
}

export function decidePodState({status, code, ready, desired, isSurge}: ReleaseHealth): ReleaseState {
	const problem = findCauseLabel(code ?? '') ?? getRule('not-ready').label;
	if (status === 'down') {
		return {name: 'down', problem};
	}

	// Only the new pods of a rollout fail, and the old ones still serve.
	return {name: isSurge === true && (ready ?? 0) >= (desired ?? 0) ? 'blocked' : 'degraded', problem};
}

/** What the records and pods show by themselves. Ready pods are no proof, so this never says `working`. */
export function decideRowState(row: RowWithHealth, clock: LockClock): ReleaseState {
	const {health} = row;
	const records = decideRecordState(row, clock);
	if (!isUnhealthy(health)) {
		return records ?? {name: 'unknown', problem: health.status === 'progressing' ? 'rolling out' : ''};
	}

	const pods = decidePodState(health);
	return pods.name === 'blocked' && records?.name === 'blocked' && isPending(row.status) ? records : pods;
}
