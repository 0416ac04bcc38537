import {isProtectedTarget} from '../../config/protected.ts';
import {formatPercent} from '../../shared/format.ts';
import {formatShortDuration} from '../../shared/time.ts';
import type {HeaderModel, HintModel} from '../components/bars.ts';
import {formatKeyName, type Binding} from '../keys/table.ts';
import {getModal, type ModalModel, type ModalState} from '../modals/registry.ts';
import {getScreen, type ScreenModel, type ScreenState} from '../screens/registry.ts';
import {selectLiveStatus} from '../screens/releases/model.ts';
import {isTerminalLargeEnough, type UiSettings} from '../state/environment.ts';
import type {FlashTone} from '../state/intent.ts';
import type {LoadState} from '../state/loading.ts';
import {withTone, type Tone, type TonedText} from '../state/model.ts';
import type {TabLabel} from '../state/screen.ts';
import {
	findActionLayer,
	getActiveBindings,
	getBodyHeight,
	getCurrentRelease,
	getFooterHeight,
	getScreenContext,
	getTopModal,
	getTopScreen,
	isOffline,
	isWriting,
	type RootState,
} from './state.ts';

const getContextLabel = ({backend, location}: UiSettings): string =>
	backend === 'folder'
		? 'files'
		: (location.context ?? (backend === 'demo' ? 'demo' : (location.server ?? 'in-cluster')));

const formatLoadProgress = ({progress}: LoadState<unknown>): string =>
	progress === null
		? 'loading …'
		: progress.total === null
			? `${progress.what} ${progress.done === 0 ? '…' : progress.done}`
			: `loading ${formatPercent(progress.done, progress.total)}`;

const formatLoadStatus = (loading: LoadState<unknown>, now: number): TonedText | null => {
	if (loading.busy) {
		return withTone(formatLoadProgress(loading), 'progress');
	}

	if (loading.at === null) {
		return loading.problem === null ? null : withTone('load failed', 'bad');
	}

	const ageLabel = `read ${formatShortDuration((now - loading.at) / 1000, 'sentence')} ago`;
	return loading.problem === null
		? withTone(ageLabel, 'quiet')
		: withTone(`${ageLabel}, refresh failed`, 'attention');
};

/** The demo badge is highlighted so that it is not mistaken for a real cluster. */
const selectBackendBadge = ({environment}: RootState): TonedText | null => {
	const {mark} = environment.location;
	return mark === null ? null : withTone(mark, environment.backend === 'demo' ? 'attention' : 'quiet');
};

/** Data from local files does not go stale, so it shows loading progress but no age. */
const selectLoadStatus = (
	{environment: {backend}, now}: RootState,
	loading: LoadState<unknown> | undefined,
): TonedText =>
	loading === undefined || (backend === 'folder' && !loading.busy)
		? withTone('')
		: (formatLoadStatus(loading, now) ?? withTone(''));

/** A lost connection is always shown. Otherwise, a read that is running or has failed takes priority. */
const selectFreshness = (state: RootState, loading: LoadState<unknown> | undefined): TonedText => {
	const [{state: list}] = state.screens;
	const live = list.kind === 'releases' ? selectLiveStatus(list) : null;
	// Screens that refresh by themselves would make the indicator flicker.
	const isRefresh = getScreen(getTopScreen(state).state.kind).watches !== undefined && loading?.value !== null;
	const isSettled = loading === undefined || ((!loading.busy || isRefresh) && loading.problem === null);
	return live !== null && (isSettled || live.tone === 'bad') ? live : selectLoadStatus(state, loading);
};

const selectHelmVersion = ({helm: {found, problem}, environment}: RootState): TonedText => {
	if (environment.backend === 'folder') {
		return withTone('', 'quiet');
	}

	if (found !== null) {
		const tone: Tone = found.supported ? 'quiet' : 'attention';
		return withTone(`helm ${found.version.replace(/^v/u, '')}${found.supported ? '' : ', unsupported'}`, tone);
	}

	return problem === null ? withTone('helm …', 'quiet') : withTone('no Helm', 'attention');
};

