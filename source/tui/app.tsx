import {useApp, useInput, usePaste} from 'ink';
import {useCallback, useEffect, useMemo, useSyncExternalStore, type ReactElement} from 'react';
import {RegionsContext} from './components/lines.tsx';
import {createFrameSelector, type ModelSanitizer} from './frame-model.ts';
import {Frame} from './frame.tsx';
import {splitKeystrokes} from './keys/keystroke.ts';
import {mouseToKeys, type MouseEvent, type Region} from './components/mouse.ts';
import {getFooterHeight, type RootState, type UiMessage} from './root/state.ts';
import {relaxHeapWhileTyping} from './runtime/heap.ts';
import type {TerminalInput} from './runtime/terminal-input.ts';
import type {Store} from './runtime/store.ts';
import {useMouse} from './runtime/use-mouse.ts';
import {GlyphProvider, type Glyphs} from './theme.ts';

/** Callbacks that exit or suspend the UI, available once the app has mounted. */
export type AppControls = {
	readonly exit: () => void;
	readonly suspend: (callback: () => void | Promise<void>) => Promise<void>;
};

type AppProperties = {
	readonly store: Store<RootState, UiMessage>;
	readonly terminalInput: TerminalInput;
	readonly show: ModelSanitizer;
	readonly glyphs: Glyphs;
	readonly now: () => number;
	readonly onControls: (controls: AppControls) => void;
};

/** The root component. It renders the redacted store state and dispatches all input. */
export const App = ({store, terminalInput, show, glyphs, now, onControls}: AppProperties): ReactElement => {
	const getFrame = useMemo(() => createFrameSelector(store.state, show), [store, show]);
	const {frame, size} = useSyncExternalStore(store.subscribe, getFrame);
	const {exit, suspendTerminal} = useApp();

	useEffect(() => {
		onControls({exit, suspend: suspendTerminal});
	}, [exit, suspendTerminal, onControls]);

	useInput((input, flags) => {
		relaxHeapWhileTyping();
		for (const key of splitKeystrokes(input, flags)) {
			store.dispatch({kind: 'key', key, now: now()});
		}
	});

	usePaste(text => {
		store.dispatch({kind: 'paste', text, now: now()});
	});

	const regions = useMemo(() => new Set<() => Region>(), []);
	const onMouse = useCallback(
		(event: MouseEvent) => {
			relaxHeapWhileTyping();
			// A stray click must not answer a prompt.
			const isIgnored =
				event.action === 'click' && getFooterHeight(store.state()) > 0 && event.y < store.state().size.rows - 1;
			for (const name of isIgnored
				? []
				: mouseToKeys(
						event,
						Array.from(regions, locate => locate()),
					)) {
				store.dispatch({kind: 'key', key: {name, text: null}, now: now()});
			}
		},
		[regions, store, now],
	);
	useMouse(
		terminalInput,
		useSyncExternalStore(store.subscribe, () => store.state().isMouseEnabled),
		onMouse,
	);

	return (
		<GlyphProvider value={glyphs}>
			<RegionsContext value={regions}>
				<Frame frame={frame} size={size} />
			</RegionsContext>
		</GlyphProvider>
	);
};
