import {once} from 'node:events';
import process from 'node:process';
import pLimit from 'p-limit';
import {setImmediate as nextTurn} from 'node:timers/promises';
import {render} from 'ink';
import type {Session} from '../session/types.ts';
import {App, type AppControls} from './app.tsx';
import {createModelSanitizer} from './frame-model.ts';
import {buildMouseSequence} from './components/mouse.ts';
import {createRootState, type InitialRelease, type RootState, type UiMessage} from './root/state.ts';
import {updateRoot} from './root/update.ts';
import {copyToSystemClipboard} from './runtime/clipboard.ts';
import {splitTerminalInput} from './runtime/terminal-input.ts';
import {createEffectRunner, type EffectHandlers} from './runtime/runner.ts';
import {createStore, runTicker, type Store} from './runtime/store.ts';
import {buildClipboardSequence} from './runtime/terminal.ts';
import type {RuntimeCommand} from './state/effect.ts';
import type {TerminalSize, UiSettings} from './state/environment.ts';
import {getGlyphs, supportsUnicode} from './theme.ts';

/** The terminal that the UI runs in. Tests supply their own streams. */
export type Terminal = {
	readonly stdout: NodeJS.WriteStream;
	readonly stdin: NodeJS.ReadStream;
	readonly environment: Readonly<Record<string, string | undefined>>;
	/** The frame rate limit. During rapid input, each key press is rendered with the next frame. */
	readonly maxFps: number;
	/** Lets a test wait for a state. Each kube context has its own store. */
	readonly onStore?: (store: Store<RootState, UiMessage>) => void;
	/** Lets a test decide when an effect runs. */
	readonly wrapEffects?: (handlers: EffectHandlers) => EffectHandlers;
};

const getTerminalSize = ({stdout}: Terminal): TerminalSize => ({
	columns: stdout.columns > 0 ? stdout.columns : 80,
	rows: stdout.rows > 0 ? stdout.rows : 24,
});

/** How long displayed ages keep updating every second after new data arrives. */
const idleAfterMs = 65_000;

type RunOptions = Pick<UiSettings, 'contexts'> & {
	readonly release: InitialRelease | null;
	/** An error to show in the status line at the start. */
	readonly error: string | null;
};

/**
 * Runs the terminal UI until the user quits (returns null) or chooses another kube context (returns its name).
 * Internal errors are thrown after leaving the alternate screen, so that they stay visible when the caller prints them.
 */
