import {shortenAddress} from '../../../diff/condense.ts';
import type {DriftSection, DriftText} from '../../../drift/format.ts';
import {isPending} from '../../../release/history/status.ts';
import {createStyledLine, joinLineBlocks, type LineStyle, type StyledLine} from '../../../shared/styled-line.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {bind, type Binding, type KeyCommand} from '../../keys/table.ts';
import type {EffectEvent} from '../../state/effect.ts';
import {getServerAgeSeconds, type ScreenContext} from '../../state/environment.ts';
import {applyEffectReport, notLoaded} from '../../state/loading.ts';
import {nextState, withIntents, type ScreenUpdate} from '../../state/screen.ts';
import {
	handleTextScreenCommand,
	createLoadingNotice,
	bindPaneKeys,
	diffLineTones,
	revealLine,
	selectPane,
	setPaneDiff,
	type NoticeModel,
	type TextModel,
} from '../../state/text-pane.ts';
import {getTextViewport} from '../../state/text-rows.ts';
import type {DriftState, DriftTabLine} from './drift-state.ts';
import {getOlderSelection, type ReleaseState} from './state.ts';

type DriftUpdate = ScreenUpdate<ReleaseState>;

const statusMarkers: Readonly<Partial<Record<LineStyle, string>>> = {good: '✔', attention: '▲', bad: '✖'};

const isExpanded = ({all, toggled}: DriftState, {object}: DriftSection): boolean =>
	all !== toggled.includes(object.address);

function listSectionLines(section: DriftSection, state: DriftState): readonly DriftTabLine[] {
	const {object, label, role, body, hidden} = section;
	const heading = createStyledLine(
		`${statusMarkers[role] ?? '◆'} ${shortenAddress(object.address)}  ${label}`,
		role,
		section.isNotable && !body.some(({change}) => change),
	);
	// Jumping to the next difference skips the ignored ones.
	const ignored = isExpanded(state, section) ? hidden.map(line => ({...line, change: false})) : [];
	return [heading, ...body, ...ignored].map(line => ({...line, address: object.address}));
}

/** Drift is measured against the last deployed revision, so changes from a failed or pending one appear as drift. */
function describeUnfinishedRevision({release, outlook}: DriftText, {history}: DriftState): readonly StyledLine[] {
	const {revision = null, status = null} = history?.revisions[0] ?? {};
	return outlook.length > 0 && revision !== release.revision && (status === 'failed' || isPending(status))
		? [createStyledLine(`Changes by Helm may come from revision ${revision}, which is ${status}.`)]
		: [];
}

const listLines = (text: DriftText, state: DriftState): readonly DriftTabLine[] =>
	joinLineBlocks([
		[...text.outlook, ...describeUnfinishedRevision(text, state)],
		...text.sections
			.filter(({isNotable}) => isNotable || state.all)
			.map(section => listSectionLines(section, state)),
		text.footer,
	]);

export function getSelectedSection({comparison: {text, lines, pane}}: ReleaseState): DriftSection | undefined {
	const address = lines[pane.cursor ?? 0]?.address;
	return text.value?.sections.find(({object}) => object.address === address);
}

/** Lists the lines again. The cursor stays on its line, or else on its resource, or else moves to the first one. */
function rebuild(state: ReleaseState, changes: Partial<DriftState>, context: ScreenContext): ReleaseState {
	const comparison = {...state.comparison, ...changes};
	const lines = comparison.text.value === null ? [] : listLines(comparison.text.value, comparison);
	const cursor = comparison.pane.cursor ?? 0;
	const selected = comparison.lines[cursor];
	const isSame = (line: DriftTabLine | undefined): boolean =>
		line?.address === selected?.address && line?.text === selected?.text;
	const candidates = [
		isSame(lines[cursor]) ? cursor : lines.findIndex(line => isSame(line)),
		lines.findIndex(({address}) => address !== undefined && address === selected?.address),
		lines.findIndex(({address}) => address !== undefined),
	];
	const pane = revealLine(
		setPaneDiff(comparison.pane, lines),
		candidates.find(index => index !== -1) ?? 0,
		getTextViewport(context),
	);
	return {...state, comparison: {...comparison, lines, pane}};
}

/**
 * Starts a drift check if the release, revision or method changed, or if `force` is set. When the latest revision is selected,
 * the check uses the deployed revision.
 */
export const ensureDriftCheck = (state: ReleaseState, force = false): DriftUpdate => {
	const history = state.opened.value?.history ?? null;
	if (history === null) {
		return nextState(state);
	}

	const {comparison} = state;
	const revision = getOlderSelection(state);
	const cacheKey = `${revision ?? 'deployed'} ${comparison.server ? 'server' : 'local'}`;
	if (comparison.of === cacheKey && (comparison.history === history || comparison.text.busy) && !force) {
		return nextState(state);
	}

	const text = comparison.of === cacheKey ? comparison.text : notLoaded;
	return nextState({...state, comparison: {...comparison, of: cacheKey, history, text}}, [
		{use: 'read-drift', input: {history, revision, server: comparison.server}},
	]);
};

