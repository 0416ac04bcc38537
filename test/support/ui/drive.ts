/** Drives the real terminal UI as a user would. Waits for rendered output instead of fixed delays. */
import {setImmediate as nextTurn} from 'node:timers/promises';
import type {Session} from '../../../source/session/types.ts';
import type {ExitCode} from '../../../source/shared/result.ts';
import type {SafeText} from '../../../source/shared/safe-text.ts';
import type {SessionOptions} from '../../../source/shared/session-options.ts';
import type {KeyCommand} from '../../../source/tui/keys/table.ts';
import type {RootState} from '../../../source/tui/root/state.ts';
import {startTui} from '../../../source/tui/start.tsx';
import type {TerminalSize} from '../../../source/tui/state/environment.ts';
import {getGlyphs, supportsUnicode} from '../../../source/tui/theme.ts';
import type {Condition} from './conditions.ts';
import {encodeKey, getCommandKey} from './keys.ts';
import {virtualTerminal, type VirtualTerminal} from './virtual-terminal.ts';

/** A text on the screen, such as a name or a value, or a state of the UI. */
export type Expectation = string | Condition;

export type Driver = {
	readonly terminal: VirtualTerminal;
	readonly holds: (expected: Expectation) => boolean;
	/** Waits until all of these hold. */
	readonly see: (...expectations: readonly Expectation[]) => Promise<void>;
	/** Waits until none of these holds. */
	readonly gone: (...expectations: readonly Expectation[]) => Promise<void>;
	/** Presses the key bound to each command. */
	readonly press: (...commands: readonly KeyCommand[]) => void;
	/** Sends text as one chunk, as a slow connection would. `\r` is Enter. */
	readonly type: (text: string) => void;
	/** Presses a key by its name. */
	readonly key: (name: string) => void;
	/** Returns the screen as text once rendering has settled. */
	readonly frame: () => Promise<string>;
	readonly resize: (size: TerminalSize) => void;
	/** Quits the UI from any screen and returns its exit code. */
	readonly close: () => Promise<ExitCode>;
	/** Settles when the UI exits. */
	readonly ended: Promise<ExitCode>;
};

type Options = {
	readonly size?: TerminalSize;
	/** The options that created the session. The context picker needs them. */
	readonly options?: SessionOptions;
	readonly environment?: Readonly<Record<string, string>>;
	/** How long a wait may take before it fails. Raise it for tests that run real Helm. */
	readonly timeoutMs?: number;
};

// The UI loads these large module graphs lazily. Load them now, so that they do not count against the first wait.
await import('../../../source/tui/runtime/effects.ts');
await import('../../../source/tui/run.tsx');
await import('../../../source/startup/contexts.ts');

const utf8 = {LANG: 'en_US.UTF-8', TERM: 'xterm-256color'};

const describeAll = (expectations: readonly Expectation[]): string =>
	expectations.map(expected => (typeof expected === 'string' ? `"${expected}"` : expected.name)).join(' and ');

/** Opens the UI in a new virtual terminal. */
export const open = (
	session: Session,
	{size = {columns: 80, rows: 24}, environment = utf8, timeoutMs = 20_000, options}: Options = {},
): Driver => {
	const terminal = virtualTerminal(size);
	const stateListeners = new Set<() => void>();
	let state: RootState | null = null;
	const untilListIsShown = async (): Promise<void> =>
		new Promise(resolve => {
			const check = (): void => {
				if (state?.screens.length !== 1) {
					return;
				}

				stateListeners.delete(check);
				resolve();
			};

			stateListeners.add(check);
			check();
		});
	const running = startTui(session, options ?? {environment}, {
		stdout: terminal.stdout,
		stdin: terminal.stdin,
		environment,
		maxFps: 1000,
		// Otherwise every test that advances the clock would triage all releases behind the screen that it is about.
		wrapEffects: handlers => ({
			...handlers,
			async *'summarize-release'(input, signal) {
				await untilListIsShown();
				signal.throwIfAborted();
				return yield* handlers['summarize-release'](input, signal);
			},
		}),
		onStore(store) {
			store.subscribe(() => {
				state = store.state();
				for (const listener of stateListeners) {
					listener();
				}
			});
		},
	});
	const run = {over: false};
	const ended = (async () => {
		try {
			return await running;
		} finally {
			run.over = true;
		}
	})();
	// `see` and `gone` report the error. This prevents an unhandled rejection in the meantime.
	ended.catch(() => null);

	const screen = (): string => terminal.rows().join('\n');

	const {draw} = getGlyphs(supportsUnicode(environment));
	const holds = (expected: Expectation): boolean =>
		typeof expected === 'string'
			? screen().includes(draw(expected as SafeText))
			: state !== null && expected.isMet(state, terminal.rows());

	const until = async (what: string, condition: () => boolean): Promise<void> =>
		new Promise((resolve, reject) => {
			const finish = (): void => {
				clearTimeout(timer);
				unsubscribe();
				stateListeners.delete(check);
			};

			const check = (): void => {
				if (!condition()) {
					return;
				}

				finish();
				resolve();
			};

			const timer = setTimeout(() => {
				finish();
				reject(new Error(`Waited for ${what}; the screen shows:\n${screen()}`));
			}, timeoutMs);
			const unsubscribe = terminal.onDrawn(check);
			stateListeners.add(check);
			ended.catch((error: unknown) => {
				finish();
				reject(error instanceof Error ? error : new Error(String(error)));
			});
			check();
		});

	/** Waits until nothing has been written for several turns of the event loop. */
	const settle = async (): Promise<void> => {
		for (let quiet = 0, {length} = terminal.written(); quiet < 10; quiet++) {
			await nextTurn();
			await new Promise(resolve => {
				setTimeout(resolve, 1);
			});
			if (terminal.written().length === length) {
				continue;
			}

			({length} = terminal.written());
			quiet = 0;
		}
	};

	const waitFor = async (what: string, expectations: readonly Expectation[], shouldHold: boolean): Promise<void> => {
		// Lets the UI read the keys that were just sent, so that the state before them does not count.
		await nextTurn();
		await until(what, () => expectations.every(expected => holds(expected) === shouldHold));
		// A state is reached before it is drawn.
		if (expectations.some(expected => typeof expected !== 'string')) {
			await settle();
		}
	};

	return {
		terminal,
		holds,
		async see(...expectations) {
			await waitFor(describeAll(expectations), expectations, true);
			for (const expected of expectations.filter(item => typeof item !== 'string')) {
				expected.onDrawn?.(state!, terminal.rows());
			}
		},
		async gone(...expectations) {
			await waitFor(`${describeAll(expectations)} to disappear`, expectations, false);
		},
		press(...commands) {
			for (const verb of commands) {
				terminal.send(encodeKey(getCommandKey(verb)));
			}
		},
		type(text) {
			terminal.send(text);
		},
		key(name) {
			terminal.send(encodeKey(name));
		},
		async frame() {
			await settle();
			return screen();
		},
		resize: terminal.resize,
		async close() {
			for (let tries = 0; tries < 5 && !run.over; tries++) {
				terminal.send(encodeKey('ctrl-c'));
				await settle();
			}

			// Canceling in-flight cluster requests can take longer than closing the screen.
			const timeout = Promise.withResolvers<void>();
			const timer = setTimeout(timeout.resolve, timeoutMs);
			await Promise.race([ended.catch(() => null), timeout.promise]);
			clearTimeout(timer);
			if (!run.over) {
				throw new Error(`The UI did not exit on ctrl-c; the screen shows:\n${screen()}`);
			}

			return ended;
		},
		ended,
	};
};
