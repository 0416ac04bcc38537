/** Reads the API server's audit log (JSON lines) while it is being written. */
import {Buffer} from 'node:buffer';
import {open, stat} from 'node:fs/promises';

export type AuditEvent = {
	readonly verb: string;
	readonly userAgent?: string;
	readonly requestURI: string;
	readonly objectRef?: {
		readonly resource?: string;
		readonly namespace?: string;
		readonly name?: string;
		readonly apiGroup?: string;
		readonly subresource?: string;
	};
	readonly responseStatus?: {readonly code?: number};
};

const newline = Buffer.from('\n');

/** Omits a trailing partial line, which the server may still be writing. */
const readCompleteLines = async (auditLog: string, position: number): Promise<Buffer> => {
	const handle = await open(auditLog, 'r');
	try {
		const {size} = await handle.stat();
		const {buffer, bytesRead} = await handle.read(
			Buffer.alloc(Math.max(size - position, 0)),
			0,
			Math.max(size - position, 0),
			position,
		);
		return buffer.subarray(0, buffer.subarray(0, bytesRead).lastIndexOf(newline) + 1);
	} finally {
		await handle.close();
	}
};

const maxLineBytes = 1024 * 1024;

/** Returns the offset after the last complete line. */
export const getAuditLogOffset = async (auditLog: string): Promise<number> => {
	const {size} = await stat(auditLog);
	const from = Math.max(size - maxLineBytes, 0);
	const {length} = await readCompleteLines(auditLog, from);
	return from + length;
};

export const readEventsSince = async (auditLog: string, position: number): Promise<readonly AuditEvent[]> => {
	const lines = await readCompleteLines(auditLog, position);
	return lines
		.toString()
		.split('\n')
		.filter(line => line !== '')
		.map(line => JSON.parse(line) as AuditEvent);
};
