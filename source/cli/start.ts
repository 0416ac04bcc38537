import process from 'node:process';
import {loadStandaloneConfig} from '../startup/config.ts';
import {createLocalSession} from '../startup/local.ts';
import {createSession} from '../startup/session.ts';
import type {SessionFactories} from './call.ts';
import {commandTable} from './command-table.ts';
import {listCommandNames} from './command.ts';
import type {Host} from './output/host.ts';
import {splitCommand} from './parse/flags.ts';
import {globalFlags} from './parse/global-flags.ts';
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

let restoresHeapGrowth = false;

/**
 * Parsing a large release makes V8 grow its young generation, which adds 50 MiB and saves triage no time. The flag is
 * set late because it invalidates cached code for the modules that load after it.
 */
const createSessionWithSmallHeap: typeof createSession = async options => {
	const [session, {setFlagsFromString}] = await Promise.all([createSession(options), import('node:v8')]);
	setFlagsFromString('--semi-space-growth-factor=1');
	// Code that is cached at exit would be rejected by the next run, which starts with the default.
	if (!restoresHeapGrowth) {
		restoresHeapGrowth = true;
		process.prependOnceListener('exit', () => {
			setFlagsFromString('--semi-space-growth-factor=2');
		});
	}

	return session;
};

/** Runs a command line on the real backends, loading only the commands that it needs. */
export const start = async (argv: readonly string[], host: Host): Promise<number> => {
	// The actions are not known yet, so any word may name one.
	const {command} = splitCommand(argv, globalFlags, argv);
	if (command !== null && command !== 'help' && listCommandNames(commandTable).includes(command)) {
		const compose = command === 'triage' || command === 'status' ? createSessionWithSmallHeap : createSession;
		return runCommandLine(argv, host, {...backends, compose}, commandTable);
	}

	const {runWithAllCommands} = await import('./registry.ts');
	return runWithAllCommands(argv, host, backends);
};
