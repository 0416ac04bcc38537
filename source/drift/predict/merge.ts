import {isPathPrefix, lookupField, type FieldLookup, type FieldPath} from '../../shared/field-path.ts';
import {getOwnField, isJsonSuperset, isList, isMapping, type JsonValue} from '../../shared/json.ts';
import {isOwnedAtomically, ownsFieldOrDescendant} from '../managed-fields/parse.ts';
import type {ApplyContext, ApplySimulator, HelmApplyMethod, RevisionApply} from './apply-method.ts';
import {explainOwnership, formatFieldManager, isApplyingManager} from './conflicts.ts';
import {
	areLookupsEqual,
	encodeStringData,
	findExistingAncestor,
	findNullAncestor,
	formatManifestReasonPrefix,
	getPodSpecPath,
	lookupNonNullField,
} from './documents.ts';

const isVolumePath = (desired: JsonValue, path: FieldPath): boolean => {
	const podSpec = getPodSpecPath(desired);
	return podSpec !== null && path.length === podSpec.length + 2 && isPathPrefix([...podSpec, 'volumes'], path);
};

const isDeploymentStrategyPath = (desired: JsonValue, path: FieldPath): boolean =>
	getOwnField(desired, 'kind') === 'Deployment' && path.length === 2 && isPathPrefix(['spec', 'strategy'], path);

/**
 * Whether a client-side patch drops the keys of this map that are not in the manifest. Deployment strategies and Pod
 * volumes are patched with `retainKeys` whenever anything in them differs.
 *
 * Verified on Helm 3.22.0 and 4.3.1: if a `configMap` volume was manually changed to `emptyDir`, the patch removes
 * `emptyDir`, whereas server-side apply keeps both sources and is rejected.
 */
const usesRetainKeys = (desired: JsonValue, live: JsonValue, path: FieldPath): boolean => {
	if (!isVolumePath(desired, path) && !isDeploymentStrategyPath(desired, path)) {
		return false;
	}

	const desiredValue = lookupField(desired, path)?.value ?? null;
	const liveField = lookupField(live, path);
	return liveField !== null && !isJsonSuperset(liveField.value, desiredValue);
};

/** Server-side apply writes every manifest field, removes other fields that only Helm owns, and keeps the rest. */
const simulateServerSideApply = (write: RevisionApply, context: ApplyContext): ApplySimulator => {
	const {entries, live} = context;
	const desired = encodeStringData(write.desired);
	const otherManagers = entries.filter(entry => !isApplyingManager(entry, write, context));
	/** Whether the field's ancestor is replaced atomically. */
	const isReplaced = (ancestor: FieldPath, path: FieldPath): boolean => {
		const value = lookupField(desired, ancestor)?.value ?? null;
		const step = path[ancestor.length];
		return isList(value) && typeof step === 'number'
			? !entries.some(entry => entry.ownsBelow(ancestor))
			: (!isList(value) && !isMapping(value)) || (ancestor.length > 0 && isOwnedAtomically(entries, ancestor));
	};

	return (path, livePath = path) => {
		const desiredField = lookupNonNullField(desired, path);
		const liveField = lookupField(live, livePath);
		if (desiredField !== null && areLookupsEqual(desiredField, liveField)) {
			return {after: desiredField, reason: `${formatManifestReasonPrefix(write.revision)} the live value.`};
		}

		const otherOwner = otherManagers.find(entry => ownsFieldOrDescendant(entry, livePath));
		if (desiredField !== null) {
			return {
				after: desiredField,
				reason:
					write.forced && otherOwner !== undefined
						? `With --force-conflicts, Helm takes ownership of the field from ${formatFieldManager(otherOwner)}.`
						: 'No other field manager owns this field, so Helm applies its value.',
			};
		}

		if (liveField === null) {
			return {after: null, reason: `${formatManifestReasonPrefix(write.revision)} no such field.`};
		}

		const nullAncestor = findNullAncestor(desired, path);
		if (
			(nullAncestor !== null && isOwnedAtomically(entries, nullAncestor)) ||
			isReplaced(findExistingAncestor(desired, path), path)
		) {
			return {after: null, reason: 'Helm replaces the entire parent value, which removes this field.'};
		}

		if (otherOwner !== undefined) {
			return {after: liveField, ...explainOwnership(otherOwner, 'and Helm does not set it')};
		}

		return entries.some(entry => ownsFieldOrDescendant(entry, livePath))
			? {after: null, reason: 'Helm owns this field and it is no longer in the manifest, so Helm removes it.'}
			: {after: liveField, reason: 'Helm neither owns nor sets this field.'};
	};
};

