import type {Health} from '../../../health/types.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {getAgeSeconds} from '../../../release/history/timeout.ts';
import {isBlocking} from '../../../sequence/evaluate.ts';
import {describeBatch, describeCause, describeWaiting, summarizeSequence} from '../../../sequence/format.ts';
import {formatCondition} from '../../../sequence/readiness.ts';
import {parseTimestamp} from '../../../shared/time.ts';
import {getPendingDeletion} from '../../owners.ts';
import {buildUpgradeOption, offerLastGoodRevision} from '../../options/options.ts';
import type {Facts} from '../../types.ts';
import {formatResource, reportState} from '../../causes/cause.ts';
import {createEvidence, createRecordEvidence} from '../../causes/evidence.ts';
import {buildMatchEvidence, buildUnreadyEvidence, findUnreadyResources} from '../live-state.ts';
import {isStarting} from '../pods/pods.ts';
import type {Detector} from '../../causes/types.ts';
import {failedStates} from './failure.ts';

/** A rollout counts as stuck after a Deployment's default `progressDeadlineSeconds`. */
const rolloutDeadlineSeconds = 600;

/** Drifted resources are reported by the `drift` rule instead. */
const hasDrifted = (address: string, {drift}: Facts): boolean =>
	drift.known && drift.value.report.objects.some(object => object.address === address && object.state !== 'equal');

/** A terminating resource and its pods look unchanged until its finalizers are removed. */
const isTerminating = (address: string, {drift}: Facts): boolean =>
	drift.known &&
	drift.value.report.objects.some(object => object.address === address && getPendingDeletion(object.live) !== null);

/** A progressing workload whose pods are all ready will either finish by itself or exceed its own deadline. */
const isSettling = ({status, pods}: Health): boolean =>
	status === 'progressing' && pods.length > 0 && pods.every(pod => pod.status === 'ready');

export const detectNotReady: Detector = facts => {
	const {history} = facts;
	const last = getLastRevision(history);
	const objects = findUnreadyResources(facts).filter(
		({address, kind, name, health}) =>
			!isStarting(facts, {kind, name}) &&
			!hasDrifted(address, facts) &&
			(!isSettling(health) || isTerminating(address, facts)),
	);
	const [worst] = objects;
	if (last?.status !== 'deployed' || worst === undefined) {
		return [];
	}

	const age = getAgeSeconds(parseTimestamp(last.record.object.createdAt), facts.now);
	const isStuck =
		objects.some(({health}) => health.status === 'failed') || (age !== null && age >= rolloutDeadlineSeconds);

	const subject = objects.length === 1 ? `${formatResource(worst)} is` : `${objects.length} resources are`;
	if (facts.release.standIn !== undefined) {
		return reportState(facts, {
			rule: 'not-ready',
			severity: isStuck ? 'warning' : 'info',
			summary: `${subject} not ready`,
			meaning: isStuck ? 'Anything that depends on it may fail.' : 'The rollout may still be in progress.',
			evidence: buildUnreadyEvidence(facts),
		});
	}

	const title = `Revision ${last.revision} is deployed, but ${subject} not ready`;
	return reportState(facts, {
		rule: 'not-ready',
		severity: isStuck ? 'warning' : 'info',
		confidence: 'likely',
		summary: title.length < 100 ? title : `Revision ${last.revision} is deployed, but a resource is not ready`,
		meaning: isStuck
			? 'Helm reports success because it does not monitor resources after a deploy.'
			: 'The rollout may still be in progress.',
		evidence: [
			...buildUnreadyEvidence(facts),
			{...createRecordEvidence(last, 'deployed according to Helm'), kind: 'status'},
			...buildMatchEvidence(facts),
		],
		fixes: [offerLastGoodRevision(facts, `This helps only if revision ${last.revision} caused the problem.`)],
		avoid: [],
	});
};

const maxListedResources = 3;

export const detectSequenceStuck: Detector = facts => {
	const last = getLastRevision(facts.history);
	const sequence = facts.drift.known ? facts.drift.value.report.sequence : undefined;
	const batch = sequence?.batches.find(({current, type}) => current && type !== 'hook');
	if (!last || !sequence || !batch || sequence.progress === 'complete' || sequence.operation === 'delete') {
		return [];
	}

	// While the revision is pending, the lock rules decide what is safe.
	const isLocked = sequence.progress === 'pending';
	const waiting = describeWaiting(sequence);

	return reportState(facts, {
		rule: 'sequence-stuck',
		symptoms: failedStates,
		severity: facts.lock?.verdict === 'held' ? 'info' : 'warning',
		confidence: 'likely',
		summary: summarizeSequence(sequence),
		meaning: `${describeCause(batch)}. Later batches are not applied until this one is ready.`,
		evidence: [
			createRecordEvidence(last, `${last.status}, deployed in batches (HIP-0025)`),
			waiting === null
				? null
				: createEvidence(`waiting for batch ${batch.number}: ${waiting}`, 'stored manifest'),
			...batch.objects
				.filter(object => isBlocking(object))
				.slice(0, maxListedResources)
				.flatMap(({label, address, state, conditions}) => [
					createEvidence(`${label} in batch ${batch.number}: ${state}`, address),
					...conditions.map(condition => createEvidence(formatCondition(condition), address)),
				]),
		],
		fixes: isLocked
			? []
			: [
					buildUpgradeOption(
						`Fix ${describeBatch(batch, sequence)}, then upgrade with --wait=ordered to apply the rest.`,
					),
					offerLastGoodRevision(facts),
				],
		recommended: isLocked ? null : 'upgrade',
		avoid: [
			'Do not create the waiting resources manually: they depend on this batch.',
			'Do not use a released Helm here: pass the build that supports --wait=ordered with --helm PATH.',
		],
	});
};
