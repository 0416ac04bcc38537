import process from 'node:process';
import type {Session} from '../session/types.ts';
import type {ExitCode} from '../shared/result.ts';
import type {InitialRelease} from './root/state.ts';
import type {Terminal} from './run.tsx';
import type {EffectHandlers} from './runtime/runner.ts';
import {startWorker} from './runtime/worker-thread.ts';
import {isColorDisabled} from './theme.ts';

/** One folder up from this module, both in the source tree and in the bundle. */
const workerEntryUrl = new URL(import.meta.url.endsWith('.js') ? '../worker.js' : '../worker.ts', import.meta.url);

/** Tests that supply a terminal also control the clock, which a worker thread could not follow. */
const loadInProcessUseCases = async (session: Session): Promise<EffectHandlers> => {
	const {createEffectHandlers} = await import('./runtime/effects.ts');
	return createEffectHandlers(session);
};

/**
 * Starts the terminal UI and returns its exit code.
 * The color library reads the environment once at import and ignores NO_COLOR, so FORCE_COLOR is set before any
 * rendering code is imported.
 */
export const startTui = async (
	session: Session,
	{
		environment,
		release,
	}: {
		readonly release?: InitialRelease | null | undefined;
		readonly environment: Readonly<Record<string, string | undefined>>;
	},
	terminal?: Terminal,
): Promise<ExitCode> => {
	if (isColorDisabled(environment)) {
		process.env['FORCE_COLOR'] = '0';
	}

	// Started first, so that the worker loads while Ink does.
	const useCases =
		terminal === undefined ? startWorker(session, workerEntryUrl) : await loadInProcessUseCases(session);
	const {runTui} = await import('./run.tsx');
	return runTui(
		session,
		terminal ?? {stdout: process.stdout, stdin: process.stdin, environment, maxFps: 120},
		useCases,
		release,
	);
};
