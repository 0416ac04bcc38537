import {formatResourceAddress} from '../../core/manifest/address.ts';
import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import type {AppError, Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster, ListQuery, ResourceLookup} from '../../ports/cluster.ts';
import {formatTraceResult, type Trace} from './trace.ts';

const summarizeReadResults = (responses: ReadonlyArray<Result<ResourceLookup>>): string => {
	const counts = Object.entries(Object.groupBy(responses, response => response.ok ? response.value.found : 'failed')).map(([status, group]) => `${group.length} ${status}`);
	const errors = new Map(responses.flatMap(response => response.ok ? [] : [[response.problem.message, response.problem] as const]));
	return [counts.join(', '), ...errors.values().map(({code, message}: AppError) => `${code}: ${message}`)].join('; ');
};

const formatListQuery = ({apiVersion, kind, namespace, labelSelector, fieldSelector, limit}: ListQuery): string => [
	`${kind} (${apiVersion}) in ${namespace ?? 'all namespaces'}`,
	...labelSelector === null ? [] : [`with ${labelSelector}`],
	...fieldSelector === null ? [] : [`where ${fieldSelector}`],
	...limit === null ? [] : [`at most ${limit}`],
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
	async identity(signal) {
		const result = await cluster.identity(signal);
		trace('get cluster identity', formatTraceResult(result, ({uid}) => uid ?? 'no uid'));
		return result;
	},
	async discover(signal) {
		const result = await cluster.discover(signal);
		trace('discover API resources', formatTraceResult(result, ({kinds, unavailableGroups: unanswered}) => `${kinds.length} kinds${unanswered.length === 0 ? '' : `, no response from ${unanswered.join(', ')}`}`));
		return result;
	},
	async getMetadata(target, signal) {
		const result = await cluster.getMetadata(target, signal);
		trace(`get metadata of ${formatResourceAddress(target)}`, formatTraceResult(result, object => object === null ? 'absent' : `resourceVersion ${object.resourceVersion ?? 'unknown'}`));
		return result;
	},
	async read(targets, signal) {
		const responses = await cluster.read(targets, signal);
		trace(`read ${targets.length === 1 ? formatResourceAddress(targets[0]!) : `${targets.length} resources`}`, summarizeReadResults(responses));
		return responses;
	},
	async list(query, signal) {
		const result = await cluster.list(query, signal);
		trace(`list ${formatListQuery(query)}`, formatTraceResult(result, objects => `${objects.length} resources`));
		return result;
	},
	async dryRunApply(query, signal) {
		const result = await cluster.dryRunApply(query, signal);
		trace(`dry-run apply ${formatTracedResource(query.object)}${query.force ? ', conflicts forced' : ''}`, formatTraceResult(result, response => {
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
		}));
		return result;
	},
	async log(query, signal) {
		const result = await cluster.log(query, signal);
		trace(`get logs of ${query.namespace}/${query.pod}, container ${query.container}${query.previous ? ', previous instance' : ''}`, formatTraceResult(result, lines => lines === null ? 'none' : `${lines.length} lines`));
		return result;
	},
	async checkAccess(permissions, signal) {
		const result = await cluster.checkAccess(permissions, signal);
		trace(`check ${permissions.length} permissions`, formatTraceResult(result, responses => `${responses.filter(response => response === true).length} allowed, ${responses.filter(response => response === false).length} denied`));
		return result;
	},
	async whoAmI(signal) {
		const result = await cluster.whoAmI(signal);
		trace('get current user', formatTraceResult(result, user => user === null ? 'unknown' : 'identified'));
		return result;
	},
});
