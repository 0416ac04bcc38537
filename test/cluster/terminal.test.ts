/** The built program on a pseudo-terminal, started from a shell with job control. */
import {mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import path from 'node:path';
import process from 'node:process';
import {describe, expect, it, onTestFinished} from 'vitest';
import {quoteCommand} from '../../source/helm/command.ts';
import {getBundle} from './harness/built.ts';
import {openTerminal} from './harness/terminal.ts';

/** Records the process ID, and turns two signals into the two ways in which a bug can end the program. */
const preload = `
if (require('node:worker_threads').isMainThread) {
	require('node:fs').writeFileSync('pid', String(process.pid));
	process.on('SIGURG', () => { throw new Error('injected failure'); });
	process.on('SIGTTOU', () => { Promise.reject(new Error('injected failure')); });
}`;

const openDemo = async (environment = 'LC_ALL=C.UTF-8') => {
	const home = mkdtempSync(path.join(tmpdir(), 'helm-triage-terminal-'));
	onTestFinished(() => {
		rmSync(home, {recursive: true, maxRetries: 3});
	});
	writeFileSync(path.join(home, 'preload.cjs'), preload);
	const command = quoteCommand([process.execPath, '--require=./preload.cjs', getBundle().cli, '--demo']);
	// The script compares the terminal modes itself, because an interactive shell would repair them.
	writeFileSync(
		path.join(home, 'run'),
		`echo earlier output; modes=$(stty -g); ${environment} ${command}; code=$?
		[ "$modes" = "$(stty -g)" ] && echo "modes restored"; echo "ended with $code"`,
	);
	const terminal = await openTerminal(
		{
			home,
			atEnd(cleanup) {
				onTestFinished(async () => {
					await cleanup();
				});
			},
		},
		['env', 'HISTFILE=', 'bash', '--norc'],
	);
	await terminal.press('sh run', 'Enter');
	await terminal.waitFor(/pending-upgrade.*help/sv);
	return {
		...terminal,
		kill: (signal: string) => process.kill(Number(readFileSync(path.join(home, 'pid'), 'utf8')), signal),
		async expectShell(text: string | RegExp) {
			const screen = await terminal.waitFor(text);
			expect(screen).toContain('earlier output');
			expect(screen).not.toContain('pending-upgrade');
			expect(
				await terminal.tmux(
					'display',
					'-p',
					'alternate=#{alternate_on} cursor=#{cursor_flag} mouse=#{mouse_any_flag}',
				),
			).toBe('alternate=0 cursor=1 mouse=0');
			return screen;
		},
	};
};

describe('the UI on a real terminal', () => {
	it('redraws after a resize, and restores the screen on quit', async () => {
		const {tmux, press, waitFor, expectShell} = await openDemo();
		for (const [columns, rows] of [
			[160, 50],
			[70, 20],
			[80, 24],
		] as const) {
			await tmux('resize-window', '-x', String(columns), '-y', String(rows));
			await waitFor(new RegExp(String.raw`^.*DEMO.*\n─{${columns}}\n(?:.*\n){${rows - 3}}.*help.*$`, 'v'));
		}

		await press('q');
		await expectShell('modes restored\nended with 0');
	});

	it('suspends on ctrl-z and takes keys again after fg', async () => {
		const {press, waitFor, expectShell} = await openDemo();
		await press('C-z');
		await expectShell('Stopped');
		await press('fg', 'Enter');
		await waitFor(/pending-upgrade.*help/sv);
		await press('Enter');
		await waitFor('Triage');
	});

	it('treats pasted text as text, never as keys', async () => {
		const {tmux, press, waitFor} = await openDemo();
		const paste = async (text: string) => tmux('set-buffer', text, ';', 'paste-buffer', '-p');
		await paste('q\nq\n');
		await waitFor(/^.* explain /v);
		await press('q', '/');
		await paste('fraud');
		await waitFor(/^(?!.*pending-upgrade).*deployed/sv);
	});

	it.each([
		['SIGHUP', 129],
		['SIGINT', 130],
		['SIGTERM', 143],
	])('restores the terminal after %s', async (signal, code) => {
		const {kill, expectShell} = await openDemo();
		kill(signal);
		expect(await expectShell('ended with')).toContain(`modes restored\nended with ${code}`);
	});

	it.each([
		['an uncaught exception', 'SIGURG'],
		['an unhandled rejection', 'SIGTTOU'],
	])('restores the terminal and shows the error after %s', async (_, signal) => {
		const {kill, expectShell} = await openDemo();
		kill(signal);
		expect(await expectShell('ended with')).toMatch(/injected failure.*modes restored\nended with 1\n/sv);
	});

	it('uses neither color nor Unicode with NO_COLOR in the C locale', async () => {
		const {tmux, press, waitFor} = await openDemo('NO_COLOR=1 LC_ALL=C');
		expect(await tmux('capture-pane', '-p', '-e')).toMatch(/^[\n -~]+$/v);
		await press('Enter');
		await waitFor('Options');
		expect(await tmux('capture-pane', '-p', '-e')).toMatch(/^[\n -~]+$/v);
	});
});
