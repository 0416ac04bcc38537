type Environment = Readonly<Record<string, string | undefined>>;

/** Lists the programs that can reach the user's clipboard. Over SSH, only tmux reaches the right machine. */
export function listClipboardCommands(
	environment: Environment,
	platform: string,
): ReadonlyArray<readonly [string, ...string[]]> {
	const has = (name: string): boolean => (environment[name] ?? '') !== '';
	// By default, tmux ignores OSC 52 from a program, but passes its own buffers on to the terminal.
	const tmux = has('TMUX') ? [['tmux', 'load-buffer', '-w', '-'] as const] : [];
	if (!has('PATH')) {
		return [];
	}

	if (has('SSH_CONNECTION') || has('SSH_TTY')) {
		return tmux;
	}

	return [
		...(platform === 'darwin' ? [['pbcopy'] as const] : []),
		...(has('WAYLAND_DISPLAY') ? [['wl-copy'] as const] : []),
		...(has('DISPLAY')
			? [['xclip', '-selection', 'clipboard'] as const, ['xsel', '--clipboard', '--input'] as const]
			: []),
		...tmux,
	];
}

/** Complements OSC 52, which macOS Terminal and GNOME Terminal ignore. */
export async function copyToSystemClipboard(text: string, environment: Environment, platform: string): Promise<void> {
	for (const [program, ...commandArguments] of listClipboardCommands(environment, platform)) {
		const {execa} = await import('execa');
		// These programs leave a process behind to serve the selection, which would keep a pipe open.
		const {failed} = await execa(program, commandArguments, {
			input: text.trimEnd(),
			stdout: 'ignore',
			stderr: 'ignore',
			env: environment,
			timeout: 2000,
			reject: false,
		});
		if (!failed) {
			return;
		}
	}
}
