import {parseArgs} from 'node:util';
import type {HelmBinary, HelmExit, HelmRunner} from '../../helm/types.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {parseDuration} from '../../shared/time.ts';
import type {HelmSimulation} from './helm-deploy.ts';
import type {ReleaseName} from './helm-records.ts';
import {simulateRollback, type SimulatedRollbackRequest} from './helm-rollback.ts';
import {simulateUninstall, type SimulatedUninstallRequest} from './helm-uninstall.ts';
import {replayRender, simulateUpgrade} from './helm-upgrade.ts';

type Flags = Readonly<Record<string, string | boolean | undefined>>;

const commonFlags = ['namespace', 'timeout', 'wait', 'no-hooks', 'dry-run', 'description', 'qps', 'burst-limit'];

/** The flags that plans use. The connection flags, which start with `kube`, are accepted too. */
const listFlags = (command: string, major: number): readonly string[] =>
	command === 'uninstall'
		? [...commonFlags, 'keep-history']
		: [
				...commonFlags,
				'history-max',
				'wait-for-jobs',
				'cleanup-on-fail',
				...(major >= 4 ? ['server-side', 'force-conflicts'] : []),
				...(command === 'upgrade' ? ['values', 'reset-values', 'skip-schema-validation', 'hide-notes'] : []),
			];

/** Rejects a command that was built for another operation or Helm version. */
const validateFlags = (command: string, flags: Flags, major: number): string | null => {
	const unknown = Object.keys(flags).find(
		name => !name.startsWith('kube') && !listFlags(command, major).includes(name),
	);
	if (unknown !== undefined) {
		return `unknown flag: --${unknown}`;
	}

	return major === 3 && typeof flags['wait'] === 'string'
		? `invalid argument "${flags['wait']}" for "--wait" flag`
		: null;
};

type MemoryHelmOptions = {
	/** For example, `v4.3.1`. */
	readonly version: string;
	readonly context: string | null;
	/** The context's namespace. */
	readonly namespace: string;
	readonly driverOf: (namespace: string, name: string) => ReleaseName['driver'];
};

const buildRequest = (
	[, name = '', revision = '0']: readonly string[],
	flags: Flags,
	helm: MemoryHelmOptions,
): SimulatedRollbackRequest & SimulatedUninstallRequest => {
	const getText = (flag: string): string | null => (typeof flags[flag] === 'string' ? flags[flag] : null);
	const namespace = getText('namespace') ?? helm.namespace;
	return {
		driver: helm.driverOf(namespace, name),
		namespace,
		name,
		to: Number(revision),
		wait: 'wait' in flags ? (parseDuration(getText('timeout') ?? '5m') ?? 0) * 1000 : null,
		historyMax: Number(getText('history-max') ?? 10),
		hooks: !('no-hooks' in flags),
		dryRun: 'dry-run' in flags,
		description: getText('description'),
		serverSide: 'server-side' in flags ? getText('server-side') === 'true' : null,
		forceConflicts: 'force-conflicts' in flags,
		keepHistory: 'keep-history' in flags,
	};
};

const runCommand = async (
	simulation: HelmSimulation,
	helm: MemoryHelmOptions,
	[arguments_, signal, inputs]: Parameters<HelmRunner['run']>,
): ReturnType<typeof simulateUninstall> => {
	const {positionals, values: flags} = parseArgs({
		args: [...arguments_],
		strict: false,
		options: {namespace: {type: 'string', short: 'n'}},
	});
	const [command = ''] = positionals;
	if (!['rollback', 'upgrade', 'uninstall'].includes(command)) {
		return {lines: [], error: `unknown command "${command}" for "helm"`};
	}

	const context = flags['kube-context'] ?? helm.context;
	const error =
		context === helm.context
			? validateFlags(command, flags, simulation.major)
			: `kubernetes cluster unreachable: context "${context}" does not exist`;
	if (error !== null) {
		return {lines: [], error};
	}

	const request = buildRequest(positionals, flags, helm);
	if (command === 'uninstall') {
		return simulateUninstall(request, simulation, signal);
	}

	const isUpgrade = command === 'upgrade';
	const outcome = await (isUpgrade
		? simulateUpgrade(request, inputs ?? {chart: {}, values: {}}, simulation, signal)
		: simulateRollback(request, simulation, signal));
	if (outcome === null) {
		const summary = isUpgrade ? `Release "${request.name}" has been upgraded.` : 'Rollback was a success!';
		return {lines: [`${summary} Happy Helming!`], error: null};
	}

	return 'signal' in outcome ? outcome : {lines: [], error: `${isUpgrade ? 'UPGRADE FAILED: ' : ''}${outcome.error}`};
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
 * Simulates the `helm rollback`, `upgrade` and `uninstall` commands of plans on an in-memory cluster.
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
	async *run(...parameters): AsyncGenerator<string, Result<HelmExit>, void> {
		const outcome = await runCommand(simulation, helm, parameters);
		if ('signal' in outcome) {
			return ok({exitCode: null, signal: outcome.signal, output: '', outputFile: null});
		}

		const lines = [...outcome.lines, ...(outcome.error === null ? [] : `Error: ${outcome.error}`.split('\n'))];
		yield* lines;
		return ok({
			exitCode: outcome.error === null ? 0 : 1,
			signal: null,
			output: `${lines.join('\n')}\n`,
			outputFile: null,
		});
	},
});
