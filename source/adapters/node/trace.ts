import {createWriteStream} from 'node:fs';
import {open} from 'node:fs/promises';
import {getLiveObjectName, describeObjectName} from '../../core/manifest/live-name.ts';
import type {StoredObject} from '../../core/object/stored-object.ts';
import {describeFileError} from '../../core/problem/file-error.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {Clock} from '../../ports/clock.ts';
import type {HelmRunner} from '../../ports/helm-runner.ts';
import type {ReleaseStore} from '../../ports/ledger-store.ts';
import type {ReleaseRecordWriter} from '../../ports/ledger-writer.ts';
import type {ResourceWriter} from '../../ports/object-writer.ts';

/** Appends a request and its result to the trace file. */
export type Trace = (request: string, response: string) => void;

/**
 * Creates or replaces a trace file (0600) in JSON Lines format, with the keys `time`, `asked` (the request) and
 * `answered` (the result).
 * Both texts are redacted. Write errors are ignored so that tracing cannot break the command. Errors: `usage` if the
 * file cannot be created.
 */
export const openTrace = async (file: string, clock: Clock, redact: (text: string) => string): Promise<Result<Trace>> => {
	try {
		const handle = await open(file, 'w', 0o600);
		await handle.chmod(0o600);
		const stream = createWriteStream(file, {fd: handle});
		stream.on('error', () => {
			stream.destroy();
		});
		return ok((request, response) => {
			const line = {time: new Date(clock.now()).toISOString(), asked: redact(request), answered: redact(response)};
			stream.write(`${JSON.stringify(line)}\n`);
		});
	} catch (error) {
		return fail('usage', `Cannot write the trace to ${file}: ${describeFileError(error)}.`, 'Pass another path to --trace.');
	}
};

export const formatTraceResult = <T>(result: Result<T>, formatValue: (value: T) => string): string => result.ok ? formatValue(result.value) : `${result.problem.code}: ${result.problem.message}`;

/** Traces every read of release records and its result. Payloads are never traced. */
export const traceStore = (store: ReleaseStore, trace: Trace): ReleaseStore => ({
	async * list(scope, signal) {
		const result = yield * store.list(scope, signal);
		trace(
			`list records of ${scope.name ?? 'all releases'} in ${scope.namespace ?? 'all namespaces'}`,
			formatTraceResult(result, ({objects, narrowedTo, readErrors: unread}) => `${objects.length} records${narrowedTo === null ? '' : `, limited to namespace ${narrowedTo}`}${unread.length === 0 ? '' : `, ${unread.length} read errors: ${unread.map(({message}) => message).join(' ')}`}`),
		);
		return result;
	},
	async read(object, signal) {
		const result = await store.read(object, signal);
		trace(`read ${object.kind} ${object.name} in ${object.namespace ?? 'no namespace'}`, formatTraceResult(result, ({payload}) => payload === null ? 'no payload' : `${payload.length} characters of payload`));
		return result;
	},
});

/** Traces every write to a release record and its result. Payloads are never traced. */
export const traceWriter = (writer: ReleaseRecordWriter, trace: Trace): ReleaseRecordWriter => {
	const traceWrite = async <T>(verb: string, {kind, name, namespace}: StoredObject, result: Result<T>): Promise<Result<T>> => {
		trace(`${verb} ${kind} ${name} in ${namespace ?? 'no namespace'}`, formatTraceResult(result, () => 'done'));
		return result;
	};

	return {
		rewrite: async (record, content) => traceWrite('update', record.object, await writer.rewrite(record, content)),
		remove: async object => traceWrite('delete', object, await writer.remove(object)),
		restore: async record => traceWrite('create', record.object, await writer.restore(record)),
	};
};

/** Traces every write to a live resource and its result. Field paths are traced, but values are not. */
export const traceObjectWriter = (objects: ResourceWriter, trace: Trace): ResourceWriter => ({
	async patch(live, content) {
		const result = await objects.patch(live, content);
		trace(`patch ${describeObjectName(getLiveObjectName(live))}: ${content.changes.map(({path}) => path).join(', ')}`, formatTraceResult(result, () => 'done'));
		return result;
	},
	async remove(live, propagation) {
		const result = await objects.remove(live, propagation);
		trace(`delete ${describeObjectName(getLiveObjectName(live))}`, formatTraceResult(result, () => 'done'));
		return result;
	},
});

/** Traces every Helm run and its exit status. Helm's output is never traced. */
export const traceHelm = (helm: HelmRunner, trace: Trace): HelmRunner => ({
	async find(signal) {
		const result = await helm.find(signal);
		trace('find helm', formatTraceResult(result, ({path, version}) => `${path} ${version}`));
		return result;
	},
	running: async () => helm.running(),
	async * run(arguments_, signal) {
		const result = yield * helm.run(arguments_, signal);
		trace(`run helm ${arguments_.join(' ')}`, formatTraceResult(result, ({exitCode, signal: exitSignal}) => exitSignal === null ? `exit code ${exitCode}` : `terminated by ${exitSignal}`));
		return result;
	},
});
