import {isApiObject} from '../../object/api-value.ts';
import {storedObjectFromApi} from '../../object/from-api.ts';
import {payloadOf} from '../../object/payload-of.ts';
import type {StoredRecord} from '../../object/stored-object.ts';
import {fail, ok, type Result} from '../../problem/problem.ts';
import {isList, isMapping, type Mapping} from '../../record/json-kinds.ts';
import {parseJson} from '../../record/parse-json.ts';
import type {JsonValue} from '../../record/types.ts';
import {backupFormat, objectFile, objectFolder, planFile, type SavedPlan} from '../saved-plan.ts';
import type {PlannedPatch} from '../types.ts';

/** A loaded backup: its plan, and every release record exactly as the API returned it. */
export type Backup = {
	readonly id: string;
	readonly plan: SavedPlan;
	readonly records: readonly StoredRecord[];
	/** The original live resources that the plan modified, keyed by address. */
	readonly objects: ReadonlyMap<string, JsonValue>;
};

const isText = (value: JsonValue | undefined): boolean => typeof value === 'string';

const isTextOrNull = (value: JsonValue | undefined): boolean => value === null || typeof value === 'string';

const operations: ReadonlySet<JsonValue> = new Set(['create', 'patch', 'delete']);

const isChange = (change: JsonValue): boolean => isMapping(change) && isText(change['path']) && change['from'] !== undefined && change['to'] !== undefined;

/** Validates the fields that are specific to a write to a live resource. */
const isOnObject = (write: Mapping): boolean => {
	const {target = null, changes = null, disowned = null, owned = null} = write;
	return isMapping(target) && ['apiVersion', 'kind', 'name', 'uid', 'resourceVersion'].every(key => isText(target[key])) && isTextOrNull(target['namespace'])
		&& isList(changes) && changes.every(change => isMapping(change) && isText(change['pointer']))
		&& isList(disowned) && disowned.every(reference => isMapping(reference) && isText(reference['manager']) && isText(reference['operation']))
		&& isList(owned);
};

const isWrite = (value: JsonValue): value is Mapping => isMapping(value)
	&& isText(value['object'])
	&& operations.has(value['operation'] ?? null)
	&& isList(value['changes'] ?? null)
	&& (value['changes'] as readonly JsonValue[]).every(change => isChange(change))
	&& (value['subject'] === undefined || value['subject'] === 'record' || (value['subject'] === 'object' && isOnObject(value)));

/** Older backups have no `subject`, because all of their writes were to release records. */
const writeIn = (value: Mapping): PlannedPatch => (value['subject'] === undefined ? {...value, subject: 'record'} : value) as unknown as PlannedPatch;

const planIn = (value: JsonValue): SavedPlan | null => {
	if (!isMapping(value)) {
		return null;
	}

	const {action, digest, release = null, cluster = null, writes = null} = value;
	const isWhole = isText(action) && isText(digest)
		&& isMapping(release) && ['namespace', 'name', 'driver'].every(key => isText(release[key]))
		&& isMapping(cluster) && ['context', 'server', 'uid'].every(key => isTextOrNull(cluster[key]))
		&& isList(writes) && writes.every(write => isWrite(write));
	return isWhole ? {...value as unknown as SavedPlan, writes: writes.map(write => writeIn(write))} : null;
};

const recordIn = (content: string): StoredRecord | null => {
	const value = parseJson(content);
	const object = storedObjectFromApi(value, 'Secret');
	return object === null || !isApiObject(value) ? null : {object, payload: payloadOf(value, object.kind), raw: content};
};

/** Kubernetes names cannot start with `_`, so that prefix is reserved for backup metadata. */
export const isRecordFile = ({name}: {readonly name: string}): boolean => !name.startsWith('_') && !name.startsWith(objectFolder);

/** Returns `input-unreadable` if the backup has no plan, as in older versions, or its files are corrupt. */
export const readSaved = (id: string, files: ReadonlyArray<{readonly name: string; readonly content: string}>): Result<Backup> => {
	const stored = parseJson(files.find(({name}) => name === planFile)?.content ?? '');
	const format = isMapping(stored) ? stored['format'] : undefined;
	if (format !== undefined && format !== backupFormat) {
		return fail('input-unreadable', `The backup ${id} has format ${JSON.stringify(format)}, but this version reads ${backupFormat}.`, 'Upgrade helm-triage to restore it.');
	}

	const plan = planIn(stored);
	if (plan === null) {
		return fail('input-unreadable', `Cannot restore backup ${id}: ${planFile} is missing or corrupt.`, 'You can still inspect its records with `helm-triage decode` and restore them with kubectl.');
	}

	const records = files.filter(file => isRecordFile(file)).map(({name, content}) => ({name, record: recordIn(content)}));
	const broken = records.find(({record}) => record === null);
	const objects = new Map(plan.writes.filter(({subject}) => subject === 'object').map(({object}) => [object, parseJson(files.find(({name}) => name === objectFile(object))?.content ?? '')] as const));
	const lost = objects.entries().find(([, value]) => !isMapping(value));
	if (lost !== undefined) {
		return fail('input-unreadable', `The copy of ${lost[0]} in backup ${id} is missing or corrupt.`, 'The backup was modified after it was created.');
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
