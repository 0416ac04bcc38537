import {Buffer} from 'node:buffer';
import {Readable} from 'node:stream';
import {extractMouseReports, type MouseEvent} from '../components/mouse.ts';

export type TerminalInput = {
	/** The input without mouse reports, for Ink. It reads the terminal only while it is in raw mode. */
	readonly keyboard: NodeJS.ReadStream;
	/** Returns a function that removes the listener. */
	readonly onMouse: (listener: (event: MouseEvent) => void) => () => void;
};

const escape = '\u{1B}';

/** How long a lone ESC may still become a report. After that it is the Escape key. */
const escapeTimeoutMs = 30;

/**
 * Separates mouse reports from keys before Ink decodes the input. A legacy report is not valid UTF-8, and Ink would
 * read its last three bytes as keys, as it would the rest of any report that arrives in parts.
 */
export function splitTerminalInput(stdin: NodeJS.ReadStream): TerminalInput {
	const listeners = new Set<(event: MouseEvent) => void>();
	const keys = new Readable({read: () => undefined});
	let pending = '';
	let followsEscape = false;
	let escapeTimer: NodeJS.Timeout | undefined;

	const receive = (bytes: string): void => {
		clearTimeout(escapeTimer);
		// The ESC of a slow report has passed as a key, but the rest must not.
		const isLateReport = followsEscape && /^\[[<M]/u.test(bytes);
		const input = extractMouseReports((isLateReport ? escape : pending) + bytes);
		followsEscape = false;
		pending = input.pending;
		if (pending === escape) {
			escapeTimer = setTimeout(() => {
				pending = '';
				followsEscape = true;
				keys.push(escape);
			}, escapeTimeoutMs);
		}

		keys.push(input.keys, 'latin1');
		for (const event of input.events) {
			for (const listener of listeners) {
				listener(event);
			}
		}
	};

	const onReadable = (): void => {
		for (let chunk: unknown = stdin.read(); Buffer.isBuffer(chunk); chunk = stdin.read()) {
			receive(chunk.toString('latin1'));
		}
	};

	const keyboard = Object.assign(keys, {
		isTTY: stdin.isTTY,
		ref: () => stdin.ref(),
		unref: () => stdin.unref(),
		setRawMode(isRaw: boolean) {
			stdin.setRawMode(isRaw);
			stdin.off('readable', onReadable);
			if (isRaw) {
				stdin.on('readable', onReadable);
			} else {
				clearTimeout(escapeTimer);
				pending = '';
			}
		},
	});

	return {
		keyboard: keyboard as unknown as NodeJS.ReadStream,
		onMouse(listener) {
			listeners.add(listener);
			return () => {
				listeners.delete(listener);
			};
		},
	};
}
