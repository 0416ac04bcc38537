import {CommandError, unwrap} from '../command-error.ts';
import {loadCommands, type Command, type CommandRegistry} from '../command.ts';
import {checkArgumentCount} from '../parse/arguments.ts';

const synopsis = {name: 'mcp', usage: ['mcp']};

export const createMcpCommand = (commands: CommandRegistry): Command => ({
	...synopsis,
	summary: 'Serve diagnoses and plan previews to an AI assistant',
	examples: ['mcp --context prod-eu', 'mcp --demo'],
	notes: [
		'Runs a Model Context Protocol server on standard input and output. The global flags select the cluster. ' +
			'A client cannot change the cluster, reveal secrets, or name a file or program.',
	],
	flags: [],
	outputs: ['text'],
	async run({positionals, options, open, signal}) {
		checkArgumentCount(positionals, 0, 0, synopsis);
		if (options.from === '-') {
			throw new CommandError(
				'usage',
				'mcp needs standard input for its client.',
				'Pass a file or directory to --from.',
			);
		}

		const session = unwrap(await open({readOnly: true}));
		const {serveCommands} = await import('../mcp/server.ts');
		await serveCommands(await loadCommands(commands), session, signal);
		return signal.aborted ? 130 : 0;
	},
});
