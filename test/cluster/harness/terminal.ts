import path from 'node:path';
import {expect, vi} from 'vitest';
import {runAsUser} from './package.ts';
import type {Trial} from './trial.ts';

/** Starts a command on an 80×24 pseudo-terminal, in a dedicated tmux server that is stopped when the test ends. */
export const openTerminal = async ({home, atEnd}: Pick<Trial, 'home' | 'atEnd'>, command: readonly string[]) => {
	const env = {HOME: home, XDG_STATE_HOME: home, XDG_CONFIG_HOME: home};
	const tmux = async (...arguments_: string[]): Promise<string> => {
		const {stdout} = await runAsUser('tmux', ['-u', '-S', path.join(home, 'tmux'), ...arguments_], {
			cwd: home,
			env,
		});
		return stdout;
	};

	const shell = ['sh', '-c', '"$@"; echo "exit code $?"; read -r _', 'sh'];
	await tmux('new-session', '-d', '-x', '80', '-y', '24', ...shell, ...command);
	atEnd(async () => tmux('kill-server'));
	return {
		tmux,
		press: async (...keys: string[]) => tmux('send-keys', ...keys),
		/** Returns the screen once it shows the text. */
		waitFor: async (text: string | RegExp) =>
			vi.waitFor(
				async () => {
					const screen = await tmux('capture-pane', '-p');
					expect(screen).toMatch(text);
					return screen;
				},
				{timeout: 60_000, interval: 200},
			),
	};
};
