import {isList, isMapping} from '../../record/json-kinds.ts';
import {lookupField} from '../fields/steps.ts';
import {encodeStringData} from './as-served.ts';
import {usesRetainKeys} from './keep-keys.ts';
import type {ApplySimulator, RevisionApply, ApplyContext} from './types.ts';
import {formatManifestReasonPrefix, areLookupsEqual, findNullAncestor, lookupNonNullField, findExistingAncestor} from './wanted.ts';

/**
 * Simulates the three-way strategic merge patch that Helm uses for built-in kinds. It writes every manifest field,
 * removes fields dropped since the previous manifest, and keeps the rest.
 */
export const simulateThreeWayMerge = (write: RevisionApply, {live}: ApplyContext): ApplySimulator => {
	const desired = encodeStringData(write.desired);
	// If the previous manifest lacks the resource, the base is the new manifest (upgrade) or the live state (rollback).
	const original = write.previous === null ? (write.revision === null ? desired : live) : encodeStringData(write.previous);
	return path => {
		const desiredField = lookupNonNullField(desired, path);
		const liveField = lookupField(live, path);
		if (desiredField !== null && areLookupsEqual(desiredField, liveField)) {
			return {after: desiredField, reason: `${formatManifestReasonPrefix(write.revision)} the live value.`};
		}

		if (desiredField !== null) {
			return {after: desiredField, reason: 'Helm\'s three-way merge restores the manifest value.'};
		}

		if (liveField === null) {
			return {after: null, reason: `${formatManifestReasonPrefix(write.revision)} no such field.`};
		}

		if (findNullAncestor(desired, path) !== null) {
			return {after: null, reason: 'The manifest sets this field to null, so Helm removes it.'};
		}

		const ancestor = findExistingAncestor(desired, path);
		const value = lookupField(desired, ancestor)?.value ?? null;
		if ((!isMapping(value) && !isList(value)) || (isList(value) && typeof path[ancestor.length] === 'number')) {
			return {after: null, reason: 'Helm replaces the enclosing list or value, which removes this field.'};
		}

		if (lookupField(original, path.slice(0, ancestor.length + 1)) !== null) {
			return {after: null, reason: 'The field is in the previous manifest but not the new one, so Helm removes it.'};
		}

		return usesRetainKeys(desired, live, ancestor)
			? {after: null, reason: 'Helm patches the parent with retainKeys, which removes this field.'}
			: {after: liveField, reason: 'Helm does not set this field, and client-side apply keeps fields added by others.'};
	};
};
