/** What an option asks helm-triage to do. Only this file knows how a request is spelled on the command line. */
import type {FixCode, UnlockStrategy} from '../helm/command.ts';
import {formatValuePath, type ValuePath} from '../values/paths.ts';

type NamedResource = {readonly kind: string; readonly name: string};

export type ValueSetting = {
	readonly kind: 'set';
	readonly path: ValuePath;
	readonly value: string | number | boolean | null;
};

/** `restore` brings back the values that a revision had and the latest one lacks. */
export type ValueChange =
	| ValueSetting
	| {readonly kind: 'unset'; readonly path: ValuePath}
	| {readonly kind: 'restore'; readonly revision: number};

type CommonOptions = {
	/** The codes of the blockers to accept. */
	readonly acknowledge?: readonly string[];
	/** Suspends the Flux HelmRelease first. */
	readonly suspend?: boolean;
	readonly dryRun?: boolean;
};

/** The options that an upgrade and a rollback share. */
export type ApplyOptions = CommonOptions & {
	readonly recreate?: readonly NamedResource[];
	readonly forceConflicts?: boolean;
};

export type UpgradeOptions = ApplyOptions & {
	readonly values?: readonly ValueChange[];
	/** The address of an existing resource to take over. */
	readonly adopt?: string;
	readonly applyCrds?: boolean;
	readonly historyMax?: number;
	readonly wait?: 'hookOnly';
	readonly version?: string;
	/** The user must supply the chart, so the command has a placeholder. */
	readonly needsChart?: boolean;
	readonly dependencyUpdate?: boolean;
	readonly downloadChart?: boolean;
};

export type RepairArguments = CommonOptions & {
	readonly record?: string;
	/** Resource addresses. */
	readonly objects?: readonly string[];
	readonly finalizer?: string;
	readonly inPlace?: boolean;
	/** The number of revisions to keep. */
	readonly keep?: number;
};

type Operation =
	| ({readonly action: 'rollback'; readonly to: number} & ApplyOptions)
	| ({readonly action: 'upgrade'} & UpgradeOptions)
	| ({readonly action: 'repair'; readonly fix: FixCode} & RepairArguments)
	| ({readonly action: 'flux'; readonly operation: 'suspend' | 'resume' | 'reset'} & Pick<ApplyOptions, 'recreate'>)
	| {readonly action: 'unlock'; readonly strategy: UnlockStrategy}
	| {readonly action: 'uninstall'; readonly noHooks?: boolean; readonly bringBack?: boolean}
	| {readonly action: 'adopt'; readonly objects: readonly string[]; readonly keep: boolean}
	| {readonly action: 'restart'; readonly workloads: readonly NamedResource[]}
	| {readonly action: 'delete-pod'; readonly pod: string}
	| {readonly action: 'undo'; readonly backup: string}
	/** A command from the journal, whose flags are spelled `--name` or `--name=value`. */
	| {readonly action: 'repeat'; readonly command: string; readonly arguments: readonly string[]}
	| {readonly action: 'diff'; readonly from: number; readonly to: number}
	| {readonly action: 'show'; readonly part: 'crds'; readonly revision?: number; readonly reveal: boolean}
	| {readonly action: 'triage'};

export type OptionRequest = Operation &
	CommonOptions & {
		/** Set if the request concerns another release. */
		readonly release?: {readonly namespace: string; readonly name: string};
		/** Set if the option has no command only because its plan is blocked. The plan can still be opened. */
		readonly isBlocked?: true;
	};

/** A flag that takes no value has `true`. It is left out if it has `false` or no value. */
type Flag = readonly [name: string, value: string | number | boolean | undefined];

type Arguments = {readonly positionals?: readonly string[]; readonly flags?: readonly Flag[]};

export const getValueChanges = (request: OptionRequest | undefined): readonly ValueChange[] =>
	(request?.action === 'upgrade' ? request.values : undefined) ?? [];

/** Example: `args=a\,b`. */
export const formatSetting = ({path, value}: ValueSetting): string =>
	`${formatValuePath(path)}=${String(value).replaceAll(/[,\\]|^\{/gu, String.raw`\$&`)}`;

/** Helm would read a string such as `true` or `007` as another type. */
const isAmbiguous = ({value}: ValueSetting): boolean =>
	typeof value === 'string' && /^(?:true|false|null|[+-]?\d+)$/iu.test(value);

