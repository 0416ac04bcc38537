import {marksOf} from '../drift/marks.ts';
import type {ReleaseName} from '../drift/object-state.ts';
import {objectsAt, textListAt} from '../health/read.ts';
import {filledTextAt, isApiObject, objectAt, textAt, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import {ownerNames} from './owner-words.ts';
import {toolMarks} from './tool-marks.ts';
import type {Leaving, ObjectOwner} from './types.ts';

const metadataOf = (value: JsonValue): ApiObject => isApiObject(value) ? objectAt(value, 'metadata') : {};

/** Returns the controlling owner reference, or else the first one, as `KIND/NAME`. */
const referenceOf = (metadata: ApiObject): string | null => {
	const references = objectsAt(metadata, 'ownerReferences');
	const reference = references.find(({controller}) => controller === true) ?? references[0];
	return reference === undefined ? null : `${textAt(reference, 'kind') ?? 'object'}/${textAt(reference, 'name') ?? '?'}`;
};

/**
 * Determines the owner of a live resource. Helm's ownership metadata takes precedence (`checkOwnership` in Helm 3 and
 * 4), followed by owner references, then the metadata and field managers of deployment tools.
 * The managed-by label alone proves nothing, because many charts set it. Does not check whether another release's
 * manifest still contains the resource.
 */
export const ownerOf = (live: JsonValue, mine: ReleaseName): ObjectOwner => {
	const {release, namespace} = marksOf(live);
	if (release !== null) {
		const where = namespace ?? mine.namespace;
		return release === mine.release && where === mine.namespace
			? {kind: 'this-release'}
			: {kind: 'other-release', namespace: where, name: release, lists: 'unknown'};
	}

	const metadata = metadataOf(live);
	const reference = referenceOf(metadata);
	if (reference !== null) {
		return {kind: 'controller', by: reference, reference: true};
	}

	const [mark] = isApiObject(live) ? toolMarks(live) : [];
	return mark === undefined ? {kind: 'nobody'} : {kind: 'controller', by: ownerNames[mark.tool], reference: false};
};

/** Returns null unless the resource is being deleted. */
export const leavingOf = (live: JsonValue): Leaving | null => {
	const metadata = metadataOf(live);
	const since = filledTextAt(metadata, 'deletionTimestamp');
	return since === null ? null : {since, finalizers: textListAt(metadata, 'finalizers')};
};
