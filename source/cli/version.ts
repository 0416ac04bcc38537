import {yes} from '../core/command/flags.ts';
import {words} from '../core/text/shown.ts';
import type {Command} from './command.ts';
import {expectWords} from './parse/words.ts';

/** A constant, so that `--version` reads no file. A test checks that it matches `package.json`. */
export const version = '0.1.0';

export const versionCommand: Command = {
	name: 'version',
	summary: 'Print the version of helm-triage',
	usage: ['version'],
	notes: [],
	flags: [yes('short', 'Print only the version number (the default)')],
	outputs: ['text'],
	async run(context) {
		const checked = expectWords(context.words, 0, 0, versionCommand);
		if (!checked.ok) {
			return context.output.problem(checked.problem);
		}

		context.output.print(words(version));
		return 0;
	},
};
