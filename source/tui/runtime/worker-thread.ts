/**
 * Runs the UI's use cases on a worker thread, so that decoding, parsing, comparing and redacting do not delay key
 * presses.
 *
 * All I/O stays on the main thread and is called from the worker, so there is still one cluster connection, one Helm
 * runner and one journal. The CLI calls the same use cases directly.
 */
import {Worker, type MessagePort} from 'node:worker_threads';
import {createRedactor} from '../../redact/redactor.ts';
import type {Session} from '../../session/types.ts';
import type {EffectName} from '../state/effect.ts';
import {createListEffects, prefetchReleases} from './list-effects.ts';
import type {EffectHandlers} from './runner.ts';
import {openChannel, type RemoteFunction} from './thread-channel.ts';

const serviceNames = ['store', 'writer', 'objects', 'cluster', 'helm', 'files', 'clock'] as const;
type ServiceName = (typeof serviceNames)[number];

type NonPromiseMethod<Service> = {
	[Key in keyof Service]-?: NonNullable<Service[Key]> extends (...parameters: never[]) => Promise<unknown>
		? never
		: NonNullable<Service[Key]> extends (...parameters: never[]) => unknown
			? Key
			: never;
}[keyof Service] &
	string;

/** Service methods that do not return a promise. The type makes it a compile error to leave one out. */
const specialMethods: Readonly<Record<string, 'stream' | 'local'>> = {
	'store.list': 'stream',
	'helm.run': 'stream',
	'clock.now': 'local',
} satisfies Record<
	{[Name in ServiceName]: `${Name}.${NonPromiseMethod<NonNullable<Session[Name]>>}`}[ServiceName],
	'stream' | 'local'
>;

type RemoteService = {readonly methods: readonly string[]; readonly fields: object};

const describeService = (service: object): RemoteService => ({
	methods: Object.entries(service).flatMap(([key, value]) => (typeof value === 'function' ? [key] : [])),
	fields: Object.fromEntries(Object.entries(service).filter(([, value]) => typeof value !== 'function')),
});

export type WorkerData = {
	/** The session, with each service replaced by its description. */
	readonly session: Readonly<Record<ServiceName, RemoteService | null>>;
	readonly redactorKey: Uint8Array;
	/** Not zero in the demo, whose clock starts at the time of the recording. */
	readonly clockOffsetMs: number;
};

/** By default, V8 lets short-lived garbage grow to several times this size before it is collected. */
const maxYoungGenerationSizeMb = 6;

const spawnWorker = (session: Session, entry: URL, signal?: AbortSignal): ReturnType<typeof openChannel> => {
	const {redactor, terminal: _terminal, watcher: _watcher, ...settings} = session;
	const services = Object.fromEntries(
		serviceNames.map(name => [name, session[name] === null ? null : describeService(session[name])]),
	);
	const methods = new Map(
		serviceNames.flatMap(name =>
			Object.entries(session[name] ?? {}).map(([key, method]) => [`${name}.${key}`, method as RemoteFunction]),
		),
	);
	const workerData: WorkerData = {
		session: {...settings, ...(services as WorkerData['session'])},
		redactorKey: redactor.sync.key(),
		clockOffsetMs: session.clock.now() - Date.now(),
	};
	const worker = new Worker(entry, {workerData, resourceLimits: {maxYoungGenerationSizeMb}});
	const channel = openChannel(worker, {
		redactor: redactor.sync,
		resolve: name => methods.get(name)!,
		onBusy(isBusy) {
			worker[isBusy ? 'ref' : 'unref']();
		},
	});
	worker.unref();
	signal?.addEventListener('abort', () => {
		void worker.terminate();
	});
	return channel;
};

/**
 * The worker starts with the first use case that needs it, so that it does not compete with the release list for the
 * CPU. It keeps the process alive only while a use case is running.
 */
export const startWorker = (session: Session, entry: URL, signal?: AbortSignal): EffectHandlers => {
	let channel: ReturnType<typeof openChannel> | undefined;
	const mainThreadEffects = {...createListEffects(session), 'list-releases': prefetchReleases(session)};
	return new Proxy<Partial<EffectHandlers>>(mainThreadEffects, {
		get: (local, name: EffectName) =>
			local[name] ??
			((...parameters: unknown[]) => {
				channel ??= spawnWorker(session, entry, signal);
				return channel.stream(name, parameters);
			}),
	}) as EffectHandlers;
};

/** Rebuilds the session inside the worker and serves its use cases. */
export const serveUseCases = (
	port: MessagePort,
	data: WorkerData,
	createUseCases: (session: Session) => EffectHandlers,
): void => {
	const redactor = createRedactor(data.redactorKey);
	const channel = openChannel(port, {
		redactor: redactor.sync,
		resolve: name => useCases[name as EffectName] as RemoteFunction,
	});
	const remoteMethod =
		(name: string): RemoteFunction =>
		// eslint-disable-next-line typescript/promise-function-async -- a stream must not be wrapped in a promise
		(...parameters) =>
			channel[specialMethods[name] === 'stream' ? 'stream' : 'call'](name, parameters);
	const services = Object.fromEntries(
		serviceNames.map(name => {
			const service = data.session[name];
			return [
				name,
				service === null
					? null
					: {
							...service.fields,
							...Object.fromEntries(service.methods.map(key => [key, remoteMethod(`${name}.${key}`)])),
						},
			];
		}),
	);
	const session = {...data.session, ...services, redactor} as unknown as Session;
	const useCases: EffectHandlers = createUseCases({
		...session,
		clock: {...session.clock, now: () => Date.now() + data.clockOffsetMs},
	});
};
