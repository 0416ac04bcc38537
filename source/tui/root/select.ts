import {percent} from '../../core/text/numbers.ts';
import {span} from '../../core/text/times.ts';
import {keyLabel, type Binding} from '../keys/binding.ts';
import {getModal, type ModalModel} from '../modals/registry.ts';
import {getScreen, type ScreenModel} from '../screens/registry.ts';
import type {FlashTone} from '../state/intent.ts';
import type {Loading} from '../state/loading.ts';
import {toned, type Tone, type Toned} from '../state/model.ts';
import type {TabLabel} from '../state/screen.ts';
import {fitsScreen} from '../state/size.ts';
import {bindingsInForce} from './bindings.ts';
import {bodyRows, footRows, surroundingsOf, topModal, topScreen, type RootState} from './state.ts';

type HeaderSource = {
	readonly crumbs: readonly string[];
	readonly title: Toned | null;
	readonly readOnly: string | null;
	readonly helm: Toned;
	readonly mark: Toned | null;
	readonly fresh: Toned;
};

const placeCrumbs = ({ground: {world, place}}: RootState): readonly string[] => {
	switch (world) {
		case 'demo': {
			return [place.context ?? 'demo'];
		}

		case 'folder': {
			return ['files'];
		}

		case 'cluster': {
			return [place.context ?? place.server ?? 'in-cluster'];
		}
	}
};

const progressWords = ({progress}: Loading<unknown>): string => progress === null ? 'loading …' : (progress.total === null ? `${progress.what} ${progress.done}` : `loading ${percent(progress.done, progress.total)}`);

const freshness = (reading: Loading<unknown>, now: number): Toned | null => {
	if (reading.busy) {
		return toned(progressWords(reading), 'progress');
	}

	if (reading.at === null) {
		return reading.problem === null ? null : toned('load failed', 'bad');
	}

	const read = `read ${span((now - reading.at) / 1000, 'sentence')} ago`;
	return reading.problem === null ? toned(read, 'quiet') : toned(`${read}, refresh failed`, 'attention');
};

/** The demo badge is highlighted so that it is not mistaken for a real cluster. */
const markOf = ({ground}: RootState): Toned | null => {
	const {mark} = ground.place;
	return mark === null ? null : toned(mark, ground.world === 'demo' ? 'attention' : 'quiet');
};

/** Data from local files does not go stale, so it shows loading progress but no age. */
const freshOf = ({ground: {world}, now}: RootState, loading: Loading<unknown> | undefined): Toned => loading === undefined || (world === 'folder' && !loading.busy) ? toned('') : freshness(loading, now) ?? toned('');

const helmOf = ({helm: {found, problem}, ground}: RootState): Toned => {
	if (ground.world === 'folder') {
		return toned('', 'quiet');
	}

	if (found !== null) {
		const tone: Tone = found.supported ? 'quiet' : 'attention';
		return toned(`helm ${found.version.replace(/^v/v, '')}${found.supported ? '' : ', unsupported'}`, tone);
	}

	return problem === null ? toned('helm …', 'quiet') : toned('no Helm', 'attention');
};

const selectHeader = (state: RootState): HeaderSource => {
	const {state: screen} = topScreen(state);
	const {crumbs, title = null, loading} = getScreen(screen.kind).header(screen, state.ground);
	return {
		crumbs: [...placeCrumbs(state), ...crumbs],
		title,
		readOnly: state.ground.readOnly ? 'read-only' : null,
		helm: helmOf(state),
		mark: markOf(state),
		fresh: freshOf(state, loading),
	};
};

type HintSource = {readonly key: string; readonly words: string};

/** The data for one frame, before redaction and truncation. */
export type FrameSource =
	| {readonly kind: 'small'; readonly text: string}
	| {
		readonly kind: 'frame';
		readonly header: HeaderSource;
		readonly tabs: readonly TabLabel[] | null;
		readonly body: ScreenModel | ModalModel;
		readonly height: number;
		readonly foot: ModalModel | null;
		readonly footHeight: number;
		readonly flash: {readonly tone: Tone; readonly text: string} | null;
		readonly hints: readonly HintSource[];
		readonly lastHints: readonly HintSource[];
	};

const flashTones: Readonly<Record<FlashTone, Tone>> = {said: 'plain', done: 'fine', wrong: 'bad'};

const hintOf = ({keys, hint}: Binding): HintSource => ({key: keyLabel(keys[0] ?? ''), words: hint ?? ''});

/** These hints stay visible at any terminal width. */
const lasting = new Set(['help', 'quit', 'back']);

export const selectFrame = (state: RootState): FrameSource => {
	if (!fitsScreen(state.size)) {
		return {kind: 'small', text: `Terminal too small: ${state.size.columns}x${state.size.rows}. Resize it to at least 40x10.`};
	}

	const screen = topScreen(state).state;
	const modal = topModal(state);
	const height = bodyRows(state);
	const footHeight = footRows(state);
	const {tabs, select} = getScreen(screen.kind);
	const modalModel = modal === null ? null : getModal(modal.kind).select(modal, height);
	const hinted = bindingsInForce(state).filter(({hint, unavailable}) => hint !== null && unavailable === null);
	return {
		kind: 'frame',
		header: selectHeader(state),
		tabs: tabs?.(screen) ?? null,
		body: modalModel !== null && footHeight === 0 ? modalModel : select(screen, surroundingsOf(state)),
		height,
		foot: footHeight === 0 ? null : modalModel,
		footHeight,
		flash: state.flash === null ? null : {tone: flashTones[state.flash.tone], text: state.flash.text},
		hints: hinted.filter(({verb}) => !lasting.has(verb)).map(binding => hintOf(binding)),
		lastHints: hinted.filter(({verb}) => lasting.has(verb)).map(binding => hintOf(binding)),
	};
};
