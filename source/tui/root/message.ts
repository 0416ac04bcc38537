import type {Keystroke} from '../keys/keystroke.ts';
import type {EffectEvent, ReleaseName} from '../state/effect.ts';
import type {TerminalSize} from '../state/size.ts';

/** The release named on the command line, as `NAME` or `NAME@REVISION`. */
export type InitialRelease = ReleaseName & {readonly revision: number | null};

/** An event dispatched to the UI store. `now` is the local time in milliseconds since the epoch. */
export type UiMessage =
	| {readonly kind: 'started'; readonly now: number; readonly release?: InitialRelease | null | undefined}
	| {readonly kind: 'key'; readonly key: Keystroke; readonly now: number}
	| {readonly kind: 'paste'; readonly text: string; readonly now: number}
	| {readonly kind: 'resized'; readonly size: TerminalSize; readonly now: number}
	| {readonly kind: 'passed'; readonly now: number}
	| {readonly kind: 'effect'; readonly owner: string; readonly event: EffectEvent; readonly now: number};
