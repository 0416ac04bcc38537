import {formatSafeCount} from '../../shared/format.ts';
import {safeLiteral} from '../../shared/safe-text.ts';
import {fitToWidth} from '../../shared/text-layout.ts';
import {createLinesView} from '../components/lines.tsx';
import {blankLine, gap, justifyLine, line, piece, type LineSpec} from '../components/span.ts';
import {
	bind,
	formatKeyName,
	keyGroups,
	navigationBindings,
	type Binding,
	type KeyCommand,
	type KeyGroup,
} from '../keys/table.ts';
import type {Modal} from '../state/screen.ts';
import {updateScrollingModal} from '../state/scroll.ts';

/** `bindings` are the key bindings that were active when help was opened. */
type HelpState = {
	readonly kind: 'help';
	readonly title: string;
	readonly bindings: readonly Binding[];
	readonly top: number;
};

/** One line of help: a group heading or a key binding. */
type HelpEntry = {
	readonly keys: string;
	readonly label: string;
	readonly unavailable: string | null;
	readonly heading: boolean;
};

type HelpModel = {readonly title: string; readonly entries: readonly HelpEntry[]; readonly more: string | null};

const keyGroupTitles: Readonly<Record<KeyGroup, string>> = {
	move: 'Navigation',
	everywhere: 'Global',
	look: 'View',
	act: 'Actions (each opens a plan or a prompt)',
};

/** Related commands that share one line in help. */
const relatedCommands: ReadonlyArray<readonly KeyCommand[]> = [
	['down', 'up'],

	['first', 'last'],
	['left', 'right'],
	['next-tab', 'previous-tab'],
	['tab-decision', 'tab-history', 'tab-live', 'tab-drift', 'tab-record'],
	['next-part', 'previous-part'],
	['next-match', 'previous-match'],
];

const toHelpEntry = (groupBindings: readonly Binding[]): HelpEntry => ({
	keys: groupBindings
		.flatMap(({keys}) => keys)
		.map(name => formatKeyName(name))
		.join(' '),
	label: groupBindings.map(({label}) => label).join(', '),
	unavailable: groupBindings[0]?.unavailable ?? null,
	heading: false,
});

const mergeRelatedBindings = (groupBindings: readonly Binding[]): readonly HelpEntry[] =>
	groupBindings.flatMap(binding => {
		const group = relatedCommands.find(verbs => verbs.includes(binding.verb)) ?? [binding.verb];
		const all = groupBindings.filter(({verb}) => group.includes(verb));
		return all[0] === binding ? [toHelpEntry(all)] : [];
	});

const listHelpEntries = ({bindings}: HelpState): readonly HelpEntry[] =>
	keyGroups.flatMap(group => {
		const groupBindings = bindings.filter(binding => binding.group === group);
		return groupBindings.length === 0
			? []
			: [
					{keys: '', label: keyGroupTitles[group], unavailable: null, heading: true},
					// A reason gets its own line, so that a narrow terminal does not cut it off.
					...mergeRelatedBindings(groupBindings).flatMap(entry =>
						entry.unavailable === null
							? [entry]
							: [entry, {...entry, keys: '', label: `  unavailable: ${entry.unavailable}`}],
					),
				];
	});

const selectHelp = (state: HelpState, height: number): HelpModel => {
	const all = listHelpEntries(state);
	const top = Math.min(state.top, Math.max(all.length - (height - 2), 0));
	const hiddenBelow = all.length - top - (height - 2);
	return {
		title: state.title,
		entries: all.slice(top, top + height),
		more: hiddenBelow > 0 ? `${formatSafeCount(hiddenBelow, 'more line')} below` : null,
	};
};

export const helpModal: Modal<HelpState, HelpModel, Pick<HelpState, 'title' | 'bindings'>> = {
	open: ({title, bindings}) => ({kind: 'help', title, bindings, top: 0}),
	// The title and the blank line below it do not scroll.
	update: (state, event, height) => updateScrollingModal(state, event, listHelpEntries(state).length, height - 2),
	select: selectHelp,
	bindings: [...navigationBindings, {...bind('back', {hint: true}), keys: ['escape', 'q', '?']}],
};

const helpKeyColumnWidth = 19;

export const HelpView = createLinesView<HelpModel>((model, columns) => {
	const title = justifyLine(
		[gap(1), piece(safeLiteral('Keys: '), 'strong'), piece(model.title, 'strong')],
		model.more === null ? [] : [piece(model.more, 'quiet'), gap(1)],
		columns,
	);
	const entries = model.entries.map((entry): LineSpec =>
		entry.heading
			? line(gap(1), piece(entry.label, 'strong'))
			: line(
					gap(3),
					piece(fitToWidth(entry.keys, helpKeyColumnWidth), entry.unavailable === null ? 'accent' : 'quiet'),
					piece(entry.label, entry.unavailable === null ? 'plain' : 'quiet'),
				),
	);
	return [title, blankLine, ...entries];
});
