import {compareObjects} from '../../drift/compare.ts';
import {blameOf} from '../../drift/fields/blame.ts';
import {helmManager} from '../../drift/fields/ours.ts';
import {valueAt} from '../../drift/fields/steps.ts';
import type {ManagedEntry} from '../../drift/fields/types.ts';
import {noSurroundings} from '../../drift/fold.ts';
import {folds} from '../../drift/folds/folds.ts';
import {asServed} from '../../drift/next/as-served.ts';
import {createConflictReason} from '../../drift/next/conflict-reason.ts';
import {conflictsOf, type Conflict} from '../../drift/next/conflicts.ts';
import {refusalOf, servedPath} from '../../drift/next/next-writes.ts';
import {immutableRefusal, sealedChange} from '../../drift/next/refused-immutable.ts';
import {settler} from '../../drift/next/settle.ts';
import type {Write, WriteContext, WriteMethod} from '../../drift/next/types.ts';
import {isSame} from '../../drift/next/wanted.ts';
import {isAround, printPath, type FieldPath} from '../../drift/path.ts';
import type {RawChange} from '../../drift/types.ts';
import {sameValue} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import type {ObjectRefusal, PlannedField} from '../types.ts';
import {refusalByServer} from './refusal.ts';
import type {TriedConflict, TriedWrite} from './tried.ts';

/**
 * Only equivalent values are normalized here, because a rollback also resets fields that another manager legitimately
 * owns.
 */
const meaningFolds = folds.filter(({kind}) => kind === 'meaning');

/** A live resource and the write that Helm will make to it. */
type ComparedObject = {
	readonly method: WriteMethod;
	/** Includes the metadata that Helm adds. `revision` is the rollback target. */
	readonly write: Write;
	readonly typed: boolean;
	readonly live: JsonValue;
	readonly managers: readonly ManagedEntry[];
	readonly tried: TriedWrite | undefined;
};

/** The predicted effect of a write on a live resource. */
type ComparedFields = {readonly fields: readonly PlannedField[]; readonly refusal: ObjectRefusal | null};

/** Returns fields that differ from the target or exist only on the live resource. */
function candidates({write: {desired}, live, managers}: ComparedObject): readonly RawChange[] {
	const {changes, extras} = compareObjects({
		desired,
		live,
		managers,
		folds: meaningFolds,
		surroundings: noSurroundings,
	});
	return [...changes, ...extras.map(({path, live: value}): RawChange => ({
		path,
		change: 'extra',
		stored: null,
		live: value,
	}))];
}

const conflictWords = ({manager, subresource, path}: TriedConflict): string => `${path} is owned by ${manager === '' ? 'another field manager' : manager}${subresource === null ? '' : ` (${subresource})`}`;

/**
 * Ignores conflicts with Helm itself. Helm migrates its client-side field ownership before a rollback, which a dry run
 * cannot do.
 */
const foreignConflicts = (tried: TriedWrite | undefined): readonly TriedConflict[] => tried?.kind === 'applied' ? tried.conflicts.filter(({manager}) => manager !== helmManager) : [];

const conflictMessage = (words: readonly string[]): string => `Server-side apply will fail with a conflict: ${words.slice(0, 4).join('; ')}${words.length > 4 ? `; and ${words.length - 4} more` : ''}. The resource will not be updated.`;

type Found = {readonly conflicts: readonly Conflict[]; readonly refusal: ObjectRefusal | null};

/** A dry-run result takes precedence over conflicts inferred from managedFields. */
const conflictFor = ({method, write, tried}: ComparedObject, conflicts: readonly Conflict[]): ObjectRefusal | null => {
	if (method !== 'ssa' || write.forced) {
		return null;
	}

	const words = tried?.kind === 'applied'
		? foreignConflicts(tried).map(conflict => conflictWords(conflict))
		: conflicts.map(({path, entry}) => conflictWords({...entry, path: printPath(path)}));
	return words.length === 0 ? null : {code: 'conflict', message: conflictMessage(words)};
};

