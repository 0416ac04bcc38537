import type {ObjectPatch} from '../../core/plan/types.ts';
import {stripVolatileFields} from '../../core/plan/writes/object-patch.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {isJsonEqual} from '../../core/record/same-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';
import {failStalePlan} from '../acting/verify.ts';

/** Patches can conflict with status updates, which controllers write every second while pods start. */
const maxPatchAttempts = 5;

const {signal: resourceWriteSignal} = new AbortController();

const readPatchTarget = async ({cluster}: Session, {target}: ObjectPatch): Promise<Result<JsonValue>> => {
	const [response = fail('read-only', 'Cannot apply the plan without a cluster connection.')] = await cluster?.read([target], resourceWriteSignal) ?? [];
	return response.ok ? ok(response.value.found === 'here' ? response.value.value : null) : response;
};

/**
 * Patches or deletes a live resource and returns its new state, or null if deleted. `expected` is the state from the
 * backup or from our previous write.
 * A deletion requires exactly that state. A patch tolerates status updates and retries if one causes a conflict.
 * Errors: `moved` and API errors.
 */
export const writeResource = async (session: Session, patch: ObjectPatch, expected: JsonValue): Promise<Result<JsonValue>> => {
	const {objects} = session;
	if (objects === null) {
		return fail('read-only', 'Cannot modify resources in read-only mode.');
	}

	if (patch.operation === 'delete') {
		const removed = await objects.remove(expected, patch.propagation ?? 'Background');
		return removed.ok ? ok(null) : removed;
	}

	let written: Result<JsonValue> = failStalePlan([`${patch.object} keeps being modified by another client.`]);
	for (let attempt = 0; attempt < maxPatchAttempts; attempt += 1) {
		const current = await readPatchTarget(session, patch);
		if (!current.ok) {
			return current;
		}

		if (current.value === null || !isJsonEqual(stripVolatileFields(current.value), stripVolatileFields(expected))) {
			return failStalePlan([`${patch.object} ${current.value === null ? 'was deleted' : 'was modified by another client'}.`]);
		}

		written = await objects.patch(current.value, patch);
		if (written.ok || written.problem.code !== 'moved') {
			return written;
		}
	}

	return written;
};
