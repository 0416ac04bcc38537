import type {JsonValue} from '../../../shared/json.ts';
import {bind, navigationBindings} from '../../keys/table.ts';
import type {ReleaseName} from '../../state/effect.ts';
import {notLoaded} from '../../state/loading.ts';
import {withTone} from '../../state/model.ts';
import {getReleaseBreadcrumbs, withIntents, type Screen} from '../../state/screen.ts';
import {bindPaneKeys, createLoadingNotice, emptyPane, type NoticeModel, type TextModel} from '../../state/text-pane.ts';
import {selectTextScreen, updateTextScreen, withLines, type TextScreenState} from '../../state/text-screen.ts';

type YamlInput = {readonly release: ReleaseName; readonly name: string; readonly live: JsonValue};

type YamlState = TextScreenState<string> & YamlInput & {readonly kind: 'yaml'};

type YamlModel = {readonly kind: 'yaml'; readonly body: TextModel | NoticeModel};

/** Shows one live resource, as it was when its row was read. */
export const yamlScreen: Screen<YamlState, YamlModel, YamlInput> = {
	open: ({release, name, live}) => ({kind: 'yaml', release, name, live, text: notLoaded, lines: [], pane: emptyPane}),
	update: (state, event, context) =>
		event.kind === 'verb' && event.verb === 'copy'
			? withIntents(state, {kind: 'copy', text: state.text.value ?? '', notice: 'Copied the redacted YAML.'})
			: updateTextScreen(state, event, context, {
					request: {use: 'format-yaml', key: 'yaml', mode: 'latest', input: state.live},
					layout: loaded =>
						withLines(
							loaded,
							loaded.text
								.value!.trimEnd()
								.split('\n')
								.map(text => withTone(text)),
						),
				}),
	select(state, context) {
		const body = selectTextScreen(state, context, state.name, 'Live, without managedFields');
		return {
			kind: 'yaml',
			body:
				state.text.value === null
					? createLoadingNotice(state.text, 'Formatting the resource')
					: {...body, pane: {...body.pane, isYaml: true}},
		};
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
