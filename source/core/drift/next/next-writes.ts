import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {valueAt} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import type {Outcome, RawChange} from '../types.ts';
import {asServed} from './as-served.ts';
import {createConflictReason} from './conflict-reason.ts';
import {conflictsOf} from './conflicts.ts';
import {immutableRefusal, sealedChange} from './refused-immutable.ts';
import {requestRefusal} from './refused-requests.ts';
import {ruleRefusal} from './refused-rules.ts';
import {unionRefusal} from './refused-unions.ts';
import {settler} from './settle.ts';
import type {Write, WriteContext, WriteMethod} from './types.ts';
import {isSame} from './wanted.ts';
import {wholeObject} from './whole-object.ts';

/** The predicted effect of the next upgrade and of a rollback on a difference. */
export type NextWrites = {readonly upgrade: Outcome; readonly rollback: Outcome};

type Judge = (change: RawChange) => Outcome;

const outcome = (word: Outcome['outcome'], reason: string): Outcome => ({outcome: word, reason});

/** Maps a Secret's `stringData` path to the `data` path under which the API server returns it. */
export const servedPath = (path: FieldPath, document: JsonValue): FieldPath => path[0] === 'stringData' && isMapping(document) && document['kind'] === 'Secret'
	? ['data', ...path.slice(1)]
	: path;

/** Returns why the API server would reject the resulting resource, or null. Only built-in kinds are checked. */
export const refusalOf = (method: WriteMethod, write: Write, context: WriteContext): string | null => {
	if (!context.typed) {
		return null;
	}

	const wanted = asServed(write.desired);
	const settle = settler(method, write, context);
	const after = (path: FieldPath): ReturnType<typeof settle>['after'] => settle(path).after;
	return immutableRefusal(wanted, context.live)
		?? unionRefusal(wanted, context.live, after)
		?? requestRefusal(wanted, context.live, after)
		?? ruleRefusal(wanted, context.live, after);
};

const judgeBy = (method: WriteMethod, write: Write, context: WriteContext): Judge => {
	const whole = wholeObject(write, context);
	if (whole !== null) {
		return () => whole;
	}

	// Without managedFields, ownership is unknown and any field could conflict.
	const isBlind = method === 'ssa' && context.entries.length === 0;
	const conflicts = method === 'ssa' && !write.forced ? conflictsOf(write, context) : [];
	const conflictReason = createConflictReason(conflicts, context.live);
	const refusal = refusalOf(method, write, context);
	const settle = settler(method, write, context);
	const wanted = asServed(write.desired);
	return change => {
		const path = servedPath(change.path, write.desired);
		if (conflicts.length > 0) {
			return outcome('fails', conflictReason(path));
		}

		if (refusal !== null) {
			return outcome('fails', refusal);
		}

		const {after, reason} = settle(path);
		if (isBlind && (!write.forced || after === null)) {
			return outcome('unknown', 'The live resource has no managedFields, so the owner of this field is unknown.');
		}

		if (isSame(after, valueAt(context.live, path))) {
			return outcome('survives', reason);
		}

		if (path.length === 0) {
			return outcome('restored', write.revision === null ? 'The resource is in the chart, so Helm applies it.' : `Revision ${write.revision} includes the resource, so it becomes part of the release again.`);
		}

		const sealed = context.typed ? sealedChange(wanted, context.live, path, after) : null;
		return sealed === null ? outcome('restored', reason) : outcome('fails', sealed);
	};
};

const bothMethods = (write: Write, context: WriteContext): Judge => {
	const [server, client] = [judgeBy('ssa', write, context), judgeBy('csa', write, context)];
	return change => {
		const [one, other] = [server(change), client(change)];
		return one.outcome === other.outcome ? one : outcome('unknown', `No Helm binary was found, and the result depends on the version. Helm 4: ${one.outcome}. Helm 3: ${other.outcome}.`);
	};
};

const judgeOf = (write: Write, context: WriteContext): Judge => write.method === null ? bothMethods(write, context) : judgeBy(write.method, write, context);

/**
 * Creates a function that predicts, for each difference in one resource, whether an upgrade with the same chart or a
 * rollback would revert it, keep it or fail. A missing or unlisted resource is a change with an empty path.
 *
 * The resource is validated once, on first use, because a rejection affects all of its fields. The cause can be a
 * server-side apply conflict or an invalid result, such as a manually added `maxUnavailable` next to the stored
 * `minAvailable`. Helm still applies the release's other resources (verified on Helm 3.22.0 and 4.3.1).
 */
export const createNextWrites = (context: WriteContext): ((change: RawChange) => NextWrites) => {
	let judges: {readonly upgrade: Judge; readonly rollback: Judge} | null = null;
	return change => {
		judges ??= {
			upgrade: judgeOf({...context.upgrade, revision: null}, context),
			rollback: context.rollback === null ? () => outcome('unknown', 'There is no revision to roll back to.') : judgeOf(context.rollback, context),
		};
		return {upgrade: judges.upgrade(change), rollback: judges.rollback(change)};
	};
};

/** Predicts the upgrade and rollback outcomes for a single difference. */
export const nextWrites = (change: RawChange, context: WriteContext): NextWrites => createNextWrites(context)(change);
