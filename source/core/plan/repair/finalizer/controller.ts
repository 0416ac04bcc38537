import {isApiObject, objectAt, textAt} from '../../../object/api-value.ts';
import {isList, isMapping} from '../../../record/json-kinds.ts';
import type {JsonValue} from '../../../record/types.ts';

/** A workload that appears to handle a finalizer, with its ready and desired pod counts. */
type Controller = {readonly workload: string; readonly ready: number; readonly wanted: number};

/** The result of searching for a finalizer's controller. It also records whether some workloads could not be listed. */
export type SeenController = {readonly found: readonly Controller[]; readonly unread: boolean};

const common: ReadonlySet<string> = new Set(['io', 'com', 'org', 'net', 'dev', 'test', 'k8s', 'kubernetes', 'finalizer', 'finalizers', 'controller', 'operator', 'manager', 'resources', 'example', 'apps', 'api', 'x', 'sigs', 'cloud', 'protection', 'cleanup', 'delete', 'in', 'use', 'v1']);

/** Derives search keywords from the finalizer's domain and the field manager that set it, omitting generic words. */
export const tokensOf = (finalizer: string, writer: string | null): readonly string[] => {
	const domain = finalizer.split('/')[0]!;
	const words = `${domain} ${writer === null || /^(?:kubectl|helm|Helm|kube-)/v.test(writer) ? '' : writer}`.toLowerCase().split(/[^\-0-9a-z]+/v);
	// Include the full domain in case all of its parts are generic.
	return [...new Set([...domain.includes('.') ? [domain.toLowerCase()] : [], ...words])].filter(word => word.length > 2 && !common.has(word));
};

/** The registry host is shared by unrelated images and would cause false matches. */
const withoutHost = (image: string): string => {
	const [host = '', ...rest] = image.split('/');
	return rest.length > 0 && (host.includes('.') || host.includes(':')) ? rest.join('/') : image;
};

const imagesOf = (spec: JsonValue): readonly string[] => isMapping(spec) && isList(spec['containers'] ?? null)
	? (spec['containers'] as readonly JsonValue[]).flatMap(container => isMapping(container) && typeof container['image'] === 'string' ? [withoutHost(container['image'])] : [])
	: [];

const numberAt = (value: Readonly<Record<string, unknown>>, key: string): number => typeof value[key] === 'number' ? value[key] : 0;

/**
 * Matches the keywords against the name, namespace, labels and images of a Deployment, StatefulSet or DaemonSet.
 * Returns null if none match.
 */
export const controllerIn = (live: JsonValue, tokens: readonly string[]): Controller | null => {
	if (!isApiObject(live)) {
		return null;
	}

	const metadata = objectAt(live, 'metadata');
	const spec = objectAt(live, 'spec');
	const status = objectAt(live, 'status');
	const pod = objectAt(objectAt(spec, 'template'), 'spec') as JsonValue;
	const kind = textAt(live, 'kind') ?? 'workload';
	const named = [textAt(metadata, 'name'), textAt(metadata, 'namespace'), ...Object.values(objectAt(metadata, 'labels')), ...imagesOf(pod)].filter(text => typeof text === 'string').join(' ').toLowerCase();
	return tokens.some(token => named.includes(token))
		? {
			workload: `${kind}/${textAt(metadata, 'namespace') ?? ''}/${textAt(metadata, 'name') ?? ''}`,
			ready: numberAt(status, kind === 'DaemonSet' ? 'numberReady' : 'readyReplicas'),
			wanted: kind === 'DaemonSet' ? numberAt(status, 'desiredNumberScheduled') : numberAt(spec, 'replicas'),
		}
		: null;
};
