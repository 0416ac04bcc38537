/**
 * Helm's PostgreSQL storage (`pkg/storage/driver/sql.go`). A row is presented as an object of kind `SQLRow` whose
 * labels are its columns, so that plans, backups and undo treat it like any other release record.
 */
import {isWriteOutcomeUnknown} from '../../../kubernetes/http/api-errors.ts';
import {parseStoredObject, type StoredObject, type StoredRecord} from '../../../kubernetes/object-metadata.ts';
import {createProgressStep} from '../../../shared/progress.ts';
import {fail, ok, type Result} from '../../../shared/result.ts';
import {formatApiTimestamp} from '../../../shared/time.ts';
import {isRecordInScope} from '../../history/identity.ts';
import type {RecordContent, ReleaseRecordWriter, ReleaseStore} from '../types.ts';
import type {Query} from './database.ts';

type Labels = StoredObject['labels'];

type ReleaseRow = {
	readonly key: string;
	readonly namespace: string;
	readonly type: string;
	readonly uid: string;
	readonly xmin: string;
	readonly columns: Labels;
	readonly labels: Labels | null;
	readonly body?: string;
};

/** The time at which Helm created its tables identifies a database, whichever address or tunnel leads to it. */
const databaseId = `(SELECT left(md5(extract(epoch FROM applied_at)::text), 12) FROM gorp_migrations WHERE id = 'init')`;
const rowId = `${databaseId} || '-' || left(md5(concat_ws('/', r.namespace, r.key, r.createdat)), 20)`;

/** `xmin` is the transaction that last wrote the row, so it serves as the resourceVersion. */
const metadataColumns = `r.key, r.namespace, r.type, ${rowId} AS uid, r.xmin::text AS xmin,
	json_build_object('name', r.name, 'owner', r.owner, 'status', r.status, 'version', r.version::text,
		'createdAt', r.createdat::text, 'modifiedAt', r.modifiedat::text) AS columns`;

const customLabels = `(SELECT json_object_agg(l.key, l.value) FROM custom_labels_v1 l
	WHERE l.releasekey = r.key AND l.releasenamespace = r.namespace) AS labels`;

const isUnchanged = (uid: string, xmin: string): string =>
	`r.key = $1 AND r.namespace = $2 AND ${rowId} = ${uid} AND r.xmin::text = ${xmin}`;

const deleteLabels = `DELETE FROM custom_labels_v1 USING written
	WHERE releasekey = written.key AND releasenamespace = written.namespace`;

/** One statement writes the row and its custom labels, so they change together or not at all. */
const withLabels = (write: string): string => `
	WITH written AS (${write} RETURNING ${metadataColumns}, r.body),
		deleted AS (${deleteLabels}),
		inserted AS (INSERT INTO custom_labels_v1 (releasekey, releasenamespace, key, value)
			SELECT written.key, written.namespace, l.key, l.value FROM written, json_each_text($10::json) l)
	SELECT *, $10::json AS labels FROM written`;

const contentColumns = 'body, name, owner, status, version, createdat, modifiedat';

const statements = {
	// Helm enables row-level security without a policy, which hides every row from all users but the owner.
	describe: `SELECT now(), ${databaseId} AS id, row_security_active('releases_v1')
		AND NOT EXISTS (SELECT FROM pg_policy WHERE polrelid = 'releases_v1'::regclass) AS hidden`,
	list: `SELECT ${metadataColumns}, ${customLabels} FROM releases_v1 r
		WHERE ($1::text IS NULL OR r.namespace = $1)
			AND ($2::text IS NULL OR r.name = $2 OR strpos(r.key, 'sh.helm.release.v1.' || $2 || '.v') = 1)
		ORDER BY r.namespace, r.key`,
	read: `SELECT ${metadataColumns}, ${customLabels}, r.body FROM releases_v1 r WHERE r.key = $1 AND r.namespace = $2`,
	rewrite: withLabels(
		`UPDATE releases_v1 r SET (${contentColumns}) = ($3, $4, $5, $6, $7, $8, $9) WHERE ${isUnchanged('$11', '$12')}`,
	),
	restore: withLabels(`INSERT INTO releases_v1 AS r (key, namespace, ${contentColumns}, type)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $11) ON CONFLICT DO NOTHING`),
	remove: `WITH written AS (DELETE FROM releases_v1 r WHERE ${isUnchanged('$3', '$4')} RETURNING ${metadataColumns}),
		deleted AS (${deleteLabels}) SELECT *, NULL AS labels FROM written`,
};

