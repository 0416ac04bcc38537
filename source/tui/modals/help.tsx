import type {ReactElement} from 'react';
import {plural} from '../../core/text/plural.ts';
import {words} from '../../core/text/shown.ts';
import {fit} from '../../core/text/width.ts';
import {Lines} from '../components/lines.tsx';
import {blankLine, gap, line, piece, spread, type LineSpec} from '../components/piece.ts';
import type {ViewProperties} from '../components/shown-model.ts';
import {bind, keyLabel, moving, type Binding} from '../keys/binding.ts';
import {keyGroups, type KeyGroup, type Verb} from '../keys/table.ts';
import {close, stay, type Modal, type ModalEvent, type ModalOutcome} from '../state/modal.ts';
import {moveTop} from '../state/scroll.ts';

/** `bindings` are the key bindings that were active when help was opened. */
type HelpState = {readonly kind: 'help'; readonly title: string; readonly bindings: readonly Binding[]; readonly top: number};

/** One line of help: a group heading or a key binding. */
type HelpEntry = {readonly keys: string; readonly label: string; readonly unavailable: string | null; readonly heading: boolean};

type HelpModel = {readonly kind: 'help'; readonly title: string; readonly entries: readonly HelpEntry[]; readonly more: string | null};

const groupTitles: Readonly<Record<KeyGroup, string>> = {
	move: 'Navigation', everywhere: 'Global', look: 'View', act: 'Actions (each opens a plan or a prompt)',
};

/** Related commands that share one line in help. */
const together: ReadonlyArray<readonly Verb[]> = [
	['down', 'up'],
	['page-down', 'page-up'],
	['first', 'last'],
	['left', 'right'],
	['next-tab', 'previous-tab'],
	['tab-decision', 'tab-history', 'tab-drift', 'tab-live', 'tab-values', 'tab-manifest', 'tab-hooks', 'tab-record'],
	['next-match', 'previous-match'],
];

const entryOf = (members: readonly Binding[]): HelpEntry => ({
	keys: members.flatMap(({keys}) => keys).map(name => keyLabel(name)).join(' '),
	label: members.map(({label}) => label).join(', '),
	unavailable: members[0]?.unavailable ?? null,
	heading: false,
});

const linesOf = (members: readonly Binding[]): readonly HelpEntry[] => members.flatMap(binding => {
	const group = together.find(verbs => verbs.includes(binding.verb)) ?? [binding.verb];
	const all = members.filter(({verb}) => group.includes(verb));
	return all[0] === binding ? [entryOf(all)] : [];
});

const helpEntries = ({bindings}: HelpState): readonly HelpEntry[] => keyGroups.flatMap(group => {
	const members = bindings.filter(binding => binding.group === group);
	return members.length === 0
		? []
		: [
			{
				keys: '', label: groupTitles[group], unavailable: null, heading: true,
			},
			...linesOf(members),
		];
});

const selectHelp = (state: HelpState, height: number): HelpModel => {
	const all = helpEntries(state);
	const top = Math.min(state.top, Math.max(all.length - (height - 2), 0));
	const below = all.length - top - (height - 2);
	return {
		kind: 'help', title: state.title, entries: all.slice(top, top + height), more: below > 0 ? `${plural(below, 'more line')} below` : null,
	};
};

const updateHelp = (state: HelpState, event: ModalEvent, height: number): ModalOutcome<HelpState> => {
	if (event.kind !== 'verb') {
		return stay(state);
	}

	// The title and the blank line below it do not scroll.
	return event.verb === 'back' ? close(state) : stay({...state, top: moveTop(state.top, event.verb, helpEntries(state).length, height - 2) ?? state.top});
};

export const helpModal: Modal<HelpState, HelpModel, Pick<HelpState, 'title' | 'bindings'>> = {
	open: ({title, bindings}) => ({
		kind: 'help', title, bindings, top: 0,
	}),
	update: updateHelp,
	select: selectHelp,
	bindings: [...moving, bind('back', {hint: true})],
};

const keysWidth = 25;

export const HelpView = ({model, columns, height}: ViewProperties<HelpModel>): ReactElement => {
	const title = spread([gap(1), piece(words('Keys: '), 'strong'), piece(model.title, 'strong')], model.more === null ? [] : [piece(model.more, 'quiet'), gap(1)], columns);
	const entries = model.entries.map((entry): LineSpec => entry.heading
		? line(gap(1), piece(entry.label, 'strong'))
		: line(gap(3), piece(fit(entry.keys, keysWidth), entry.unavailable === null ? 'accent' : 'quiet'), piece(entry.label, entry.unavailable === null ? 'plain' : 'quiet'), ...entry.unavailable === null ? [] : [piece(words('  unavailable: '), 'quiet'), piece(entry.unavailable, 'attention')]));
	return <Lines lines={[title, blankLine, ...entries]} columns={columns} height={height}/>;
};
