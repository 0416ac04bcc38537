import type {ObjectPatch} from '../../core/plan/types.ts';
import {withoutStatus} from '../../core/plan/writes/object-patch.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {sameValue} from '../../core/record/same-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';
import {moved} from '../acting/verify.ts';

/** Patches can conflict with status updates, which controllers write every second while pods start. */
const attempts = 5;

const {signal: unstoppable} = new AbortController();

const readNow = async ({cluster}: Session, {target}: ObjectPatch): Promise<Result<JsonValue>> => {
	const [answer = fail('read-only', 'Cannot apply the plan without a cluster connection.')] = await cluster?.read([target], unstoppable) ?? [];
	return answer.ok ? ok(answer.value.found === 'here' ? answer.value.value : null) : answer;
};

/**
 * Patches or deletes a live resource and returns its new state, or null if deleted. `expected` is the state from the
 * backup or from our previous write.
 * A deletion requires exactly that state. A patch tolerates status updates and retries if one causes a conflict.
 * Errors: `moved` and API errors.
 */
export const writeObject = async (session: Session, patch: ObjectPatch, held: JsonValue): Promise<Result<JsonValue>> => {
	const {objects} = session;
	if (objects === null) {
		return fail('read-only', 'Cannot modify resources in read-only mode.');
	}

	if (patch.operation === 'delete') {
		const removed = await objects.remove(held, patch.propagation ?? 'Background');
		return removed.ok ? ok(null) : removed;
	}

	let written: Result<JsonValue> = moved([`${patch.object} keeps being modified by another client.`]);
	for (let attempt = 0; attempt < attempts; attempt += 1) {
		const now = await readNow(session, patch);
		if (!now.ok) {
			return now;
		}

		if (now.value === null || !sameValue(withoutStatus(now.value), withoutStatus(held))) {
			return moved([`${patch.object} ${now.value === null ? 'was deleted' : 'was modified by another client'}.`]);
		}

		written = await objects.patch(now.value, patch);
		if (written.ok || written.problem.code !== 'moved') {
			return written;
		}
	}

	return written;
};
