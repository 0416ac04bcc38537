import {Buffer} from 'node:buffer';
import {once} from 'node:events';
import {Readable} from 'node:stream';
import {setImmediate as nextTurn} from 'node:timers/promises';
import {afterEach, beforeEach, describe, expect, it, vi} from 'vitest';
import type {MouseEvent} from '../../../source/tui/components/mouse.ts';
import {splitTerminalInput} from '../../../source/tui/runtime/terminal-input.ts';

function openInput() {
	const stdin = Object.assign(new Readable({read: () => undefined}), {isTTY: true, setRawMode: () => undefined});
	const {keyboard, onMouse} = splitTerminalInput(stdin as unknown as NodeJS.ReadStream);
	const received = {keys: '', events: [] as MouseEvent[]};
	onMouse(event => {
		received.events.push(event);
	});
	keyboard.setEncoding('utf8').on('data', (text: string) => {
		received.keys += text;
	});
	keyboard.setRawMode(true);
	const send = async (bytes: string): Promise<void> => {
		stdin.push(Buffer.from(bytes, 'latin1'));
		await nextTurn();
	};

	return {stdin, keyboard, received, send};
}

describe('terminal input', () => {
	beforeEach(() => {
		vi.useFakeTimers({toFake: ['setTimeout', 'clearTimeout']});
	});
	afterEach(() => {
		vi.useRealTimers();
	});

	it.each<[string, string, MouseEvent[]]>([
		['a legacy click', '\u{1B}[M D*', [{action: 'click', x: 35, y: 9}]],
		['a legacy release', '\u{1B}[M#D*', []],
		['a legacy right click', '\u{1B}[M"D*', []],
		['the legacy wheel', '\u{1B}[MaD*', [{action: 'down', x: 35, y: 9}]],
		['a position that is invalid UTF-8', '\u{1B}[M \u{FF}*', [{action: 'click', x: 222, y: 9}]],
		['a position that is one UTF-8 character', '\u{1B}[M \u{C3}\u{A9}', [{action: 'click', x: 162, y: 136}]],
		['a position that overflows to ESC', '\u{1B}[M \u{1B}*', []],
		['an SGR click', '\u{1B}[<0;36;10M', [{action: 'click', x: 35, y: 9}]],
		['an SGR release', '\u{1B}[<0;36;10m', []],
	])('passes on no byte of %s, wherever it is split', async (_, report, events) => {
		const splits = Array.from({length: report.length}, async (_item, index) => {
			const {received, send} = openInput();
			await send(`a${report.slice(0, index)}`);
			await send(`${report.slice(index)}b`);
			return received;
		});
		expect(await Promise.all(splits)).toEqual(splits.map(() => ({keys: 'ab', events})));
	});

	it('waits for the rest of a report without a time limit', async () => {
		const {received, send} = openInput();
		await send('\u{1B}[M ');
		vi.runAllTimers();
		await send('D*');
		expect(received).toEqual({keys: '', events: [{action: 'click', x: 35, y: 9}]});
	});

	it.each([
		['[M D*', '\u{1B}'],
		['[', '\u{1B}['],
	])('takes a lone ESC for the Escape key, and then reads %j', async (rest, keys) => {
		const {received, send} = openInput();
		await send('\u{1B}');
		vi.runAllTimers();
		await send(rest);
		expect(received.keys).toBe(keys);
	});

	it.each(['é日本', '\u{1B}[A\u{1B}[2~', '\u{1B}[200~a\u{1B}[M\u{1B}[201~b'])(
		'keeps %j, byte by byte',
		async text => {
			const {received, send} = openInput();
			for (const byte of Buffer.from(text).toString('latin1')) {
				await send(byte);
			}

			expect(received).toEqual({keys: text, events: []});
		},
	);

	it('leaves the terminal to others outside raw mode', async () => {
		const {stdin, keyboard, received, send} = openInput();
		keyboard.setRawMode(false);
		await send('password');
		expect(String(await once(stdin, 'data'))).toBe('password');
		expect(received.keys).toBe('');
	});
});
