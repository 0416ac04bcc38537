import {useStdout} from 'ink';
import {useEffect} from 'react';
import {buildMouseSequence, type MouseEvent} from '../components/mouse.ts';
import type {TerminalInput} from './terminal-input.ts';

/** Makes the terminal report mouse events while enabled. */
export function useMouse(input: TerminalInput, isEnabled: boolean, onEvent: (event: MouseEvent) => void): void {
	const {stdout} = useStdout();
	useEffect(() => {
		if (!isEnabled) {
			return undefined;
		}

		const unsubscribe = input.onMouse(onEvent);
		stdout.write(buildMouseSequence(true));
		return () => {
			unsubscribe();
			stdout.write(buildMouseSequence(false));
		};
	}, [isEnabled, onEvent, input, stdout]);
}
