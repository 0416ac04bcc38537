import type {JsonValue} from '../../record/types.ts';
import {isSameStep, valueAt} from '../fields/steps.ts';
import {printPath, type FieldPath} from '../path.ts';
import {nameOf} from './claims.ts';
import type {Conflict} from './conflicts.ts';

/** Whether one path is a prefix of the other, resolving list items against the live resource. */
const isOnTheWay = (one: FieldPath, other: FieldPath, live: JsonValue): boolean => {
	const shared = Math.min(one.length, other.length);
	return one.slice(0, shared).every((step, index) => isSameStep(step, other[index]!, valueAt(live, other.slice(0, index))?.value ?? null));
};

const prefixes = (path: FieldPath): readonly string[] => path.map((_step, index) => printPath(path.slice(0, index + 1)));

/**
 * Creates a function that explains why the apply fails for a given field. It cites a conflict that overlaps the field
 * if there is one, and otherwise the resource's first conflict.
 */
export const createConflictReason = (conflicts: readonly Conflict[], live: JsonValue): ((path: FieldPath) => string) => {
	// Index the conflicts by path, because a ConfigMap can have thousands of conflicting keys.
	const held = new Map(conflicts.toReversed().map(conflict => [printPath(conflict.path), conflict]));
	const within = new Map(conflicts.toReversed().flatMap(conflict => prefixes(conflict.path).map(prefix => [prefix, conflict] as const)));
	const isPlain = (path: FieldPath): boolean => path.every(step => typeof step === 'string');
	return path => {
		const texts = prefixes(path);
		const found = within.get(texts.at(-1) ?? '') ?? texts.map(text => held.get(text)).find(conflict => conflict !== undefined);
		const own = found ?? (isPlain(path) ? undefined : conflicts.find(conflict => isOnTheWay(conflict.path, path, live)));
		if (own !== undefined) {
			return `Owned by ${nameOf(own.entry)}, so server-side apply fails with a conflict.`;
		}

		const {entry, path: other} = conflicts[0]!;
		return `Server-side apply fails for the whole resource with a conflict: ${printPath(other)} is owned by ${nameOf(entry)}.`;
	};
};
