import {driftStateLabels} from '../../../drift/format.ts';
import type {SideBySideRow} from '../../../drift/side-by-side.ts';
import type {ObjectDrift} from '../../../drift/types.ts';
import {createTextDiffLine} from '../../../shared/diff/text.ts';
import {formatCount} from '../../../shared/format.ts';
import {bind, navigationBindings, type Binding} from '../../keys/table.ts';
import type {ReleaseName} from '../../state/effect.ts';
import type {ScreenContext} from '../../state/environment.ts';
import {getReleaseBreadcrumbs, type Screen} from '../../state/screen.ts';
import {bindPaneKeys, createLoadingNotice} from '../../state/text-pane.ts';
import {
	createTextScreenState,
	selectTextScreen,
	updateTextScreen,
	withLines,
	type TextScreenState,
	type TextScreenModel,
} from '../../state/text-screen.ts';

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
type ResourceScreenState = TextScreenState<readonly SideBySideRow[]> & {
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

const formatResourceTitle = ({object: {state, changes, address}}: ResourceScreenState): string => {
	const fields = changes.filter(({path}) => path.length > 0).length;
	const label = state === 'equal' ? 'no drift' : driftStateLabels[state];
	return `${address}: ${fields === 0 ? label : formatCount(fields, 'field differs', 'fields differ')}`;
};

const formatYamlLegend = ({revision}: ResourceScreenState): string => {
	const stored = revision === null ? 'stored' : `revision ${revision}`;
	return `Drift: - ${stored}, + live. Ignored: < ${stored}, > live.`;
};

const selectResourceScreen = (state: ResourceScreenState, context: ScreenContext): TextScreenModel => {
	if (state.text.value === null) {
		return createLoadingNotice(state.text, 'Formatting the resource');
	}

	const body = selectTextScreen(state, context, formatResourceTitle(state), formatYamlLegend(state));
	return {...body, pane: {...body.pane, isYaml: true}};
};

export const resourceScreen: Screen<
	ResourceScreenState,
	TextScreenModel,
	Pick<ResourceScreenState, 'release' | 'revision' | 'object'>
> = {
	open: input => ({...input, ...createTextScreenState({cursor: 0}), kind: 'object'}),
	update: (state, event, context) =>
		updateTextScreen(state, event, context, {
			request: {use: 'read-object', input: {object: state.object}},
			layout: loaded => withLines(loaded, toLines(loaded.text.value!)),
		}),
	select: selectResourceScreen,
	bindings: getResourceBindings,
	helpTitle: () => 'resource YAML',
	header: ({release, object}) => ({crumbs: [...getReleaseBreadcrumbs(release), object.address]}),
};
