import {parseRecordName} from '../object/record-name.ts';
import type {StoredObject} from '../object/stored-object.ts';
import {getRecordReleaseName} from './identity.ts';

/**
 * Matches by name label or object name, so that a record is still shown when the two disagree. Helm only uses the
 * label.
 */
export const belongsToRelease = (object: StoredObject, name: string): boolean => getRecordReleaseName(object) === name || parseRecordName(object.name)?.release === name;

/** A null namespace or name matches everything. */
export const isRecordInScope = (object: StoredObject, {namespace, name}: {readonly namespace: string | null; readonly name: string | null}): boolean =>
	(namespace === null || object.namespace === namespace) && (name === null || belongsToRelease(object, name));
