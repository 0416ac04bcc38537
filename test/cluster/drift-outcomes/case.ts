import type {ChangeType} from '../../../source/shared/diff/change.ts';
import {lookupField, type FieldPath} from '../../../source/shared/field-path.ts';
import {isMapping, type JsonValue} from '../../../source/shared/json.ts';
import type {Trial} from '../harness/trial.ts';
import type {Edit} from './editor.ts';

export type Document = Readonly<Record<string, JsonValue>> & {
	readonly kind: string;
	readonly metadata: Readonly<Record<string, JsonValue>> & {readonly name: string};
};

/** A difference to check, and the field manager it must be attributed to. */
export type ExpectedDifference = {
	readonly path: FieldPath;
	readonly change: ChangeType;
	/** Null for a removed field, which leaves no trace in managedFields. */
	readonly manager: string | null;
};

/** A resource, the manual change made to it after revision 2, and the resulting differences. */
export type DriftCase = {
	/** The manifest in revision 1, if any. */
	readonly first: Document | null;
	/** The manifest in revision 2, if any. */
	readonly second: Document | null;
	/** Applied together with the edits of all other cases in one `kubectl edit`. */
	readonly edits: readonly Edit[];
	/** A change made by any other means. */
	readonly act: ((trial: Trial) => Promise<void>) | null;
	readonly differences: readonly ExpectedDifference[];
};

export const resource = (
	apiVersion: string,
	kind: string,
	name: string,
	{metadata = null, ...rest}: Readonly<Record<string, JsonValue>>,
): Document => ({apiVersion, kind, metadata: {...(isMapping(metadata) && metadata), name}, ...rest});

const toDifferences = (document: Document, edits: readonly Edit[]): readonly ExpectedDifference[] =>
	edits.map(([path, ...values]) => ({
		path: path as FieldPath,
		change:
			values.length === 0 ? 'removed' : lookupField(document, path as FieldPath) === null ? 'added' : 'changed',
		manager: values.length === 0 ? null : 'kubectl-edit',
	}));

/** A case that uses `kubectl edit`. By default, each edit is one expected difference. */
export const editCase = (
	second: Document,
	edits: readonly Edit[],
	more: {readonly first?: Document | null; readonly differences?: readonly ExpectedDifference[]} = {},
): DriftCase => ({
	first: more.first === undefined ? second : more.first,
	second,
	edits,
	act: null,
	differences: more.differences ?? toDifferences(second, edits),
});

/** A case that changes the resource with custom commands. */
export const commandCase = (
	second: Document | null,
	act: (trial: Trial) => Promise<void>,
	differences: readonly ExpectedDifference[],
	more: {readonly first?: Document | null} = {},
): DriftCase => ({first: more.first === undefined ? second : more.first, second, edits: [], act, differences});

/** A path segment that selects a list item by name. */
export const named = (name: string): {readonly keys: ReadonlyArray<readonly [string, string]>} => ({
	keys: [['name', name]],
});

export const difference = (change: ChangeType, manager: string | null, ...path: FieldPath): ExpectedDifference => ({
	path,
	change,
	manager,
});
