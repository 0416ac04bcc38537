import {driftStateLabels} from '../../../drift/format.ts';
import type {SideBySideRow} from '../../../drift/side-by-side.ts';
import type {ObjectDrift} from '../../../drift/types.ts';
import {createTextDiffLine} from '../../../shared/diff/text.ts';
import {formatCount} from '../../../shared/format.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {ReleaseName, ResourceYaml} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {notLoaded} from '../../state/loading.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {bindPaneKeys, createLoadingNotice, emptyPane, type NoticeModel, type TextModel} from '../../state/text-pane.ts';
import {selectTextScreen, updateTextScreen, withLines, type TextScreenState} from '../../state/text-screen.ts';

const toLines = (rows: readonly SideBySideRow[]): ResourceScreenState['lines'] =>
	rows.map(({stored, live, mark}, index) => ({
		...createTextDiffLine({
			before: stored,
			after: live,
			isChanged: mark !== 'same',
			isIgnored: mark === 'harmless',
			beforeNumber: null,
			afterNumber: null,
			numberWidth: 0,
		}),
		tone: 'plain',
		change: mark === 'differs' && rows[index - 1]?.mark !== 'differs',
	}));

/** The state of the screen that compares the stored and live YAML of one resource. */
type ResourceScreenState = TextScreenState<ResourceYaml> & {
	readonly kind: 'object';
	readonly release: ReleaseName;
	/** The revision whose manifest contains the resource. */
	readonly revision: number | null;
	readonly object: ObjectDrift;
};

const getResourceBindings = ({pane}: ResourceScreenState): readonly Binding[] => [
	...navigationBindings,
	bind('next', {hint: 'next', label: 'next difference'}),
	bind('previous', {hint: 'previous', label: 'previous difference'}),
	...bindPaneKeys(pane),
	bind('back', {hint: true}),
];

type ResourceScreenModel = {readonly kind: 'object'; readonly body: TextModel | NoticeModel};

const formatResourceTitle = ({object: {state, changes, address}}: ResourceScreenState): string => {
	const fields = changes.filter(({path}) => path.length > 0).length;
	return (
		`${address}: ` +
		(fields === 0
			? state === 'equal'
				? 'no drift'
				: driftStateLabels[state]
			: `${formatCount(fields, 'field')} ${fields === 1 ? 'differs' : 'differ'}`)
	);
};

const formatYamlLegend = ({revision}: ResourceScreenState): string => {
	const stored = revision === null ? 'stored' : `revision ${revision}`;
	return `Drift: - ${stored}, + live. Ignored: < ${stored}, > live.`;
};

const selectResourceScreen = (state: ResourceScreenState, context: ScreenContext): ResourceScreenModel => {
	if (state.text.value === null) {
		return {kind: 'object', body: createLoadingNotice(state.text, 'Formatting the resource')};
	}

	const body = selectTextScreen(state, context, formatResourceTitle(state), formatYamlLegend(state));
	return {kind: 'object', body: {...body, pane: {...body.pane, isYaml: true}}};
};

export const resourceScreen: Screen<
	ResourceScreenState,
	ResourceScreenModel,
	Pick<ResourceScreenState, 'release' | 'revision' | 'object'>
> = {
	open: ({release, revision, object}) => ({
		kind: 'object',
		release,
		revision,
		object,
		text: notLoaded,
		lines: [],
		pane: {...emptyPane, wrap: true, cursor: 0},
	}),
	update: (state, event, context) =>
		updateTextScreen(state, event, context, {
			request: {use: 'read-object', key: 'object', mode: 'latest', input: {object: state.object}},
			layout: loaded => withLines(loaded, toLines(loaded.text.value?.rows ?? [])),
		}),
	select: selectResourceScreen,
	bindings: getResourceBindings,
	helpTitle: () => 'resource YAML',
	header: ({release, object}) => ({crumbs: [...getReleaseBreadcrumbs(release), object.address]}),
};
