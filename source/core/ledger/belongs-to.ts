import {parseRecordName} from '../object/record-name.ts';
import type {StoredObject} from '../object/stored-object.ts';
import {releaseNameOf} from './identity.ts';

/**
 * Matches by name label or object name, so that a record is still shown when the two disagree. Helm only uses the
 * label.
 */
export const belongsTo = (object: StoredObject, name: string): boolean => releaseNameOf(object) === name || parseRecordName(object.name)?.release === name;

/** A null namespace or name matches everything. */
export const isInScope = (object: StoredObject, {namespace, name}: {readonly namespace: string | null; readonly name: string | null}): boolean =>
	(namespace === null || object.namespace === namespace) && (name === null || belongsTo(object, name));
