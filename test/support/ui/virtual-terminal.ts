/** A terminal for tests: output goes to a headless xterm, and input comes from an in-memory stream. */
import {Readable, Writable} from 'node:stream';
import headless from '@xterm/headless';
import type {TerminalSize} from '../../../source/tui/state/environment.ts';

export type VirtualTerminal = {
	readonly stdout: NodeJS.WriteStream;
	readonly stdin: NodeJS.ReadStream;
	/** Returns the visible rows without trailing spaces. */
	readonly rows: () => readonly string[];
	/** Returns all raw output so far. */
	readonly written: () => string;
	/** Calls the listener after each write is rendered. Returns a function that unsubscribes. */
	readonly onDrawn: (listener: () => void) => () => void;
	readonly send: (bytes: string) => void;
	readonly resize: (size: TerminalSize) => void;
	/** Whether the alternate screen is shown. */
	readonly isAlternate: () => boolean;
	readonly isRaw: () => boolean;
};

const noop = (): void => {
	// The in-memory stream has no underlying handle.
};

export const virtualTerminal = (size: TerminalSize): VirtualTerminal => {
	// A terminal driver converts LF to CRLF, even in raw mode.
	const terminal = new headless.Terminal({
		cols: size.columns,
		rows: size.rows,
		allowProposedApi: true,
		scrollback: 0,
		convertEol: true,
	});
	const listeners = new Set<() => void>();
	let written = '';
	let raw = false;
	let visibleRows: readonly string[] | null = null;

	const stdout = Object.assign(
		new Writable({
			decodeStrings: false,
			write(data: string, _encoding, done) {
				written += data;
				terminal.write(data, () => {
					visibleRows = null;
					done();
					for (const listener of listeners) {
						listener();
					}
				});
			},
		}),
		{isTTY: true, columns: size.columns, rows: size.rows},
	);

	const stdin = Object.assign(new Readable({read: noop}), {
		isTTY: true,
		setRawMode(mode: boolean) {
			raw = mode;
		},
		ref: noop,
		unref: noop,
	});

	return {
		stdout: stdout as unknown as NodeJS.WriteStream,
		stdin: stdin as unknown as NodeJS.ReadStream,
		rows() {
			const {active} = terminal.buffer;
			visibleRows ??= Array.from(
				{length: terminal.rows},
				(_, row) => active.getLine(active.baseY + row)?.translateToString(true) ?? '',
			);
			return visibleRows;
		},
		written: () => written,
		onDrawn(listener) {
			listeners.add(listener);
			return () => {
				listeners.delete(listener);
			};
		},
		send(bytes) {
			stdin.push(bytes);
		},
		resize({columns, rows}) {
			terminal.resize(columns, rows);
			visibleRows = null;
			Object.assign(stdout, {columns, rows});
			stdout.emit('resize');
		},
		isAlternate: () => terminal.buffer.active.type === 'alternate',
		isRaw: () => raw,
	};
};