type DatabaseDescription = {readonly now: Date; readonly id: string; readonly hidden: boolean};

/** Parameters $1 to $10 of a write. */
const toParameters = (object: StoredObject, {payload, labels}: RecordContent): readonly unknown[] => {
	const {name, owner, status, version, createdAt, modifiedAt, ...custom} = labels;
	return [object.name, object.namespace, payload, name, owner, status, version, createdAt, modifiedAt, custom];
};

const toRecord = ({key, namespace, type, uid, xmin, columns, labels, body}: ReleaseRow): StoredRecord => {
	const value = {
		kind: 'SQLRow',
		type,
		metadata: {
			name: key,
			namespace,
			uid,
			resourceVersion: xmin,
			creationTimestamp: formatApiTimestamp(Number(columns['createdAt']) * 1000),
			labels: {...labels, ...columns},
		},
		data: {release: body},
	};
	return {object: parseStoredObject(value, 'SQLRow')!, payload: body ?? null, raw: JSON.stringify(value)};
};

const describeRow = ({name, namespace}: StoredObject): string => `Release record ${name} in ${namespace}`;

export const createSqlReleaseStore = (query: Query): ReleaseStore => ({
	async *list(scope, signal) {
		yield createProgressStep('reading the database');
		const [described, rows] = await Promise.all([
			query<DatabaseDescription>(statements.describe, [], signal),
			query<ReleaseRow>(statements.list, [scope.namespace, scope.name], signal),
		]);
		if (!rows.ok) {
			return rows;
		}

		if (!described.ok) {
			return described;
		}

		const {now, hidden} = described.value[0]!;
		return hidden
			? fail(
					'forbidden',
					'Row-level security on table releases_v1 hides all releases from this database user.',
					'Connect as the user that Helm uses, or ask the owner of the table to add a policy.',
				)
			: ok({
					objects: rows.value
						.map(row => toRecord(row).object)
						.filter(object => isRecordInScope(object, scope)),
					serverTime: now.getTime(),
					serverTimeIsFloor: false,
					narrowedTo: null,
					readErrors: [],
					others: 0,
				});
	},
	async read(object, signal) {
		const rows = await query<ReleaseRow>(statements.read, [object.name, object.namespace], signal);
		if (!rows.ok) {
			return rows;
		}

		const [row] = rows.value;
		return row === undefined ? fail('not-found', `${describeRow(object)} was deleted.`) : ok(toRecord(row));
	},
});

export const createSqlReleaseWriter = (query: Query): ReleaseRecordWriter => {
	const write = async (
		object: StoredObject,
		statement: string,
		parameters: readonly unknown[],
	): Promise<Result<StoredRecord>> => {
		const rows = await query<ReleaseRow>(statement, parameters);
		if (!rows.ok) {
			// A statement that waits for a row lock can still commit later, so reading the row again would prove nothing.
			const hint = 'The write may have been applied. Check the release history before you continue.';
			return isWriteOutcomeUnknown(rows.problem) ? fail(rows.problem.code, rows.problem.message, hint) : rows;
		}

		const [row] = rows.value;
		return row === undefined
			? fail(
					'moved',
					`${describeRow(object)} was changed by another client after it was read.`,
					'Nothing was written. Reload the release and review the new plan.',
				)
			: ok(toRecord(row));
	};

	return {
		rewrite: async ({object}, content) =>
			write(object, statements.rewrite, [...toParameters(object, content), object.uid, object.resourceVersion]),
		async remove(object) {
			const {name, namespace, uid, resourceVersion} = object;
			const removed = await write(object, statements.remove, [name, namespace, uid, resourceVersion]);
			return removed.ok ? ok(null) : removed;
		},
		async restore({object, payload}) {
			const described = await query<DatabaseDescription>(statements.describe, []);
			if (!described.ok) {
				return described;
			}

			return object.uid?.startsWith(`${described.value[0]!.id}-`) === false
				? fail(
						'moved',
						`${describeRow(object)} was backed up from a different database.`,
						'Nothing was written. Connect to the database that the backup came from.',
					)
				: write(object, statements.restore, [
						...toParameters(object, {payload: payload ?? '', labels: object.labels}),
						object.type,
					]);
		},
	};
};
