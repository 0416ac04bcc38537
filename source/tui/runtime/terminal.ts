const escapeCharacter = '\u{1B}';
const bellCharacter = '\u{7}';

/** GNU screen limits the length of a passthrough sequence. */
const gnuScreenChunkBytes = 700;

/**
 * Builds the OSC 52 sequence that copies text to the clipboard, which also works over SSH. Trailing newlines are
 * removed so that pasting into a shell does not run the command.
 * tmux accepts the plain sequence with `set-clipboard on` and the wrapped one with `allow-passthrough`. It ignores
 * whichever is disabled, so both are sent. GNU screen supports only passthrough.
 */
export const buildClipboardSequence = (
	text: string,
	environment: Readonly<Record<string, string | undefined>>,
): string => {
	const encoded = Buffer.from(text.trimEnd(), 'utf8').toString('base64');
	const sequence = `${escapeCharacter}]52;c;${encoded}${bellCharacter}`;
	if ((environment['TMUX'] ?? '') !== '') {
		return (
			sequence +
			`${escapeCharacter}Ptmux;${sequence.replaceAll(escapeCharacter, () => escapeCharacter + escapeCharacter)}` +
			`${escapeCharacter}\\`
		);
	}

	return (environment['TERM'] ?? '').startsWith('screen')
		? Array.from(
				{length: Math.ceil(sequence.length / gnuScreenChunkBytes)},
				(_, index) =>
					`${escapeCharacter}P${sequence.slice(index * gnuScreenChunkBytes, (index + 1) * gnuScreenChunkBytes)}` +
					`${escapeCharacter}\\`,
			).join('')
		: sequence;
};
