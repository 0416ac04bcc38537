import {defineBooleanFlag} from '../shared/flags.ts';
import {safeLiteral} from '../shared/safe-text.ts';
import type {Command} from './command.ts';
import {checkArgumentCount} from './parse/arguments.ts';

/** A constant, so that `--version` reads no file. A test checks that it matches `package.json`. */
export const version = '0.1.0';

export const versionCommand: Command = {
	name: 'version',
	summary: 'Print the version of helm-triage',
	usage: ['version'],
	notes: [],
	flags: [defineBooleanFlag('short', 'Print only the version number (the default)')],
	outputs: ['text'],
	async run(context) {
		checkArgumentCount(context.positionals, 0, 0, versionCommand);
		context.output.print(safeLiteral(version));
		return 0;
	},
};
