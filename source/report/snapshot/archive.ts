import {Buffer} from 'node:buffer';
import {createHash} from 'node:crypto';
import {constants, gunzipSync} from 'node:zlib';
import {gzipSync} from 'fflate';
import type {HelmProcess} from '../../audit/entries.ts';
import type {JournalEntry} from '../../audit/journal-format.ts';
import type {HelmBinary} from '../../helm/types.ts';
import type {StoredObject} from '../../kubernetes/object-metadata.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import type {ClusterIdentity, Discovery, ListQuery, LogQuery, PermissionQuery} from '../../kubernetes/types.ts';
import {readArchive} from '../../release/input/archive.ts';
import {maxInputBytes} from '../../release/input/parse-input.ts';
import {gunzip, hasGzipMagic} from '../../release/record/gzip.ts';
import type {DecodedRecord} from '../../release/record/types.ts';
import type {ReleaseRecordFilter, ReleaseRecordListing} from '../../release/storage/types.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import type {Session} from '../../session/types.ts';
import {formatBytes} from '../../shared/format.ts';
import {isMapping, parseJson, type JsonValue} from '../../shared/json.ts';
import {fail, ok, type Result} from '../../shared/result.ts';

/** A request and its response. Errors are kept too, so that a denied read is still denied on replay. */
export type Exchange<Query, Value> = {readonly query: Query; readonly result: Result<Value>};

/** Sizes and errors describe the original record. `release` is null if it could not be decoded. */
type SnapshotRecord = Omit<DecodedRecord, 'release' | 'decodeError'> & {
	readonly release: JsonValue;
	/** The decode error, under its name in format 1. */
	readonly fault: DecodedRecord['decodeError'];
};

/** A stored format: a change to any type in it needs a new `formatVersion`, unless it adds an optional field. */
export type Snapshot = {
	readonly serverTime: number;
	readonly identity: ClusterIdentity;
	readonly driver: Session['driver'];
	readonly releases: readonly ReleaseQuery[];
	readonly warnings: readonly string[];
	readonly discovery: Result<Discovery>;
	readonly helm: Result<HelmBinary> | null;
	readonly helmProcesses: readonly HelmProcess[];
	readonly journal: readonly JournalEntry[];
	readonly listings: ReadonlyArray<Exchange<ReleaseRecordFilter, ReleaseRecordListing>>;
	readonly records: ReadonlyArray<Exchange<StoredObject, SnapshotRecord>>;
	/** Live objects and events. `reads` and `lists` refer to them by index. */
	readonly objects: readonly JsonValue[];
	readonly reads: ReadonlyArray<Exchange<ObjectName, number | 'absent' | 'unseen'>>;
	readonly lists: ReadonlyArray<Exchange<ListQuery, readonly number[]>>;
	readonly logs: ReadonlyArray<Exchange<LogQuery, readonly string[] | null>>;
	readonly permissions: ReadonlyArray<Exchange<PermissionQuery, boolean | null>>;
};

const formatVersion = 1;

/** Every format version starts with this entry, so that older programs can recognize it. */
const dataFileName = 'helm-triage-snapshot.json';
const checksumFileName = 'SHA256SUMS';
const tarBlockSize = 512;
const maxDataBytes = maxInputBytes - 8 * tarBlockSize;

const formatChecksum = (data: Uint8Array): string =>
	`${createHash('sha256').update(data).digest('hex')}  ${dataFileName}\n`;

function buildTarEntry(name: string, content: Uint8Array, time: number): readonly Uint8Array[] {
	const octal = (value: number, digits: number): string => `${value.toString(8).padStart(digits, '0')}\0`;
	const header = Buffer.alloc(tarBlockSize);
	header.write(name);
	// Mode, owner, group, size, modification time, a blank checksum and the type of a regular file.
	header.write(
		[
			octal(0o600, 7),
			octal(0, 7),
			octal(0, 7),
			octal(content.length, 11),
			octal(time, 11),
			' '.repeat(8),
			'0',
		].join(''),
		100,
	);
	header.write('ustar\u{0}00', 257);
	header.write(
		octal(
			header.reduce((sum, byte) => sum + byte, 0),
			6,
		),
		148,
	);
	return [header, content, Buffer.alloc((tarBlockSize - (content.length % tarBlockSize)) % tarBlockSize)];
}

