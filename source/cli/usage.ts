import type {SafeText} from '../shared/safe-text.ts';
import {wrapText} from '../shared/text-layout.ts';
import {isActionCommand, type Command, type Flag} from './command.ts';
import {createOutputFlag, globalFlags} from './parse/global-flags.ts';

export const exitCodes: ReadonlyArray<readonly [number, string]> = [
	[0, 'Success (list and history: whatever state the releases are in)'],
	[1, 'Internal error in helm-triage'],
	[2, 'Invalid arguments or config file, or Helm is required but not installed'],
	[3, 'Attention needed: a finding, a difference, a blocked plan or --require-recovery not met'],
	[4, 'Not found'],
	[5, 'Forbidden by the cluster or by --read-only'],
	[6, 'Cluster unreachable'],
	[7, 'The release or cluster changed after the plan was made'],
	[8, 'Corrupt release record'],
	[9, 'The action ran and failed'],
	[130, 'Interrupted or not confirmed'],
];

/** Returns a command's own flags, its output flag and the global flags. */
export const getCommandFlags = (command: Command): readonly Flag[] => [
	...command.flags,
	...(command.outputs.length > 1 ? [createOutputFlag(command.outputs)] : []),
	...globalFlags.filter(({name}) => command.flags.every(flag => flag.name !== name)),
];

const formatFlagValueSyntax = ({value, bare}: Flag): string =>
	value === null ? '' : bare === null ? ` ${value}` : `[=${value}]`;

/** One flag as it is written in help: `-n, --namespace NAME`, `--wait[=watcher|legacy]`. */
const formatFlagSyntax = (flag: Flag): string =>
	`${flag.short === null ? ' '.repeat(4) : `-${flag.short}, `}--${flag.name}${formatFlagValueSyntax(flag)}`;

const helpWidth = 80;

/** A longer term gets a line of its own, so that descriptions keep enough room. */
const maxTermWidth = 26;

type HelpEntry = readonly [term: string, description: string];

const helpExamples: readonly HelpEntry[] = [
	['helm-triage', 'Browse releases in the terminal UI'],
	['helm-triage --demo', 'Try it without a cluster'],
	['helm-triage api -n shop', 'Open one release'],
	['helm-triage list -A --failed', 'List failed releases'],
	['helm-triage triage shop/api', 'Find out what is wrong and what to do'],
	['helm-triage diff shop/api', 'See what the last upgrade changed'],
	['helm-triage rollback shop/api', 'Preview, confirm and run a rollback'],
	['helm-triage decode secret.yaml', 'Decode a release Secret'],
];

const diagnosisCommands = ['list', 'triage', 'status', 'scan', 'changes', 'watch', 'explain', 'runbook'];
const inspectionCommands = [
	'history',
	'diff',
	'drift',
	'values',
	'sequence',
	'show',
	'get',
	'decode',
	'report',
	'snapshot',
];

const groupCommands = (commands: readonly Command[]): Record<string, readonly Command[]> => {
	const select = (names: readonly string[]): readonly Command[] =>
		names.flatMap(name => commands.filter(command => command.name === name));
	const groups = {
		'Diagnose problems': select(diagnosisCommands),
		'Inspect a release': select(inspectionCommands),
		'Fix a release (shows a plan and asks first)': commands.filter(isActionCommand),
	};
	const grouped = new Set(Object.values(groups).flat());
	return {...groups, 'Other commands': commands.filter(command => !grouped.has(command))};
};

const formatDefinitions = (rows: readonly HelpEntry[], width: number): readonly string[] =>
	rows.flatMap(([term, description]) => {
		const lines = [
			...(term.length > width ? [''] : []),
			...wrapText(description as SafeText, helpWidth - width - 4),
		];
		return lines.map((line, index) => `${(index === 0 ? term : '').padEnd(width)}  ${line}`.trimEnd());
	});

const getMaxTermWidth = (rows: readonly HelpEntry[]): number => Math.max(...rows.map(([term]) => term.length));

const formatFlags = (flags: readonly Flag[]): readonly string[] =>
	formatDefinitions(
		flags.map(flag => [
			formatFlagSyntax(flag),
			[flag.summary, ...(flag.aliases ?? []).map(alias => `(also --${alias})`)].join(' '),
		]),
		maxTermWidth,
	);

const formatHelpSection = (title: string, lines: readonly string[]): string =>
	lines.length === 0 ? '' : [title, ...lines].join('\n  ');

const wrapHelpParagraph = (text: string): string => wrapText(text as SafeText, helpWidth).join('\n');

/** Help contains no user data, so it needs no redaction. */
const joinSections = (sections: readonly string[]): SafeText => sections.filter(Boolean).join('\n\n') as SafeText;

export const formatMainHelp = (commands: readonly Command[]): SafeText => {
	const nameWidth = Math.max(...commands.map(({name}) => name.length));
	return joinSections([
		'Find out why a Helm release is broken, and fix it safely.',
		formatHelpSection('Examples', formatDefinitions(helpExamples, getMaxTermWidth(helpExamples))),
		formatHelpSection('Usage', [
			'helm-triage [[NAMESPACE/]NAME[@REVISION]] [flags]',
			'helm-triage COMMAND [flags]',
			'helm-triage help COMMAND',
		]),
		...Object.entries(groupCommands(commands)).map(([title, members]) =>
			formatHelpSection(
				title,
				formatDefinitions(
					members.map(({name, summary}) => [name, summary]),
					nameWidth,
				),
			),
		),
		formatHelpSection('Global flags', formatFlags(globalFlags)),
		formatHelpSection(
			'Exit codes',
			formatDefinitions(
				exitCodes.map(([code, meaning]) => [String(code).padStart(3), meaning]),
				3,
			),
		),
	]);
};

export const formatCommandHelp = (command: Command): SafeText =>
	joinSections([
		wrapHelpParagraph(command.summary),
		formatHelpSection(
			'Examples',
			(command.examples ?? []).map(line => `helm-triage ${line}`),
		),
		formatHelpSection(
			'Usage',
			command.usage.map(line => `helm-triage ${line}`),
		),
		...command.notes.map(note => wrapHelpParagraph(note)),
		formatHelpSection('Flags', formatFlags(getCommandFlags(command).filter(flag => !globalFlags.includes(flag)))),
		'`helm-triage help` lists the global flags, such as -n and --context.',
	]);
