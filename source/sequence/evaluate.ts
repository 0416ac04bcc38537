import type {Health} from '../health/types.ts';
import type {Release} from '../helm/types.ts';
import {findConditionWithStatus, getResourceStatus} from '../kubernetes/object-fields.ts';
import {isPending, isUninstallStatus, parseDescription, unfinishedDescriptionKinds} from '../release/history/status.ts';
import {isApiObject, type ApiObject, type JsonValue} from '../shared/json.ts';
import {evaluateReadiness} from './readiness.ts';
import type {
	Batch,
	BatchStatus,
	Operation,
	Progress,
	Resource,
	ResourceStatus,
	Sequence,
	SequenceReport,
	SequenceState,
} from './types.ts';

export type Observation = {
	/** Null if the resource does not exist. */
	readonly live: JsonValue;
	readonly health: Health | null;
	/** Whether the live resource still has the content of an earlier revision. */
	readonly isOutdated: boolean;
};

export type LiveRelease = {
	readonly release: Release;
	/** By address. Resources that could not be read have no entry. */
	readonly observations: ReadonlyMap<string, Observation>;
	readonly redact: (live: JsonValue) => JsonValue;
};

/** Infers the operation that last wrote a record. */
export const getOperation = ({status, description, version, rollbackRevision}: Release): Operation => {
	if (isUninstallStatus(status)) {
		return 'delete';
	}

	const {kind} = parseDescription(description);
	const isFailedInstall = kind === 'release-failed' && /failed (?:pre|post)-install/u.test(description!);
	if (status === 'pending-install' || version === 1 || kind.startsWith('install') || isFailedInstall) {
		return 'install';
	}

	return status === 'pending-rollback' ||
		rollbackRevision !== null ||
		kind.startsWith('rollback') ||
		kind === 'release-failed'
		? 'rollback'
		: 'upgrade';
};

const getProgress = (release: Release, operation: Operation): Progress => {
	const {status, description} = release;
	if (operation !== getOperation(release)) {
		return 'planned';
	}

	if (isPending(status) || status === 'uninstalling') {
		return 'pending';
	}

	return status === 'failed' ||
		(status === 'superseded' && unfinishedDescriptionKinds.includes(parseDescription(description).kind))
		? 'failed'
		: 'complete';
};

type Verdict = Pick<ResourceStatus, 'state' | 'reason'>;

const unread: Verdict = {state: 'unknown', reason: 'the live resource could not be read'};
const ready: Verdict = {state: 'ready', reason: null};

/** A failing pod says more than its controller's replica counts. */
const findRootCause = (health: Health | null | undefined): string | null => {
	const pod = health?.pods.find(({status, reason}) => status !== 'ready' && reason !== null);
	return pod === undefined ? (health?.reason ?? null) : `pod ${pod.name}: ${pod.reason}`;
};

/** Helm waits only for Job and Pod hooks. */
const hasHookSucceeded = (live: ApiObject): boolean =>
	live['kind'] === 'Job'
		? findConditionWithStatus(live, 'Complete', 'True') !== null
		: live['kind'] !== 'Pod' || getResourceStatus(live)['phase'] === 'Succeeded';

const evaluateHook = (
	{hook, address}: Resource,
	{event = ''}: Batch,
	{release, observations}: LiveRelease,
	progress: Progress,
): Verdict => {
	const {phase = '', startedAt = null} = hook?.lastRun ?? {};
	const operationTime = [release.deleted, release.lastDeployed].find(Boolean) ?? '';
	// A rollback copies the hook runs of its target, and an uninstall keeps those of the last deploy.
	if (phase === '' || Date.parse(startedAt ?? '') < Date.parse(operationTime)) {
		return {state: 'skipped', reason: 'no run is recorded'};
	}

	// A hook for both events records only its last run.
	const isPastPreHooks = /failed post-|post-\w+ hooks failed/u.test(release.description ?? '');
	if (phase === 'Succeeded' || progress === 'complete' || (isPastPreHooks && event.startsWith('pre-'))) {
		return ready;
	}

	const {live = null, health} = observations.get(address) ?? {};
	if (phase === 'Failed') {
		return {state: 'failed', reason: (live === null ? null : findRootCause(health)) ?? release.description};
	}

	// Helm stores the result of a hook only with its next write, so "Running" may be out of date.
	if (!isApiObject(live)) {
		return {state: 'unknown', reason: 'it was started, but its result is not recorded'};
	}

	return hasHookSucceeded(live)
		? ready
		: {
				state: health?.status === 'failed' ? 'failed' : 'progressing',
				reason: findRootCause(health) ?? 'it is still running',
			};
};

