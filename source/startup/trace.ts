import {createWriteStream, fchmodSync, openSync, type WriteStream} from 'node:fs';
import type {HelmRunner} from '../helm/types.ts';
import type {StoredObject} from '../kubernetes/object-metadata.ts';
import {describeObjectName, getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, ListQuery, ResourceLookup, ResourceWriter} from '../kubernetes/types.ts';
import {formatResourceAddress} from '../manifest/address.ts';
import type {ReleaseRecordWriter, ReleaseStore} from '../release/storage/types.ts';
import type {Clock} from '../shared/clock.ts';
import {describeFileError} from '../shared/files.ts';
import {getObjectField, getStringField, isApiObject, type JsonValue} from '../shared/json.ts';
import {fail, ok, type AppError, type Result} from '../shared/result.ts';

/** Appends a request and its result to the trace file. */
export type Trace = (request: string, response: string) => void;

/** A session for another kube context continues the same trace. */
const traceStreams = new Map<string, WriteStream>();

const createTraceStream = (file: string): WriteStream => {
	// The trace stays open until exit, and Node warns when it garbage-collects an open FileHandle.
	const fd = openSync(file, 'w', 0o600);
	fchmodSync(fd, 0o600);
	const stream = createWriteStream(file, {fd});
	return stream.on('error', () => {
		stream.destroy();
	});
};

/**
 * Creates or replaces a trace file (0600) in JSON Lines format, with the keys `time`, `asked` (the request) and
 * `answered` (the result).
 * Both texts are redacted. Write errors are ignored so that tracing cannot break the command. Errors: `usage` if the
 * file cannot be created.
 */
export const openTrace = (file: string, clock: Clock, redact: (text: string) => string): Result<Trace> => {
	try {
		const stream = traceStreams.get(file) ?? createTraceStream(file);
		traceStreams.set(file, stream);
		return ok((request, response) => {
			const line = {
				time: new Date(clock.now()).toISOString(),
				asked: redact(request),
				answered: redact(response),
			};
			stream.write(`${JSON.stringify(line)}\n`);
		});
	} catch (error) {
		return fail(
			'usage',
			`Cannot write the trace to ${file}: ${describeFileError(error)}.`,
			'Pass another path to --trace.',
		);
	}
};

export const formatTraceResult = <T>(result: Result<T>, formatValue: (value: T) => string): string =>
	result.ok ? formatValue(result.value) : `${result.problem.code}: ${result.problem.message}`;

/** Traces every read of release records and its result. Payloads are never traced. */
export const traceStore = (store: ReleaseStore, trace: Trace): ReleaseStore => ({
	async *list(scope, signal) {
		const result = yield* store.list(scope, signal);
		trace(
			`list records of ${scope.name ?? 'all releases'} in ${scope.namespace ?? 'all namespaces'}`,
			formatTraceResult(
				result,
				({objects, narrowedTo, readErrors}) =>
					`${objects.length} ` +
					`records${narrowedTo === null ? '' : `, limited to namespace ${narrowedTo}`}` +
					(readErrors.length === 0
						? ''
						: `, ${readErrors.length} read errors: ${readErrors.map(({message}) => message).join(' ')}`),
			),
		);
		return result;
	},
	async read(object, signal) {
		const result = await store.read(object, signal);
		trace(
			`read ${object.kind} ${object.name} in ${object.namespace ?? 'no namespace'}`,
			formatTraceResult(result, ({payload}) =>
				payload === null ? 'no payload' : `${payload.length} characters of payload`,
			),
		);
		return result;
	},
});

/** Traces every write to a release record and its result. Payloads are never traced. */
export const traceWriter = (writer: ReleaseRecordWriter, trace: Trace): ReleaseRecordWriter => {
	const traceWrite = async <T>(
		verb: string,
		{kind, name, namespace}: StoredObject,
		result: Result<T>,
	): Promise<Result<T>> => {
		trace(
			`${verb} ${kind} ${name} in ${namespace ?? 'no namespace'}`,
			formatTraceResult(result, () => 'done'),
		);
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
		trace(
			`patch ${describeObjectName(getLiveObjectName(live))}: ${content.changes.map(({path}) => path).join(', ')}`,
			formatTraceResult(result, () => 'done'),
		);
		return result;
	},
	async remove(live, propagation) {
		const result = await objects.remove(live, propagation);
		trace(
			`delete ${describeObjectName(getLiveObjectName(live))}`,
			formatTraceResult(result, () => 'done'),
		);
		return result;
	},
});

/** Traces every Helm run and its exit status. Helm's output is never traced. */
export const traceHelm = (helm: HelmRunner, trace: Trace): HelmRunner => ({
	...helm,
	async find(signal) {
		const result = await helm.find(signal);
		trace(
			'find helm',
			formatTraceResult(result, ({path, version}) => `${path} ${version}`),
		);
		return result;
	},

	async *run(arguments_, signal, inputs) {
		const result = yield* helm.run(arguments_, signal, inputs);
		trace(
			`run helm ${arguments_.join(' ')}`,
			formatTraceResult(result, ({exitCode, signal: exitSignal}) =>
				exitSignal === null ? `exit code ${exitCode}` : `terminated by ${exitSignal}`,
			),
		);
		return result;
	},
});

