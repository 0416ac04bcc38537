import type {ActionRequest} from '../../../actions/action.ts';
import {parseSuggestedCommand} from '../../../actions/arguments.ts';
import {quoteCommand} from '../../../core/command/command.ts';
import type {RepairOffer} from '../../../core/plan/repair/types.ts';
import {bind, type Binding, moving} from '../../keys/binding.ts';
import type {Verb} from '../../keys/table.ts';
import type {EffectRequest, ReleaseName} from '../../state/effect.ts';
import type {Intent} from '../../state/intent.ts';
import {follow, type Loading, notLoaded} from '../../state/loading.ts';
import type {Tone} from '../../state/model.ts';
import {next, type Outcome, type ScreenEvent} from '../../state/outcome.ts';
import {releaseCrumbs, type Screen} from '../../state/screen.ts';
import {moveCursor} from '../../state/scroll.ts';
import {onListVerb} from '../../state/short-list.ts';
import type {Surroundings} from '../../state/surroundings.ts';
import {said, type SaidModel} from '../../state/text-model.ts';
import type {Word} from '../../state/word.ts';

/** What can be repaired in the records of a release. */
type RepairsState = {
	readonly kind: 'repairs';
	readonly release: ReleaseName;
	readonly word: Word | null;
	readonly offers: Loading<readonly RepairOffer[]>;
	readonly cursor: number;
};

/** The repair under the cursor; null when there is none. */
const offerAtCursor = ({offers, cursor}: RepairsState): RepairOffer | null => offers.value?.[cursor] ?? null;

/** What a repair is planned as; null for one that lacks what only the person has. */
const goalOfOffer = ({command}: RepairOffer, release: ReleaseName): ActionRequest | null => command === null ? null : parseSuggestedCommand(command, release);

/** The command of a repair as one line for a shell; null where something is missing. */
const lineOfOffer = ({command}: RepairOffer): string | null => command === null ? null : quoteCommand(command);

/** Keys of a list of repairs. */
const repairsBindings = (state: RepairsState): readonly Binding[] => {
	const offer = offerAtCursor(state);
	const why = offer === null
		? 'there is no repair under the cursor'
		: (goalOfOffer(offer, state.release) === null ? `it needs ${offer.needs ?? 'what only you have'}` : null);
	const isCommand = offer !== null && offer.command !== null;
	return [
		...moving,
		bind('open', {hint: why === null ? 'plan' : false, label: 'open the plan of this repair', unavailable: why}),
		bind('copy', {hint: isCommand, unavailable: isCommand ? null : 'there is no command to copy'}),
		bind('reload'),
		bind('back', {hint: true}),
	];
};

type Next = Outcome<RepairsState>;

const reading = ({release, word}: RepairsState): EffectRequest => ({
	use: 'list-repairs', key: 'repairs', mode: 'latest', input: {...release, clientDead: word?.reason ?? null},
});

/** The plan of the repair under the cursor. */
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

/** What happens to a list of repairs. */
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
	/** What was seen, what it does and needs: told below the one under the cursor. */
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
		detail: [...evidence.map(text => `seen: ${text}`), effect, ...needs === null ? [] : [`needs: ${needs}`]],
		command: lineOfOffer(offer),
		current,
	};
};

/** A list of repairs as it is drawn. */
const selectRepairs = ({offers: {value, problem, progress}, release: {name}, cursor}: RepairsState): RepairsModel => {
	if (value === null) {
		return {kind: 'repairs', body: problem === null ? said(`${progress?.what ?? 'reading the records'} …`) : said(problem.message, 'bad', problem.hint)};
	}

	const body = value.length === 0
		? said(`Nothing in the records of ${name} can be repaired here.`, 'plain', 'The decision (Escape, then 1) says how the release stands.')
		: {kind: 'offers', title: `What can be repaired in the records of ${name}`, offers: value.map((offer, index) => offerModel(offer, index === cursor))} as const;
	return {kind: 'repairs', body};
};

export const repairsScreen: Screen<RepairsState, RepairsModel, Pick<RepairsState, 'release' | 'word'>> = {
	open: ({release, word}) => ({
		kind: 'repairs', release, word, offers: notLoaded, cursor: 0,
	}),
	update: updateRepairs,
	select: selectRepairs,
	bindings: repairsBindings,
	helpTitle: () => 'what can be repaired',
	header: ({release, offers}) => ({crumbs: [...releaseCrumbs(release), 'repair'], loading: offers}),
};
