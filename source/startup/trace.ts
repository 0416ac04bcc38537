import {appendFileSync, fchmodSync, openSync} from 'node:fs';
import type {HelmRunner} from '../helm/types.ts';
import {describeStoredObject} from '../kubernetes/object-metadata.ts';
import {describeObjectName, getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {Cluster, DryRunApplyResult, ListQuery, ResourceLookup, ResourceWriter} from '../kubernetes/types.ts';
import {formatResourceAddress} from '../manifest/address.ts';
import type {ReleaseRecordListing, ReleaseRecordWriter, ReleaseStore} from '../release/storage/types.ts';
import type {Session} from '../session/types.ts';
import type {Clock} from '../shared/clock.ts';
import {describeFileError} from '../shared/files.ts';
import type {JsonValue} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';

/** Appends a request and its result to the trace file. */
type Trace = (request: string, response: string) => void;

/** A session for another kube context continues the same trace. */
const traceDescriptors = new Map<string, number>();

/**
 * Creates or replaces a trace file (0600) in JSON Lines format, with the keys `time`, `asked` (the request) and
 * `answered` (the result).
 * Both texts are redacted. Errors: `usage` if the file cannot be created.
 */
export const openTrace = (file: string, clock: Clock, redact: (text: string) => string): Result<Trace> => {
	try {
		const descriptor = traceDescriptors.get(file) ?? openSync(file, 'w', 0o600);
		fchmodSync(descriptor, 0o600);
		traceDescriptors.set(file, descriptor);
		return ok((request, response) => {
			const line = {
				time: new Date(clock.now()).toISOString(),
				asked: redact(request),
				answered: redact(response),
			};
			try {
				appendFileSync(descriptor, `${JSON.stringify(line)}\n`);
			} catch {
				// Tracing must not break the command.
			}
		});
	} catch (error) {
		return fail(
			'usage',
			`Cannot write the trace to ${file}: ${describeFileError(error)}.`,
			'Pass another path to --trace.',
		);
	}
};

const formatTraceResult = <T>(result: Result<T>, formatValue: (value: T) => string): string =>
	result.ok ? formatValue(result.value) : `${result.problem.code}: ${result.problem.message}`;

/** Wraps a method so that each call is traced once it has finished. */
const traced =
	<Input extends readonly unknown[], T>(
		trace: Trace,
		method: (...input: Input) => Promise<Result<T>>,
		formatRequest: (input: NoInfer<Input>) => string,
		formatValue: (value: T) => string = () => 'done',
	) =>
	async (...input: Input): Promise<Result<T>> => {
		const result = await method(...input);
		trace(formatRequest(input), formatTraceResult(result, formatValue));
		return result;
	};

const describeLiveObject = (live: JsonValue): string => describeObjectName(getLiveObjectName(live));

const summarizeListing = ({objects, narrowedTo, readErrors}: ReleaseRecordListing): string =>
	`${objects.length} records${narrowedTo === null ? '' : `, limited to namespace ${narrowedTo}`}` +
	(readErrors.length === 0
		? ''
		: `, ${readErrors.length} read errors: ${readErrors.map(({message}) => message).join(' ')}`);

const traceStore = (store: ReleaseStore, trace: Trace): ReleaseStore => ({
	async *list(scope, signal) {
		const result = yield* store.list(scope, signal);
		trace(
			`list records of ${scope.name ?? 'all releases'} in ${scope.namespace ?? 'all namespaces'}`,
			formatTraceResult(result, summarizeListing),
		);
		return result;
	},
	read: traced(
		trace,
		store.read,
		([object]) => `read ${describeStoredObject(object)}`,
		({payload}) => (payload === null ? 'no payload' : `${payload.length} characters of payload`),
	),
});

const traceWriter = (writer: ReleaseRecordWriter, trace: Trace): ReleaseRecordWriter => ({
	rewrite: traced(trace, writer.rewrite, ([{object}]) => `update ${describeStoredObject(object)}`),
	remove: traced(trace, writer.remove, ([object]) => `delete ${describeStoredObject(object)}`),
	restore: traced(trace, writer.restore, ([{object}]) => `create ${describeStoredObject(object)}`),
});

const traceObjectWriter = (objects: ResourceWriter, trace: Trace): ResourceWriter => ({
	create: traced(trace, objects.create, ([resource]) => `create ${describeLiveObject(resource)}`),
	patch: traced(
		trace,
		objects.patch,
		([live, {changes}]) => `patch ${describeLiveObject(live)}: ${changes.map(({path}) => path).join(', ')}`,
	),
	remove: traced(trace, objects.remove, ([live]) => `delete ${describeLiveObject(live)}`),
});

const traceHelm = (helm: HelmRunner, trace: Trace): HelmRunner => ({
	...helm,
	find: traced(
		trace,
		helm.find,
		() => 'find helm',
		({path, version}) => `${path} ${version}`,
	),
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
	const errors = responses.flatMap(response => (response.ok ? [] : [formatTraceResult(response, String)]));
	return [counts.join(', '), ...new Set(errors)].join('; ');
};

const formatListQuery = ({apiVersion, kind, namespace, labelSelector, fieldSelector, limit}: ListQuery): string =>
	[
		`${kind} (${apiVersion}) in ${namespace ?? 'all namespaces'}`,
		...(labelSelector === null ? [] : [`with ${labelSelector}`]),
		...(fieldSelector === null ? [] : [`where ${fieldSelector}`]),
		...(limit === null ? [] : [`at most ${limit}`]),
	].join(', ');

/** The server's message is omitted because it can quote the resource's contents. */
const summarizeDryRun = (response: DryRunApplyResult): string => {
	if (response.kind === 'conflict') {
		return `${response.conflicts.length} conflicts`;
	}

	return response.kind === 'refused' ? `rejected, ${response.code}` : 'applied';
};

const traceCluster = (cluster: Cluster, trace: Trace): Cluster => ({
	...cluster,
	identity: traced(
		trace,
		cluster.identity,
		() => 'get cluster identity',
		({uid}) => uid ?? 'no uid',
	),
	discover: traced(
		trace,
		cluster.discover,
		() => 'discover API resources',
		({kinds, unavailableGroups: unanswered}) =>
			`${kinds.length} kinds${unanswered.length === 0 ? '' : `, no response from ${unanswered.join(', ')}`}`,
	),
	...(cluster.version && {
		version: traced(
			trace,
			cluster.version,
			() => 'get server version',
			version => version ?? 'unknown',
		),
	}),
	async read(targets, signal) {
		const responses = await cluster.read(targets, signal);
		trace(
			`read ${targets.length === 1 ? formatResourceAddress(targets[0]!) : `${targets.length} resources`}`,
			summarizeReadResults(responses),
		);
		return responses;
	},
	list: traced(
		trace,
		cluster.list,
		([query]) => `list ${formatListQuery(query)}`,
		objects => `${objects.length} resources`,
	),
	dryRunApply: traced(
		trace,
		cluster.dryRunApply,
		([{object, force}]) =>
			`dry-run apply ${formatResourceAddress(getLiveObjectName(object))}${force ? ', conflicts forced' : ''}`,
		summarizeDryRun,
	),
	...(cluster.dryRunWrite && {
		dryRunWrite: traced(
			trace,
			cluster.dryRunWrite,
			([{operation, object}]) => `dry-run ${operation} ${formatResourceAddress(getLiveObjectName(object))}`,
			summarizeDryRun,
		),
	}),
	log: traced(
		trace,
		cluster.log,
		([{namespace, pod, container, previous}]) =>
			`get logs of ${namespace}/${pod}, container ${container}${previous ? ', previous instance' : ''}`,
		lines => (lines === null ? 'none' : `${lines.length} lines`),
	),
	checkAccess: traced(
		trace,
		cluster.checkAccess,
		([permissions]) => `check ${permissions.length} permissions`,
		answers =>
			`${answers.filter(Boolean).length} allowed, ${answers.filter(answer => answer === false).length} denied`,
	),
	whoAmI: traced(
		trace,
		cluster.whoAmI,
		() => 'get current user',
		user => (user === null ? 'unknown' : 'identified'),
	),
});

/** Traces every request and its result, but never payloads, field values, log lines or Helm's output. */
export const traceSession = (session: Session, trace: Trace): Session => ({
	...session,
	store: traceStore(session.store, trace),
	writer: session.writer && traceWriter(session.writer, trace),
	objects: session.objects && traceObjectWriter(session.objects, trace),
	cluster: session.cluster && traceCluster(session.cluster, trace),
	helm: session.helm && traceHelm(session.helm, trace),
});