const selectHeader = (state: RootState): HeaderModel => {
	const {state: screen} = getTopScreen(state);
	const {crumbs, title = null, verdict = null, loading} = getScreen(screen.kind).header(screen, state.environment);
	const {protection, location} = state.environment;
	const namespace =
		(screen.kind === 'releases' ? null : getCurrentRelease(state)?.namespace) ??
		(location.allNamespaces ? '' : location.namespace);
	return {
		crumbs: [getContextLabel(state.environment), ...crumbs],
		isProtected: protection !== undefined && isProtectedTarget(protection, {context: location.context, namespace}),
		title,
		verdict,
		readOnly: state.environment.readOnly ? 'read-only' : null,
		helm: selectHelmVersion(state),
		mark: selectBackendBadge(state),
		fresh: selectFreshness(state, loading),
	};
};

/** `kind` selects the view. */
export type PanelModel =
	| {readonly kind: ScreenState['kind']; readonly model: ScreenModel}
	| {readonly kind: ModalState['kind']; readonly model: ModalModel};

/** The data for one frame, before redaction and truncation. */
export type FrameModel =
	| {readonly kind: 'small'; readonly text: string}
	| {
			readonly kind: 'frame';
			readonly header: HeaderModel;
			readonly tabs: readonly TabLabel[] | null;
			readonly body: PanelModel;
			readonly height: number;
			readonly foot: PanelModel | null;
			readonly footHeight: number;
			readonly flash: {readonly tone: Tone; readonly text: string} | null;
			readonly hints: readonly HintModel[];
			readonly lastHints: readonly HintModel[];
	  };

const flashTones: Readonly<Record<FlashTone, Tone>> = {said: 'plain', done: 'fine', wrong: 'bad'};

const selectStatusMessage = (state: RootState): TonedText | null => {
	if (state.flash !== null) {
		return withTone(state.flash.text, flashTones[state.flash.tone]);
	}

	if (state.screens.length > 1 && isOffline(state)) {
		return withTone('Reconnecting. This is the last known state; current health is unknown.', 'attention');
	}

	const action = findActionLayer(state);
	if (action === undefined || action === getTopScreen(state)) {
		return null;
	}

	const status =
		getScreen(action.state.kind).backgroundStatus?.(action.state, state.now) ??
		withTone(isWriting(state) ? 'An action is running' : 'The action has ended', 'progress');
	return withTone(`${status.text} · ctrl-o shows it`, status.tone);
};

const toHintModel = ({keys, hint}: Binding): HintModel => ({
	key: formatKeyName(keys[0] ?? ''),
	name: keys[0] ?? '',
	label: hint ?? '',
});

/** These hints stay visible at any terminal width. */
const pinnedHintCommands = new Set(['help', 'quit', 'back']);

export const selectFrame = (state: RootState): FrameModel => {
	if (!isTerminalLargeEnough(state.size)) {
		return {
			kind: 'small',
			text: `Terminal too small: ${state.size.columns}x${state.size.rows}. Resize it to at least 40x10.`,
		};
	}

	const screen = getTopScreen(state).state;
	const modal = getTopModal(state);
	const height = getBodyHeight(state);
	const footHeight = getFooterHeight(state);
	const {tabs, select} = getScreen(screen.kind);
	const modalModel = modal && {kind: modal.kind, model: getModal(modal.kind).select(modal, height, state.size)};
	const hintBindings = getActiveBindings(state).filter(
		({hint, unavailable}) => hint !== null && unavailable === null,
	);
	return {
		kind: 'frame',
		header: selectHeader(state),
		tabs: tabs?.(screen) ?? null,
		body:
			modalModel !== null && footHeight === 0
				? modalModel
				: {kind: screen.kind, model: select(screen, getScreenContext(state))},
		height,
		foot: footHeight === 0 ? null : modalModel,
		footHeight,
		flash: selectStatusMessage(state),
		hints: hintBindings.filter(({verb}) => !pinnedHintCommands.has(verb)).map(binding => toHintModel(binding)),
		lastHints: hintBindings.filter(({verb}) => pinnedHintCommands.has(verb)).map(binding => toHintModel(binding)),
	};
};
