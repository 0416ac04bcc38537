import {valueAtPointer} from '../../core/object/json-patch.ts';
import {liveObjectOf} from '../../core/object/live-object.ts';
import type {ObjectPatch, Plan} from '../../core/plan/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import {sameValue} from '../../core/record/same-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Session} from '../../ports/session.ts';
import {moved} from '../acting/verify.ts';

/** Live resources by address. Null means that the resource does not exist. */
export type Targets = ReadonlyMap<string, JsonValue>;

const objectPatches = ({steps}: Pick<Plan, 'steps'>): readonly ObjectPatch[] => steps.flatMap(({patch}) => patch?.subject === 'object' ? [patch] : []);

/** Reads each resource that the plan modifies. Fails with the first read error. */
export const readTargets = async (session: Session, plan: Pick<Plan, 'steps'>, signal: AbortSignal): Promise<Result<Targets>> => {
	const targets = new Map(objectPatches(plan).map(({object, target}) => [object, target]));
	if (targets.size === 0) {
		return ok(new Map());
	}

	if (session.cluster === null) {
		return fail('read-only', 'Cannot apply the plan without a cluster connection.');
	}

	const answers = await session.cluster.read(targets.values().toArray(), signal);
	const found = new Map<string, JsonValue>();
	for (const [index, address] of targets.keys().toArray().entries()) {
		const answer = answers[index]!;
		if (!answer.ok) {
			return answer;
		}

		const value = answer.value.found === 'here' ? answer.value.value : null;
		session.redactor.learnJson(value);
		found.set(address, value);
	}

	return ok(found);
};

const movedTarget = (patch: ObjectPatch, now: JsonValue, isFirst: boolean): readonly string[] => {
	const {object, operation, target, changes} = patch;
	const held = liveObjectOf(now);
	if (held === null) {
		return [`${object} was deleted.`];
	}

	if (held.uid !== target.uid) {
		return [`${object} was deleted and recreated.`];
	}

	return operation === 'delete'
		? (held.resourceVersion === target.resourceVersion || !isFirst ? [] : [`${object} was modified.`])
		: changes.filter(({pointer, from}) => isFirst && !sameValue(valueAtPointer(now, pointer)?.value ?? null, from)).map(({path}) => `${path} of ${object} was modified.`);
};

/**
 * Fails with `moved` if a target changed since planning: its UID, a field to be patched or, for a deletion, its
 * resourceVersion. Later writes to the same resource build on the first, so they are verified just before they run.
 */
export const holdTargets = (plan: Pick<Plan, 'steps'>, targets: Targets): Result<null> => {
	const patches = objectPatches(plan);
	const changes = patches.flatMap((patch, index) => movedTarget(patch, targets.get(patch.object) ?? null, patches.findIndex(({object}) => object === patch.object) === index));
	return changes.length === 0 ? ok(null) : moved(changes);
};
