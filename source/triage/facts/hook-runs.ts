import type {Hook} from '../../helm/types.ts';
import {findConditionWithStatus, getResourceStatus} from '../../kubernetes/object-fields.ts';
import {getRevisionByNumber, getRollbackTarget} from '../../release/history/revisions.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {getNonEmptyStringField, isApiObject, type JsonValue} from '../../shared/json.ts';
import {parseTimestamp} from '../../shared/time.ts';
import type {LiveHook} from '../types.ts';

const hasHookStarted = ({lastRun: {phase, startedAt}}: Hook): boolean =>
	startedAt !== null || (phase !== '' && phase !== 'Unknown');

/**
 * Returns the hooks for the given events that a revision started, according to its record.
 *
 * Helm stores the start time before it creates a hook, but the end time only with its next write. A hook without an end
 * time may have succeeded, failed or still be running. A rollback copies the hook runs of its target, so those are
 * ignored (verified on Helm 3 and 4).
 */
export const findStartedHooks = (history: History, revision: Revision, events: readonly string[]): readonly Hook[] => {
	const target = getRollbackTarget(revision);
	const copied = target === null ? [] : (getRevisionByNumber(history, target)?.record.decoded?.release?.hooks ?? []);
	const isCopied = (hook: Hook): boolean =>
		copied.some(
			({path, name, lastRun}) =>
				path === hook.path &&
				name === hook.name &&
				lastRun.startedAt === hook.lastRun.startedAt &&
				lastRun.phase === hook.lastRun.phase,
		);
	return (revision.record.decoded?.release?.hooks ?? []).filter(
		hook => hook.events.some(event => events.includes(event)) && hasHookStarted(hook) && !isCopied(hook),
	);
};

/** Keeps the hooks with no recorded completion: failed, interrupted or still running. */
export const filterUnfinishedHooks = (hooks: readonly Hook[]): readonly Hook[] =>
	hooks.filter(
		({lastRun}) => lastRun.completedAt === null || lastRun.phase === 'Running' || lastRun.phase === 'Unknown',
	);

/** Example: `Job/migrate and Job/seed`. */
export const formatHookNames = (hooks: readonly Hook[]): string =>
	[...new Set(hooks.map(({kind, name}) => `${kind}/${name}`))].join(' and ');

const hookOutcomeByPodPhase: Readonly<Record<string, LiveHook['outcome']>> = {
	Pending: 'running',
	Running: 'running',
	Succeeded: 'succeeded',
	Failed: 'failed',
};

/** Helm 3 and 4 wait for Job and Pod hooks. A hook of any other kind succeeds as soon as it exists. */
export const getLiveHookOutcome = (live: JsonValue): LiveHook['outcome'] => {
	if (!isApiObject(live)) {
		return 'unknown';
	}

	switch (live['kind']) {
		case 'Job': {
			return findConditionWithStatus(live, 'Complete', 'True') === null
				? findConditionWithStatus(live, 'Failed', 'True') === null
					? 'running'
					: 'failed'
				: 'succeeded';
		}

		case 'Pod': {
			return hookOutcomeByPodPhase[getNonEmptyStringField(getResourceStatus(live), 'phase') ?? ''] ?? 'unknown';
		}

		default: {
			return 'succeeded';
		}
	}
};

/** The status of a pending operation's post hooks, worst first. `open` means that one has not finished successfully. */
type PostHookStatus = 'open' | 'unknown' | 'done' | 'none';

/** Returns the operation as hook events name it: `upgrade` for `pending-upgrade`. */
export const getPendingOperation = ({status}: Pick<Revision, 'status'>): string =>
	(status ?? '').replace(/^pending-/u, '');

type HookRunContext = {
	readonly live: LiveHook | undefined;
	/** The creation time of the pending record. */
	readonly since: number | null;
	/** Whether the record shows that this operation started the hook. */
	readonly started: boolean;
	/** Whether the hook is also a pre hook, in which case the live resource may come from that run. */
	readonly twice: boolean;
};

const isAbsenceInconclusive = ({deletePolicies: policies}: Hook): boolean =>
	!policies.includes('hook-succeeded') || policies.includes('hook-failed');

/**
 * A live resource from this run takes precedence over the record. A missing resource implies success only if the delete
 * policy includes `hook-succeeded` but not `hook-failed`.
 */
const getHookRunStatus = (
	hook: Hook,
	{live, since, started, twice: isAlsoPreHook}: HookRunContext,
): Exclude<PostHookStatus, 'none'> => {
	if (live === undefined || live.outcome === 'unknown') {
		return 'unknown';
	}

	const isFromThisRun = live.created !== null && since !== null && live.created >= since;
	if (live.outcome !== 'absent' && isFromThisRun) {
		return live.outcome === 'succeeded' ? (isAlsoPreHook ? 'unknown' : 'done') : 'open';
	}

	return live.outcome === 'absent' && started
		? isAbsenceInconclusive(hook) || isAlsoPreHook
			? 'unknown'
			: 'done'
		: 'open';
};

/**
 * Determines from live resources whether the post hooks of a pending revision finished.
 *
 * The record is not enough, because Helm 3 and 4 store a hook's end time only with their next write. A resource older
 * than the record comes from an earlier run. A hook that never ran counts as `open`.
 */
export const getPostHookStatus = (history: History, pending: Revision, live: readonly LiveHook[]): PostHookStatus => {
	const since = parseTimestamp(pending.record.object.createdAt);
	const operation = getPendingOperation(pending);
	const started = findStartedHooks(history, pending, [`post-${operation}`]);
	const hooks = (pending.record.decoded?.release?.hooks ?? []).filter(({events}) =>
		events.includes(`post-${operation}`),
	);
	const statuses = new Set(
		hooks.map(hook =>
			getHookRunStatus(hook, {
				live: live.find(({kind, name}) => kind === hook.kind && name === hook.name),
				since,
				started: started.includes(hook),
				twice: hook.events.includes(`pre-${operation}`),
			}),
		),
	);
	return (['open', 'unknown', 'done'] as const).find(status => statuses.has(status)) ?? 'none';
};
