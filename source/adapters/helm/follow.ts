import type {FileHandle} from 'node:fs/promises';
import {StringDecoder} from 'node:string_decoder';
import {setTimeout as delay} from 'node:timers/promises';

const followBufferBytes = 64 * 1024;
const maxLineLength = 64 * 1024;
const followPollIntervalMs = 50;

/** Splits a line into chunks of bounded length. An empty line yields one empty chunk. */
function * splitLongLine(line: string): Generator<string> {
	for (let offset = 0; offset === 0 || offset < line.length; offset += maxLineLength) {
		yield line.slice(offset, offset + maxLineLength);
	}
}

/**
 * Yields the lines of a file as another process writes them, until `hasEnded` returns true and the file is fully read.
 * Long lines are split into 64 KiB chunks to bound memory use. Line endings, including carriage returns, are removed.
 */
export async function * followLines(file: FileHandle, hasEnded: () => boolean): AsyncGenerator<string, void, void> {
	const decoder = new StringDecoder('utf8');
	const buffer = new Uint8Array(followBufferBytes);
	let position = 0;
	let partialLine = '';
	for (;;) {
		// Check before reading, so that the final read includes everything written before the exit.
		const isLast = hasEnded();
		const {bytesRead} = await file.read(buffer, 0, followBufferBytes, position);
		position += bytesRead;
		const lines = (partialLine + decoder.write(Buffer.from(buffer.subarray(0, bytesRead)))).split('\n');
		partialLine = lines.pop()!;
		for (const line of lines) {
			yield * splitLongLine(line.endsWith('\r') ? line.slice(0, -1) : line);
		}

		if (partialLine.length >= maxLineLength) {
			const flushLength = partialLine.length - (partialLine.length % maxLineLength);
			yield * splitLongLine(partialLine.slice(0, flushLength));
			partialLine = partialLine.slice(flushLength);
		}

		if (bytesRead !== 0) {
			continue;
		}

		if (isLast) {
			break;
		}

		await delay(followPollIntervalMs);
	}

	partialLine += decoder.end();
	if (partialLine !== '') {
		yield partialLine;
	}
}
