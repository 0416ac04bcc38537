import type {JsonValue} from '../../../shared/json.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {ReleaseName} from '../../state/effect.ts';
import {withTone, type TonedText} from '../../state/model.ts';
import {getReleaseBreadcrumbs, withIntents, type Screen} from '../../state/screen.ts';
import {bindPaneKeys, createLoadingNotice} from '../../state/text-pane.ts';
import {
	createTextScreenState,
	selectTextScreen,
	updateTextScreen,
	withLines,
	type TextScreenState,
	type TextScreenModel,
} from '../../state/text-screen.ts';

type YamlInput = {readonly release: ReleaseName; readonly name: string; readonly live: JsonValue};

type YamlState = TextScreenState<string> & YamlInput & {readonly kind: 'yaml'};

const toLines = (yaml: string): readonly TonedText[] =>
	yaml
		.trimEnd()
		.split('\n')
		.map(text => withTone(text));

/** Shows one live resource, as it was when its row was read. */
export const yamlScreen: Screen<YamlState, TextScreenModel, YamlInput> = {
	open: input => ({...input, ...createTextScreenState({wrap: false}), kind: 'yaml'}),
	update: (state, event, context) =>
		event.kind === 'verb' && event.verb === 'copy'
			? withIntents(state, {kind: 'copy', text: state.text.value ?? '', notice: 'Copied the redacted YAML.'})
			: updateTextScreen(state, event, context, {
					request: {use: 'format-yaml', input: state.live},
					layout: loaded => withLines(loaded, toLines(loaded.text.value!)),
				}),
	select(state, context) {
		const body = selectTextScreen(state, context, state.name, 'Live, without managedFields');
		return state.text.value === null
			? createLoadingNotice(state.text, 'Formatting the resource')
			: {...body, pane: {...body.pane, isYaml: true}};
	},
	bindings: ({pane, text}) => [
		...navigationBindings,
		...bindPaneKeys(pane),
		bind('copy', {
			hint: 'copy',
			label: 'copy the YAML',
			unavailable: text.value === null ? 'it has not loaded' : null,
		}),
		bind('back', {hint: true}),
	],
	helpTitle: () => 'live YAML',
	header: ({release}) => ({crumbs: getReleaseBreadcrumbs(release), title: withTone('yaml', 'accent')}),
};
