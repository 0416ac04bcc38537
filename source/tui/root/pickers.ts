import {bind, type Binding} from '../keys/table.ts';
import {replaceChoices, type Choice} from '../modals/picker.tsx';
import type {ModalState} from '../modals/registry.ts';
import type {EffectReport} from '../state/effect.ts';
import {allNamespaces, namespacePattern, type UiSettings} from '../state/environment.ts';
import type {Intent} from '../state/intent.ts';

const note = 'Type to filter. Switching closes open releases and discards their plans.';

const toNamespaceChoices = (names: readonly string[]): readonly Choice[] => [
	{value: allNamespaces, label: 'all namespaces', detail: ''},
	...[...new Set(names)]
		.filter(name => name !== allNamespaces)
		.toSorted()
		.map(name => ({value: name, label: name, detail: ''})),
];

/** Opens at once with the namespaces that are already known, because many users may not list the others. */
export const openNamespacePicker = ({location}: UiSettings, known: readonly string[]): Intent => ({
	kind: 'picker',
	id: 'namespace',
	choices: toNamespaceChoices([location.namespace, ...known]),
	current: location.allNamespaces ? allNamespaces : location.namespace,
	unlisted: namespacePattern,
	note,
});

export function addListedNamespaces(modal: ModalState, report: EffectReport<readonly string[]>): ModalState {
	if (modal.kind !== 'picker' || modal.id !== 'namespace' || report.kind !== 'ended') {
		return modal;
	}

	const {result} = report;
	return result.ok
		? replaceChoices(modal, toNamespaceChoices([...modal.choices.map(({value}) => value), ...result.value]))
		: {...modal, note: `Type any namespace. ${result.problem.message}`};
}

export const openContextPicker = ({location, contexts}: UiSettings): Intent => ({
	kind: 'picker',
	id: 'context',
	choices: (contexts?.ok === true ? contexts.value : []).map(({name, server}) => ({
		value: name,
		label: name,
		detail: server ?? '',
	})),
	current: location.context,
	note,
});

export function bindPickers({contexts}: UiSettings, busyReason: string | null): readonly Binding[] {
	const contextReason =
		contexts === undefined
			? 'the demo and local files have no kube contexts'
			: contexts.ok
				? null
				: contexts.problem.message.replace(/\.$/u, '');
	return [bind('namespace'), bind('context', {unavailable: busyReason ?? contextReason})];
}
