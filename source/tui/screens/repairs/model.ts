import type {ActionRequest} from '../../../actions/action.ts';
import {parseSuggestedCommand} from '../../../actions/arguments.ts';
import {quoteCommand} from '../../../core/command/command.ts';
import type {RepairOffer} from '../../../core/plan/repair/types.ts';
import {bind, moving, type Binding} from '../../keys/binding.ts';
import type {Verb} from '../../keys/table.ts';
import type {EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {Intent} from '../../state/intent.ts';
import {follow, notLoaded, type Loading} from '../../state/loading.ts';
import type {Tone} from '../../state/model.ts';
import {next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import {releaseCrumbs, type Screen} from '../../state/screen.ts';
import {moveCursor} from '../../state/scroll.ts';
import {onListVerb} from '../../state/short-list.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {said, type SaidModel} from '../../state/text-model.ts';
import type {Word} from '../../state/word.ts';

type RepairsState = {
	readonly kind: 'repairs';
	readonly release: ReleaseName;
	readonly word: Word | null;
	readonly offers: Loading<readonly RepairOffer[]>;
	readonly cursor: number;
};

const offerAtCursor = ({offers, cursor}: RepairsState): RepairOffer | null => offers.value?.[cursor] ?? null;

/** Returns null if the repair needs more input from the user. */
const goalOfOffer = ({command}: RepairOffer, release: ReleaseName): ActionRequest | null => command === null ? null : parseSuggestedCommand(command, release);

const lineOfOffer = ({command}: RepairOffer): string | null => command === null ? null : quoteCommand(command);

const repairsBindings = (state: RepairsState): readonly Binding[] => {
	const offer = offerAtCursor(state);
	const why = offer === null
		? 'no repair is selected'
		: (goalOfOffer(offer, state.release) === null ? `this repair requires ${offer.needs ?? 'more input'}` : null);
	const isCommand = offer !== null && offer.command !== null;
	return [
		...moving,
		bind('open', {hint: why === null ? 'preview' : false, label: 'preview the plan for this repair', unavailable: why}),
		bind('copy', {hint: isCommand, unavailable: isCommand ? null : 'there is no command to copy'}),
		bind('reload'),
		bind('back', {hint: true}),
	];
};

type Next = Outcome<RepairsState>;

const reading = ({release, word}: RepairsState): EffectRequest => ({
	use: 'list-repairs', key: 'repairs', mode: 'latest', input: {...release, clientDead: word?.reason ?? null},
});

const planOf = (state: RepairsState): Intent | null => {
	const offer = offerAtCursor(state);
	const goal = offer === null ? null : goalOfOffer(offer, state.release);
	return goal === null
		? null
		: {
			kind: 'open-plan', release: state.release, goal, word: state.word,
		};
};

const onVerb = (state: RepairsState, verb: Verb, {height}: Surroundings): Next => {
	const moved = moveCursor({cursor: state.cursor, top: 0}, verb, state.offers.value?.length ?? 0, height);
	const offer = offerAtCursor(state);
	return moved === null
		? onListVerb(state, verb, {opens: planOf(state), text: offer === null ? null : lineOfOffer(offer), reading: reading(state)})
		: next({...state, cursor: moved.cursor});
};

const updateRepairs = (state: RepairsState, event: ScreenEvent, surroundings: Surroundings): Next => {
	switch (event.kind) {
		case 'opened':
		case 'changed': {
			return next(state, [reading(state)]);
		}

		case 'effect': {
			if (event.event.use !== 'list-repairs') {
				return next(state);
			}

			const offers = follow(state.offers, event.event.report, surroundings.now);
			return next({...state, offers, cursor: Math.min(state.cursor, Math.max((offers.value?.length ?? 0) - 1, 0))});
		}

		case 'verb': {
			return onVerb(state, event.verb, surroundings);
		}

		case 'answer':
		case 'filtered':
		case 'resized': {
			return next(state);
		}
	}
};

export type OfferModel = {
	readonly title: string;
	readonly fix: string;
	readonly risk: string;
	readonly tone: Tone;
	/** The evidence, effect and prerequisites, displayed below the selected repair. */
	readonly detail: readonly string[];
	readonly command: string | null;
	readonly current: boolean;
};

export type OffersModel = {readonly kind: 'offers'; readonly title: string; readonly offers: readonly OfferModel[]};

export type RepairsModel = {readonly kind: 'repairs'; readonly body: OffersModel | SaidModel};

const risks = {low: 'fine', medium: 'attention', high: 'bad'} as const;

const offerModel = (offer: RepairOffer, current: boolean): OfferModel => {
	const {title, fix, risk, evidence, effect, needs} = offer;
	return {
		title,
		fix,
		risk,
		tone: risks[risk],
		detail: [...evidence.map(text => `evidence: ${text}`), effect, ...needs === null ? [] : [`requires: ${needs}`]],
		command: lineOfOffer(offer),
		current,
	};
};

const selectRepairs = ({offers: {value, problem, progress}, release: {name}, cursor}: RepairsState): RepairsModel => {
	if (value === null) {
		return {kind: 'repairs', body: problem === null ? said(`${progress?.what ?? 'reading release records'} …`) : said(problem.message, 'bad', problem.hint)};
	}

	const body = value.length === 0
		? said(`No repairs are available for the release records of ${name}.`, 'plain', 'See the Triage tab for a diagnosis (press Escape, then 1).')
		: {kind: 'offers', title: `Available repairs for ${name}`, offers: value.map((offer, index) => offerModel(offer, index === cursor))} as const;
	return {kind: 'repairs', body};
};

export const repairsScreen: Screen<RepairsState, RepairsModel, Pick<RepairsState, 'release' | 'word'>> = {
	open: ({release, word}) => ({
		kind: 'repairs', release, word, offers: notLoaded, cursor: 0,
	}),
	update: updateRepairs,
	select: selectRepairs,
	bindings: repairsBindings,
	helpTitle: () => 'repairs',
	header: ({release, offers}) => ({crumbs: [...releaseCrumbs(release), 'repair'], loading: offers}),
};
