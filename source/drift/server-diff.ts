import {textAt} from '../kubernetes/fields.ts';
import {assignedMetadataKeys} from '../kubernetes/object-metadata.ts';
import type {ApplyConflict} from '../kubernetes/types.ts';
import type {FieldChange} from '../shared/diff/change.ts';
import {isPathPrefix, lookupField, type FieldPath, type FieldPathSegment} from '../shared/field-path.ts';
import {isMapping, omitKeys, type JsonValue} from '../shared/json.ts';
import {compareObjects, normalizeDifference, type ComparisonInput, type ObjectComparison} from './compare.ts';
import {getSidePath} from './location.ts';
import {describeFieldManager} from './managed-fields/managers.ts';
import {ownsFieldOrDescendant, type ManagedFieldsEntry} from './managed-fields/parse.ts';
import {encodeStringData} from './predict/documents.ts';
import type {Difference, FieldOwner, IgnoredDifference} from './types.ts';
import {createDifferenceWalker, getSchemaContext} from './walk.ts';

const formatServerSegment = (segment: FieldPathSegment): string => {
	if (typeof segment === 'string') {
		return `.${segment}`;
	}

	if (typeof segment === 'number') {
		return `[${segment}]`;
	}

	return 'keys' in segment
		? `[${segment.keys
				.toSorted(([a], [b]) => (a < b ? -1 : 1))
				.map(([name, value]) => `${name}=${JSON.stringify(value)}`)
				.join(',')}]`
		: `[=${JSON.stringify(segment.value)}]`;
};

/**
 * Formats a path as the API server does. The result can be compared but not parsed, because dots in keys are not
 * escaped (`.metadata.annotations.meta.helm.sh/release-name`).
 */
export const formatServerPath = (path: FieldPath): string => path.map(segment => formatServerSegment(segment)).join('');

const isWithinServerPath = (path: string, ancestor: string): boolean =>
	path === ancestor || (path.startsWith(ancestor) && /^[.[]/u.test(path.slice(ancestor.length)));

/**
 * Finds a field's owner in the conflicts of an unforced apply, or returns null if no conflict involves the field.
 * Conflicts have no timestamp, so the time comes from `managedFields`.
 */
export const findOwnerInConflicts = (
	conflicts: readonly ApplyConflict[],
	managers: readonly ManagedFieldsEntry[],
	path: FieldPath,
): FieldOwner | null => {
	const text = formatServerPath(path);
	const found = conflicts.find(
		conflict =>
			conflict.manager !== '' &&
			(isWithinServerPath(text, conflict.path) || isWithinServerPath(conflict.path, text)),
	);
	if (found === undefined) {
		return null;
	}

	const {manager, subresource} = found;
	const operation = found.apiVersion === null ? 'Apply' : 'Update';
	const entry = managers.find(
		candidate =>
			candidate.manager === manager && candidate.subresource === subresource && candidate.operation === operation,
	);
	return {
		manager,
		operation,
		subresource,
		time: entry?.time ?? null,
		label: describeFieldManager({manager, operation, subresource}),
	};
};

/** Removes the status and the metadata that can change on any write, including a dry run. */
const omitServerFields = (object: Readonly<Record<string, JsonValue>>): JsonValue => {
	const {status: _status, metadata = null, ...rest} = object;
	return {...rest, metadata: isMapping(metadata) ? omitKeys(metadata, assignedMetadataKeys) : metadata};
};

export const isOverlappingPath = (path: FieldPath, other: FieldPath): boolean =>
	isPathPrefix(path, other) || isPathPrefix(other, path);

const overlapsAnyChange = (changes: readonly FieldChange[], {path}: FieldChange): boolean =>
	changes.some(other => isOverlappingPath(other.path, path));

/** Whether the document has the field, or its closest existing ancestor is a list. */
const declaresPath = (document: JsonValue, path: FieldPath): boolean => {
	let {length} = path;
	while (length > 0 && lookupField(document, path.slice(0, length)) === null) {
		length--;
	}

	return length === path.length || Array.isArray(lookupField(document, path.slice(0, length))?.value ?? null);
};

/**
 * Detects drift using the result of a server-side dry run with `--force-conflicts`. Falls back to the local comparison
 * if that result is not an object.
 *
 * A field that the apply would change is drift if the release sets or owns it. Other changes come from the API server
 * or a webhook and are ignored, as are local differences that the apply leaves unchanged. An apply does not remove
 * fields added by others or left by a client-side apply, so those come from the local comparison.
 *
 * Verified on Helm 3.22.0 and 4.3.1: the dry run equals the live state after an install, upgrade or rollback.
 */
export const compareWithDryRun = (input: ComparisonInput, dryRunResult: JsonValue): ObjectComparison => {
	const {desired, live, managers, normalizers} = input;
	const local = compareObjects(input);
	if (!isMapping(dryRunResult)) {
		return local;
	}

	const {releaseManager} = local;
	const apiVersion = textAt(desired, 'apiVersion') ?? '';
	const schemaContext = getSchemaContext(desired, managers);
	const stored = schemaContext.group === '' ? encodeStringData(desired) : desired;
	const isReleaseField = (path: FieldPath): boolean =>
		declaresPath(stored, path) ||
		(releaseManager !== null &&
			managers.some(entry => entry.manager === releaseManager && ownsFieldOrDescendant(entry, path)));

	const changes: FieldChange[] = [];
	const ignored: IgnoredDifference[] = [];
	for (const effect of createDifferenceWalker(schemaContext).walk(omitServerFields(dryRunResult), live)) {
		const {path} = effect.change;
		const difference: Difference = {
			...effect,
			change: {
				...effect.change,
				before: lookupField(stored, getSidePath(effect.change, 'before'))?.value ?? effect.change.before,
			},
		};
		const {change} = difference;
		const found = normalizeDifference(
			difference,
			{...input, ...schemaContext, apiVersion, releaseManager},
			normalizers,
		);
		if (found !== null) {
			ignored.push(found);
		} else if (isReleaseField(path) || overlapsAnyChange(local.changes, change)) {
			changes.push(change);
		} else {
			ignored.push({
				...change,
				code: 'server-writes',
				reason: 'the API server or a webhook changes this on every apply',
			});
		}
	}

	const reported = [...changes, ...ignored];
	const localOnlyChanges = local.changes.filter(change => !overlapsAnyChange(reported, change));
	// An apply ignores stored nulls, so an unchanged dry run proves nothing about those fields.
	const isInvisibleToDryRun = ({change, before}: FieldChange): boolean => change === 'added' || before === null;
	return {
		...local,
		changes: [...changes, ...localOnlyChanges.filter(change => isInvisibleToDryRun(change))],
		folded: [
			...local.folded.filter(change => !overlapsAnyChange(reported, change)),
			...ignored,
			...localOnlyChanges
				.filter(change => !isInvisibleToDryRun(change))
				.map(change => ({
					...change,
					code: 'dry-run',
					reason: 'the values are equivalent: a server-side dry run leaves this field unchanged',
				})),
		],
		extras: local.extras.filter(({path}) => !changes.some(change => isOverlappingPath(change.path, path))),
	};
};
