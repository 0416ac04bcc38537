import {countReadyPods} from '../../consequences/outages.ts';
import {
	getContainers,
	getLabels,
	getPodTemplate,
	objectAt,
	textAt,
	getFinalizers,
	getRawManagedFields,
} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {getDesiredPods} from '../../kubernetes/workloads.ts';
import {isApiObject, type JsonValue} from '../../shared/json.ts';
import {isThirdPartyFinalizer} from '../../triage/owners.ts';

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
		`${domain} ${fieldManager === null || /^(?:kubectl|helm|Helm|kube-)/u.test(fieldManager) ? '' : fieldManager}`
			.toLowerCase()
			.split(/[^\-0-9a-z]+/u);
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

/**
 * Matches the keywords against the name, namespace, labels and images of a Deployment, StatefulSet or DaemonSet.
 * Returns null if none match.
 */
export const matchController = (live: JsonValue, keywords: readonly string[]): ControllerCandidate | null => {
	if (!isApiObject(live)) {
		return null;
	}

	const {kind, namespace, name} = getLiveObjectName(live);
	const images = getContainers(getPodTemplate(live)).map(container =>
		stripRegistryHost(textAt(container, 'image') ?? ''),
	);
	const searchText = [name, namespace, ...Object.values(getLabels(live)), ...images].join(' ').toLowerCase();
	return keywords.some(keyword => searchText.includes(keyword))
		? {workload: `${kind}/${namespace ?? ''}/${name}`, ready: countReadyPods(live), wanted: getDesiredPods(live)}
		: null;
};

/**
 * A finalizer that the control plane does not handle. `writer` is the field manager that set it, or null if unknown.
 */
export type ThirdPartyFinalizer = {readonly name: string; readonly writer: string | null};

const findFinalizerManager = (live: JsonValue, name: string): string | null => {
	const entry = getRawManagedFields(live).find(candidate =>
		Object.hasOwn(objectAt(candidate, 'fieldsV1.f:metadata.f:finalizers'), `v:${JSON.stringify(name)}`),
	);
	return textAt(entry, 'manager');
};

export const listThirdPartyFinalizers = (live: JsonValue): readonly ThirdPartyFinalizer[] =>
	getFinalizers(live)
		.filter(name => isThirdPartyFinalizer(name))
		.map(name => ({name, writer: findFinalizerManager(live, name)}));
