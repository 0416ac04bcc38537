import {isValidReleaseName} from '../../helm/command.ts';
import type {HelmBinary, HelmExit, HelmRunner} from '../../helm/types.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {parseDuration} from '../../shared/time.ts';
import type {HelmSimulation} from './helm-deploy.ts';
import type {ReleaseName} from './helm-records.ts';
import {simulateRollback, type SimulatedRollbackRequest} from './helm-rollback.ts';
import {simulateUninstall, type SimulatedUninstallRequest} from './helm-uninstall.ts';
import {replayRender, simulateUpgrade} from './helm-upgrade.ts';

type HelmFlagSet = {readonly valued: ReadonlySet<string>; readonly switches: ReadonlySet<string>};

const helmGlobalFlags = [
	'namespace',
	'kube-context',
	'kubeconfig',
	'kube-apiserver',
	'kube-as-user',
	'kube-as-group',
	'kube-ca-file',
	'kube-tls-server-name',
	'kube-token',
	'burst-limit',
	'qps',
];

const helmValueFlags = [...helmGlobalFlags, 'history-max', 'timeout', 'template', 'cascade', 'values'];

/**
 * `--wait` and `--dry-run` only take a value after an equals sign. `--wait legacy` selects the watcher strategy and
 * adds a positional argument (verified on Helm 4.3.1).
 */
const helmBooleanFlags = [
	'wait',
	'dry-run',
	'wait-for-jobs',
	'no-hooks',
	'cleanup-on-fail',
	'force',
	'debug',
	'short',
	'kube-insecure-skip-tls-verify',
	'keep-history',
	'ignore-not-found',
	'reset-values',
	'hide-notes',
];

/** Maps each command-specific flag to its commands. */
const helmCommandsByFlag = new Map<string, readonly string[]>([
	...[
		'history-max',
		'wait-for-jobs',
		'cleanup-on-fail',
		'force',
		'recreate-pods',
		'server-side',
		'force-conflicts',
		'force-replace',
	].map(flag => [flag, ['rollback', 'upgrade']] as const),
	...['values', 'reset-values', 'hide-notes'].map(flag => [flag, ['upgrade']] as const),
	...['keep-history', 'ignore-not-found', 'cascade'].map(flag => [flag, ['uninstall']] as const),
]);

/** The flags of the simulated commands, from the help output of Helm 3.22.0 and 4.3.1. */
const helmFlagsByMajorVersion: Readonly<Record<3 | 4, HelmFlagSet>> = {
	3: {valued: new Set([...helmValueFlags, 'description']), switches: new Set([...helmBooleanFlags, 'recreate-pods'])},
	4: {
		valued: new Set([...helmValueFlags, 'server-side', 'description']),
		switches: new Set([...helmBooleanFlags, 'force-conflicts', 'force-replace']),
	},
};

type HelmArguments =
	| {readonly ok: true; readonly positionals: readonly string[]; readonly flags: ReadonlyMap<string, string>}
	| {
			readonly ok: false;
			/** The text that Helm prints after `Error: `. */
			readonly error: string;
	  };

type ParsedHelmFlag = {readonly name: string; readonly value: string} | {readonly error: string};

/** Parses one long flag, consuming the next argument from `rest` if it needs a value. */
const parseHelmFlag = (argument: string, rest: string[], major: 3 | 4): ParsedHelmFlag => {
	const known = helmFlagsByMajorVersion[major];
	const equalsIndex = argument.indexOf('=');
	const name = argument.slice(2, equalsIndex === -1 ? undefined : equalsIndex);
	const inlineValue = equalsIndex === -1 ? null : argument.slice(equalsIndex + 1);
	if (known.valued.has(name)) {
		const value = inlineValue ?? rest.shift();
		return value === undefined ? {error: `flag needs an argument: --${name}`} : {name, value};
	}

	if (!known.switches.has(name)) {
		return {error: `unknown flag: --${name}`};
	}

	// Helm 3 takes booleans where Helm 4 takes strategy names.
	return major === 3 && inlineValue !== null && inlineValue !== 'true' && inlineValue !== 'false'
		? {
				error: `invalid argument "${inlineValue}" for "--${name}" flag: strconv.ParseBool: parsing "${inlineValue}": invalid syntax`,
			}
		: {name, value: inlineValue ?? 'true'};
};

/**
 * Parses arguments as Helm does: `--name=value`, `--name value`, `-n value`, boolean flags and positional arguments.
 */
