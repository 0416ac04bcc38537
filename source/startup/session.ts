/** Builds a session from its options. Only the selected backend's adapters are loaded. */
import type {Config} from '../config/types.ts';
import type {Session} from '../session/types.ts';
import type {Clock} from '../shared/clock.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';
import {loadConfig} from './config.ts';
import {createLocalServices, type Backend, type LocalServices} from './local.ts';

const addTracing = async (services: LocalServices, options: SessionOptions): Promise<Result<LocalServices>> => {
	if (options.trace === null) {
		return ok(services);
	}

	const {openTrace} = await import('./trace.ts');
	const trace = openTrace(options.trace, services.clock, services.redactor.text);
	return trace.ok ? ok({...services, trace: trace.value}) : trace;
};

/** Returns the flags that point another helm-triage command at the same cluster or files. */
const buildConnectionFlags = (
	{demo, from, kubeconfig, driver, asUser = null, asGroups = []}: SessionOptions,
	{context}: Session['location'],
): readonly string[] => [
	...(demo ? ['--demo'] : []),
	...(from === null ? [] : [`--from=${from}`]),
	...(demo || from !== null || context === null ? [] : [`--context=${context}`]),
	...(kubeconfig === null ? [] : [`--kubeconfig=${kubeconfig}`]),
	...(asUser === null ? [] : [`--as=${asUser}`]),
	...asGroups.map(group => `--as-group=${group}`),
	...(driver === null ? [] : [`--driver=${driver}`]),
];

/** A session on the file backend is always read-only, regardless of the options. */
const assembleSession = async (
	backend: Backend,
	options: SessionOptions,
	{redactor, trace}: LocalServices,
	config: Config,
): Promise<Session> => {
	const session: Session = {
		...backend,
		redactor,
		cache: new Map(),
		writer: options.readOnly ? null : backend.writer,
		objects: options.readOnly ? null : backend.objects,
		readOnly: options.readOnly || backend.backend === 'folder',
		staleAfter: options.staleAfter,
		watchFor: options.watchFor,
		clientDead: options.clientDead,
		maxDecodedBytes: options.maxDecodedBytes,
		config,
		connectionFlags: buildConnectionFlags(options, backend.location),
	};
	// These names appear in suggested commands, so they are never redacted, even if they equal a Secret value.
	for (const name of [backend.location.context, backend.location.namespace]) {
		redactor.keep(name ?? '');
	}

	if (trace === null) {
		return session;
	}

	const {traceSession} = await import('./trace.ts');
	return traceSession(session, trace);
};

const createBackend = async (options: SessionOptions, services: LocalServices): Promise<Result<Backend>> => {
	if (options.demo || options.from !== null) {
		const {createDemoBackend, createFileBackend} = await import('./offline.ts');
		return options.from === null
			? createDemoBackend(options, services)
			: createFileBackend(options.from, options, services);
	}

	const {createClusterBackend} = await import('./cluster.ts');
	return createClusterBackend(options, services);
};

/**
 * Creates a session for the demo, files or a cluster, without contacting the API server.
 * Errors: `usage` (conflicting options or an unwritable trace file), `config-invalid`, `driver-unsupported`,
 * `not-found` and `input-unreadable` (`--from`), `kubeconfig-invalid` and credential plugin errors.
 */
export const createSession = async (options: SessionOptions): Promise<Result<Session>> => {
	if (options.demo && options.from !== null) {
		return fail('usage', '--demo and --from cannot be used together.', 'Remove one of the flags.');
	}

	const untracedServices = createLocalServices(options);
	const config = await loadConfig(options, untracedServices);
	if (!config.ok) {
		return config;
	}

	const services = await addTracing(untracedServices, options);
	if (!services.ok) {
		return services;
	}

	const backend = await createBackend(options, services.value);
	return backend.ok ? ok(await assembleSession(backend.value, options, services.value, config.value)) : backend;
};

/**
 * Opens a recorded cluster like the demo. Also returns the in-memory state, so that callers can inspect the journal and
 * backups or simulate concurrent writes. Errors are those of `createSession`.
 */
export const openScenario = async (path: string, options: SessionOptions, clock: Clock) => {
	const services = createLocalServices(options);
	const config = await loadConfig(options, services);
	if (!config.ok) {
		return config;
	}

	const {createScenarioBackend} = await import('./offline.ts');
	const live = await createScenarioBackend(path, options, {...services, clock});
	return live.ok
		? ok({
				session: await assembleSession(live.value.backend, options, services, config.value),
				memory: live.value.memory,
			})
		: live;
};
