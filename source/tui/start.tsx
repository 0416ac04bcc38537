import process from 'node:process';
import type {Session} from '../session/types.ts';
import type {ExitCode, Result} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';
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

const withEditor = (session: Session, environment: SessionOptions['environment']): Session => {
	const {terminal = {borrow: null}} = session;
	const editText = async (text: string): Promise<Result<string>> => {
		const editor = await import('./runtime/editor.ts');
		return terminal.borrow!(async () => editor.editText(text, environment));
	};

	return {...session, terminal, files: {...session.files, editText}};
};

/**
 * Starts the terminal UI and returns its exit code.
 * The color library reads the environment once at import and ignores NO_COLOR, so FORCE_COLOR is set before any
 * rendering code is imported.
 */
export const startTui = async (
	session: Session,
	options: (SessionOptions | Pick<SessionOptions, 'environment'>) & {
		readonly release?: InitialRelease | null | undefined;
	},
	terminal?: Terminal,
): Promise<ExitCode> => {
	const {environment} = options;
	if (isColorDisabled(environment)) {
		process.env['FORCE_COLOR'] = '0';
	}

	const clusterOptions = session.backend === 'cluster' && 'kubeconfig' in options ? options : null;

	// Each kube context gets its own session, worker and UI state, so a plan cannot reach another cluster.
	const run = async (opened: Session, release: InitialRelease | null): Promise<ExitCode> => {
		const current = withEditor(opened, environment);
		const replaced = new AbortController();
		// Started first, so that the releases are listed while Ink loads.
		const useCases =
			terminal === undefined
				? startWorker(current, workerEntryUrl, replaced.signal)
				: await loadInProcessUseCases(current);
		const [{runTui}, {listContexts, openContext}] = await Promise.all([
			import('./run.tsx'),
			import('../startup/contexts.ts'),
		]);
		let error: string | null = null;
		for (;;) {
			const context = await runTui(
				current,
				terminal ?? {stdout: process.stdout, stdin: process.stdin, environment, maxFps: 120},
				useCases,
				{release, error, contexts: clusterOptions === null ? undefined : listContexts(clusterOptions)},
			);
			if (context === null || clusterOptions === null) {
				return 0;
			}

			const next = await openContext(clusterOptions, context);
			if (next.ok) {
				replaced.abort();
				return run(next.value, null);
			}

			error = `Cannot switch to ${context}: ${next.problem.message}`;
		}
	};

	return run(session, options.release ?? null);
};
