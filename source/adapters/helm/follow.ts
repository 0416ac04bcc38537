import type {FileHandle} from 'node:fs/promises';
import {StringDecoder} from 'node:string_decoder';
import {setTimeout as delay} from 'node:timers/promises';

const pieceBytes = 64 * 1024;
const longestLine = 64 * 1024;
const pauseMilliseconds = 50;

/** Splits a line into chunks of bounded length. An empty line yields one empty chunk. */
function * inPieces(line: string): Generator<string> {
	for (let from = 0; from === 0 || from < line.length; from += longestLine) {
		yield line.slice(from, from + longestLine);
	}
}

/**
 * Yields the lines of a file as another process writes them, until `hasEnded` returns true and the file is fully read.
 * Long lines are split into 64 KiB chunks to bound memory use. Line endings, including carriage returns, are removed.
 */
export async function * followLines(file: FileHandle, ended: () => boolean): AsyncGenerator<string, void, void> {
	const decoder = new StringDecoder('utf8');
	const piece = new Uint8Array(pieceBytes);
	let position = 0;
	let rest = '';
	for (;;) {
		// Check before reading, so that the final read includes everything written before the exit.
		const isLast = ended();
		const {bytesRead} = await file.read(piece, 0, pieceBytes, position);
		position += bytesRead;
		const lines = (rest + decoder.write(Buffer.from(piece.subarray(0, bytesRead)))).split('\n');
		rest = lines.pop()!;
		for (const line of lines) {
			yield * inPieces(line.endsWith('\r') ? line.slice(0, -1) : line);
		}

		if (rest.length >= longestLine) {
			const whole = rest.length - (rest.length % longestLine);
			yield * inPieces(rest.slice(0, whole));
			rest = rest.slice(whole);
		}

		if (bytesRead !== 0) {
			continue;
		}

		if (isLast) {
			break;
		}

		await delay(pauseMilliseconds);
	}

	rest += decoder.end();
	if (rest !== '') {
		yield rest;
	}
}
