/**
 * Helm checks the field types of `metadata` before building resources (`metadata_decoder.go` in cli-runtime; verified
 * for names on Helm 3.22.0 and 4.3.1).
 */
import {isApiObject} from '../object/api-value.ts';

/** The path of a field with the wrong type, and a description of the expected type. */
export type WrongPart = {readonly path: ReadonlyArray<string | number>; readonly expected: string};

type Check = (value: unknown, path: WrongPart['path']) => WrongPart[];

const wrong = (path: WrongPart['path'], expected: string): WrongPart[] => [{path, expected}];

/** Null is always valid and is equivalent to omitting the field. */
const optional = (check: Check): Check => (value, path) => value === undefined || value === null ? [] : check(value, path);

const text = optional((value, path) => typeof value === 'string' ? [] : wrong(path, 'text'));
const flag = optional((value, path) => typeof value === 'boolean' ? [] : wrong(path, 'true or false'));
const whole = optional((value, path) => typeof value === 'number' && Number.isSafeInteger(value) ? [] : wrong(path, 'an integer'));

const instant = /^\d{4}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])T(?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:[,.]\d+)?(?:Z|[+\-]\d\d:\d\d)$/v;
const time = optional((value, path) => typeof value === 'string' && instant.test(value) ? [] : wrong(path, 'a timestamp such as 2026-01-31T12:00:00Z'));

const each = (check: Check): Check => optional((value, path) => Array.isArray(value) ? value.flatMap((item: unknown, index) => check(item, [...path, index])) : wrong(path, 'a list'));
const texts = optional((value, path) => isApiObject(value) ? Object.entries(value).flatMap(([key, item]) => text(item, [...path, key])) : wrong(path, 'a map of strings'));
const fields = (checks: Readonly<Record<string, Check>>): Check => optional((value, path) => isApiObject(value)
	? Object.entries(checks).flatMap(([key, check]) => check(Object.hasOwn(value, key) ? value[key] : null, [...path, key]))
	: wrong(path, 'a mapping'));

const metadata = fields({
	name: text,
	generateName: text,
	namespace: text,
	selfLink: text,
	uid: text,
	resourceVersion: text,
	generation: whole,
	creationTimestamp: time,
	deletionTimestamp: time,
	deletionGracePeriodSeconds: whole,
	labels: texts,
	annotations: texts,
	finalizers: each(text),
	ownerReferences: each(fields({apiVersion: text, kind: text, name: text, uid: text, controller: flag, blockOwnerDeletion: flag})),
	managedFields: each(fields({manager: text, operation: text, apiVersion: text, time, fieldsType: text, subresource: text})),
});

const most = 10;

/** Returns the first `maxMetadataErrors` type mismatches, in ObjectMeta field order. */
export const wrongMetadata = (value: unknown): readonly WrongPart[] => metadata(value, ['metadata']).slice(0, most);
