import type {Verb} from '../keys/table.ts';
import type {EffectEvent, EffectRequest, ReleaseName} from './effect.ts';
import type {Intent} from './intent.ts';

export type ScreenEvent =
	| {readonly kind: 'opened'}
	| {readonly kind: 'verb'; readonly verb: Verb}
	| {readonly kind: 'effect'; readonly event: EffectEvent}
	| {readonly kind: 'answer'; readonly question: string; readonly texts: readonly string[]}
	| {readonly kind: 'filtered'; readonly text: string}
	| {readonly kind: 'resized'}
	| {readonly kind: 'changed'; readonly release: ReleaseName};

/** The next state of a screen, with the effects to run and the intents for the root reducer. */
export type Outcome<S> = {
	readonly state: S;
	readonly effects: readonly EffectRequest[];
	readonly intents: readonly Intent[];
};

export const next = <S>(state: S, effects: readonly EffectRequest[] = [], intents: readonly Intent[] = []): Outcome<S> => ({state, effects, intents});

export const ask = <S>(state: S, ...intents: readonly Intent[]): Outcome<S> => ({state, effects: [], intents});
