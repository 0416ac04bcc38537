import {getLastRevision} from '../../release/history/revisions.ts';
import {formatCount} from '../../shared/format.ts';
import {blameChanges} from '../blame/blame.ts';
import {getTerminatingNamespace} from '../detect/cluster/conditions.ts';
import {createEvidence} from '../detect/evidence.ts';
import {buildUnreadyEvidence, getMatchScore} from '../detect/live-state.ts';
import {detectPodFailures} from '../detect/pods/pods.ts';
import {isSameResource} from '../detect/pods/workloads.ts';
import {detectors} from '../detect/registry.ts';
import {detectResourceFailures} from '../detect/rollouts/resource-status.ts';
import type {Cause} from '../detect/types.ts';
import {lockRuleIds} from '../link/rank.ts';
import {recommendFix} from '../recommend/undo.ts';
import {isRollback} from '../revisions.ts';
import {impactLevels, type Facts, type Finding, type Impact, type Severity} from '../types.ts';

const severities: Readonly<Record<Impact['level'], Severity>> = {
	outage: 'critical',
	degraded: 'warning',
	blocked: 'warning',
	risk: 'warning',
	info: 'info',
};

const compareImpact = (a: Cause, b: Cause): number =>
	impactLevels.indexOf(a.impact.level) - impactLevels.indexOf(b.impact.level);

const explains = (cause: Cause, effect: Cause): boolean =>
	cause.impact.level !== 'info' &&
	[...(cause.explains ?? []), ...(effect.code === 'resource-not-ready' ? [cause.resource] : [])].some(resource =>
		isSameResource(resource, effect.resource),
	);

/** A cause takes on the evidence and the worst impact of its effects. */
const absorb = (cause: Cause, effects: readonly Cause[]): Cause => ({
	...cause,
	impact: [cause, ...effects].toSorted(compareImpact)[0]!.impact,
	evidence: [...cause.evidence, ...effects.flatMap(({summary, evidence}) => [createEvidence(summary), ...evidence])],
	symptoms: [cause, ...effects].flatMap(({symptoms = []}) => symptoms),
});

/** One problem can have several reasons: pods alternate between ErrImagePull and ImagePullBackOff, for example. */
const getGroupKey = ({code, groupKey, reason}: Cause): string | undefined =>
	code === 'image-pull' || code.startsWith('missing-') ? groupKey?.replace(` (${reason})`, '') : groupKey;

/** Runs all detectors and returns one entry per root cause, worst impact first. */
function findCauses(facts: Facts): readonly Cause[] {
	if (getLastRevision(facts.history)?.status?.startsWith('uninstall') !== false) {
		return [];
	}

	// Everything in a terminating namespace fails or disappears, and the cluster-blocks rule reports why.
	if (getTerminatingNamespace(facts) !== null) {
		return [];
	}

	const specific = detectors.flatMap(detect => detect(facts));
	const general = [...detectPodFailures(facts), ...detectResourceFailures(facts)].filter(
		({code, resource}) => !specific.some(cause => cause.code === code && isSameResource(cause.resource, resource)),
	);
	const unexplained = general.filter(effect => !specific.some(cause => explains(cause, effect)));
	return [
		...specific.map(cause =>
			absorb(
				cause,
				general.filter(effect => explains(cause, effect)),
			),
		),
		...Map.groupBy(unexplained.toSorted(compareImpact), cause => getGroupKey(cause) ?? cause)
			.values()
			.map(([first, ...others]) => ({
				...absorb(first!, others),
				summary:
					others.length === 0
						? first!.summary
						: `${first!.summary}; same for ${formatCount(others.length, 'other workload')}`,
			})),
	].toSorted(compareImpact);
}

function buildFinding(facts: Facts, cause: Cause): Finding {
	const blame = blameChanges(facts, cause);
	const {
		code,
		reason,
		summary,
		impact,
		resource: {kind, namespace, name},
	} = cause;
	return {
		row: cause.rule,
		severity: severities[impact.level],
		confidence: cause.confidence,
		title: `${summary}.`,
		meaning: impact.summary,
		cause: {code, reason, summary, resource: {kind, namespace, name}},
		impact,
		changes: blame.changes,
		evidence: cause.evidence,
		...recommendFix(facts, cause, blame),
		avoid:
			cause.avoid ??
			(blame.changes.length === 0 && cause.rule === 'not-ready' && facts.history.revisions.length > 1
				? ['Do not expect a rollback to help: no recent revision changed the failing fields.']
				: []),
	};
}

type Diagnosis = {readonly cause: Cause; readonly finding: Finding};

// Every rule that is backed by detectors asks for the same result, and facts are immutable.
const diagnosisCache = new WeakMap<Facts, readonly Diagnosis[]>();

