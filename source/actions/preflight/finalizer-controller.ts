import {getStringList} from '../../kubernetes/object-fields.ts';
import {getObjectField, getStringField, isApiObject, isList, isMapping, type JsonValue} from '../../shared/json.ts';

/** A workload that appears to handle a finalizer, with its ready and desired pod counts. */
type ControllerCandidate = {readonly workload: string; readonly ready: number; readonly wanted: number};

/** The result of searching for a finalizer's controller. It also records whether some workloads could not be listed. */
export type ControllerSearchResult = {readonly found: readonly ControllerCandidate[]; readonly isUnreadable: boolean};

const genericKeywords: ReadonlySet<string> = new Set([
	'io',
	'com',
	'org',
	'net',
	'dev',
	'test',
	'k8s',
	'kubernetes',
	'finalizer',
	'finalizers',
	'controller',
	'operator',
	'manager',
	'resources',
	'example',
	'apps',
	'api',
	'x',
	'sigs',
	'cloud',
	'protection',
	'cleanup',
	'delete',
	'in',
	'use',
	'v1',
]);

/** Derives search keywords from the finalizer's domain and the field manager that set it, omitting generic words. */
export const getControllerKeywords = (finalizer: string, fieldManager: string | null): readonly string[] => {
	const domain = finalizer.split('/')[0]!;
	const words =
		`${domain} ${fieldManager === null || /^(?:kubectl|helm|Helm|kube-)/v.test(fieldManager) ? '' : fieldManager}`
			.toLowerCase()
			.split(/[^\-0-9a-z]+/v);
	// Include the full domain in case all of its parts are generic.
	return [...new Set([...(domain.includes('.') ? [domain.toLowerCase()] : []), ...words])].filter(
		word => word.length > 2 && !genericKeywords.has(word),
	);
};

/** The registry host is shared by unrelated images and would cause false matches. */
const stripRegistryHost = (image: string): string => {
	const [host = '', ...rest] = image.split('/');
	return rest.length > 0 && (host.includes('.') || host.includes(':')) ? rest.join('/') : image;
};

const listImageNames = (spec: JsonValue): readonly string[] =>
	isMapping(spec) && isList(spec['containers'] ?? null)
		? (spec['containers'] as readonly JsonValue[]).flatMap(container =>
				isMapping(container) && typeof container['image'] === 'string'
					? [stripRegistryHost(container['image'])]
					: [],
			)
		: [];

const getNumberOrZero = (value: Readonly<Record<string, unknown>>, key: string): number =>
	typeof value[key] === 'number' ? value[key] : 0;

/**
 * Matches the keywords against the name, namespace, labels and images of a Deployment, StatefulSet or DaemonSet.
 * Returns null if none match.
 */
export const matchController = (live: JsonValue, keywords: readonly string[]): ControllerCandidate | null => {
	if (!isApiObject(live)) {
		return null;
	}

	const metadata = getObjectField(live, 'metadata');
	const spec = getObjectField(live, 'spec');
	const status = getObjectField(live, 'status');
	const pod = getObjectField(getObjectField(spec, 'template'), 'spec') as JsonValue;
	const kind = getStringField(live, 'kind') ?? 'workload';
	const searchText = [
		getStringField(metadata, 'name'),
		getStringField(metadata, 'namespace'),
		...Object.values(getObjectField(metadata, 'labels')),
		...listImageNames(pod),
	]
		.filter(text => typeof text === 'string')
		.join(' ')
		.toLowerCase();
	return keywords.some(keyword => searchText.includes(keyword))
		? {
				workload: `${kind}/${getStringField(metadata, 'namespace') ?? ''}/${getStringField(metadata, 'name') ?? ''}`,
				ready: getNumberOrZero(status, kind === 'DaemonSet' ? 'numberReady' : 'readyReplicas'),
				wanted:
					kind === 'DaemonSet'
						? getNumberOrZero(status, 'desiredNumberScheduled')
						: getNumberOrZero(spec, 'replicas'),
			}
		: null;
};

const controlPlaneFinalizers: ReadonlySet<string> = new Set([
	'foregroundDeletion',
	'orphan',
	'kubernetes',
	'kubernetes.io/pvc-protection',
	'kubernetes.io/pv-protection',
	'batch.kubernetes.io/job-tracking',
	'service.kubernetes.io/load-balancer-cleanup',
	'customresourcecleanup.apiextensions.k8s.io',
]);

/**
 * A finalizer that the control plane does not handle. `writer` is the field manager that set it, or null if unknown.
 */
export type ThirdPartyFinalizer = {readonly name: string; readonly writer: string | null};

const findFinalizerManager = (metadata: Readonly<Record<string, unknown>>, name: string): string | null => {
	const entries = Array.isArray(metadata['managedFields'])
		? metadata['managedFields'].filter(entry => isApiObject(entry))
		: [];
	const entry = entries.find(candidate =>
		Object.hasOwn(
			getObjectField(getObjectField(getObjectField(candidate, 'fieldsV1'), 'f:metadata'), 'f:finalizers'),
			`v:${JSON.stringify(name)}`,
		),
	);
	return entry === undefined ? null : getStringField(entry, 'manager');
};

export const listThirdPartyFinalizers = (live: JsonValue): readonly ThirdPartyFinalizer[] => {
	const metadata = isApiObject(live) ? getObjectField(live, 'metadata') : {};
	return getStringList(metadata, 'finalizers')
		.filter(name => !controlPlaneFinalizers.has(name))
		.map(name => ({name, writer: findFinalizerManager(metadata, name)}));
};
