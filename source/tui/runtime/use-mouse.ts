import {useStdin, useStdout} from 'ink';
import {useEffect} from 'react';
import {buildMouseSequence, parseMouseEvents, type MouseEvent} from '../keys/mouse.ts';

/** Reports mouse events while enabled. Ink discards them, so they are taken from the chunks that it reads. */
export function useMouse(isEnabled: boolean, onEvent: (event: MouseEvent) => void): void {
	const {stdin} = useStdin();
	const {stdout} = useStdout();
	useEffect(() => {
		if (!isEnabled) {
			return undefined;
		}

		const onData = (chunk: string | Uint8Array): void => {
			for (const event of parseMouseEvents(String(chunk))) {
				onEvent(event);
			}
		};

		stdin.on('data', onData);
		stdout.write(buildMouseSequence(true));
		return () => {
			stdin.off('data', onData);
			stdout.write(buildMouseSequence(false));
		};
	}, [isEnabled, onEvent, stdin, stdout]);
}
