import type {KeyCommand} from '../keys/table.ts';
import type {EffectEvent, EffectRequest, ReleaseName} from './effect.ts';
import type {Intent} from './intent.ts';

export type ScreenEvent =
	| {readonly kind: 'opened'}
	| {readonly kind: 'verb'; readonly verb: KeyCommand}
	| {readonly kind: 'effect'; readonly event: EffectEvent}
	| {readonly kind: 'answer'; readonly question: string; readonly texts: readonly string[]}
	| {readonly kind: 'filtered'; readonly text: string}
	| {readonly kind: 'resized'}
	| {readonly kind: 'changed'; readonly release: ReleaseName};

/** The next state of a screen, with the effects to run and the intents for the root reducer. */
export type ScreenUpdate<S> = {
	readonly state: S;
	readonly effects: readonly EffectRequest[];
	readonly intents: readonly Intent[];
};

export const nextState = <S>(state: S, effects: readonly EffectRequest[] = [], intents: readonly Intent[] = []): ScreenUpdate<S> => ({state, effects, intents});

export const withIntents = <S>(state: S, ...intents: readonly Intent[]): ScreenUpdate<S> => ({state, effects: [], intents});
