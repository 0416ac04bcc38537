import {resolveJsonPointer} from '../../core/object/json-patch.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import type {ObjectPatch, Plan} from '../../core/plan/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {isJsonEqual} from '../../core/record/same-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';
import {failStalePlan} from '../acting/verify.ts';

/** Live resources by address. Null means that the resource does not exist. */
export type WriteTargets = ReadonlyMap<string, JsonValue>;

const listPlannedResourcePatches = ({steps}: Pick<Plan, 'steps'>): readonly ObjectPatch[] => steps.flatMap(({patch}) => patch?.subject === 'object' ? [patch] : []);

/** Reads each resource that the plan modifies. Fails with the first read error. */
export const readWriteTargets = async (session: Session, plan: Pick<Plan, 'steps'>, signal: AbortSignal): Promise<Result<WriteTargets>> => {
	const targets = new Map(listPlannedResourcePatches(plan).map(({object, target}) => [object, target]));
	if (targets.size === 0) {
		return ok(new Map());
	}

	if (session.cluster === null) {
		return fail('read-only', 'Cannot apply the plan without a cluster connection.');
	}

	const responses = await session.cluster.read(targets.values().toArray(), signal);
	const found = new Map<string, JsonValue>();
	for (const [index, address] of targets.keys().toArray().entries()) {
		const response = responses[index]!;
		if (!response.ok) {
			return response;
		}

		const value = response.value.found === 'here' ? response.value.value : null;
		session.redactor.learnJson(value);
		found.set(address, value);
	}

	return ok(found);
};

const describeTargetChanges = (patch: ObjectPatch, current: JsonValue, isFirst: boolean): readonly string[] => {
	const {object, operation, target, changes} = patch;
	const live = parseLiveObjectMetadata(current);
	if (live === null) {
		return [`${object} was deleted.`];
	}

	if (live.uid !== target.uid) {
		return [`${object} was deleted and recreated.`];
	}

	return operation === 'delete'
		? (live.resourceVersion === target.resourceVersion || !isFirst ? [] : [`${object} was modified.`])
		: changes.filter(({pointer, from}) => isFirst && !isJsonEqual(resolveJsonPointer(current, pointer)?.value ?? null, from)).map(({path}) => `${path} of ${object} was modified.`);
};

/**
 * Fails with `moved` if a target changed since planning: its UID, a field to be patched or, for a deletion, its
 * resourceVersion. Later writes to the same resource build on the first, so they are verified just before they run.
 */
export const verifyWriteTargets = (plan: Pick<Plan, 'steps'>, targets: WriteTargets): Result<null> => {
	const patches = listPlannedResourcePatches(plan);
	const changes = patches.flatMap((patch, index) => describeTargetChanges(patch, targets.get(patch.object) ?? null, patches.findIndex(({object}) => object === patch.object) === index));
	return changes.length === 0 ? ok(null) : failStalePlan(changes);
};
