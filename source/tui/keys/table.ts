import type {Action} from '../../actions/action.ts';
import {listActions, type ActionName} from '../../actions/registry.ts';

/** The help screen lists the groups in this order. */
export const keyGroups = ['look', 'act', 'move', 'everywhere'] as const;

export type KeyGroup = typeof keyGroups[number];

type Key = {
	readonly keys: readonly string[];
	/** The description in help and the command palette. It starts with a verb and has no final period. */
	readonly label: string;
	/** One or two words for the hint bar. */
	readonly hint: string;
	readonly group: KeyGroup;
	/** Whether the key can lead to a cluster change. Such keys are disabled by `--read-only`. */
	readonly danger: boolean;
};

const look = (keys: readonly string[], label: string, hint: string): Key => ({
	keys, label, hint, group: 'look', danger: false,
});
const move = (keys: readonly string[], label: string): Key => ({
	keys, label, hint: label, group: 'move', danger: false,
});
const everywhere = (keys: readonly string[], label: string, hint: string): Key => ({
	keys, label, hint, group: 'everywhere', danger: false,
});

/** A key that only opens a listing stays available with `--read-only`. */
export const actionKey = ({key: {key, label, hint, opens}}: Action): Key => ({keys: [key], label, hint, group: 'act', danger: opens.kind !== 'screen'});

const actionKeys = Object.fromEntries(listActions().map(action => [action.name, actionKey(action)])) as Record<ActionName, Key>;

/**
 * All keys of the terminal UI, by command. The hint bar, help, command palette and key documentation are generated from
 * this table, so a key means the same on every screen.
 */
export const keyTable = {
	down: move(['j', 'down'], 'down'),
	up: move(['k', 'up'], 'up'),
	'page-down': move(['ctrl-d', 'page-down'], 'page down'),
	'page-up': move(['ctrl-u', 'page-up'], 'page up'),
	first: move(['g', 'home'], 'go to top'),
	last: move(['G', 'end'], 'go to bottom'),
	left: move(['h', 'left'], 'scroll left'),
	right: move(['l', 'right'], 'scroll right'),
	'next-tab': move(['tab'], 'next tab'),
	'previous-tab': move(['shift-tab'], 'previous tab'),
	'tab-decision': move(['1'], 'triage'),
	'tab-history': move(['2'], 'history'),
	'tab-drift': move(['3'], 'drift'),
	'tab-live': move(['4'], 'live'),
	'tab-values': move(['5'], 'values'),
	'tab-manifest': move(['6'], 'manifest'),
	'tab-hooks': move(['7'], 'hooks'),
	'tab-record': move(['8'], 'record'),

	open: look(['enter'], 'open the selected item', 'open'),
	sort: look(['s'], 'sort by the next column', 'sort'),
	evidence: look(['o'], 'open the release record with the evidence', 'evidence'),
	runbook: look(['b'], 'open the runbook page', 'runbook'),
	next: look([']'], 'next finding or difference, newer revision', 'next'),
	previous: look(['['], 'previous finding or difference, older revision', 'previous'),
	wrap: look(['w'], 'wrap long lines', 'wrap'),
	fold: look(['z'], 'expand or collapse ignored differences in a resource', 'expand'),
	all: look(['u'], 'show computed values, or expand all resources', 'computed'),
	yaml: look(['E'], 'compare the stored and live YAML of a resource', 'yaml'),
	mark: look(['space'], 'mark two revisions to compare them', 'mark'),
	diff: look(['d'], 'compare with the previous revision', 'diff'),
	server: look(['M'], 'compare using a server-side dry run', 'server diff'),
	machine: look(['m'], 'show the state machine', 'states'),
	copy: look(['y'], 'copy the command', 'copy command'),

	...actionKeys,
	'keep-history': {
		keys: ['H'], label: 'replan, keeping the release history or resources', hint: 'keep history', group: 'act', danger: true,
	},
	dependents: {
		keys: ['W'], label: 'include dependent releases', hint: 'with dependents', group: 'act', danger: false,
	},
	acknowledge: {
		keys: ['a'], label: 'acknowledge the selected blocker', hint: 'acknowledge', group: 'act', danger: true,
	},
	run: {
		keys: ['r'], label: 'run the plan (asks for the release name)', hint: 'run', group: 'act', danger: true,
	},
	force: {
		keys: ['F'], label: 'replan with --force-conflicts to take field ownership', hint: 'force conflicts', group: 'act', danger: true,
	},
	'skip-watch': {
		keys: ['S'], label: 'stop watching the release records', hint: 'stop watching', group: 'act', danger: false,
	},
	'client-dead': {
		keys: ['K'], label: 'confirm that the Helm client is dead', hint: 'client is dead', group: 'act', danger: false,
	},

	filter: everywhere(['/'], 'filter or search', 'filter'),
	'next-match': everywhere(['n'], 'next match', 'next match'),
	'previous-match': everywhere(['N'], 'previous match', 'previous match'),
	palette: everywhere([':'], 'open the command palette', 'commands'),
	help: everywhere(['?'], 'show the keys for this screen', 'help'),
	back: everywhere(['escape'], 'back', 'back'),
	reload: everywhere(['ctrl-r'], 'refresh', 'refresh'),
	redraw: everywhere(['ctrl-l'], 'redraw the screen', 'redraw'),
	suspend: everywhere(['ctrl-z'], 'suspend (resume with fg)', 'suspend'),
	stop: everywhere(['ctrl-c'], 'cancel the running operation, or quit', 'stop'),
	quit: everywhere(['q'], 'quit', 'quit'),
} as const satisfies Record<string, Key>;

/** The id of the command that a key triggers. */
export type Verb = keyof typeof keyTable;