const evaluateDeletion = ({live, health}: Observation): Verdict =>
	live === null
		? {state: 'deleted', reason: null}
		: {state: 'progressing', reason: (health?.status === 'ready' ? null : health?.reason) ?? 'it still exists'};

const evaluateApplied = (
	{live, health, isOutdated}: Observation,
	custom: Verdict | null,
	progress: Progress,
): Verdict => {
	if (live === null) {
		return {state: progress === 'complete' ? 'missing' : 'not-applied', reason: 'it is not in the cluster'};
	}

	if (isOutdated && progress !== 'complete') {
		return {state: 'not-applied', reason: 'it does not have the changes of this revision'};
	}

	const state = custom?.state ?? health?.status ?? 'unknown';
	const reasons = [health?.status === 'ready' ? null : findRootCause(health), custom?.reason];
	return state === 'ready' ? ready : {state, reason: reasons.filter(Boolean).join('; ') || null};
};

/** Worst first. */
const blockingStates: readonly SequenceState[] = ['failed', 'missing', 'progressing', 'not-applied'];

export const isBlocking = ({state}: Pick<Verdict, 'state'>): boolean => blockingStates.includes(state);

const getBatchState = (objects: readonly Verdict[]): SequenceState =>
	[...blockingStates, 'unknown' as const].find(state => objects.some(object => object.state === state)) ??
	objects[0]!.state;

/** A hook that did not finish is where Helm stopped. Kinds are not waited for one by one, so the worst one counts. */
const findCurrentBatch = (batches: readonly BatchStatus[], sequenced: boolean): BatchStatus | undefined => {
	const blocking = batches.filter(batch => isBlocking(batch));
	return (
		blocking.find(({type}) => type === 'hook') ??
		blocking.find(({state}) => sequenced || state !== 'progressing') ??
		blocking[0]
	);
};

const markWaiting = (batch: BatchStatus, operation: Operation): BatchStatus => ({
	...batch,
	state: 'waiting',
	objects: batch.objects.map(object =>
		batch.type === 'hook' || object.state === (operation === 'delete' ? 'progressing' : 'not-applied')
			? {...object, state: 'waiting', reason: null}
			: object,
	),
});

/** Adds the state of every batch and finds where the release is stuck. `live` is null for a file or chart. */
export const evaluateSequence = (sequence: Sequence, live: LiveRelease | null): SequenceReport => {
	const {sequenced, operation} = sequence;
	const progress = live === null ? 'planned' : getProgress(live.release, operation);
	const evaluate = (resource: Resource, batch: Batch): ResourceStatus => {
		const {address, label, source, document, hook, group = null, unsequenced = null} = resource;
		const observation = live?.observations.get(address);
		const custom =
			sequenced && hook === undefined && operation !== 'delete'
				? evaluateReadiness(document, observation?.live ?? null, value => live?.redact(value) ?? null)
				: null;
		let verdict = unread;
		if (live === null || progress === 'planned') {
			verdict = {state: 'planned', reason: null};
		} else if (hook !== undefined) {
			verdict = evaluateHook(resource, batch, live, progress);
		} else if (observation !== undefined) {
			verdict =
				operation === 'delete' ? evaluateDeletion(observation) : evaluateApplied(observation, custom, progress);
		}

		return {address, label, source, group, unsequenced, ...verdict, conditions: custom?.conditions ?? []};
	};

	let count = 0;
	const batches = sequence.batches.map((batch): BatchStatus => {
		const objects = batch.objects.map(resource => evaluate(resource, batch));
		const number = sequenced && batch.type === 'hook' ? null : ++count;
		return {number, ...batch, objects, state: getBatchState(objects), current: false};
	});
	const current = findCurrentBatch(batches, sequenced);
	const lastReached = current === undefined || progress === 'complete' ? Infinity : batches.indexOf(current);
	return {
		...sequence,
		progress,
		batches: batches.map((batch, index) =>
			index > lastReached && !(batch.type === 'kind' && current?.type === 'kind')
				? markWaiting(batch, operation)
				: {...batch, current: batch === current},
		),
	};
};