function diagnose(facts: Facts): readonly Diagnosis[] {
	const diagnoses =
		diagnosisCache.get(facts) ?? findCauses(facts).map(cause => ({cause, finding: buildFinding(facts, cause)}));
	diagnosisCache.set(facts, diagnoses);
	return diagnoses;
}

function formatTitle({history}: Facts, {title}: Finding, symptoms: readonly Finding[]): string {
	const last = getLastRevision(history);
	if (last?.status !== 'failed') {
		return title;
	}

	const operation =
		last.revision === 1 ? 'Install' : isRollback(last) ? 'Rollback' : `Upgrade to revision ${last.revision}`;
	return `${operation} ${symptoms.some(({row}) => row === 'wait-timed-out') ? 'timed out' : 'failed'}: ${title.replace(/^Hook /v, 'hook ')}`;
}

function mergeEvidence(facts: Facts, finding: Finding, symptom: Finding): Finding['evidence'] {
	const repeated = new Set(
		buildUnreadyEvidence(facts)
			.filter(({what}) => what.startsWith(`${finding.cause?.resource.kind}/${finding.cause?.resource.name} `))
			.map(({what}) => what),
	);
	return [
		...finding.evidence,
		...symptom.evidence.filter(({what, seen}) => (seen ? !repeated.has(what) : symptom.row !== 'hook-failed')),
	];
}

function explainSymptom(facts: Facts, finding: Finding, symptoms: readonly Finding[]): Finding {
	const symptom = symptoms[0]!;
	// What a failed hook leaves behind, and how to get back from it, does not depend on why it failed.
	const isHook = symptom.row === 'hook-failed';
	return {
		...finding,
		row: symptom.row,
		severity: symptom.severity === 'critical' ? symptom.severity : finding.severity,
		title:
			symptom.row === 'sequence-stuck'
				? `${symptom.title} ${finding.title}`
				: formatTitle(facts, finding, symptoms),
		meaning: isHook ? `${finding.meaning} ${symptom.meaning}` : finding.meaning,
		evidence: mergeEvidence(facts, finding, symptom),
		options: [
			...finding.options,
			...symptom.options.filter(
				({id}) =>
					(isHook || finding.options.length === 0 || (id !== 'rollback' && id !== 'upgrade')) &&
					!finding.options.some(option => option.id === id),
			),
		],
		avoid: [...finding.avoid, ...symptom.avoid.filter(text => isHook || !text.startsWith('Do not roll back'))],
	};
}

/** The lock must be cleared first, so its options stay. A rollback is not retried while its target is failing. */
function explainLock(facts: Facts, finding: Finding, lock: Finding): Finding {
	const explained = {
		...finding,
		...lock,
		title: `${lock.title} ${finding.title}`,
		meaning: `${finding.meaning} ${lock.meaning}`,
		evidence: mergeEvidence(facts, finding, lock),
	};
	if (
		lock.row !== 'pending-rollback' ||
		finding.row !== 'not-ready' ||
		getMatchScore(facts, getLastRevision(facts.history)?.revision ?? null)?.differs !== 0
	) {
		return explained;
	}

	const options = [
		...finding.options.filter(({id}) => id === 'rollback' && id === finding.recommended),
		...lock.options.filter(({id}) => id !== 'rollback'),
	];
	return {
		...explained,
		options,
		recommended: lock.recommended === 'rollback' ? (options[0]?.id ?? null) : lock.recommended,
		avoid: ['Do not retry the same rollback: the pods of its target are failing.', ...lock.avoid],
	};
}

/**
 * Adds root causes to the findings of the rules. A cause is reported by the first finding that describes its symptom,
 * which keeps its rule ID, or else as a finding of its own. Further symptoms are marked with `symptomOf`.
 */
export function attachCauses(facts: Facts, ruleFindings: readonly Finding[]): readonly Finding[] {
	let findings = ruleFindings.filter(({cause}) => cause === undefined);
	for (const {cause, finding} of diagnose(facts)) {
		const open = findings.filter(
			other => finding.severity !== 'info' && other.cause === undefined && other.symptomOf === undefined,
		);
		const isManual = finding.changes?.some(({revision}) => revision === null) === true;
		const rules = new Set([cause.rule, ...(cause.symptoms ?? []), ...(isManual ? ['drift'] : [])]);
		const symptoms = open.filter(({row}) => rules.has(row));
		const lock = cause.impact.level === 'risk' ? undefined : open.find(({row}) => lockRuleIds.includes(row));
		if (lock !== undefined) {
			findings = findings.with(findings.indexOf(lock), explainLock(facts, finding, lock));
		} else if (symptoms.length > 0) {
			findings = findings.map(other =>
				other === symptoms[0]
					? explainSymptom(facts, finding, symptoms)
					: symptoms.includes(other)
						? {...other, symptomOf: cause.code, recommended: null}
						: other,
			);
		} else if (facts.lock?.verdict !== 'held') {
			findings.push(finding);
		}
	}

	return findings;
}
