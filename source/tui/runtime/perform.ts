import type {RuntimeCommand} from '../state/effect.ts';
import type {EffectRunner} from './runner.ts';
import type {TerminalControls} from './terminal.ts';

/** Executes the commands returned by the reducer, using the effect runner or the terminal. */
export const createCommandHandler = (runner: EffectRunner, terminal: TerminalControls) => (command: RuntimeCommand): void => {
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
			terminal.copy(command.text);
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