export const failSnapshotTooLarge = (): ReturnType<typeof fail> =>
	fail(
		'usage',
		`The snapshot would exceed ${formatBytes(maxInputBytes)} before compression.`,
		'Save one namespace with -n, or one release by name.',
	);

export function packSnapshot(snapshot: Snapshot): Result<Uint8Array> {
	const data = Buffer.from(JSON.stringify({format: `helm-triage/snapshot/v${formatVersion}`, ...snapshot}));
	if (data.length > maxDataBytes) {
		return failSnapshotTooLarge();
	}

	const time = Math.floor(snapshot.serverTime / 1000);
	const tar = Buffer.concat([
		...buildTarEntry(dataFileName, data, time),
		...buildTarEntry(checksumFileName, Buffer.from(formatChecksum(data)), time),
		Buffer.alloc(2 * tarBlockSize),
	]);
	return ok(gzipSync(tar, {mtime: 0}));
}

/** Recognizes a snapshot by its first kilobyte, even if a browser decompressed it. Throws if that is invalid gzip. */
export const hasSnapshotHeader = (start: Buffer): boolean =>
	(hasGzipMagic(start) ? gunzipSync(start, {finishFlush: constants.Z_SYNC_FLUSH}) : start).indexOf(
		`${dataFileName}\0`,
	) === 0;

const isResult = (value: JsonValue | undefined): boolean =>
	isMapping(value) && (value['ok'] === true ? 'value' in value : isMapping(value['problem']));

const isExchangeList = (value: JsonValue | undefined): boolean =>
	Array.isArray(value) &&
	value.every((item: JsonValue) => isMapping(item) && isMapping(item['query']) && isResult(item['result']));

export function unpackSnapshot(bytes: Uint8Array, name: string): Result<Snapshot> {
	const failDamaged = (reason: string): ReturnType<typeof fail> =>
		fail('input-unreadable', `Snapshot ${name} is damaged: ${reason}.`, 'Copy it again, or take a new snapshot.');
	const tar = hasGzipMagic(bytes) ? gunzip(bytes, maxInputBytes) : ({ok: true, bytes} as const);
	if (!tar.ok) {
		return failDamaged(`it cannot be decompressed (${tar.error.code})`);
	}

	const files = new Map(readArchive(tar.bytes, maxInputBytes)?.entries.map(entry => [entry.name, entry.bytes]));
	const readText = (file: string): string => new TextDecoder().decode(files.get(file));
	const value = parseJson(readText(dataFileName));
	const format = isMapping(value) ? value['format'] : null;
	const version = typeof format === 'string' ? /^helm-triage\/snapshot\/v([1-9]\d*)$/u.exec(format)?.[1] : undefined;
	if (!isMapping(value) || version === undefined) {
		return failDamaged(`${dataFileName} is incomplete or has no format version`);
	}

	if (Number(version) > formatVersion) {
		return fail(
			'input-unreadable',
			`Snapshot ${name} has format ${version}, but this version of helm-triage reads only format ${formatVersion}.`,
			'Upgrade helm-triage to open it.',
		);
	}

	if (readText(checksumFileName) !== formatChecksum(files.get(dataFileName)!)) {
		return failDamaged('its contents do not match their checksum');
	}

	const invalid = [
		...(typeof value['serverTime'] === 'number' ? [] : ['serverTime']),
		...(isMapping(value['identity']) ? [] : ['identity']),
		...(isResult(value['discovery']) ? [] : ['discovery']),
		...['releases', 'warnings', 'helmProcesses', 'journal', 'objects'].filter(key => !Array.isArray(value[key])),
		...['listings', 'records', 'reads', 'lists', 'logs', 'permissions'].filter(key => !isExchangeList(value[key])),
	];
	return invalid.length === 0 ? ok(value as unknown as Snapshot) : failDamaged(`invalid ${invalid.join(', ')}`);
}
