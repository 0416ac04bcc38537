/**
 * Calls async functions and async generators on another thread, with cancellation, and syncs both redactors.
 *
 * Most UI calls carry a release history, and copying every revision each time would block the UI. Decoded records are
 * immutable and cached for the whole session, so each is sent once, in a message of its own, and later referenced by
 * id.
 */
import {randomUUID} from 'node:crypto';
import {on, setMaxListeners} from 'node:events';
import {setImmediate} from 'node:timers/promises';
import {deserialize, serialize} from 'node:v8';
import type {MessagePort, Worker} from 'node:worker_threads';
import type {RedactorSync, RedactorUpdate} from '../../redact/types.ts';

type RecordHolder = {decoded: unknown};

type Codec = {
	readonly encode: (value: unknown) => Uint8Array;
	readonly decode: (payload: Uint8Array) => unknown;
	/** Stores a decoded record that the other thread sent. */
	readonly receiveRecord: (id: string, payload: Uint8Array) => void;
};

/** Only these properties are searched for records. A record anywhere else is copied like any other data. */
const searchedKeys = ['value', 'history', 'revisions', 'revision', 'record', 'rows', 'newest'];

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

const findHolders = (value: unknown, found = new Set<RecordHolder>()): Set<RecordHolder> => {
	if (!isObject(value)) {
		return found;
	}

	if (isObject(value['decoded'])) {
		return found.add(value as RecordHolder);
	}

	for (const child of Array.isArray(value) ? value : searchedKeys.map(key => value[key])) {
		findHolders(child, found);
	}

	return found;
};

const createCodec = (sendRecord: (id: string, payload: Uint8Array) => void): Codec => {
	const ids = new Map<unknown, string>();
	const records = new Map<unknown, unknown>();

	const addRecord = (id: string, record: unknown): void => {
		ids.set(record, id);
		records.set(id, record);
	};

	const restore = (holders: ReadonlySet<RecordHolder>): void => {
		for (const holder of holders) {
			holder.decoded = records.get(holder.decoded);
		}
	};

	return {
		receiveRecord(id, payload) {
			addRecord(id, deserialize(payload));
		},
		encode(value) {
			const holders = findHolders(value);
			for (const {decoded} of holders) {
				if (!ids.has(decoded)) {
					const id = randomUUID();
					sendRecord(id, serialize(decoded));
					addRecord(id, decoded);
				}
			}

			// Swapping in place, and back before returning, preserves object identity within the payload.
			for (const holder of holders) {
				holder.decoded = ids.get(holder.decoded);
			}

			try {
				return serialize([value, holders]);
			} finally {
				restore(holders);
			}
		},
		decode(payload) {
			const [value, holders] = deserialize(payload) as [unknown, Set<RecordHolder>];
			restore(holders);
			return value;
		},
	};
};

export type RemoteFunction = (...parameters: unknown[]) => unknown;
type RemoteStream = AsyncGenerator<unknown, unknown, void>;
type ChannelReply = IteratorResult<unknown, unknown>;

// Payloads are serialized separately, so that one that cannot be read fails only its own call.
type ChannelRequest = {readonly id: number} & (
	| {
			readonly kind: 'start';
			readonly name: string;
			readonly payload: Uint8Array;
			readonly signalIndex: number;
			readonly isAborted: boolean;
	  }
	| {readonly kind: 'next' | 'return'}
);

type ChannelMessage =
	| ChannelRequest
	| {readonly kind: 'abort'; readonly id: number}
	| {readonly kind: 'reply'; readonly id: number; readonly payload: Uint8Array}
	| {readonly kind: 'error'; readonly id: number; readonly error: unknown}
	| {readonly kind: 'record'; readonly id: string; readonly payload: Uint8Array}
	| {readonly kind: 'redactor'; readonly updates: readonly RedactorUpdate[]};

type Channel = {
	readonly call: (name: string, parameters: readonly unknown[]) => Promise<unknown>;
	readonly stream: (name: string, parameters: readonly unknown[]) => RemoteStream;
};

type ChannelOptions = {
	readonly redactor: RedactorSync;
	/** Finds a function that the other thread calls. */
	readonly resolve: (name: string) => RemoteFunction;
	/** Reports whether this thread is waiting for the other one. */
	readonly onBusy?: (isBusy: boolean) => void;
};

/** Applying a batch of this size takes a few milliseconds. */
const updatesPerMessage = 100;

const isStream = (value: unknown): value is RemoteStream =>
	typeof value === 'object' && value !== null && Symbol.asyncIterator in value;

