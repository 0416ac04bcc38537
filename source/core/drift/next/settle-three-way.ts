import {isList, isMapping} from '../../record/json-kinds.ts';
import {valueAt} from '../fields/steps.ts';
import {asServed} from './as-served.ts';
import {keepsKeys} from './keep-keys.ts';
import type {Settle, Write, WriteContext} from './types.ts';
import {has, isSame, nulledPart, wantedAt, wantedPart} from './wanted.ts';

/**
 * Simulates the three-way strategic merge patch that Helm uses for built-in kinds. It writes every manifest field,
 * removes fields dropped since the previous manifest, and keeps the rest.
 */
export const threeWay = (write: Write, {live}: WriteContext): Settle => {
	const wanted = asServed(write.desired);
	// If the previous manifest lacks the resource, the base is the new manifest (upgrade) or the live state (rollback).
	const original = write.previous === null ? (write.revision === null ? wanted : live) : asServed(write.previous);
	return path => {
		const want = wantedAt(wanted, path);
		const have = valueAt(live, path);
		if (want !== null && isSame(want, have)) {
			return {after: want, reason: `${has(write.revision)} the live value.`};
		}

		if (want !== null) {
			return {after: want, reason: 'Helm\'s three-way merge restores the manifest value.'};
		}

		if (have === null) {
			return {after: null, reason: `${has(write.revision)} no such field.`};
		}

		if (nulledPart(wanted, path) !== null) {
			return {after: null, reason: 'The manifest sets this field to null, so Helm removes it.'};
		}

		const around = wantedPart(wanted, path);
		const value = valueAt(wanted, around)?.value ?? null;
		if ((!isMapping(value) && !isList(value)) || (isList(value) && typeof path[around.length] === 'number')) {
			return {after: null, reason: 'Helm replaces the enclosing list or value, which removes this field.'};
		}

		if (valueAt(original, path.slice(0, around.length + 1)) !== null) {
			return {after: null, reason: 'The field is in the previous manifest but not the new one, so Helm removes it.'};
		}

		return keepsKeys(wanted, live, around)
			? {after: null, reason: 'Helm patches the parent with retainKeys, which removes this field.'}
			: {after: have, reason: 'Helm does not set this field, and client-side apply keeps fields added by others.'};
	};
};
