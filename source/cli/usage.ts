import type {Shown} from '../core/text/shown.ts';
import {wrap} from '../core/text/wrap.ts';
import type {Command, Flag} from './command.ts';
import {globalFlags, outputFlag} from './parse/global-flags.ts';

export const exitCodes: ReadonlyArray<readonly [number, string]> = [
	[0, 'Success (list and history: whatever state the releases are in)'],
	[1, 'Internal error in helm-triage'],
	[2, 'Invalid arguments or config file, or Helm is required but not installed'],
	[3, 'Attention needed: a finding, a difference or a blocked plan'],
	[4, 'Not found'],
	[5, 'Forbidden by the cluster or by --read-only'],
	[6, 'Cluster unreachable'],
	[7, 'The release or cluster changed after the plan was made'],
	[8, 'Corrupt release record'],
	[9, 'The action ran and failed'],
	[130, 'Interrupted or not confirmed'],
];

/** Returns a command's own flags, its output flag and the global flags. */
export const flagsOf = (command: Command): readonly Flag[] => [...command.flags, ...(command.outputs.length > 1 ? [outputFlag(command.outputs)] : []), ...globalFlags];

const valueWords = ({value, bare}: Flag): string => value === null ? '' : (bare === null ? ` ${value}` : `[=${value}]`);

/** One flag as it is written in help: `-n, --namespace NAME`, `--wait[=watcher|legacy]`. */
const flagWords = (flag: Flag): string => `${flag.short === null ? ' '.repeat(4) : `-${flag.short}, `}--${flag.name}${valueWords(flag)}`;

const helpWidth = 80;

/** A longer term gets a line of its own, so that descriptions keep enough room. */
const maxTermWidth = 26;

type Definition = readonly [term: string, description: string];

const examples: readonly Definition[] = [
	['helm-triage', 'Browse releases in the terminal UI'],
	['helm-triage --demo', 'Try it without a cluster'],
	['helm-triage api -n shop', 'Open one release'],
	['helm-triage list -A --failed', 'List failed releases'],
	['helm-triage triage shop/api', 'Find out what is wrong and what to do'],
	['helm-triage diff shop/api', 'See what the last upgrade changed'],
	['helm-triage rollback shop/api', 'Preview, confirm and run a rollback'],
	['helm-triage decode secret.yaml', 'Decode a release Secret'],
];

/** Commands that are not listed here are actions, so a new action needs no entry. */
const groups: ReadonlyArray<readonly [title: string, names: readonly string[] | 'actions']> = [
	['Diagnose problems', ['list', 'triage', 'status', 'explain', 'runbook']],
	['Inspect a release', ['history', 'diff', 'drift', 'show', 'get', 'decode', 'report']],
	['Fix a release (shows a plan and asks first)', 'actions'],
	['Other commands', ['completion', 'version']],
];

const formatDefinitions = (rows: readonly Definition[], width: number): readonly string[] => rows.flatMap(([term, description]) => {
	const lines = [...term.length > width ? [''] : [], ...wrap(description as Shown, helpWidth - width - 4)];
	return lines.map((line, index) => `${(index === 0 ? term : '').padEnd(width)}  ${line}`.trimEnd());
});

const widestTerm = (rows: readonly Definition[]): number => Math.max(...rows.map(([term]) => term.length));

const formatFlags = (flags: readonly Flag[]): readonly string[] => formatDefinitions(
	flags.map(flag => [flagWords(flag), [flag.summary, ...(flag.aliases ?? []).map(alias => `(also --${alias})`)].join(' ')]),
	maxTermWidth,
);

const section = (title: string, lines: readonly string[]): string => lines.length === 0 ? '' : [title, ...lines].join('\n  ');

const paragraph = (text: string): string => wrap(text as Shown, helpWidth).join('\n');

/** Help contains no user data, so it needs no redaction. */
const joinSections = (sections: readonly string[]): Shown => sections.filter(Boolean).join('\n\n') as Shown;

export const usage = (commands: readonly Command[]): Shown => {
	const rows = commands.map(({name, summary}): Definition => [name, summary]);
	const grouped = new Set(groups.flatMap(([, names]) => names));
	return joinSections([
		'Find out why a Helm release is broken, and fix it safely.',
		section('Examples', formatDefinitions(examples, widestTerm(examples))),
		section('Usage', ['helm-triage [[NAMESPACE/]NAME[@REVISION]] [flags]', 'helm-triage COMMAND [flags]', 'helm-triage help COMMAND']),
		...groups.map(([title, names]) => {
			const members = names === 'actions' ? rows.filter(([name]) => !grouped.has(name)) : names.flatMap(name => rows.filter(([term]) => term === name));
			return section(title, formatDefinitions(members, widestTerm(rows)));
		}),
		section('Global flags', formatFlags(globalFlags)),
		section('Exit codes', formatDefinitions(exitCodes.map(([code, meaning]) => [String(code).padStart(3), meaning]), 3)),
	]);
};

export const commandUsage = (command: Command): Shown => joinSections([
	paragraph(command.summary),
	section('Examples', (command.examples ?? []).map(line => `helm-triage ${line}`)),
	section('Usage', command.usage.map(line => `helm-triage ${line}`)),
	...command.notes.map(note => paragraph(note)),
	section('Flags', formatFlags(flagsOf(command).filter(flag => !globalFlags.includes(flag)))),
	section('Global flags', formatFlags(globalFlags)),
]);
