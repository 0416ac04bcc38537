/** Selects what to report from each diagnosis of a running deploy, and what to keep for after a rollback. */
import {isBatchKind} from '../health/owned-pods.ts';
import {getRollbackTarget, isRollbackTo} from '../release/history/revisions.ts';
import {isPending} from '../release/history/status.ts';
import type {Revision} from '../release/history/types.ts';
import {getWorkloads, isSameResource} from '../triage/facts/workloads.ts';
import {triage} from '../triage/evaluate.ts';
import {listEvidenceSections} from '../triage/render/sections.ts';
import type {Facts, Finding, Triage} from '../triage/types.ts';

/** Why a revision failed, as it was diagnosed while its pods existed. */
export type CapturedFailure = {
	readonly revision: number | null;
	readonly finding: Finding & Required<Pick<Finding, 'cause'>>;
	/** The diagnosis that the finding belongs to. */
	readonly diagnosis: Triage;
};

export const isRunning = ({status}: Pick<Revision, 'status'>): boolean =>
	isPending(status) || status === 'uninstalling';

/** Whether Helm is undoing a failed revision, or has done so. `added` are the new revisions, newest first. */
export const isUndone = ([latest, previous]: readonly Revision[]): boolean =>
	latest === undefined ||
	latest.status === 'uninstalling' ||
	latest.status === 'uninstalled' ||
	(previous !== undefined && isRollbackTo(getRollbackTarget(latest) ?? 0, latest));

export function findFailure(facts: Facts, diagnosis: Triage): CapturedFailure | null {
	const found = diagnosis.findings.find(
		({cause, impact}) => cause !== undefined && impact?.level !== 'info' && impact?.level !== 'risk',
	);
	// Under a lock, triage adds evidence about the lock, and omits a first crash after which the container is up again.
	const code = found?.cause?.code ?? 'recent-restart';
	const unlocked = triage({...facts, lock: null});
	const match = unlocked.findings.find(({cause}) => cause?.code === code);
	const finding = match ?? found;
	if (finding?.cause === undefined) {
		return null;
	}

	return {
		revision: facts.history.helmView.last,
		finding: {...finding, cause: finding.cause},
		diagnosis: match === undefined ? diagnosis : unlocked,
	};
}

/** A diagnosis loses its log when the pod is deleted. */
export const rateEvidence = (failure: CapturedFailure | null): number =>
	failure === null ? 0 : failure.finding.evidence.some(({kind}) => kind === 'log') ? 2 : 1;

export const identifyFailure = (failure: CapturedFailure): string =>
	[failure.revision, failure.finding.cause.code, failure.finding.cause.resource.name, rateEvidence(failure)].join(
		' ',
	);

/** Keeps the earlier failure if the new diagnosis knows less, unless its workload has become ready. */
export function selectFailure(
	kept: CapturedFailure | null,
	found: CapturedFailure | null,
	facts: Facts,
): CapturedFailure | null {
	if (kept?.revision !== facts.history.helmView.last || rateEvidence(found) >= rateEvidence(kept)) {
		return found;
	}

	const workload = getWorkloads(facts).find(candidate => isSameResource(candidate, kept.finding.cause.resource));
	return workload?.health.status === 'ready' ? found : kept;
}

export const evidenceLabels = ['Evidence', 'Failing', 'Log', 'Timeline', 'Settings', 'Beside'] as const;

export function describeFailure({finding, diagnosis}: CapturedFailure): readonly string[] {
	// Evidence about a record only says that Helm is running.
	const evidence = finding.evidence.filter(({revision}) => revision === null);
	const sections = listEvidenceSections(diagnosis, {...finding, evidence}, evidenceLabels);
	return [
		`${finding.cause.summary}.`,
		...sections.flatMap(({label, lines}) => lines.map(line => `${label}: ${line}`)),
	];
}

export const formatRevisionState = ({revision, status, description}: Revision): string =>
	`revision ${revision}: ${status}${description === null ? '' : ` (${description.split('\n', 1)[0]!})`}`;

/** The state of each workload and hook, by its name. */
export const listProgress = (facts: Facts): ReadonlyArray<readonly [string, string]> =>
	getWorkloads(facts).map(({kind, name, isHook, health, pods}) => [
		`${isHook ? 'Hook ' : ''}${kind}/${name}`,
		`${health.reason ?? health.status}${pods === null ? ' (pods could not be read)' : ''}`,
	]);

export const isRollingOut = (facts: Facts): boolean =>
	getWorkloads(facts).some(
		workload => !workload.isHook && !isBatchKind(workload.kind) && workload.health.status === 'progressing',
	);