function toValueFlag(change: ValueChange): Flag {
	if (change.kind === 'set') {
		return [isAmbiguous(change) ? 'set-string' : 'set', formatSetting(change)];
	}

	return change.kind === 'unset' ? ['unset', formatValuePath(change.path)] : ['values-from', change.revision];
}

const repeatFlag = (name: string, values: readonly string[] = []): readonly Flag[] =>
	[...new Set(values)].map(value => [name, value]);

const listApplyFlags = ({recreate = [], forceConflicts}: ApplyOptions): readonly Flag[] => [
	...recreate.map(({kind, name}): Flag => ['recreate', `${kind.toLowerCase()}/${name}`]),
	['force-conflicts', forceConflicts],
];

const listUpgradeFlags = (options: UpgradeOptions): readonly Flag[] => [
	...(options.values ?? []).map(change => toValueFlag(change)),
	...listApplyFlags(options),
	['adopt', options.adopt],
	['apply-crds', options.applyCrds],
	['history-max', options.historyMax],
	['wait', options.wait],
	['version', options.version],
];

const listRepairFlags = ({record, objects, finalizer, inPlace, keep}: RepairArguments): readonly Flag[] => [
	['record', record],
	...repeatFlag('object', objects),
	['finalizer', finalizer],
	['in-place', inPlace],
	['keep', keep],
];

function parseJournaledArguments(words: readonly string[]): Arguments {
	const {positionals = [], flags = []} = Object.groupBy(words, word =>
		word.startsWith('--') ? 'flags' : 'positionals',
	);
	return {
		positionals,
		flags: flags.map((flag): Flag => {
			const [name = '', ...value] = flag.slice(2).split('=');
			return [name, value.length === 0 ? true : value.join('=')];
		}),
	};
}

export const getCommandName = (request: OptionRequest): string =>
	request.action === 'repeat' ? request.command : request.action;

function listOwnArguments(request: Operation): Arguments {
	switch (request.action) {
		case 'rollback': {
			return {positionals: [String(request.to)], flags: listApplyFlags(request)};
		}

		case 'upgrade': {
			return {flags: listUpgradeFlags(request)};
		}

		case 'repair': {
			return {flags: [['fix', request.fix], ...listRepairFlags(request)]};
		}

		case 'flux': {
			return {positionals: [request.operation], flags: listApplyFlags(request)};
		}

		case 'unlock': {
			return {flags: [['to', request.strategy]]};
		}

		case 'uninstall': {
			return {
				flags: [
					['no-hooks', request.noHooks],
					['bring-back', request.bringBack],
				],
			};
		}

		case 'adopt': {
			return {positionals: request.objects, flags: [['keep', request.keep]]};
		}

		case 'restart': {
			return {positionals: [...new Set(request.workloads.map(({kind, name}) => `${kind}/${name}`))]};
		}

		case 'delete-pod': {
			return {positionals: [request.pod]};
		}

		case 'undo': {
			return {positionals: [request.backup]};
		}

		case 'repeat': {
			return parseJournaledArguments(request.arguments);
		}

		case 'diff': {
			return {positionals: [String(request.from), String(request.to)]};
		}

		case 'show': {
			return {
				positionals: [request.part],
				flags: [
					['revision', request.revision],
					['reveal', request.reveal],
				],
			};
		}

		case 'triage': {
			return {};
		}
	}
}

/** The arguments that follow the release name. The plan and the printed command are both built from them. */
export function listArguments(request: OptionRequest): Required<Arguments> {
	const {positionals = [], flags: own = []} = listOwnArguments(request);
	const upgrade: UpgradeOptions = request.action === 'upgrade' ? request : {};
	const flags: readonly Flag[] = [
		...own,
		...repeatFlag('acknowledge', request.acknowledge),
		['chart', upgrade.needsChart === true && 'CHART'],
		['dependency-update', upgrade.dependencyUpdate],
		['download-chart', upgrade.downloadChart],
		['suspend', request.suspend],
		['dry-run', request.dryRun],
	];
	return {positionals, flags: flags.filter(([, value]) => value !== undefined && value !== false)};
}

const formatFlag = ([name, value]: Flag): string => (value === true ? `--${name}` : `--${name}=${value}`);

export const formatValueFlag = (change: ValueChange): string => formatFlag(toValueFlag(change));

export function formatArguments(request: OptionRequest): readonly string[] {
	const {positionals, flags} = listArguments(request);
	return [...positionals, ...flags.map(flag => formatFlag(flag))];
}
