import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import {isHelm2Record, parseRecordName, readHelm2Metadata} from '../record/storage-object.ts';
import type {RecordMismatch} from '../record/types.ts';
import type {ReleaseRecord, ReleaseReference, Revision} from './types.ts';

const parseVersionLabel = (text: string | undefined): number | null =>
	text !== undefined && /^\d{1,9}$/u.test(text) ? Number(text) : null;

/** Runs for every record in the cluster, so the cheap `owner=helm` check comes first. */
const isTillerObject = (object: StoredObject): boolean => object.labels['owner'] !== 'helm' && isHelm2Record(object);

/** Reads the revision from the labels, falling back to the object name. The body may disagree. */
export const getRevisionFromMetadata = (object: StoredObject): number | null =>
	isTillerObject(object)
		? readHelm2Metadata(object).version
		: (parseVersionLabel(object.labels['version']) ?? parseRecordName(object.name)?.revision ?? null);

/** Reads the revision from the decoded body, falling back to the labels and object name. */
export const getRecordRevision = ({object, decoded}: ReleaseRecord): number | null =>
	decoded?.release?.version ?? decoded?.helm2?.version ?? getRevisionFromMetadata(object);

/**
 * Uses the name label, as Helm does, and then the release in the object name. Falls back to the whole object name so
 * that no record is hidden.
 */
export const getRecordReleaseName = (object: StoredObject): string =>
	(isTillerObject(object)
		? readHelm2Metadata(object).name
		: (object.labels['name'] ?? parseRecordName(object.name)?.release)) ?? object.name;

/** Returns the status label, converting Helm 2 statuses to Helm 3 spelling. */
export const getLabelStatus = (object: StoredObject): string | null =>
	isTillerObject(object)
		? (readHelm2Metadata(object).status?.toLowerCase().replaceAll('_', '-') ?? null)
		: (object.labels['status'] ?? null);

/** Checks whether Helm's label selector (`name=X,owner=helm`) matches. Helm ignores the type and object name. */
export const matchesHelmSelector = (object: StoredObject, name: string): boolean =>
	object.labels['owner'] === 'helm' && object.labels['name'] === name;

/** Checks whether Helm can find and decode the record. A body that is not loaded yet is assumed to be decodable. */
export const isVisibleToHelm = ({object, decoded}: ReleaseRecord, name: string): boolean =>
	matchesHelmSelector(object, name) && decoded?.ok !== false;

/**
 * Matches by name label or object name, so that a record is still shown when the two disagree. Helm only uses the
 * label.
 */
export const belongsToRelease = (object: StoredObject, name: string): boolean =>
	getRecordReleaseName(object) === name || parseRecordName(object.name)?.release === name;

/** A null namespace or name matches everything. */
export const isRecordInScope = (
	object: StoredObject,
	{namespace, name}: {readonly namespace: string | null; readonly name: string | null},
): boolean =>
	(namespace === null || object.namespace === namespace) && (name === null || belongsToRelease(object, name));

/** The default namespace of a release's resources, and the one in their ownership annotations. */
export const getTargetNamespace = (release: Pick<ReleaseReference, 'namespace' | 'targetNamespace'>): string | null =>
	release.targetNamespace ?? release.namespace;

/** Returns the namespace in a record's body if Flux stored the record in another one on purpose. */
export const findSeparateTargetNamespace = ({object, decoded}: ReleaseRecord): string | undefined => {
	const namespace = decoded?.release?.namespace ?? null;
	const isMisplaced = decoded?.mismatches.some(({field}) => field === 'namespace') === true;
	return namespace === null || object.namespace === null || namespace === object.namespace || isMisplaced
		? undefined
		: namespace;
};

/** Returns the mismatches in namespace, release name or revision between a record's object metadata and its body. */
export const filterLocationMismatches = (mismatches: readonly RecordMismatch[]): readonly RecordMismatch[] =>
	mismatches.filter(
		({field, body, object}) => field !== 'status' && body !== null && object !== null && body !== object,
	);

/** Checks whether a record was moved, copied or restored to a namespace or name that does not match its body. */
export const isMisplacedRecord = ({mismatches}: Pick<Revision, 'mismatches'>): boolean =>
	filterLocationMismatches(mismatches).length > 0;

/** Sorts records newest first, by their metadata. */
export const sortByRevision = (objects: readonly StoredObject[]): readonly StoredObject[] =>
	objects.toSorted((a, b) => (getRevisionFromMetadata(b) ?? 0) - (getRevisionFromMetadata(a) ?? 0));
