import {Buffer} from 'node:buffer';
import {createHash} from 'node:crypto';
import {backupResourceFolder, type BackupFile} from '../audit/types.ts';
import type {StoredRecord} from '../kubernetes/object-metadata.ts';
import type {ClusterIdentity} from '../kubernetes/types.ts';
import {parseResourceAddress} from '../manifest/address.ts';
import {parseRecordResponse} from '../release/record/storage-object.ts';
import type {PlannedPatch} from '../release/storage/types.ts';
import {formatCount, joinWithAnd} from '../shared/format.ts';
import {isList, isMapping, parseJson, type JsonValue, type Mapping} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';

/** This is not a valid Kubernetes name, so it cannot collide with a release record's file. */
export const backupPlanFileName = '_plan.json';

/** The `format` in a new backup's plan file. It covers the whole folder. Backups without one are read the same way. */
export const backupFormat = 'helm-triage/backup/v1';

const hashName = (name: string): string => createHash('sha256').update(name).digest('hex').slice(0, 16);

/** `%` is a safe separator, because resource names cannot contain it. */
const flattenAddress = (address: string): string => {
	const name = address.replaceAll('/', '%');
	return Buffer.byteLength(name) <= 200 ? name : `${name.slice(0, 150)}%${hashName(name)}`;
};

/**
 * Returns a file name that is also valid on Windows, which forbids characters such as `:`, reserves device names and
 * ignores case. RBAC resources can have such names. A hash keeps the result unique.
 */
export const getBackupFileName = (address: string): string => {
	const portable = flattenAddress(address)
		.replaceAll(/[^\w%\-.]/gu, '-')
		.replace(/^(con|prn|aux|nul|com\d|lpt\d)(?:\.|$)/iu, '$1-');
	const isUnique = portable === flattenAddress(address) && !/[A-Z]/u.test(address.split('/').at(-1)!);
	return `${portable}${isUnique ? '' : `%${hashName(address)}`}.json`;
};

export const getResourceBackupPath = (address: string): string => backupResourceFolder + getBackupFileName(address);

/** Older backups used the address as it is. */
const findResourceFile = (files: readonly BackupFile[], address: string): BackupFile | undefined => {
	const paths = new Set([getResourceBackupPath(address), `${backupResourceFolder}${flattenAddress(address)}.json`]);
	return files.find(({name}) => paths.has(name));
};

/** The part of a plan that is stored with its backup so that it can be undone. */
export type SavedPlan = {
	readonly action: string;
	readonly digest: string;
	readonly release: {readonly namespace: string; readonly name: string; readonly driver: string};
	readonly cluster: Pick<ClusterIdentity, 'context' | 'server' | 'uid'>;
	/** Our own writes in order, plus the records that an uninstall deletes. Empty if only Helm made changes. */
	readonly writes: readonly PlannedPatch[];
	/** The addresses of the Secrets and ConfigMaps that the action changed or deleted. Older backups have none. */
	readonly configs?: readonly string[];
	/** The namespaces that the action deleted, which `undo` does not recreate. */
	readonly namespaces?: readonly string[];
};

/** A deletion is final, and so is the removal of a finalizer, which lets one go ahead. */
export const isReversible = (patch: PlannedPatch): boolean =>
	patch.subject === 'record' ||
	(patch.operation === 'patch' &&
		patch.hiddenChanges === undefined &&
		patch.changes.every(({pointer}) => pointer !== '/metadata/finalizers'));

/** Says what `undo` can restore from a backup, such as `2 release records and 1 Secret`. Null if nothing. */
export function describeRestorable({writes, configs = []}: SavedPlan): string | null {
	const nouns = [
		...writes
			.filter(patch => isReversible(patch))
			.map(({subject}) => (subject === 'record' ? 'release record' : 'edit')),
		...configs.map(address => parseResourceAddress(address).kind),
	];
	const counts = [...Map.groupBy(nouns, noun => noun)].map(([noun, {length}]) => formatCount(length, noun));
	return counts.length === 0 ? null : joinWithAnd(counts);
}

/** A loaded backup: its plan, and every release record exactly as the API returned it. */
export type Backup = {
	readonly id: string;
	readonly plan: SavedPlan;
	readonly records: readonly StoredRecord[];
	/** The original live resources that the plan modified, keyed by address. */
	readonly objects: ReadonlyMap<string, JsonValue>;
};

const isString = (value: JsonValue | undefined): boolean => typeof value === 'string';

export const isStringOrNull = (value: JsonValue | undefined): boolean => value === null || typeof value === 'string';

const savedWriteOperations: ReadonlySet<JsonValue> = new Set(['create', 'patch', 'delete']);

