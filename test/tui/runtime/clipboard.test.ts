import {mkdtemp, readFile, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import path from 'node:path';
import {expect, it, onTestFinished} from 'vitest';
import {copyToSystemClipboard, listClipboardCommands} from '../../../source/tui/runtime/clipboard.ts';

it('uses the next clipboard program if one fails', async () => {
	const folder = await mkdtemp(path.join(tmpdir(), 'clipboard-'));
	onTestFinished(async () => rm(folder, {recursive: true}));
	await writeFile(path.join(folder, 'xsel'), '#!/bin/sh\n/bin/cat > "$0.txt"\n', {mode: 0o755});
	await copyToSystemClipboard('helm rollback web 1\n', {PATH: folder, DISPLAY: ':0'}, 'linux');
	expect(await readFile(path.join(folder, 'xsel.txt'), 'utf8')).toBe('helm rollback web 1');
});

it('leaves the clipboard of a remote machine alone', () => {
	expect(listClipboardCommands({PATH: '/bin'}, 'darwin')).toEqual([['pbcopy']]);
	expect(listClipboardCommands({PATH: '/bin', SSH_TTY: '/dev/ttys0'}, 'darwin')).toEqual([]);
});

it('copies through tmux, also over SSH', () => {
	expect(listClipboardCommands({PATH: '/bin', SSH_TTY: '/dev/ttys0', TMUX: 'socket,1,0'}, 'darwin')).toEqual([
		['tmux', 'load-buffer', '-w', '-'],
	]);
});
