import type {JsonValue} from '../record/types.ts';
import {createRedactedLookup} from '../redact/redacted-whole.ts';
import type {Redactor} from '../redact/redactor.ts';
import type {DiffChange, ObjectDiff, ValuesDiff} from './types.ts';

export type RedactedChange = {readonly before: JsonValue; readonly after: JsonValue};

type DiffRedactor = Pick<Redactor, 'json' | 'fingerprint'>;

const createChangeRedactor = (redactor: DiffRedactor, documents: {readonly before: JsonValue; readonly after: JsonValue}, root: readonly string[]): (change: DiffChange) => RedactedChange => {
	const [redactBefore, redactAfter] = [createRedactedLookup(redactor, documents.before, root), createRedactedLookup(redactor, documents.after, root)];
	return ({before, after, locations: paths}) => ({before: redactBefore(paths.before, before), after: redactAfter(paths.after, after)});
};

/** Creates a function that redacts both values of a change in the context of the whole resource. */
export const createObjectDiffRedactor = (redactor: DiffRedactor, {before, after}: Pick<ObjectDiff, 'before' | 'after'>): (change: DiffChange) => RedactedChange => createChangeRedactor(redactor, {before: before?.value ?? null, after: after?.value ?? null}, []);

/** Creates a function that redacts changes to release values in the same way as `show NAME values`. */
export const createValuesDiffRedactor = (redactor: DiffRedactor, values: Pick<ValuesDiff, 'before' | 'after' | 'computed'>): (change: DiffChange) => RedactedChange => createChangeRedactor(redactor, values, [values.computed ? 'values' : 'config']);