const refusalFor = (object: ComparedObject, context: WriteContext): Found => {
	const {method, write, tried} = object;
	const conflicts = method === 'ssa' ? conflictsOf(write, context) : [];
	const found = conflictFor(object, conflicts) ?? refusalByServer(tried, method, true);
	if (found !== null || tried?.kind === 'applied') {
		return {conflicts, refusal: found};
	}

	const message = refusalOf(method, write, context);
	const isCertain = immutableRefusal(asServed(write.desired), context.live) !== null;
	return {conflicts, refusal: message === null ? null : {code: isCertain ? 'refused' : 'may-be-refused', message}};
};

const isOnOneWay = (one: FieldPath, other: FieldPath): boolean => isAround(one, other) || isAround(other, one);

/** True if the dry run shows that the API server leaves the live value unchanged. */
const isTakenForSame = (tried: TriedWrite | undefined, path: FieldPath, have: ReturnType<typeof valueAt>): boolean => {
	if (tried?.kind !== 'applied' || have === null) {
		return false;
	}

	const answered = valueAt(tried.value, path);
	return answered !== null && sameValue(answered.value, have.value);
};

/** The returned function predicts the outcome for one field, or returns null if there is nothing to report. */
const createTeller = (object: ComparedObject, context: WriteContext, {conflicts, refusal}: Found) => {
	const {method, write, live, managers, typed, tried} = object;
	const settle = settler(method, write, context);
	const wanted = asServed(write.desired);
	const conflictReason = createConflictReason(conflicts, live);
	const whyRefused = (path: FieldPath): string | null => refusal !== null && refusal.code === 'conflict' && conflicts.length > 0 ? conflictReason(path) : refusal?.message ?? null;
	return (change: RawChange): PlannedField | null => {
		const path = servedPath(change.path, write.desired);
		const {after, reason} = settle(path);
		const have = valueAt(live, path);
		const owner = blameOf(managers, path, helmManager);
		if (isSame(after, have)) {
			return change.change === 'extra'
				? null
				: {
					path,
					live: change.live,
					wanted: change.stored,
					outcome: 'survives',
					reason,
					owner,
					taken: false,
				};
		}

		if (after !== null && isTakenForSame(tried, path, have)) {
			return null;
		}

		const why = whyRefused(path) ?? (typed && tried?.kind !== 'applied' ? sealedChange(wanted, live, path, after) : null);
		return {
			path,
			live: have?.value ?? null,
			wanted: after?.value ?? null,
			outcome: why === null ? 'restored' : 'fails',
			reason: why ?? reason,
			owner,
			taken: write.forced && conflicts.some(conflict => isOnOneWay(conflict.path, path)),
		};
	};
};

/**
 * Predicts which fields of a live resource a rollback restores, removes or leaves different from the target, and
 * whether the write is rejected. Extra fields that stay untouched are omitted.
 * With client-side apply, Helm patches a custom resource with only the differences between the two manifests, so manual
 * edits survive (verified on Helm 3.22.0 and 4.3.1).
 */
export function plannedFields(object: ComparedObject): ComparedFields {
	const {method, write, live, managers, typed} = object;
	const context: WriteContext = {
		typed,
		entries: managers,
		ours: helmManager,
		live,
		upgrade: write,
		rollback: null,
	};
	const found = refusalFor(object, context);
	const tell = createTeller(object, context, found);
	const fields: PlannedField[] = [];
	for (const change of candidates(object)) {
		const field = tell(change);
		if (field !== null) {
			fields.push(field);
		}
	}

	const sealed = fields.find(({outcome}) => outcome === 'fails');
	const whole = found.refusal ?? (sealed === undefined ? null : {code: 'refused' as const, message: sealed.reason});
	const isWritten = fields.some(({outcome}) => outcome !== 'survives');
	// With client-side apply, Helm 3 and 4 send no patch if nothing changes.
	return whole === null || (method === 'csa' && !isWritten) ? {fields, refusal: null} : {fields: fields.map(field => field.outcome === 'restored' ? {...field, outcome: 'fails', reason: whole.message} : field), refusal: whole};
}