/** Arguments and results must be plain data, apart from one `AbortSignal` argument. */
export const openChannel = (port: MessagePort | Worker, {redactor, resolve, onBusy}: ChannelOptions): Channel => {
	const outgoing = new Map<number, PromiseWithResolvers<Uint8Array>>();
	const controllers = new Map<number, AbortController>();
	const streams = new Map<number, RemoteStream>();
	let nextId = 0;
	let failure: Error | undefined;

	const send = (message: ChannelMessage): void => {
		// The other thread must know a secret before it receives any data that may contain it.
		const updates = redactor.take();
		for (let start = 0; start < updates.length; start += updatesPerMessage) {
			port.postMessage({
				kind: 'redactor',
				updates: updates.slice(start, start + updatesPerMessage),
			} satisfies ChannelMessage);
		}

		port.postMessage(message);
	};

	const codec = createCodec((id, payload) => {
		send({kind: 'record', id, payload});
	});

	const execute = async (message: ChannelRequest): Promise<ChannelReply> => {
		if (message.kind !== 'start') {
			return streams.get(message.id)![message.kind](undefined);
		}

		const controller = new AbortController();
		// Parallel requests share one signal, and Node's listener warning would be printed over the UI.
		setMaxListeners(0, controller.signal);
		controllers.set(message.id, controller);
		if (message.isAborted) {
			controller.abort();
		}

		const parameters = codec.decode(message.payload) as unknown[];
		const result = resolve(message.name)(
			...parameters.map((value, index) => (index === message.signalIndex ? controller.signal : value)),
		);
		if (!isStream(result)) {
			return {done: true, value: await result};
		}

		streams.set(message.id, result);
		return result.next();
	};

	const serve = async (message: ChannelRequest): Promise<void> => {
		const {id} = message;
		try {
			const reply = await execute(message);
			send({kind: 'reply', id, payload: codec.encode(reply)});
			if (reply.done !== true) {
				return;
			}
		} catch (error) {
			send({kind: 'error', id, error});
		}

		controllers.delete(id);
		streams.delete(id);
	};

	const receive = (message: ChannelMessage): void => {
		switch (message.kind) {
			case 'redactor': {
				redactor.apply(message.updates);
				break;
			}

			case 'record': {
				codec.receiveRecord(message.id, message.payload);
				break;
			}

			case 'abort': {
				controllers.get(message.id)?.abort();
				break;
			}

			case 'reply': {
				outgoing.get(message.id)?.resolve(message.payload);
				break;
			}

			case 'error': {
				outgoing.get(message.id)?.reject(message.error);
				break;
			}

			case 'start':
			case 'next':
			case 'return': {
				void serve(message);
				break;
			}
		}
	};

	const listen = async (): Promise<void> => {
		let reason = 'it exited';
		try {
			for await (const [message] of on(port as Worker, 'message', {close: ['exit', 'close']})) {
				receive(message as ChannelMessage);
				// Node delivers queued messages in one burst, which would delay keyboard input.
				await setImmediate();
			}
		} catch (error) {
			reason = String(error);
		}

		failure = new Error(`The worker thread stopped (${reason}). Restart helm-triage.`);
		for (const {reject} of outgoing.values()) {
			reject(failure);
		}
	};

	const request = async (message: ChannelRequest): Promise<ChannelReply> => {
		if (failure !== undefined) {
			throw failure;
		}

		const reply = Promise.withResolvers<Uint8Array>();
		outgoing.set(message.id, reply);
		onBusy?.(true);
		try {
			send(message);
			return codec.decode(await reply.promise) as ChannelReply;
		} finally {
			outgoing.delete(message.id);
			onBusy?.(outgoing.size > 0);
		}
	};

	async function* stream(name: string, parameters: readonly unknown[]): RemoteStream {
		const id = nextId++;
		const signalIndex = parameters.findIndex(value => value instanceof AbortSignal);
		const signal = parameters[signalIndex] as AbortSignal | undefined;
		const payload = codec.encode(parameters.map((value, index) => (index === signalIndex ? null : value)));
		const abort = (): void => {
			send({kind: 'abort', id});
		};

		if (signal !== undefined) {
			setMaxListeners(0, signal);
			signal.addEventListener('abort', abort);
		}

		let isSuspended = false;
		try {
			let reply = await request({
				kind: 'start',
				id,
				name,
				payload,
				signalIndex,
				isAborted: signal?.aborted ?? false,
			});
			while (reply.done !== true) {
				isSuspended = true;
				yield reply.value;
				isSuspended = false;
				reply = await request({kind: 'next', id});
			}

			return reply.value;
		} finally {
			signal?.removeEventListener('abort', abort);
			if (isSuspended) {
				await request({kind: 'return', id});
			}
		}
	}

	void listen();
	return {
		stream,
		async call(name, parameters) {
			const {value} = await stream(name, parameters).next();
			return value;
		},
	};
};