const summarizeReadResults = (responses: ReadonlyArray<Result<ResourceLookup>>): string => {
	const counts = Object.entries(
		Object.groupBy(responses, response => (response.ok ? response.value.found : 'failed')),
	).map(([status, group]) => `${group.length} ${status}`);
	const errors = new Map(
		responses.flatMap(response => (response.ok ? [] : [[response.problem.message, response.problem] as const])),
	);
	return [counts.join(', '), ...errors.values().map(({code, message}: AppError) => `${code}: ${message}`)].join('; ');
};

const formatListQuery = ({apiVersion, kind, namespace, labelSelector, fieldSelector, limit}: ListQuery): string =>
	[
		`${kind} (${apiVersion}) in ${namespace ?? 'all namespaces'}`,
		...(labelSelector === null ? [] : [`with ${labelSelector}`]),
		...(fieldSelector === null ? [] : [`where ${fieldSelector}`]),
		...(limit === null ? [] : [`at most ${limit}`]),
	].join(', ');

const formatTracedResource = (object: JsonValue): string => {
	const value = isApiObject(object) ? object : {};
	const metadata = getObjectField(value, 'metadata');
	return formatResourceAddress({
		apiVersion: getStringField(value, 'apiVersion') ?? '',
		kind: getStringField(value, 'kind') ?? '',
		namespace: getStringField(metadata, 'namespace'),
		name: getStringField(metadata, 'name') ?? '',
	});
};

/** Traces every cluster request and its result. Resource contents and log lines are never traced. */
export const traceCluster = (cluster: Cluster, trace: Trace): Cluster => ({
	...cluster,
	async identity(signal) {
		const result = await cluster.identity(signal);
		trace(
			'get cluster identity',
			formatTraceResult(result, ({uid}) => uid ?? 'no uid'),
		);
		return result;
	},
	async discover(signal) {
		const result = await cluster.discover(signal);
		trace(
			'discover API resources',
			formatTraceResult(
				result,
				({kinds, unavailableGroups: unanswered}) =>
					`${kinds.length} kinds${unanswered.length === 0 ? '' : `, no response from ${unanswered.join(', ')}`}`,
			),
		);
		return result;
	},
	async getMetadata(target, signal) {
		const result = await cluster.getMetadata(target, signal);
		trace(
			`get metadata of ${formatResourceAddress(target)}`,
			formatTraceResult(result, object =>
				object === null ? 'absent' : `resourceVersion ${object.resourceVersion ?? 'unknown'}`,
			),
		);
		return result;
	},
	async read(targets, signal) {
		const responses = await cluster.read(targets, signal);
		trace(
			`read ${targets.length === 1 ? formatResourceAddress(targets[0]!) : `${targets.length} resources`}`,
			summarizeReadResults(responses),
		);
		return responses;
	},
	async list(query, signal) {
		const result = await cluster.list(query, signal);
		trace(
			`list ${formatListQuery(query)}`,
			formatTraceResult(result, objects => `${objects.length} resources`),
		);
		return result;
	},
	async dryRunApply(query, signal) {
		const result = await cluster.dryRunApply(query, signal);
		trace(
			`dry-run apply ${formatTracedResource(query.object)}${query.force ? ', conflicts forced' : ''}`,
			formatTraceResult(result, response => {
				switch (response.kind) {
					case 'applied': {
						return 'applied';
					}

					case 'conflict': {
						return `${response.conflicts.length} conflicts`;
					}

					case 'refused': {
						// The server's message is omitted because it can quote the resource's contents.
						return `rejected, ${response.code}`;
					}
				}
			}),
		);
		return result;
	},
	async log(query, signal) {
		const result = await cluster.log(query, signal);
		trace(
			`get logs of ${query.namespace}/${query.pod}, container ${query.container}${query.previous ? ', previous instance' : ''}`,
			formatTraceResult(result, lines => (lines === null ? 'none' : `${lines.length} lines`)),
		);
		return result;
	},
	async checkAccess(permissions, signal) {
		const result = await cluster.checkAccess(permissions, signal);
		trace(
			`check ${permissions.length} permissions`,
			formatTraceResult(
				result,
				responses =>
					`${responses.filter(response => response === true).length} allowed, ` +
					`${responses.filter(response => response === false).length} denied`,
			),
		);
		return result;
	},
	async whoAmI(signal) {
		const result = await cluster.whoAmI(signal);
		trace(
			'get current user',
			formatTraceResult(result, user => (user === null ? 'unknown' : 'identified')),
		);
		return result;
	},
});
