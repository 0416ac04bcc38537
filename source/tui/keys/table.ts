import type {Action} from '../../actions/action.ts';
import {listActions, type ActionName} from '../../actions/registry.ts';

/** Help lists the groups in this order. */
export const keyGroups = ['look', 'act', 'move', 'everywhere'] as const;

export type KeyGroup = (typeof keyGroups)[number];

type KeyDefinition = {
	readonly keys: readonly [string, ...string[]];
	/** The description in help and the command palette. It starts with a verb and has no final period. */
	readonly label: string;
	/** One or two words for the hint bar. */
	readonly hint: string;
	readonly group: KeyGroup;
	/** Whether the key can lead to a cluster change. Such keys are disabled by `--read-only`. */
	readonly danger: boolean;
};

const createKeyDefiner =
	(group: KeyGroup, danger = false) =>
	(keys: KeyDefinition['keys'], label: string, hint = label): KeyDefinition => ({keys, label, hint, group, danger});

const defineViewKey = createKeyDefiner('look');
const defineNavigationKey = createKeyDefiner('move');
const defineGlobalKey = createKeyDefiner('everywhere');
const definePlanKey = createKeyDefiner('act');
const defineWriteKey = createKeyDefiner('act', true);

/** A key that only opens a listing stays available with `--read-only`. */
const defineActionKey = ({key: {key, label, hint, opens}}: Action): KeyDefinition =>
	(opens.kind === 'screen' ? definePlanKey : defineWriteKey)([key], label, hint);

const actionKeys = Object.fromEntries(listActions().map(action => [action.name, defineActionKey(action)])) as Record<
	ActionName,
	KeyDefinition
>;

/**
 * All keys of the terminal UI, by command. The hint bar, help, command palette and key documentation are generated from
 * this table, so a key means the same on every screen.
 */
export const keyTable = {
	down: defineNavigationKey(['j', 'down'], 'down'),
	up: defineNavigationKey(['k', 'up'], 'up'),
	'page-down': defineNavigationKey(['ctrl-d', 'page-down'], 'page down'),
	'page-up': defineNavigationKey(['ctrl-u', 'page-up'], 'page up'),
	first: defineNavigationKey(['g', 'home'], 'go to top'),
	last: defineNavigationKey(['G', 'end'], 'go to bottom'),
	left: defineNavigationKey(['h', 'left'], 'scroll left'),
	right: defineNavigationKey(['l', 'right'], 'scroll right'),
	'next-tab': defineNavigationKey(['tab'], 'next tab'),
	'previous-tab': defineNavigationKey(['shift-tab'], 'previous tab'),
	'tab-decision': defineNavigationKey(['1'], 'triage'),
	'tab-history': defineNavigationKey(['2'], 'history'),
	'tab-live': defineNavigationKey(['3'], 'live'),
	'tab-drift': defineNavigationKey(['4'], 'drift'),
	'tab-record': defineNavigationKey(['5'], 'record'),
	'part-manifest': defineViewKey(['6'], 'show the stored manifest', 'manifest'),
	'part-hooks': defineViewKey(['7'], 'show the stored hooks', 'hooks'),
	'part-metadata': defineViewKey(['8'], 'show the metadata of the release record', 'metadata'),
	'part-order': defineViewKey(['9'], 'show the order of hooks and resources', 'order'),
	'next-part': defineNavigationKey(['>'], 'next part of the record'),
	'previous-part': defineNavigationKey(['<'], 'previous part'),
	open: defineViewKey(['enter'], 'open the selected item', 'open'),
	sort: defineViewKey(['s'], 'sort by the next column', 'sort'),
	changes: defineViewKey(['c'], 'show recent changes across releases', 'changes'),
	evidence: defineViewKey(['o'], 'open the release record with the evidence', 'evidence'),
	runbook: defineViewKey(['b'], 'open the runbook page', 'runbook'),
	upstream: defineViewKey(['J'], 'open the release that causes the problem', 'open cause'),
	logs: defineViewKey(['L'], 'show pod and hook logs', 'logs'),
	events: defineViewKey(['e'], 'show the events of the release', 'events'),
	container: defineViewKey(['C'], 'choose a pod and container', 'container'),
	'previous-container': defineViewKey(['p'], "switch between the container's current and previous run", 'previous'),
	follow: defineViewKey(['f'], 'follow or pause the log', 'follow'),
	report: defineViewKey(['I'], 'write an incident report', 'report'),
	next: defineViewKey([']'], 'next finding or difference, newer revision', 'next'),
	previous: defineViewKey(['['], 'previous finding or difference, older revision', 'previous'),
	wrap: defineViewKey(['w'], 'wrap long lines', 'wrap'),
	fold: defineViewKey(['z'], 'show all evidence, or expand the selected item', 'expand'),
	all: defineViewKey(['u'], 'show computed values or the uninstall order, or expand all', 'computed'),
	yaml: defineViewKey(['E'], 'compare the stored and live YAML of a resource', 'yaml'),
	mark: defineViewKey(['space'], 'mark two revisions to compare them', 'mark'),
	diff: defineViewKey(['d'], 'compare with the previous revision', 'diff'),
	server: defineViewKey(['M'], 'compare using a server-side dry run', 'server diff'),
	machine: defineViewKey(['m'], 'show the state machine', 'states'),
	copy: defineViewKey(['y'], 'copy the command', 'copy command'),

	reveal: defineViewKey(['x'], 'reveal or hide secrets', 'reveal'),
	save: defineViewKey(['ctrl-s'], 'save this part of the record to a file', 'save'),
	merge: defineViewKey(['v'], "merge the logs of a pod's containers or a workload's replicas", 'merge'),
	actions: definePlanKey(['.'], 'list the actions for this release', 'actions'),
	...actionKeys,
	'keep-history': defineWriteKey(['H'], 'replan, keeping the release history or resources', 'keep history'),
	dependents: definePlanKey(['W'], 'include dependent releases', 'with dependents'),
	options: definePlanKey(['O'], 'edit timeout, wait and hooks, then replan', 'options'),
	acknowledge: defineWriteKey(['a'], 'acknowledge the selected blocker', 'acknowledge'),
	run: defineWriteKey(['r'], 'run the plan (asks for the release name)', 'run'),
	force: defineWriteKey(['F'], 'replan, taking ownership of conflicting fields', 'force conflicts'),
	recreate: defineWriteKey(['+'], 'replan, recreating resources with an immutable change', 'delete and recreate'),
	'download-chart': definePlanKey(['ctrl-g'], 'replan with the chart from your repositories', 'download the chart'),
	'skip-watch': definePlanKey(['S'], 'stop watching the release records', 'stop watching'),
	'client-dead': definePlanKey(['K'], 'confirm that the Helm client is dead', 'client is dead'),

	filter: defineGlobalKey(['/'], 'filter or search', 'filter'),
	'next-match': defineGlobalKey(['n'], 'next match', 'next match'),
	'previous-match': defineGlobalKey(['N'], 'previous match', 'previous match'),
	input: defineGlobalKey(['!'], 'explain a Helm error or decode a release Secret', 'explain/decode'),
	rules: defineGlobalKey(['B'], 'browse the runbook', 'runbook'),
	namespace: defineGlobalKey(['ctrl-n'], 'switch namespace (ns)', 'namespace'),
	context: defineGlobalKey(['ctrl-k'], 'switch kube context (ctx)', 'context'),
	resume: defineGlobalKey(['ctrl-o'], 'return to the action that you left running', 'action'),
	mouse: defineGlobalKey(['ctrl-t'], 'turn the mouse off to select text, or on again', 'mouse'),
	palette: defineGlobalKey([':'], 'open the command palette', 'commands'),
	help: defineGlobalKey(['?'], 'show the keys for this screen', 'help'),
	back: defineGlobalKey(['escape'], 'back', 'back'),
	reload: defineGlobalKey(['ctrl-r'], 'refresh', 'refresh'),
	redraw: defineGlobalKey(['ctrl-l'], 'redraw the screen', 'redraw'),
	suspend: defineGlobalKey(['ctrl-z'], 'suspend (resume with fg)', 'suspend'),
	stop: defineGlobalKey(['ctrl-c'], 'cancel the running operation, or quit', 'stop'),
	quit: defineGlobalKey(['q'], 'quit', 'quit'),
} as const satisfies Record<string, KeyDefinition>;

