import {findConditionWithStatus, getResourceStatus} from '../health/read.ts';
import {parseTimestamp} from '../ledger/times.ts';
import type {History, Revision} from '../ledger/types.ts';
import {getNonEmptyStringField, isApiObject, getObjectField} from '../object/api-value.ts';
import type {Hook, JsonValue} from '../record/types.ts';
import {findStartedHooks} from './hooks.ts';
import type {LiveHook} from './types.ts';

const hookOutcomeByPodPhase: Readonly<Record<string, LiveHook['outcome']>> = {
	Pending: 'running', Running: 'running', Succeeded: 'succeeded', Failed: 'failed',
};

/** Helm 3 and 4 wait for Job and Pod hooks. A hook of any other kind succeeds as soon as it exists. */
export const getLiveHookOutcome = (live: JsonValue): LiveHook['outcome'] => {
	if (!isApiObject(live)) {
		return 'unknown';
	}

	switch (live['kind']) {
		case 'Job': {
			return findConditionWithStatus(live, 'Complete', 'True') === null
				? (findConditionWithStatus(live, 'Failed', 'True') === null ? 'running' : 'failed')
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

/** Returns `metadata.creationTimestamp` in milliseconds since the epoch. */
export const getCreationTimeMs = (live: JsonValue): number | null => isApiObject(live) ? parseTimestamp(getNonEmptyStringField(getObjectField(live, 'metadata'), 'creationTimestamp')) : null;

/** The status of a pending operation's post hooks, worst first. `open` means that one has not finished successfully. */
type PostHookStatus = 'open' | 'unknown' | 'done' | 'none';

/** Returns the operation as hook events name it: `upgrade` for `pending-upgrade`. */
export const getPendingOperation = ({status}: Pick<Revision, 'status'>): string => (status ?? '').replace(/^pending-/v, '');

type HookRunContext = {
	readonly live: LiveHook | undefined;
	/** The creation time of the pending record. */
	readonly since: number | null;
	/** Whether the record shows that this operation started the hook. */
	readonly started: boolean;
	/** Whether the hook is also a pre hook, in which case the live resource may come from that run. */
	readonly twice: boolean;
};

const isAbsenceInconclusive = ({deletePolicies: policies}: Hook): boolean => !policies.includes('hook-succeeded') || policies.includes('hook-failed');

/**
 * A live resource from this run takes precedence over the record. A missing resource implies success only if the delete
 * policy includes `hook-succeeded` but not `hook-failed`.
 */
const getHookRunStatus = (hook: Hook, {live, since, started, twice: isAlsoPreHook}: HookRunContext): Exclude<PostHookStatus, 'none'> => {
	if (live === undefined || live.outcome === 'unknown') {
		return 'unknown';
	}

	const isFromThisRun = live.created !== null && since !== null && live.created >= since;
	if (live.outcome !== 'absent' && isFromThisRun) {
		return live.outcome === 'succeeded' ? (isAlsoPreHook ? 'unknown' : 'done') : 'open';
	}

	return live.outcome === 'absent' && started ? (isAbsenceInconclusive(hook) || isAlsoPreHook ? 'unknown' : 'done') : 'open';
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
	const hooks = (pending.record.decoded?.release?.hooks ?? []).filter(({events}) => events.includes(`post-${operation}`));
	const statuses = new Set(hooks.map(hook => getHookRunStatus(hook, {
		live: live.find(({kind, name}) => kind === hook.kind && name === hook.name),
		since,
		started: started.includes(hook),
		twice: hook.events.includes(`pre-${operation}`),
	})));
	return (['open', 'unknown', 'done'] as const).find(status => statuses.has(status)) ?? 'none';
};