export function getDriftBindings(state: ReleaseState): readonly Binding[] {
	const {server, all, pane, text} = state.comparison;
	const section = getSelectedSection(state);
	const noSelection = section === undefined ? 'no resource is selected' : null;
	const harmless = text.value?.harmless ?? 0;
	return [
		section?.object.state === 'differs'
			? bind('open', {hint: 'revert or keep…', label: 'revert or keep the edits of this resource'})
			: bind('open', {label: 'open the resource YAML', unavailable: noSelection}),
		bind('next', {hint: (text.value?.outlook.length ?? 0) > 0 && 'next', label: 'next difference'}),
		bind('previous', {label: 'previous difference'}),
		bind('yaml', {hint: true, unavailable: noSelection}),
		bind('all', {
			hint: all ? 'hide ignored' : `show ${harmless} ignored`,
			label: `${all ? 'hide' : 'show'} ignored differences, such as API defaults`,
			unavailable: harmless === 0 ? 'no differences were ignored' : null,
		}),
		bind('fold', {
			label: 'show or hide the ignored differences of this resource',
			unavailable:
				noSelection ?? (section?.hidden.length === 0 ? 'this resource has no ignored differences' : null),
		}),
		...bindPaneKeys(pane).map(binding => (binding.verb === 'wrap' ? {...binding, hint: null} : binding)),
		bind('server', {
			hint: server && 'compare locally',
			label: server ? 'compare locally' : 'compare using a server-side dry run',
		}),
	];
}

/** Returns null if the Drift tab does not handle the command. */
export function handleDriftCommand(state: ReleaseState, verb: KeyCommand, context: ScreenContext): DriftUpdate | null {
	const {comparison} = state;
	const {toggled, all, lines, text} = comparison;
	const object = getSelectedSection(state)?.object;
	switch (verb) {
		case 'fold': {
			const others = toggled.filter(address => address !== object?.address);
			const next = object === undefined || others.length < toggled.length ? others : [...others, object.address];
			return nextState(rebuild(state, {toggled: next}, context));
		}

		case 'all': {
			return nextState(rebuild(state, {all: !all, toggled: []}, context));
		}

		case 'open':
		case 'yaml': {
			if (verb === 'open' && object?.state === 'differs') {
				const {release, clientDeadOverride} = state;
				return withIntents(state, {kind: 'open-repairs', release, clientDeadOverride, address: object.address});
			}

			const revision = text.value?.release.revision ?? null;
			return object === undefined
				? null
				: withIntents(state, {kind: 'open-object', release: state.release, revision, object});
		}

		case 'server': {
			return ensureDriftCheck({...state, comparison: {...comparison, server: !comparison.server}});
		}

		case 'reload': {
			return ensureDriftCheck(state, true);
		}

		default: {
			const update = handleTextScreenCommand(comparison, lines, verb, context);
			return update && {...update, state: {...state, comparison: update.state}};
		}
	}
}

export function handleDriftEffect(
	state: ReleaseState,
	event: Extract<EffectEvent, {use: 'read-drift'}>,
	context: ScreenContext,
): ReleaseState {
	const {comparison} = state;
	const text = applyEffectReport(comparison.text, event.report, context.now);
	return text.value === comparison.text.value
		? {...state, comparison: {...comparison, text}}
		: rebuild(state, {text}, context);
}

function appendAge(text: string, time: string | null, {opened: {value, at}}: ReleaseState, now: number): string {
	const clock = {time: value?.serverTime ?? null, floor: value?.serverTimeIsFloor ?? false, at: at ?? now};
	const age = clock.floor ? null : getServerAgeSeconds(time, clock, now);
	return time === null ? text : `${text}, ${age === null ? time : `${formatShortDuration(age)} ago`}`;
}

export function selectDrift(state: ReleaseState, context: ScreenContext): TextModel | NoticeModel {
	const {text, lines, pane} = state.comparison;
	const {value, problem, progress} = text;
	if (value === null) {
		return createLoadingNotice(text, `Checking live resources: ${progress?.what ?? 'starting'}`);
	}

	const model = selectPane(pane, getTextViewport(context));
	const visible = lines.slice(model.top, model.top + model.lines.length);
	const method = value.method === 'server' ? ' (server-side dry run)' : '';
	return {
		kind: 'text',
		title: value.headline,
		where: problem === null ? (lines.length === 0 ? '' : model.where) : 'refresh failed',
		aside: `Revision ${value.release.revision ?? '·'} → live${method}. ${value.counts}.`,
		pane: {...model, lines: visible.map(line => appendAge(line.text, line.time ?? null, state, context.now))},
		tones: visible.map(({role}) => diffLineTones[role]),
	};
}
