import {isList, isMapping} from '../../record/json-kinds.ts';
import {valueAt} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import {asServed} from './as-served.ts';
import {isHolder, isOwn, isPiece, nameOf} from './claims.ts';
import type {Settle, Write, WriteContext} from './types.ts';
import {has, isSame, nulledPart, wantedAt, wantedPart} from './wanted.ts';

/** Server-side apply writes every manifest field, removes other fields that only Helm owns, and keeps the rest. */
export const serverSide = (write: Write, context: WriteContext): Settle => {
	const {entries, live} = context;
	const wanted = asServed(write.desired);
	const others = entries.filter(entry => !isOwn(entry, write, context));
	/** Whether the field's ancestor is replaced atomically. */
	const isReplaced = (around: FieldPath, path: FieldPath): boolean => {
		const value = valueAt(wanted, around)?.value ?? null;
		const step = path[around.length];
		return isList(value) && typeof step === 'number' ? !entries.some(entry => entry.ownsBelow(around)) : (!isList(value) && !isMapping(value)) || (around.length > 0 && isPiece(entries, around));
	};

	return path => {
		const want = wantedAt(wanted, path);
		const have = valueAt(live, path);
		if (want !== null && isSame(want, have)) {
			return {after: want, reason: `${has(write.revision)} the live value.`};
		}

		const other = others.find(entry => isHolder(entry, path));
		if (want !== null) {
			return {after: want, reason: write.forced && other !== undefined ? `With --force-conflicts, Helm takes ownership of the field from ${nameOf(other)}.` : 'No other field manager owns this field, so Helm applies its value.'};
		}

		if (have === null) {
			return {after: null, reason: `${has(write.revision)} no such field.`};
		}

		const nulled = nulledPart(wanted, path);
		if ((nulled !== null && isPiece(entries, nulled)) || isReplaced(wantedPart(wanted, path), path)) {
			return {after: null, reason: 'Helm replaces the entire parent value, which removes this field.'};
		}

		if (other !== undefined) {
			return {after: have, reason: `Owned by ${nameOf(other)}, and Helm does not set it.`};
		}

		return entries.some(entry => isHolder(entry, path))
			? {after: null, reason: 'Helm owns this field and it is no longer in the manifest, so Helm removes it.'}
			: {after: have, reason: 'Helm neither owns nor sets this field.'};
	};
};
