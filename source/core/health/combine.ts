import {textAt, type ApiObject} from '../object/api-value.ts';
import {claimReason, type ClaimContext} from './claim-reason.ts';
import type {EventRecord} from './events.ts';
import type {JudgedPod} from './pods/judge-pod.ts';
import {conditionWith} from './read.ts';
import type {Judgement} from './types.ts';
import {failed, joined, podsRefused, progressing, saying, tidy} from './words.ts';

/** The related resources and events that affect the health of a resource. */
export type Surroundings = {
	/** Least healthy first, or null if pods could not be listed. */
	readonly pods: readonly JudgedPod[] | null;
	/** Warning events for the resource and its ReplicaSets or Jobs, newest first. */
	readonly warnings: readonly EventRecord[];
	/** The latest Job of a CronJob. Null for other kinds or if there is no Job. */
	readonly job: (Judgement & {readonly name: string}) | null;
	/** Set only for a PersistentVolumeClaim. */
	readonly claim: ClaimContext | null;
};

/** Evicted, terminating and old-revision pods do not predict the outcome of the current rollout. */
const isPast = ({leftOver, current}: JudgedPod): boolean => leftOver || current === false;

const confidence = ({sure}: JudgedPod): string => sure ? 'it will not recover until this is fixed' : 'unlikely to become ready without intervention';

const told = (pods: readonly JudgedPod[], worst: JudgedPod): string => {
	const failing = pods.filter(({status}) => status === 'failed').length;
	return `${failing > 1 ? `${failing} pods are failing; ` : ''}pod ${worst.name}${worst.current === false ? ' (from an older revision)' : ''}: ${worst.reason ?? ''}`;
};

/**
 * Deployments and ReplicaSets report pod creation failures in a condition that clears on recovery; their reason already
 * includes it, so the result is an empty string. Other controllers only emit an event.
 */
const refusalIn = (object: ApiObject, pods: readonly JudgedPod[] | null, warnings: readonly EventRecord[]): string | null => {
	if (textAt(object, 'kind') === 'Deployment' || textAt(object, 'kind') === 'ReplicaSet') {
		return conditionWith(object, 'ReplicaFailure', 'True') === null ? null : '';
	}

	const newestPod = Math.max(0, ...(pods ?? []).map(({created}) => created ?? 0));
	const refused = warnings.find(({reason, time, at}) => reason === 'FailedCreate' && (time === null || at >= newestPod));
	return refused === undefined ? null : saying(podsRefused, {reason: '', message: refused.message});
};

const withPods = (object: ApiObject, own: Judgement, pods: readonly JudgedPod[]): Judgement => {
	const living = pods.filter(pod => !isPast(pod));
	const worst = [...living, ...pods].find(({reason}) => reason !== null) ?? null;
	if (worst === null || (own.status === 'ready' && conditionWith(object, 'Complete', 'True') !== null)) {
		return own;
	}

	const reason = joined(own.reason, told(living, worst));
	if (own.status === 'failed') {
		return failed(reason);
	}

	// A Job replaces failed pods until it reaches its backoff limit.
	const isRetried = textAt(object, 'kind') === 'Job' && worst.phase === 'Failed';
	if (worst.status === 'failed' && !isRetried && !isPast(worst)) {
		return failed(joined(reason, confidence(worst)));
	}

	if (own.status === 'unknown' || (own.status === 'ready' && isPast(worst))) {
		return own;
	}

	return own.status === 'ready' && worst.status === 'ready' ? {status: 'ready', reason} : progressing(reason);
};

const withWarning = (own: Judgement, warnings: readonly EventRecord[]): Judgement => {
	const [newest] = warnings;
	return own.status === 'ready' || newest === undefined || (own.reason ?? '').includes(newest.message) ? own : {...own, reason: joined(own.reason, saying('latest warning', newest))};
};

/**
 * Combines the status of a resource with its pods and warning events into one sentence about the most severe issue.
 * A progressing workload counts as failed if its pods crash, lack their image or configuration, or cannot be created.
 * Its controller would report that only after the progress deadline (600 s for a Deployment), or never.
 */
export const combine = (object: ApiObject, own: Judgement, {pods, warnings, job, claim}: Surroundings): Judgement => {
	if (claim !== null) {
		return claimReason(own, claim, warnings);
	}

	if (job !== null) {
		return job.status === 'ready' ? own : {status: job.status, reason: joined(own.reason, `latest Job ${job.name}: ${job.reason ?? ''}`)};
	}

	const refusal = own.status === 'progressing' ? refusalIn(object, pods, warnings) : null;
	if (refusal !== null) {
		return failed(joined(own.reason, refusal, 'unlikely to become ready without intervention'));
	}

	// Pod evaluation already takes warning events into account.
	if (textAt(object, 'kind') === 'Pod') {
		return own;
	}

	const judged = withPods(object, own, pods ?? []);
	return judged.reason === own.reason ? withWarning(own, warnings.filter(({message}) => tidy(message) !== '')) : judged;
};
