import type {RuntimeCommand} from '../state/effect.ts';
import type {EffectRunner} from './runner.ts';

/** Terminal operations other than rendering. */
export type TerminalControls = {
	/** Copies text to the clipboard of the user's terminal. */
	readonly copy: (text: string, isRevealed?: boolean) => void;
	/** Repaints the screen, for example after another process wrote to it. */
	readonly redraw: () => void;
	/** Returns control to the shell until the process is resumed. */
	readonly suspend: () => void;
	readonly quit: () => void;
};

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

/** Executes the commands returned by the reducer, using the effect runner or the terminal. */
export const createCommandHandler =
	(runner: EffectRunner, terminal: TerminalControls) =>
	(command: RuntimeCommand): void => {
		switch (command.kind) {
			case 'run': {
				runner.run(command.effect);
				break;
			}

			case 'stop': {
				runner.stop(command.owner, command.key, command.writes);
				break;
			}

			case 'copy': {
				terminal.copy(command.text, command.isRevealed);
				break;
			}

			case 'redraw': {
				terminal.redraw();
				break;
			}

			case 'suspend': {
				terminal.suspend();
				break;
			}

			case 'quit': {
				terminal.quit();
				break;
			}
		}
	};
