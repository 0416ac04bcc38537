import {isList, isMapping} from '../../record/json-kinds.ts';
import {isJsonEqual} from '../../record/same-value.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {Normalizer, NormalizerContext} from '../fold.ts';

const defaultTolerations: readonly JsonValue[] = ['not-ready', 'unreachable'].map(state => ({
	key: `node.kubernetes.io/${state}`,
	operator: 'Exists',
	effect: 'NoExecute',
	tolerationSeconds: 300,
}));

const tokenVolumeNamePattern = /^kube-api-access-[\da-z]{5}$/v;

const tokenMountPath = '/var/run/secrets/kubernetes.io/serviceaccount';

const getItemName = (item: JsonValue): string => isMapping(item) && typeof item['name'] === 'string' ? item['name'] : '';

const isTokenMount = (item: JsonValue): boolean => isMapping(item) && tokenVolumeNamePattern.test(getItemName(item)) && item['mountPath'] === tokenMountPath && item['readOnly'] === true;

const isTokenVolume = (item: JsonValue): boolean => isMapping(item) && tokenVolumeNamePattern.test(getItemName(item)) && 'projected' in item && Object.keys(item).length === 2;

const isDefaultToleration = (item: JsonValue): boolean => defaultTolerations.some(toleration => isJsonEqual(item, toleration));

/** The lists that admission controllers append to, each with a predicate that recognizes the injected items. */
const injectedListMatchers: ReadonlyArray<readonly [pattern: RegExp, counts: (item: JsonValue) => boolean]> = [
	[/^spec\.tolerations$/v, isDefaultToleration],
	[/^spec\.volumes$/v, isTokenVolume],
	[/^spec\.(?:initContainers|containers)\.\[\]\.volumeMounts$/v, isTokenMount],
];

const podAdmissionDefaults: Readonly<Record<string, JsonValue>> = {
	'spec.serviceAccountName': 'default',
	'spec.serviceAccount': 'default',
	'spec.preemptionPolicy': 'PreemptLowerPriority',
	'spec.priority': 0,
};

const containerResourcesPattern = /^spec\.(?:initContainers|containers)\.\[\]\.resources(?:\.(?:limits|requests)(?:\..+)?)?$/v;

/** The LimitRanger admission plugin adds this annotation when it sets default requests or limits. */
const hasLimitRangerAnnotation = (object: JsonValue): boolean => lookupField(object, ['metadata', 'annotations', 'kubernetes.io/limit-ranger']) !== null;

const isSetByAdmission = (live: JsonValue, {shape, desired, live: object}: NormalizerContext): boolean => {
	const path = shape.join('.');
	if (containerResourcesPattern.test(path)) {
		return hasLimitRangerAnnotation(object);
	}

	if (Object.hasOwn(podAdmissionDefaults, path)) {
		// If the chart sets a PriorityClass, these values come from that class.
		const isFromPriorityClass = (path === 'spec.priority' || path === 'spec.preemptionPolicy') && typeof lookupField(desired, ['spec', 'priorityClassName'])?.value === 'string';
		return isFromPriorityClass || live === podAdmissionDefaults[path];
	}

	const isInjectedItem = injectedListMatchers.find(([pattern]) => pattern.test(path.replace(/\.\[\]$/v, '')))?.[1];
	const items = isList(live) ? live : [live];
	return isInjectedItem !== undefined && items.length > 0 && items.every(item => isInjectedItem(item));
};

/**
 * Ignores what admission controllers add to a standalone Pod: the service account and its token, two default
 * tolerations, the priority and LimitRange defaults (verified on Kubernetes 1.37.2).
 */
export const podAdmissionNormalizer: Normalizer = {
	code: 'pod-admission',
	kind: 'meaning',
	reason: ({change, live}, context) => context.group === '' && context.kind === 'Pod' && change === 'extra' && isSetByAdmission(live, context)
		? 'an admission controller adds this to every Pod'
		: null,
};
