import type {Verb} from '../keys/table.ts';
import type {OpenModalIntent} from '../modals/registry.ts';
import type {OpenScreenIntent} from '../screens/registry.ts';
import type {ReleaseName} from './effect.ts';

/** The tabs of a release. Each keeps its digit from the first day; a missing one leaves a gap. */
export const tabs = ['decision', 'history', 'drift', 'live', 'values', 'manifest', 'hooks', 'record'] as const;

export type Tab = typeof tabs[number];

/** The digit of a tab. */
export const tabDigits: Readonly<Record<Tab, string>> = {
	decision: '1', history: '2', drift: '3', live: '4', values: '5', manifest: '6', hooks: '7', record: '8',
};

/** How sure, how bad: what a flash line is drawn as. */
export type FlashTone = 'said' | 'done' | 'wrong';

/** What a screen or modal asks of the root, which alone knows the other screens. */
export type Intent =
	| OpenScreenIntent
	| OpenModalIntent
	| {readonly kind: 'back'}
	| {readonly kind: 'flash'; readonly tone: FlashTone; readonly text: string}
	| {readonly kind: 'copy'; readonly text: string; readonly said: string}
	| {readonly kind: 'stop'; readonly key: string}
	/** From a modal to the screen below it. */
	| {readonly kind: 'answer'; readonly question: string; readonly texts: readonly string[]}
	| {readonly kind: 'filtered'; readonly text: string}
	| {readonly kind: 'verb'; readonly verb: Verb}
	/** A release was changed by us: screens that show it read it again. */
	| {readonly kind: 'changed'; readonly release: ReleaseName};

/** Sends a text to the terminal's clipboard. */
export const copied = (text: string): Intent => ({kind: 'copy', text, said: `Sent to the terminal's clipboard: ${text}`});
