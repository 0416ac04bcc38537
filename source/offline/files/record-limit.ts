import {Buffer} from 'node:buffer';
import {getRecordCacheKey, type StoredRecord} from '../../kubernetes/object-metadata.ts';
import {gunzip} from '../../release/record/gzip.ts';
import {formatBytes} from '../../shared/format.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {DumpFile, DumpSourceOptions} from './source.ts';

/** Lets the backup of a large cluster exceed the fixed limit, as long as it compresses like ordinary charts. */
const maxExpansion = 20;

/** A record that cannot be decompressed takes no memory, and its decoder reports why. */
function measureRecord({object, payload}: StoredRecord, maxBytes: number): number {
	const decoded = Buffer.from(payload ?? '', 'base64');
	const compressed = object.kind === 'Secret' ? Buffer.from(decoded.toString('latin1'), 'base64') : decoded;
	const unpacked = gunzip(compressed, maxBytes);
	return unpacked.ok ? unpacked.bytes.length : 0;
}

export type RecordLimit = (file: DumpFile, record: StoredRecord) => Result<StoredRecord>;

/**
 * Bounds the decompressed size of the records that are read from one file, since a session keeps what it decodes.
 * Exceeding it fails the read: as a decode error, it would make an intact record look corrupt.
 */
export function createRecordLimit({maxFileBytes, maxDecodedBytes}: DumpSourceOptions): RecordLimit {
	const usageByFile = new Map<string, {bytes: number; readonly admitted: Set<string>}>();
	return (file, record) => {
		const fileKey = `${file.path} ${file.stamp}`;
		const usage = usageByFile.get(fileKey) ?? {bytes: 0, admitted: new Set<string>()};
		usageByFile.set(fileKey, usage);
		const recordKey = `${record.object.origin} ${getRecordCacheKey(record.object)}`;
		if (usage.admitted.has(recordKey)) {
			return ok(record);
		}

		const limit = Math.max(maxFileBytes, maxDecodedBytes, file.size * maxExpansion);
		if (usage.bytes <= limit) {
			usage.bytes += measureRecord(record, maxDecodedBytes);
		}

		if (usage.bytes > limit) {
			return fail(
				'input-unreadable',
				`The records in ${file.name} decompress to more than ${formatBytes(limit)}, the limit for one input.`,
				'Open fewer releases at a time. If you trust the file, raise the limit with --max-decoded.',
			);
		}

		usage.admitted.add(recordKey);
		return ok(record);
	};
}
