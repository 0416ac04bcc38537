import type {JsonValue} from '../record/types.ts';
import {redactedWhole} from '../redact/redacted-whole.ts';
import type {Redactor} from '../redact/redactor.ts';
import type {DiffChange, ObjectDiff, ValuesDiff} from './types.ts';

export type RedactedSides = {readonly before: JsonValue; readonly after: JsonValue};

type Redacting = Pick<Redactor, 'json' | 'fingerprint'>;

const redactedBoth = (redactor: Redacting, wholes: {readonly before: JsonValue; readonly after: JsonValue}, root: readonly string[]): (change: DiffChange) => RedactedSides => {
	const [own, other] = [redactedWhole(redactor, wholes.before, root), redactedWhole(redactor, wholes.after, root)];
	return ({before, after, places}) => ({before: own(places.before, before), after: other(places.after, after)});
};

/** Creates a function that redacts both values of a change in the context of the whole resource. */
export const redactedObject = (redactor: Redacting, {before, after}: Pick<ObjectDiff, 'before' | 'after'>): (change: DiffChange) => RedactedSides => redactedBoth(redactor, {before: before?.value ?? null, after: after?.value ?? null}, []);

/** Creates a function that redacts changes to release values in the same way as `show NAME values`. */
export const redactedValues = (redactor: Redacting, values: Pick<ValuesDiff, 'before' | 'after' | 'computed'>): (change: DiffChange) => RedactedSides => redactedBoth(redactor, values, [values.computed ? 'values' : 'config']);
