import {isApiObject} from '../../object/api-value.ts';
import {parseStoredObject} from '../../object/from-api.ts';
import {getRecordPayload} from '../../object/payload-of.ts';
import type {StoredRecord} from '../../object/stored-object.ts';
import {fail, ok, type Result} from '../../problem/problem.ts';
import {isList, isMapping, type Mapping} from '../../record/json-kinds.ts';
import {parseJson} from '../../record/parse-json.ts';
import type {JsonValue} from '../../record/types.ts';
import {backupFormat, getResourceBackupPath, backupResourceFolder, backupPlanFileName, type SavedPlan} from '../saved-plan.ts';
import type {PlannedPatch} from '../types.ts';

/** A loaded backup: its plan, and every release record exactly as the API returned it. */
export type Backup = {
	readonly id: string;
	readonly plan: SavedPlan;
	readonly records: readonly StoredRecord[];
	/** The original live resources that the plan modified, keyed by address. */
	readonly objects: ReadonlyMap<string, JsonValue>;
};

const isString = (value: JsonValue | undefined): boolean => typeof value === 'string';

const isStringOrNull = (value: JsonValue | undefined): boolean => value === null || typeof value === 'string';

const savedWriteOperations: ReadonlySet<JsonValue> = new Set(['create', 'patch', 'delete']);

const isSavedChange = (change: JsonValue): boolean => isMapping(change) && isString(change['path']) && change['from'] !== undefined && change['to'] !== undefined;

/** Validates the fields that are specific to a write to a live resource. */
const isSavedResourceWrite = (write: Mapping): boolean => {
	const {target = null, changes = null, disowned = null, owned = null} = write;
	return isMapping(target) && ['apiVersion', 'kind', 'name', 'uid', 'resourceVersion'].every(key => isString(target[key])) && isStringOrNull(target['namespace'])
		&& isList(changes) && changes.every(change => isMapping(change) && isString(change['pointer']))
		&& isList(disowned) && disowned.every(reference => isMapping(reference) && isString(reference['manager']) && isString(reference['operation']))
		&& isList(owned);
};

const isSavedWrite = (value: JsonValue): value is Mapping => isMapping(value)
	&& isString(value['object'])
	&& savedWriteOperations.has(value['operation'] ?? null)
	&& isList(value['changes'] ?? null)
	&& (value['changes'] as readonly JsonValue[]).every(change => isSavedChange(change))
	&& (value['subject'] === undefined || value['subject'] === 'record' || (value['subject'] === 'object' && isSavedResourceWrite(value)));

/** Older backups have no `subject`, because all of their writes were to release records. */
const normalizeSavedWrite = (value: Mapping): PlannedPatch => (value['subject'] === undefined ? {...value, subject: 'record'} : value) as unknown as PlannedPatch;

const parseSavedPlan = (value: JsonValue): SavedPlan | null => {
	if (!isMapping(value)) {
		return null;
	}

	const {action, digest, release = null, cluster = null, writes = null} = value;
	const isValid = isString(action) && isString(digest)
		&& isMapping(release) && ['namespace', 'name', 'driver'].every(key => isString(release[key]))
		&& isMapping(cluster) && ['context', 'server', 'uid'].every(key => isStringOrNull(cluster[key]))
		&& isList(writes) && writes.every(write => isSavedWrite(write));
	return isValid ? {...value as unknown as SavedPlan, writes: writes.map(write => normalizeSavedWrite(write))} : null;
};

const parseSavedRecord = (content: string): StoredRecord | null => {
	const value = parseJson(content);
	const object = parseStoredObject(value, 'Secret');
	return object === null || !isApiObject(value) ? null : {object, payload: getRecordPayload(value, object.kind), raw: content};
};

/** Kubernetes names cannot start with `_`, so that prefix is reserved for backup metadata. */
export const isRecordFile = ({name}: {readonly name: string}): boolean => !name.startsWith('_') && !name.startsWith(backupResourceFolder);

/** Returns `input-unreadable` if the backup has no plan, as in older versions, or its files are corrupt. */
export const parseBackup = (id: string, files: ReadonlyArray<{readonly name: string; readonly content: string}>): Result<Backup> => {
	const stored = parseJson(files.find(({name}) => name === backupPlanFileName)?.content ?? '');
	const format = isMapping(stored) ? stored['format'] : undefined;
	if (format !== undefined && format !== backupFormat) {
		return fail('input-unreadable', `The backup ${id} has format ${JSON.stringify(format)}, but this version reads ${backupFormat}.`, 'Upgrade helm-triage to restore it.');
	}

	const plan = parseSavedPlan(stored);
	if (plan === null) {
		return fail('input-unreadable', `Cannot restore backup ${id}: ${backupPlanFileName} is missing or corrupt.`, 'You can still inspect its records with `helm-triage decode` and restore them with kubectl.');
	}

	const records = files.filter(file => isRecordFile(file)).map(({name, content}) => ({name, record: parseSavedRecord(content)}));
	const broken = records.find(({record}) => record === null);
	const objects = new Map(plan.writes.filter(({subject}) => subject === 'object').map(({object}) => [object, parseJson(files.find(({name}) => name === getResourceBackupPath(object))?.content ?? '')] as const));
	const missingResource = objects.entries().find(([, value]) => !isMapping(value));
	if (missingResource !== undefined) {
		return fail('input-unreadable', `The copy of ${missingResource[0]} in backup ${id} is missing or corrupt.`, 'The backup was modified after it was created.');
	}

	return broken === undefined
		? ok({
			id,
			plan,
			records: records.map(({record}) => record!),
			objects,
		})
		: fail('input-unreadable', `${broken.name} in backup ${id} is not a valid release record.`, 'The backup was modified after it was created.');
};