/**
 * Simulates the three-way strategic merge patch that Helm uses for built-in kinds. It writes every manifest field,
 * removes fields dropped since the previous manifest, and keeps the rest.
 */
const simulateThreeWayMerge = (write: RevisionApply, {live}: ApplyContext): ApplySimulator => {
	const desired = encodeStringData(write.desired);
	// If the previous manifest lacks the resource, the base is the new manifest (upgrade) or the live state (rollback).
	const original =
		write.previous === null ? (write.revision === null ? desired : live) : encodeStringData(write.previous);
	return (path, livePath = path) => {
		const desiredField = lookupNonNullField(desired, path);
		const liveField = lookupField(live, livePath);
		if (desiredField !== null && areLookupsEqual(desiredField, liveField)) {
			return {after: desiredField, reason: `${formatManifestReasonPrefix(write.revision)} the live value.`};
		}

		if (desiredField !== null) {
			return {after: desiredField, reason: "Helm's three-way merge restores the manifest value."};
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
			return {
				after: null,
				reason: 'The field is in the previous manifest but not the new one, so Helm removes it.',
			};
		}

		return usesRetainKeys(desired, live, ancestor)
			? {after: null, reason: 'Helm patches the parent with retainKeys, which removes this field.'}
			: {
					after: liveField,
					reason: 'Helm does not set this field, and client-side apply keeps fields added by others.',
				};
	};
};

/** Whether two manifests differ at a path. Lists are compared whole, because a JSON merge patch replaces them. */
const differsAtPath = (before: JsonValue, after: JsonValue, path: FieldPath): boolean => {
	let [oldField, newField]: [FieldLookup, FieldLookup] = [{value: before}, {value: after}];
	for (const step of path) {
		if (
			oldField === null ||
			newField === null ||
			!isMapping(oldField.value) ||
			!isMapping(newField.value) ||
			typeof step !== 'string'
		) {
			break;
		}

		[oldField, newField] = [lookupField(oldField.value, [step]), lookupField(newField.value, [step])];
	}

	return !areLookupsEqual(oldField, newField);
};

/** For kinds that are not built in, Helm sends only the diff between two manifests and ignores the live state. */
const simulateTwoWayMerge = (write: RevisionApply, {live}: ApplyContext): ApplySimulator => {
	const original = write.previous ?? (write.revision === null ? write.desired : live);
	return (path, livePath = path) =>
		differsAtPath(original, write.desired, path)
			? {
					after: lookupNonNullField(write.desired, path),
					reason: 'The old and new manifests differ here, so Helm patches this field.',
				}
			: {
					after: lookupField(live, livePath),
					reason: 'For this kind, Helm patches only fields that change between the old and new manifests, and this one does not.',
				};
};

/** Selects the merge strategy that Helm uses for an apply method and kind (verified on Helm 3.22.0 and 4.3.1). */
export const createApplySimulator = (
	method: HelmApplyMethod,
	write: RevisionApply,
	context: ApplyContext,
): ApplySimulator =>
	method === 'ssa'
		? simulateServerSideApply(write, context)
		: context.typed
			? simulateThreeWayMerge(write, context)
			: simulateTwoWayMerge(write, context);
