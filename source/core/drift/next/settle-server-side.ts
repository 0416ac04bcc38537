import {isList, isMapping} from '../../record/json-kinds.ts';
import {lookupField} from '../fields/steps.ts';
import type {FieldPath} from '../path.ts';
import {encodeStringData} from './as-served.ts';
import {ownsFieldOrDescendant, isApplyingManager, isOwnedAtomically, formatFieldManager} from './claims.ts';
import type {ApplySimulator, RevisionApply, ApplyContext} from './types.ts';
import {formatManifestReasonPrefix, areLookupsEqual, findNullAncestor, lookupNonNullField, findExistingAncestor} from './wanted.ts';

/** Server-side apply writes every manifest field, removes other fields that only Helm owns, and keeps the rest. */
export const simulateServerSideApply = (write: RevisionApply, context: ApplyContext): ApplySimulator => {
	const {entries, live} = context;
	const desired = encodeStringData(write.desired);
	const otherManagers = entries.filter(entry => !isApplyingManager(entry, write, context));
	/** Whether the field's ancestor is replaced atomically. */
	const isReplaced = (ancestor: FieldPath, path: FieldPath): boolean => {
		const value = lookupField(desired, ancestor)?.value ?? null;
		const step = path[ancestor.length];
		return isList(value) && typeof step === 'number' ? !entries.some(entry => entry.ownsBelow(ancestor)) : (!isList(value) && !isMapping(value)) || (ancestor.length > 0 && isOwnedAtomically(entries, ancestor));
	};

	return path => {
		const desiredField = lookupNonNullField(desired, path);
		const liveField = lookupField(live, path);
		if (desiredField !== null && areLookupsEqual(desiredField, liveField)) {
			return {after: desiredField, reason: `${formatManifestReasonPrefix(write.revision)} the live value.`};
		}

		const otherOwner = otherManagers.find(entry => ownsFieldOrDescendant(entry, path));
		if (desiredField !== null) {
			return {after: desiredField, reason: write.forced && otherOwner !== undefined ? `With --force-conflicts, Helm takes ownership of the field from ${formatFieldManager(otherOwner)}.` : 'No other field manager owns this field, so Helm applies its value.'};
		}

		if (liveField === null) {
			return {after: null, reason: `${formatManifestReasonPrefix(write.revision)} no such field.`};
		}

		const nullAncestor = findNullAncestor(desired, path);
		if ((nullAncestor !== null && isOwnedAtomically(entries, nullAncestor)) || isReplaced(findExistingAncestor(desired, path), path)) {
			return {after: null, reason: 'Helm replaces the entire parent value, which removes this field.'};
		}

		if (otherOwner !== undefined) {
			return {after: liveField, reason: `Owned by ${formatFieldManager(otherOwner)}, and Helm does not set it.`};
		}

		return entries.some(entry => ownsFieldOrDescendant(entry, path))
			? {after: null, reason: 'Helm owns this field and it is no longer in the manifest, so Helm removes it.'}
			: {after: liveField, reason: 'Helm neither owns nor sets this field.'};
	};
};
