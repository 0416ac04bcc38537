/** Terminal operations other than rendering. */
export type TerminalPort = {
	/** Copies text to the clipboard of the user's terminal. */
	readonly copy: (text: string) => void;
	/** Repaints the screen, for example after another process wrote to it. */
	readonly redraw: () => void;
	/** Returns control to the shell until the process is resumed. */
	readonly suspend: () => void;
	readonly quit: () => void;
};

const escape = '\u{1B}';
const bell = '\u{7}';

/** GNU screen limits the length of a passthrough sequence. */
const screenChunk = 700;

/**
 * Builds the OSC 52 sequence that copies text to the clipboard, which also works over SSH. Trailing newlines are
 * removed so that pasting into a shell does not run the command.
 * tmux accepts the plain sequence with `set-clipboard on` and the wrapped one with `allow-passthrough`. It ignores
 * whichever is disabled, so both are sent. GNU screen supports only passthrough.
 */
export const clipboardSequence = (text: string, environment: Readonly<Record<string, string | undefined>>): string => {
	const encoded = Buffer.from(text.trimEnd(), 'utf8').toString('base64');
	const plain = `${escape}]52;c;${encoded}${bell}`;
	if ((environment['TMUX'] ?? '') !== '') {
		return `${plain}${escape}Ptmux;${plain.replaceAll(escape, () => escape + escape)}${escape}\\`;
	}

	return (environment['TERM'] ?? '').startsWith('screen') ? Array.from({length: Math.ceil(plain.length / screenChunk)}, (_, index) => `${escape}P${plain.slice(index * screenChunk, (index + 1) * screenChunk)}${escape}\\`).join('') : plain;
};
