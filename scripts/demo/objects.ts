import type {JsonValue} from '../../source/core/record/types.ts';
import type {Identifiers} from './identifiers.ts';
import {isTime, type Hint, type Moves} from './moves.ts';
import {changeTexts, renameText, type Names} from './names.ts';

/** The transformations that turn a recording into a demo release. */
export type Adaptation = {
	readonly names: Names;
	readonly moves: Moves;
	readonly identifiers: Identifiers;
	/** The field manager that replaces Helm, or null to keep Helm. */
	readonly writer: string | null;
};

export type FieldsEntry = {readonly manager: string; readonly fieldsV1: Readonly<Record<string, JsonValue>>};

export type ApiObject = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: {
		readonly name: string;
		readonly namespace?: string;
		readonly creationTimestamp: string;
		readonly uid?: string;
		readonly resourceVersion?: string;
		readonly labels?: Readonly<Record<string, string>>;
		readonly managedFields?: readonly FieldsEntry[];
	};
	readonly type?: string;
	readonly data?: Readonly<Record<string, string>>;
};

const uidPattern = /\b0{8}-0{4}-4000-8000-\d{12}\b/gv;

/** Excludes `kubectl create`, which only sets up the namespace before the recording starts. */
const isByHand = (manager: string): boolean => manager.startsWith('kubectl') && manager !== 'kubectl-create';

/** Helm's field manager names on release records and on resources. */
const helmManagers: ReadonlySet<string> = new Set(['Helm', 'helm']);

/** Fields that record when a deletion was requested. */
const deletionKeys = new Set(['deletionTimestamp', 'deleted']);

/**
 * Shifts timestamps and replaces names and identifiers throughout a value. `hint` selects the time segment for a key.
 */
export const adaptTexts = (value: JsonValue, {names, moves, identifiers}: Adaptation, hint: (key: string) => Hint): JsonValue => {
	const replaced = (text: string): string => renameText(text, names).replaceAll(uidPattern, uid => identifiers.uid(uid));
	return changeTexts(value, {
		key: replaced,
		text(text, path) {
			const key = path.at(-1)!;
			if (isTime(text)) {
				return moves.time(text, deletionKeys.has(key) ? {isAfter: true} : hint(key));
			}

			if (key === 'resourceVersion') {
				return identifiers.resourceVersion(text);
			}

			// The chart's `team` value equals the namespace name only by coincidence.
			return key === 'team' ? text : replaced(text);
		},
	});
};

/** Converts a recorded resource. Each `managedFields` timestamp is shifted according to its field manager. */
export const adaptObject = (object: ApiObject, adaptation: Adaptation, hint: (key: string) => Hint = () => ({})): ApiObject => {
	const {metadata: {managedFields = [], ...metadata}, ...rest} = object;
	const adapted = adaptTexts({...rest, metadata}, adaptation, hint) as unknown as ApiObject;
	const entries = managedFields.map(entry => {
		const moved = adaptTexts(entry, adaptation, key => isByHand(entry.manager) ? {isAfter: true} : hint(key)) as unknown as FieldsEntry;
		return adaptation.writer !== null && helmManagers.has(entry.manager) ? {...moved, manager: adaptation.writer} : moved;
	});
	return entries.length === 0 ? adapted : {...adapted, metadata: {...adapted.metadata, managedFields: entries}};
};