export const runTui = async (
	session: Session,
	terminal: Terminal,
	useCases: EffectHandlers,
	{release, contexts, error}: RunOptions,
): Promise<string | null> => {
	const {stdout, stdin, environment} = terminal;
	const {clock} = session;
	const input = splitTerminalInput(stdin);
	const shutdown = new AbortController();
	const glyphs = getGlyphs(supportsUnicode(environment));
	const show = createModelSanitizer(session.redactor, glyphs.draw);
	const isScreenReaderEnabled = environment['INK_SCREEN_READER'] === 'true';
	let controls: AppControls | null = null;
	let lastUpdateMs = clock.now();

	// Ink cannot be suspended twice, so logins and ctrl-z take turns.
	const suspensions = pLimit(1);

	const lendTerminal = async <T,>(work: () => Promise<T>): Promise<T> =>
		suspensions(async () => {
			let result: Promise<T> | undefined;
			process.off('SIGTSTP', onSuspendSignal);
			stdout.write(buildMouseSequence(false));
			try {
				await controls?.suspend(async () => {
					// Suspending only removes the listener. Until stdin is paused, Node would swallow a typed password.
					await nextTurn();
					stdin.pause();
					result = work();
					await result;
					// The alternate screen keeps the cursor's column, and a prompt may have moved it.
					stdout.write('\r');
				});
				return await (result ?? work());
			} finally {
				stdout.write(buildMouseSequence(store.state().isMouseEnabled && !shutdown.signal.aborted));
				process.on('SIGTSTP', onSuspendSignal);
			}
		});

	const suspend = async (): Promise<void> => {
		if (process.platform === 'win32') {
			// Windows has no job control.
			return;
		}

		await lendTerminal(async () => {
			const continued = once(process, 'SIGCONT');
			// Suspends the process group, as the terminal driver does on ctrl-z.
			process.kill(0, 'SIGTSTP');
			await continued;
		});
	};

	const onSuspendSignal = (): void => {
		void suspend();
	};

	const redraw = (): void => {
		if (suspensions.activeCount > 0) {
			return;
		}

		stdout.write('\u{1B}[2J\u{1B}[H');
		instance.clear();
		instance.rerender(renderApp());
	};

	const perform = (command: RuntimeCommand): void => {
		if (command.kind === 'run') {
			runner.run(command.effect);
		} else if (command.kind === 'stop') {
			runner.stop(command.owner, command.use);
		} else if (command.kind === 'copy') {
			const content = command.isRevealed === true ? command.text : session.redactor.text(command.text);
			stdout.write(buildClipboardSequence(content, environment));
			void copyToSystemClipboard(content, environment, process.platform);
		} else {
			const actions = {redraw, suspend: onSuspendSignal, quit: controls?.exit};
			actions[command.kind]?.();
		}
	};

	const runner = createEffectRunner(
		terminal.wrapEffects?.(useCases) ?? useCases,
		(owner, event) => {
			// Newly learned secrets may occur in text that is already cached.
			show.forget();
			// Background triage brings no age that the watches have not reported.
			lastUpdateMs = event.use === 'summarize-release' ? lastUpdateMs : clock.now();
			store.dispatch({kind: 'effect', owner, event, now: clock.now()});
		},
		clock,
	);

	const store: Store<RootState, UiMessage> = createStore({
		initial: {
			...createRootState(
				{
					backend: session.backend,
					location: session.location,
					readOnly: session.readOnly,
					staleAfter: session.staleAfter,
					notes: session.config.runbook,
					...(session.backend === 'cluster' && {protection: session.config.protection}),
					...(session.clientDead !== null &&
						error === null && {clientDead: {reason: session.clientDead, release, at: clock.now()}}),
					contexts,
					isScreenReaderEnabled,
				},
				getTerminalSize(terminal),
				clock.now(),
			),
			isMouseEnabled:
				!isScreenReaderEnabled && !['0', 'off', 'false'].includes(environment['HELM_TRIAGE_MOUSE'] ?? ''),
			flash: error === null ? null : {tone: 'wrong', text: error, at: clock.now()},
		},
		update: updateRoot,
		perform,
	});

	const renderApp = () => (
		<App
			store={store}
			terminalInput={input}
			show={show}
			glyphs={glyphs}
			now={clock.now}
			onControls={appControls => {
				controls = appControls;
			}}
		/>
	);

	const onResize = (): void => {
		store.dispatch({kind: 'resized', size: getTerminalSize(terminal), now: clock.now()});
		// Ink draws one more frame at the old size. A smaller terminal wraps and scrolls it, so a full redraw is
		// needed.
		redraw();
	};

	if (stdin.isTTY) {
		// Stop echoing type-ahead into the first frame. Also reset the cursor's column, which the alternate screen
		// inherits.
		stdin.setRawMode(true);
		stdout.write('\r');
	}

	const instance = render(renderApp(), {
		stdout,
		stdin: input.keyboard,
		isScreenReaderEnabled,
		// A screen reader reviews the scrollback, which the alternate screen lacks.
		alternateScreen: !isScreenReaderEnabled,
		incrementalRendering: true,
		// By default, Ink disables interactive mode when CI is set, even on a terminal.
		interactive: stdout.isTTY,
		maxFps: terminal.maxFps,
		exitOnCtrlC: false,
		patchConsole: false,
	});
	const sharing = session.terminal ?? {borrow: null};
	sharing.borrow = lendTerminal;
	stdout.on('resize', onResize);
	process.on('SIGTSTP', onSuspendSignal);
	terminal.onStore?.(store);
	store.dispatch({kind: 'started', now: clock.now(), release});
	void runTicker(
		clock,
		shutdown.signal,
		() => store.state().running.length === 0 && clock.now() - lastUpdateMs > idleAfterMs,
		now => {
			store.dispatch({kind: 'passed', now});
		},
	);

	try {
		await instance.waitUntilExit();
		return store.state().nextContext;
	} finally {
		shutdown.abort();
		sharing.borrow = null;
		stdout.off('resize', onResize);
		process.off('SIGTSTP', onSuspendSignal);
		runner.close();
		if (stdin.isTTY) {
			input.keyboard.setRawMode(false);
		}
	}
};
