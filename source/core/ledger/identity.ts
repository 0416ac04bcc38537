import {parseRecordName} from '../object/record-name.ts';
import type {StoredObject} from '../object/stored-object.ts';
import {readHelm2Metadata, isHelm2Record} from '../record/helm2.ts';
import type {ReleaseRecord} from './types.ts';

const parseVersionLabel = (text: string | undefined): number | null => text !== undefined && /^\d{1,9}$/v.test(text) ? Number(text) : null;

/** Runs for every record in the cluster, so the cheap `owner=helm` check comes first. */
const isTillerObject = (object: StoredObject): boolean => object.labels['owner'] !== 'helm' && isHelm2Record(object);

/** Reads the revision from the labels, falling back to the object name. The body may disagree. */
export const getRevisionFromMetadata = (object: StoredObject): number | null => isTillerObject(object)
	? readHelm2Metadata(object).version
	: parseVersionLabel(object.labels['version']) ?? parseRecordName(object.name)?.revision ?? null;

/** Reads the revision from the decoded body, falling back to the labels and object name. */
export const getRecordRevision = ({object, decoded}: ReleaseRecord): number | null => decoded?.release?.version ?? decoded?.helm2?.version ?? getRevisionFromMetadata(object);

/**
 * Uses the name label, as Helm does, and then the release in the object name. Falls back to the whole object name so
 * that no record is hidden.
 */
export const getRecordReleaseName = (object: StoredObject): string => (isTillerObject(object) ? readHelm2Metadata(object).name : object.labels['name'] ?? parseRecordName(object.name)?.release) ?? object.name;

/** Returns the status label, converting Helm 2 statuses to Helm 3 spelling. */
export const getLabelStatus = (object: StoredObject): string | null => isTillerObject(object)
	? readHelm2Metadata(object).status?.toLowerCase().replaceAll('_', '-') ?? null
	: object.labels['status'] ?? null;

/** Checks whether Helm's label selector (`name=X,owner=helm`) matches. Helm ignores the type and object name. */
export const matchesHelmSelector = (object: StoredObject, name: string): boolean => object.labels['owner'] === 'helm' && object.labels['name'] === name;

/** Checks whether Helm can find and decode the record. A body that is not loaded yet is assumed to be decodable. */
export const isVisibleToHelm = ({object, decoded}: ReleaseRecord, name: string): boolean => matchesHelmSelector(object, name) && decoded?.ok !== false;