const parseHelmArguments = (arguments_: readonly string[], major: 3 | 4): HelmArguments => {
	const positionals: string[] = [];
	const flags = new Map<string, string>();
	const rest = arguments_.map(argument => (argument === '-n' ? '--namespace' : argument));
	while (rest.length > 0) {
		const argument = rest.shift()!;
		if (argument === '--') {
			positionals.push(...rest.splice(0));
		} else if (argument.startsWith('--')) {
			const flag = parseHelmFlag(argument, rest, major);
			if ('error' in flag) {
				return {ok: false, error: flag.error};
			}

			flags.set(flag.name, flag.value);
		} else if (/^-[a-z]/iv.test(argument)) {
			return {ok: false, error: `unknown shorthand flag: '${argument[1]!}' in ${argument}`};
		} else {
			positionals.push(argument);
		}
	}

	const [command = ''] = positionals;
	const isUnsupported = (flag: string): boolean =>
		helmCommandsByFlag.get(flag)?.includes(command) === false ||
		(flag === 'description' && major === 3 && command === 'rollback');
	const unsupportedFlag = flags.keys().find(flag => isUnsupported(flag));
	return unsupportedFlag === undefined
		? {ok: true, positionals, flags}
		: {ok: false, error: `unknown flag: --${unsupportedFlag}`};
};

type MemoryHelmOptions = {
	/** For example, `v4.3.1`. */
	readonly version: string;
	readonly context: string | null;
	/** The context's namespace. */
	readonly namespace: string;
	readonly driverOf: (namespace: string, name: string) => ReleaseName['driver'];
};

type ParsedHelmArguments = Extract<HelmArguments, {readonly ok: true}>;

const serverSideFlagValues: ReadonlyMap<string, boolean | null> = new Map([
	['auto', null],
	['true', true],
	['false', false],
]);

type HelmCommandTarget = ReleaseName & {readonly revision: string | null};

/** Parses the release name, namespace and revision, and checks that `--kube-context` selects this cluster. */
const parseHelmCommandTarget = (
	{positionals, flags}: ParsedHelmArguments,
	helm: MemoryHelmOptions,
	formatInvalidName: (name: string) => string,
): HelmCommandTarget | {readonly error: string} => {
	const [command = '', name, revision = null] = positionals;
	if (name === undefined) {
		return {
			error:
				`"helm ${command}" requires at least 1 argument\n\nUsage: ` +
				` helm ${command} ${command === 'rollback' ? '<RELEASE> [REVISION]' : 'RELEASE_NAME [...]'} [flags]`,
		};
	}

	if (command === 'rollback' && revision !== null && !/^-?\d{1,9}$/v.test(revision)) {
		return {error: `could not convert revision to a number: strconv.Atoi: parsing "${revision}": invalid syntax`};
	}

	const context = flags.get('kube-context');
	if (context !== undefined && context !== '' && context !== helm.context) {
		return {error: `kubernetes cluster unreachable: context "${context}" does not exist`};
	}

	if (!isValidReleaseName(name)) {
		return {error: formatInvalidName(name)};
	}

	const namespace = flags.get('namespace') ?? helm.namespace;
	return {driver: helm.driverOf(namespace, name), namespace, name, revision};
};

const isDryRun = (flags: ParsedHelmArguments['flags']): boolean =>
	!['none', 'false'].includes(flags.get('dry-run') ?? 'none');

const parseWaitMs = (flags: ParsedHelmArguments['flags']): number | null =>
	['false', 'hookOnly'].includes(flags.get('wait') ?? 'false')
		? null
		: (parseDuration(flags.get('timeout') ?? '5m') ?? 0) * 1000;

const parseDeployRequest = (
	parsed: ParsedHelmArguments,
	helm: MemoryHelmOptions,
): SimulatedRollbackRequest | {readonly error: string} => {
	const target = parseHelmCommandTarget(parsed, helm, name => `prepareRollback: Release name is invalid: ${name}`);
	if ('error' in target) {
		return target;
	}

	const {flags} = parsed;
	const {revision, ...release} = target;
	return {
		...release,
		to: Number(revision ?? 0),
		wait: parseWaitMs(flags),
		historyMax: Number(flags.get('history-max') ?? 10),
		hooks: flags.get('no-hooks') !== 'true',
		dryRun: isDryRun(flags),
		description: flags.get('description') ?? null,
		serverSide: serverSideFlagValues.get(flags.get('server-side') ?? 'auto') ?? null,
		forceConflicts: flags.get('force-conflicts') === 'true',
	};
};

