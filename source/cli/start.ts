import type {ExitCode} from '../shared/result.ts';
import {loadStandaloneConfig} from '../startup/config.ts';
import {createLocalSession} from '../startup/local.ts';
import {createSession} from '../startup/session.ts';
import type {SessionFactories} from './call.ts';
import {selectInspectionCommands} from './inspection-commands.ts';
import type {Host} from './output/host.ts';
import {runCommandLine} from './run.ts';

const backends: SessionFactories = {
	compose: createSession,
	composeLocal: createLocalSession,
	composeConfig: loadStandaloneConfig,
	async startInterface(session, options) {
		const {startTui} = await import('../tui/start.tsx');
		return startTui(session, options);
	},
};

/** Runs a command line on the real backends, loading only the commands that it needs. */
export const start = async (argv: readonly string[], host: Host): Promise<ExitCode> => {
	const commands = selectInspectionCommands(argv);
	if (commands !== null) {
		return runCommandLine(argv, host, backends, commands);
	}

	const {runWithAllCommands} = await import('./registry.ts');
	return runWithAllCommands(argv, host, backends);
};
