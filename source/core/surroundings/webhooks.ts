import {getObjectList, getStringList} from '../health/read.ts';
import {labelSelectorMatches} from '../health/selector.ts';
import {getApiGroup} from '../manifest/address.ts';
import {getNonEmptyStringField, isApiObject, getObjectField, getStringField, getStringMapField, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';

type Labels = Readonly<Record<string, string>>;

/** A kind that Helm will write, with the labels of each of its resources, for matching against webhook rules. */
export type AdmissionTarget = {readonly apiVersion: string; readonly kind: string; readonly plural: string; readonly namespaced: boolean; readonly labels: readonly Labels[]};

/** A webhook that must approve writes to `kinds`, and its backing Service. */
export type MatchingWebhook = {readonly configuration: string; readonly webhook: string; readonly service: {readonly namespace: string; readonly name: string}; readonly kinds: readonly string[]};

const includesOrWildcard = (list: readonly string[], value: string): boolean => list.includes('*') || list.includes(value);

/** Whether a rule matches CREATE or UPDATE of the kind. With `matchPolicy: Equivalent`, any version matches. */
const matchesWebhookRule = (rule: ApiObject, exact: boolean, {apiVersion, plural, namespaced}: AdmissionTarget): boolean => {
	const scope = getStringField(rule, 'scope') ?? '*';
	const version = apiVersion.split('/').at(-1)!;
	return includesOrWildcard(getStringList(rule, 'apiGroups'), getApiGroup(apiVersion))
		&& (!exact || includesOrWildcard(getStringList(rule, 'apiVersions'), version))
		&& ['CREATE', 'UPDATE'].some(operation => includesOrWildcard(getStringList(rule, 'operations'), operation))
		&& getStringList(rule, 'resources').some(resource => ['*', '*/*', plural].includes(resource))
		&& (scope === '*' || (scope === 'Namespaced') === namespaced);
};

/**
 * If the namespace labels are unknown, only an empty selector matches, so a webhook that may not apply is never
 * reported as a blocker.
 */
const matchesNamespaceSelector = (selector: ApiObject, labels: Labels | null): boolean => labels === null ? Object.keys(selector).length === 0 : labelSelectorMatches(selector, labels);

const matchesWebhook = (webhook: ApiObject, kind: AdmissionTarget, namespaceLabels: Labels | null): boolean => {
	const exact = getStringField(webhook, 'matchPolicy') === 'Exact';
	return (!kind.namespaced || matchesNamespaceSelector(getObjectField(webhook, 'namespaceSelector'), namespaceLabels))
		&& kind.labels.some(labels => labelSelectorMatches(getObjectField(webhook, 'objectSelector'), labels))
		&& getObjectList(webhook, 'rules').some(rule => matchesWebhookRule(rule, exact, kind));
};

/**
 * Finds the webhooks with `failurePolicy: Fail` (the default) whose rules and selectors match these kinds.
 * `namespaceLabels` is null if unknown.
 * Skips webhooks configured by URL, which cannot be checked from here, and those with `matchConditions`, which only the
 * API server can evaluate.
 */
export const findMatchingWebhooks = (configurations: readonly JsonValue[], kinds: readonly AdmissionTarget[], namespaceLabels: Labels | null): readonly MatchingWebhook[] => configurations.filter(value => isApiObject(value)).flatMap(configuration => getObjectList(configuration, 'webhooks').flatMap(webhook => {
	const service = getObjectField(getObjectField(webhook, 'clientConfig'), 'service');
	const [namespace, name] = [getNonEmptyStringField(service, 'namespace'), getNonEmptyStringField(service, 'name')];
	const matchedKinds = kinds.filter(kind => matchesWebhook(webhook, kind, namespaceLabels)).map(({kind}) => kind);
	return namespace === null || name === null || matchedKinds.length === 0 || (getStringField(webhook, 'failurePolicy') ?? 'Fail') !== 'Fail' || getObjectList(webhook, 'matchConditions').length > 0
		? []
		: [{
			configuration: `${getStringField(configuration, 'kind') ?? 'webhook'}/${getStringField(getObjectField(configuration, 'metadata'), 'name') ?? ''}`,
			webhook: getStringField(webhook, 'name') ?? '',
			service: {namespace, name},
			kinds: [...new Set(matchedKinds)],
		}];
}));

/** As the EndpointSlice API specifies, an endpoint without a `ready` condition counts as ready. */
export const hasReadyEndpoint = (slice: JsonValue): boolean => isApiObject(slice) && getObjectList(slice, 'endpoints').some(endpoint => getObjectField(endpoint, 'conditions')['ready'] !== false);

export const getResourceLabels = (value: JsonValue): Labels => isApiObject(value) ? getStringMapField(getObjectField(value, 'metadata'), 'labels') : {};
