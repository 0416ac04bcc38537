import type {JsonValue} from '../../source/shared/json.ts';
import type {IdentifierMapper} from './identifiers.ts';
import {isUtcTimestamp, type SegmentHint, type TimeShifter} from './moves.ts';
import {replaceRecordedNames, transformStrings, type DemoReleaseName} from './names.ts';

/** The transformations that turn a recording into a demo release. */
export type DemoTransform = {
	readonly names: DemoReleaseName;
	readonly moves: TimeShifter;
	readonly identifiers: IdentifierMapper;
	/** The field manager that replaces Helm, or null to keep Helm. */
	readonly writer: string | null;
};

export type RecordedFieldsEntry = {readonly manager: string; readonly fieldsV1: Readonly<Record<string, JsonValue>>};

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
		readonly managedFields?: readonly RecordedFieldsEntry[];
	};
	readonly type?: string;
	readonly data?: Readonly<Record<string, string>>;
};

const uidPattern = /\b0{8}-0{4}-4000-8000-\d{12}\b/gv;

/** Excludes `kubectl create`, which only sets up the namespace before the recording starts. */
const isManualEditManager = (manager: string): boolean => manager.startsWith('kubectl') && manager !== 'kubectl-create';

/** Helm's field manager names on release records and on resources. */
const helmManagers: ReadonlySet<string> = new Set(['Helm', 'helm']);

/** Fields that record when a deletion was requested. */
const deletionKeys = new Set(['deletionTimestamp', 'deleted']);

/**
 * Shifts timestamps and replaces names and identifiers throughout a value. `hint` selects the time segment for a key.
 */
export const adaptStrings = (
	value: JsonValue,
	{names, moves: timeShifter, identifiers}: DemoTransform,
	hint: (key: string) => SegmentHint,
): JsonValue => {
	const replaceIdentifiers = (text: string): string =>
		replaceRecordedNames(text, names).replaceAll(uidPattern, uid => identifiers.uid(uid));
	return transformStrings(value, {
		key: replaceIdentifiers,
		text(text, path) {
			const key = path.at(-1)!;
			if (isUtcTimestamp(text)) {
				return timeShifter.time(text, deletionKeys.has(key) ? {isAfter: true} : hint(key));
			}

			if (key === 'resourceVersion') {
				return identifiers.resourceVersion(text);
			}

			// The chart's `team` value equals the namespace name only by coincidence.
			return key === 'team' ? text : replaceIdentifiers(text);
		},
	});
};

/** Converts a recorded resource. Each `managedFields` timestamp is shifted according to its field manager. */
export const adaptObject = (
	object: ApiObject,
	adaptation: DemoTransform,
	hint: (key: string) => SegmentHint = () => ({}),
): ApiObject => {
	const {
		metadata: {managedFields = [], ...metadata},
		...rest
	} = object;
	const adapted = adaptStrings({...rest, metadata}, adaptation, hint) as unknown as ApiObject;
	const entries = managedFields.map(entry => {
		const adaptedEntry = adaptStrings(entry, adaptation, key =>
			isManualEditManager(entry.manager) ? {isAfter: true} : hint(key),
		) as unknown as RecordedFieldsEntry;
		return adaptation.writer !== null && helmManagers.has(entry.manager)
			? {...adaptedEntry, manager: adaptation.writer}
			: adaptedEntry;
	});
	return entries.length === 0 ? adapted : {...adapted, metadata: {...adapted.metadata, managedFields: entries}};
};