/** The id of the command that a key triggers. */
export type KeyCommand = keyof typeof keyTable;

/**
 * A key binding of a screen or modal. A null `hint` hides it from the hint bar. If `unavailable` is set, pressing the
 * key displays that reason instead of running the command.
 */
export type Binding = Omit<KeyDefinition, 'keys' | 'hint'> & {
	readonly keys: readonly string[];
	readonly verb: KeyCommand;
	readonly hint: string | null;
	readonly unavailable: string | null;
};

type BindingOptions = {
	/** True uses the default hint from the key table; a string overrides it. */
	readonly hint?: boolean | string;
	readonly label?: string;
	readonly unavailable?: string | null;
};

/** Creates a binding for a key table entry or an action. */
export const bind = (
	source: KeyCommand | Action,
	{hint = false, label, unavailable = null}: BindingOptions = {},
): Binding => {
	const [verb, key] =
		typeof source === 'string' ? [source, keyTable[source]] : [source.name as KeyCommand, defineActionKey(source)];
	return {
		...key,
		verb,
		label: label ?? key.label,
		hint: hint === true ? key.hint : hint === false ? null : hint,
		unavailable,
	};
};

export const navigationBindings: readonly Binding[] = (
	['down', 'up', 'page-down', 'page-up', 'first', 'last'] as const
).map(verb => bind(verb));

export const findBinding = (bindings: readonly Binding[], name: string): Binding | null =>
	bindings.find(({keys}) => keys.includes(name)) ?? null;

const keyDisplayNames: Readonly<Record<string, string>> = {
	enter: '⏎',
	escape: 'esc',
	up: '↑',
	down: '↓',
	left: '←',
	right: '→',
	'page-up': 'PgUp',
	'page-down': 'PgDn',
	home: 'Home',
	end: 'End',
	tab: 'Tab',
	'shift-tab': 'Shift-Tab',
};

export const formatKeyName = (name: string): string => keyDisplayNames[name] ?? name;
