/**
 * Helm checks the field types of `metadata` before building resources (`metadata_decoder.go` in cli-runtime; verified
 * for names on Helm 3.22.0 and 4.3.1).
 */
import {isApiObject} from '../object/api-value.ts';

/** The path of a field with the wrong type, and a description of the expected type. */
export type TypeMismatch = {readonly path: ReadonlyArray<string | number>; readonly expected: string};

type TypeCheck = (value: unknown, path: TypeMismatch['path']) => TypeMismatch[];

const reportMismatch = (path: TypeMismatch['path'], expected: string): TypeMismatch[] => [{path, expected}];

/** Null is always valid and is equivalent to omitting the field. */
const allowMissing = (check: TypeCheck): TypeCheck => (value, path) => value === undefined || value === null ? [] : check(value, path);

const checkString = allowMissing((value, path) => typeof value === 'string' ? [] : reportMismatch(path, 'text'));
const checkBoolean = allowMissing((value, path) => typeof value === 'boolean' ? [] : reportMismatch(path, 'true or false'));
const checkInteger = allowMissing((value, path) => typeof value === 'number' && Number.isSafeInteger(value) ? [] : reportMismatch(path, 'an integer'));

const rfc3339Pattern = /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:[,.]\d+)?(?:Z|[+\-]\d\d:\d\d)$/v;
const checkTimestamp = allowMissing((value, path) => typeof value === 'string' && rfc3339Pattern.test(value) ? [] : reportMismatch(path, 'a timestamp such as 2026-01-31T12:00:00Z'));

const createListCheck = (check: TypeCheck): TypeCheck => allowMissing((value, path) => Array.isArray(value) ? value.flatMap((item: unknown, index) => check(item, [...path, index])) : reportMismatch(path, 'a list'));
const checkStringMap = allowMissing((value, path) => isApiObject(value) ? Object.entries(value).flatMap(([key, item]) => checkString(item, [...path, key])) : reportMismatch(path, 'a map of strings'));
const createFieldsCheck = (checks: Readonly<Record<string, TypeCheck>>): TypeCheck => allowMissing((value, path) => isApiObject(value)
	? Object.entries(checks).flatMap(([key, check]) => check(Object.hasOwn(value, key) ? value[key] : null, [...path, key]))
	: reportMismatch(path, 'a mapping'));

const checkObjectMeta = createFieldsCheck({
	name: checkString,
	generateName: checkString,
	namespace: checkString,
	selfLink: checkString,
	uid: checkString,
	resourceVersion: checkString,
	generation: checkInteger,
	creationTimestamp: checkTimestamp,
	deletionTimestamp: checkTimestamp,
	deletionGracePeriodSeconds: checkInteger,
	labels: checkStringMap,
	annotations: checkStringMap,
	finalizers: createListCheck(checkString),
	ownerReferences: createListCheck(createFieldsCheck({apiVersion: checkString, kind: checkString, name: checkString, uid: checkString, controller: checkBoolean, blockOwnerDeletion: checkBoolean})),
	managedFields: createListCheck(createFieldsCheck({manager: checkString, operation: checkString, apiVersion: checkString, time: checkTimestamp, fieldsType: checkString, subresource: checkString})),
});

const maxMetadataErrors = 10;

/** Returns the first `maxMetadataErrors` type mismatches, in ObjectMeta field order. */
export const findMetadataTypeErrors = (value: unknown): readonly TypeMismatch[] => checkObjectMeta(value, ['metadata']).slice(0, maxMetadataErrors);
