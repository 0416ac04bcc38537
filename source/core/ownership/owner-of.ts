import {readHelmOwnership} from '../drift/marks.ts';
import type {ExpectedOwner} from '../drift/object-state.ts';
import {getObjectList, getStringList} from '../health/read.ts';
import {getNonEmptyStringField, isApiObject, getObjectField, getStringField, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import {toolDisplayNames} from './owner-words.ts';
import {findToolMarkers} from './tool-marks.ts';
import type {PendingDeletion, ObjectOwner} from './types.ts';

const getMetadata = (value: JsonValue): ApiObject => isApiObject(value) ? getObjectField(value, 'metadata') : {};

/** Returns the controlling owner reference, or else the first one, as `KIND/NAME`. */
const findOwnerReference = (metadata: ApiObject): string | null => {
	const references = getObjectList(metadata, 'ownerReferences');
	const reference = references.find(({controller}) => controller === true) ?? references[0];
	return reference === undefined ? null : `${getStringField(reference, 'kind') ?? 'object'}/${getStringField(reference, 'name') ?? '?'}`;
};

/**
 * Determines the owner of a live resource. Helm's ownership metadata takes precedence (`checkOwnership` in Helm 3 and
 * 4), followed by owner references, then the metadata and field managers of deployment tools.
 * The managed-by label alone proves nothing, because many charts set it. Does not check whether another release's
 * manifest still contains the resource.
 */
export const determineResourceOwner = (live: JsonValue, currentRelease: ExpectedOwner): ObjectOwner => {
	const {release, namespace} = readHelmOwnership(live);
	if (release !== null) {
		const ownerNamespace = namespace ?? currentRelease.namespace;
		return release === currentRelease.release && ownerNamespace === currentRelease.namespace
			? {kind: 'this-release'}
			: {kind: 'other-release', namespace: ownerNamespace, name: release, lists: 'unknown'};
	}

	const metadata = getMetadata(live);
	const reference = findOwnerReference(metadata);
	if (reference !== null) {
		return {kind: 'controller', by: reference, reference: true};
	}

	const [marker] = isApiObject(live) ? findToolMarkers(live) : [];
	return marker === undefined ? {kind: 'nobody'} : {kind: 'controller', by: toolDisplayNames[marker.tool], reference: false};
};

/** Returns null unless the resource is being deleted. */
export const getPendingDeletion = (live: JsonValue): PendingDeletion | null => {
	const metadata = getMetadata(live);
	const since = getNonEmptyStringField(metadata, 'deletionTimestamp');
	return since === null ? null : {since, finalizers: getStringList(metadata, 'finalizers')};
};