const parseUninstallRequest = (
	parsed: ParsedHelmArguments,
	helm: MemoryHelmOptions,
): SimulatedUninstallRequest | {readonly error: string} => {
	const target = parseHelmCommandTarget(parsed, helm, name => `uninstall: Release name is invalid: ${name}`);
	if ('error' in target) {
		return target;
	}

	const {flags} = parsed;
	const {revision: _, ...release} = target;
	return {
		...release,
		keepHistory: flags.get('keep-history') === 'true',
		hooks: flags.get('no-hooks') !== 'true',
		dryRun: isDryRun(flags),
		description: flags.get('description') ?? null,
		wait: parseWaitMs(flags),
	};
};

export const describeSimulatedHelm = (version: string): HelmBinary => {
	const [major = 0, minor = 0] = version.replace('v', '').split('.').map(Number);
	return {
		path: 'helm',
		version,
		major,
		minor,
		supported: (major === 3 && minor >= 18) || (major === 4 && minor >= 1),
	};
};

/**
 * Simulates `helm rollback`, `upgrade`, `uninstall` and `version` on an in-memory cluster, with Helm's own error
 * messages. Other commands are reported as unknown.
 *
 * The real commands do not handle signals, so an interruption leaves the release in `pending-rollback` or
 * `uninstalling` here too.
 */
export const createMemoryHelmRunner = (simulation: HelmSimulation, helm: MemoryHelmOptions): HelmRunner => ({
	find: async signal =>
		signal.aborted
			? fail('interrupted', 'The search for the Helm binary was interrupted.')
			: ok(describeSimulatedHelm(helm.version)),
	// An in-memory cluster has no Helm processes left over from earlier runs.
	running: async () => [],
	render: async ({release: name, namespace, ...inputs}) =>
		replayRender({driver: helm.driverOf(namespace, name), namespace, name}, inputs, simulation),
	async *run(arguments_, signal, inputs): AsyncGenerator<string, Result<HelmExit>, void> {
		const createExitResult = (
			exitCode: number | null,
			lines: readonly string[],
			exitSignal: string | null = null,
		): Result<HelmExit> =>
			ok({exitCode, signal: exitSignal, output: lines.map(line => `${line}\n`).join(''), outputFile: null});
		const exitWithError = function* (error: string): Generator<string, Result<HelmExit>, void> {
			const lines = `Error: ${error}`.split('\n');
			yield* lines;
			return createExitResult(1, lines);
		};

		const parsed = parseHelmArguments(arguments_, simulation.major === 3 ? 3 : 4);
		if (!parsed.ok) {
			return yield* exitWithError(parsed.error);
		}

		const [command = ''] = parsed.positionals;
		if (command === 'version') {
			yield helm.version;
			return createExitResult(0, [helm.version]);
		}

		if (command === 'uninstall') {
			const request = parseUninstallRequest(parsed, helm);
			if ('error' in request) {
				return yield* exitWithError(request.error);
			}

			const outcome = await simulateUninstall(request, simulation, signal);
			if ('signal' in outcome) {
				return createExitResult(null, [], outcome.signal);
			}

			yield* outcome.lines;
			return outcome.error === null ? createExitResult(0, outcome.lines) : yield* exitWithError(outcome.error);
		}

		const isUpgrade = command === 'upgrade';
		if (command !== 'rollback' && !isUpgrade) {
			return yield* exitWithError(`unknown command "${command}" for "helm"\nRun 'helm --help' for usage.`);
		}

		const request = parseDeployRequest(parsed, helm);
		if ('error' in request) {
			return yield* exitWithError(request.error);
		}

		const outcome = await (isUpgrade
			? simulateUpgrade(request, inputs ?? {chart: {}, values: {}}, simulation, signal)
			: simulateRollback(request, simulation, signal));
		if (outcome !== null) {
			return 'signal' in outcome
				? createExitResult(null, [], outcome.signal)
				: yield* exitWithError(`${isUpgrade ? 'UPGRADE FAILED: ' : ''}${outcome.error}`);
		}

		const line = isUpgrade
			? `Release "${request.name}" has been upgraded. Happy Helming!`
			: 'Rollback was a success! Happy Helming!';
		yield line;
		return createExitResult(0, [line]);
	},
});
