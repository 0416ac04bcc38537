/** Builds a session from its options. Only the selected backend's adapters are loaded. */
import {loadConfig} from './composition-config.ts';
import {baseOf, type Base} from './composition-local.ts';
import type {World} from './composition-world.ts';
import type {Config} from './core/config/types.ts';
import {fail, ok, type Result} from './core/problem/problem.ts';
import type {Clock} from './ports/clock.ts';
import type {SessionOptions} from './ports/session-options.ts';
import type {Session} from './ports/session.ts';

const traced = async (base: Base, options: SessionOptions): Promise<Result<Base>> => {
	if (options.trace === null) {
		return ok(base);
	}

	const {openTrace} = await import('./adapters/node/trace.ts');
	const trace = await openTrace(options.trace, base.clock, base.redactor.text);
	return trace.ok ? ok({...base, trace: trace.value}) : trace;
};

/** Returns the flags that point another helm-triage command at the same cluster or files. */
const ownFlags = ({demo, from, kubeconfig, driver, asUser = null, asGroups = []}: SessionOptions, {context}: Session['place']): readonly string[] => [
	...demo ? ['--demo'] : [],
	...from === null ? [] : [`--from=${from}`],
	...demo || from !== null || context === null ? [] : [`--context=${context}`],
	...kubeconfig === null ? [] : [`--kubeconfig=${kubeconfig}`],
	...asUser === null ? [] : [`--as=${asUser}`],
	...asGroups.map(group => `--as-group=${group}`),
	...driver === null ? [] : [`--driver=${driver}`],
];

/** A session on the file backend is always read-only, regardless of the options. */
const sessionOf = async (world: World, options: SessionOptions, {redactor, trace}: Base, config: Config): Promise<Session> => {
	const session: Session = {
		...world,
		redactor,
		cache: new Map(),
		writer: options.readOnly ? null : world.writer,
		objects: options.readOnly ? null : world.objects,
		readOnly: options.readOnly || world.world === 'folder',
		staleAfter: options.staleAfter,
		watchFor: options.watchFor,
		clientDead: options.clientDead,
		maxDecodedBytes: options.maxDecodedBytes,
		config,
		ownFlags: ownFlags(options, world.place),
	};
	// These names appear in suggested commands, so they are never redacted, even if they equal a Secret value.
	for (const name of [world.place.context, world.place.namespace]) {
		redactor.keep(name ?? '');
	}

	if (trace === null) {
		return session;
	}

	const [{traceHelm, traceObjects, traceStore, traceWriter}, {traceCluster}] = await Promise.all([import('./adapters/node/trace.ts'), import('./adapters/node/trace-cluster.ts')]);
	return {
		...session,
		store: traceStore(session.store, trace),
		writer: session.writer === null ? null : traceWriter(session.writer, trace),
		objects: session.objects === null ? null : traceObjects(session.objects, trace),
		cluster: session.cluster === null ? null : traceCluster(session.cluster, trace),
		helm: session.helm === null ? null : traceHelm(session.helm, trace),
	};
};

const worldOf = async (options: SessionOptions, base: Base): Promise<Result<World>> => {
	if (options.demo || options.from !== null) {
		const {demoWorld, folderWorld} = await import('./composition-folder.ts');
		return options.from === null ? demoWorld(options, base) : folderWorld(options.from, options, base);
	}

	const {clusterWorld} = await import('./composition-cluster.ts');
	return clusterWorld(options, base);
};

/**
 * Creates a session for the demo, files or a cluster, without contacting the API server.
 * Errors: `usage` (conflicting options or an unwritable trace file), `config-invalid`, `driver-unsupported`,
 * `not-found` and `input-unreadable` (`--from`), `kubeconfig-invalid` and credential plugin errors.
 */
export const compose = async (options: SessionOptions): Promise<Result<Session>> => {
	if (options.demo && options.from !== null) {
		return fail('usage', '--demo and --from cannot be used together.', 'Remove one of the flags.');
	}

	const plain = baseOf(options);
	const config = await loadConfig(options, plain);
	if (!config.ok) {
		return config;
	}

	const base = await traced(plain, options);
	if (!base.ok) {
		return base;
	}

	const world = await worldOf(options, base.value);
	return world.ok ? ok(await sessionOf(world.value, options, base.value, config.value)) : world;
};

/**
 * Opens a recorded cluster like the demo. Also returns the in-memory state, so that callers can inspect the journal and
 * backups or simulate concurrent writes. Errors are those of `createSession`.
 */
export const openScenario = async (path: string, options: SessionOptions, clock: Clock) => {
	const base = baseOf(options);
	const config = await loadConfig(options, base);
	if (!config.ok) {
		return config;
	}

	const {liveScenario} = await import('./composition-folder.ts');
	const live = await liveScenario(path, options, {...base, clock});
	return live.ok ? ok({session: await sessionOf(live.value.world, options, base, config.value), memory: live.value.memory}) : live;
};