const isSavedChange = (change: JsonValue): boolean =>
	isMapping(change) && isString(change['path']) && change['from'] !== undefined && change['to'] !== undefined;

/** Validates the fields that are specific to a write to a live resource. */
const isSavedResourceWrite = (write: Mapping): boolean => {
	const {target = null, changes = null, disowned = null, owned = null} = write;
	return (
		isMapping(target) &&
		['apiVersion', 'kind', 'name', 'uid', 'resourceVersion'].every(key => isString(target[key])) &&
		isStringOrNull(target['namespace']) &&
		isList(changes) &&
		changes.every(change => isMapping(change) && isString(change['pointer'])) &&
		isList(disowned) &&
		disowned.every(
			reference => isMapping(reference) && isString(reference['manager']) && isString(reference['operation']),
		) &&
		isList(owned)
	);
};

const isSavedWrite = (value: JsonValue): value is Mapping =>
	isMapping(value) &&
	isString(value['object']) &&
	savedWriteOperations.has(value['operation'] ?? null) &&
	isList(value['changes'] ?? null) &&
	(value['changes'] as readonly JsonValue[]).every(change => isSavedChange(change)) &&
	(value['subject'] === undefined ||
		value['subject'] === 'record' ||
		(value['subject'] === 'object' && isSavedResourceWrite(value)));

/** Older backups have no `subject`, because all of their writes were to release records. */
const normalizeSavedWrite = (value: Mapping): PlannedPatch =>
	(value['subject'] === undefined ? {...value, subject: 'record'} : value) as unknown as PlannedPatch;

const parseSavedPlan = (value: JsonValue): SavedPlan | null => {
	if (!isMapping(value)) {
		return null;
	}

	const {action, digest, release = null, cluster = null, writes = null, configs = [], namespaces = []} = value;
	const isValid =
		isString(action) &&
		isString(digest) &&
		isMapping(release) &&
		['namespace', 'name', 'driver'].every(key => isString(release[key])) &&
		isMapping(cluster) &&
		['context', 'server', 'uid'].every(key => isStringOrNull(cluster[key])) &&
		[configs, namespaces].every(list => isList(list) && list.every(item => isString(item))) &&
		isList(writes) &&
		writes.every(write => isSavedWrite(write));
	return isValid
		? {...(value as unknown as SavedPlan), writes: writes.map(write => normalizeSavedWrite(write))}
		: null;
};

const parseSavedRecord = (content: string): StoredRecord | null =>
	parseRecordResponse(parseJson(content), 'Secret', content);

/** Kubernetes names cannot start with `_`, so that prefix is reserved for backup metadata. */
export const isRecordFile = ({name}: {readonly name: string}): boolean =>
	!name.startsWith('_') && !name.startsWith(backupResourceFolder);

/** Returns `input-unreadable` if the backup has no plan, as in older versions, or its files are corrupt. */
export const parseBackup = (id: string, files: readonly BackupFile[]): Result<Backup> => {
	const stored = parseJson(files.find(({name}) => name === backupPlanFileName)?.content ?? '');
	const format = isMapping(stored) ? stored['format'] : undefined;
	if (format !== undefined && format !== backupFormat) {
		return fail(
			'input-unreadable',
			`The backup ${id} has format ${JSON.stringify(format)}, but this version reads ${backupFormat}.`,
			'Upgrade helm-triage to restore it.',
		);
	}

	const plan = parseSavedPlan(stored);
	if (plan === null) {
		return fail(
			'input-unreadable',
			`Cannot restore backup ${id}: ${backupPlanFileName} is missing or corrupt.`,
			'You can still inspect its records with `helm-triage decode` and restore them with kubectl.',
		);
	}

	const records = files
		.filter(file => isRecordFile(file))
		.map(({name, content}) => ({name, record: parseSavedRecord(content)}));
	const broken = records.find(({record}) => record === null);
	const objects = new Map(
		[
			...plan.writes.flatMap(({subject, object}) => (subject === 'object' ? [object] : [])),
			...(plan.configs ?? []),
		].map(address => [address, parseJson(findResourceFile(files, address)?.content ?? '')] as const),
	);
	const missingResource = objects.entries().find(([, value]) => !isMapping(value));
	if (missingResource !== undefined) {
		return fail(
			'input-unreadable',
			`The copy of ${missingResource[0]} in backup ${id} is missing or corrupt.`,
			'The backup was modified after it was created.',
		);
	}

	return broken === undefined
		? ok({id, plan, records: records.map(({record}) => record!), objects})
		: fail(
				'input-unreadable',
				`${broken.name} in backup ${id} is not a valid release record.`,
				'The backup was modified after it was created.',
			);
};
