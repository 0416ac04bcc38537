import {objectsAt, textListAt} from '../health/read.ts';
import {selectorTakes} from '../health/selector.ts';
import {groupOf} from '../manifest/address.ts';
import {filledTextAt, isApiObject, objectAt, textAt, textsAt, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';

type Labels = Readonly<Record<string, string>>;

/** A kind that Helm will write, with the labels of each of its resources, for matching against webhook rules. */
export type WrittenKind = {readonly apiVersion: string; readonly kind: string; readonly plural: string; readonly namespaced: boolean; readonly labels: readonly Labels[]};

/** A webhook that must approve writes to `kinds`, and its backing Service. */
export type AskedWebhook = {readonly configuration: string; readonly webhook: string; readonly service: {readonly namespace: string; readonly name: string}; readonly kinds: readonly string[]};

const has = (list: readonly string[], value: string): boolean => list.includes('*') || list.includes(value);

/** Whether a rule matches CREATE or UPDATE of the kind. With `matchPolicy: Equivalent`, any version matches. */
const isRuleOf = (rule: ApiObject, exact: boolean, {apiVersion, plural, namespaced}: WrittenKind): boolean => {
	const scope = textAt(rule, 'scope') ?? '*';
	const version = apiVersion.split('/').at(-1)!;
	return has(textListAt(rule, 'apiGroups'), groupOf(apiVersion))
		&& (!exact || has(textListAt(rule, 'apiVersions'), version))
		&& ['CREATE', 'UPDATE'].some(operation => has(textListAt(rule, 'operations'), operation))
		&& textListAt(rule, 'resources').some(resource => ['*', '*/*', plural].includes(resource))
		&& (scope === '*' || (scope === 'Namespaced') === namespaced);
};

/**
 * If the namespace labels are unknown, only an empty selector matches, so a webhook that may not apply is never
 * reported as a blocker.
 */
const takesNamespace = (selector: ApiObject, labels: Labels | null): boolean => labels === null ? Object.keys(selector).length === 0 : selectorTakes(selector, labels);

const asks = (webhook: ApiObject, kind: WrittenKind, namespaceLabels: Labels | null): boolean => {
	const exact = textAt(webhook, 'matchPolicy') === 'Exact';
	return (!kind.namespaced || takesNamespace(objectAt(webhook, 'namespaceSelector'), namespaceLabels))
		&& kind.labels.some(labels => selectorTakes(objectAt(webhook, 'objectSelector'), labels))
		&& objectsAt(webhook, 'rules').some(rule => isRuleOf(rule, exact, kind));
};

/**
 * Finds the webhooks with `failurePolicy: Fail` (the default) whose rules and selectors match these kinds.
 * `namespaceLabels` is null if unknown.
 * Skips webhooks configured by URL, which cannot be checked from here, and those with `matchConditions`, which only the
 * API server can evaluate.
 */
export const askedWebhooks = (configurations: readonly JsonValue[], kinds: readonly WrittenKind[], namespaceLabels: Labels | null): readonly AskedWebhook[] => configurations.filter(value => isApiObject(value)).flatMap(configuration => objectsAt(configuration, 'webhooks').flatMap(webhook => {
	const service = objectAt(objectAt(webhook, 'clientConfig'), 'service');
	const [namespace, name] = [filledTextAt(service, 'namespace'), filledTextAt(service, 'name')];
	const asked = kinds.filter(kind => asks(webhook, kind, namespaceLabels)).map(({kind}) => kind);
	return namespace === null || name === null || asked.length === 0 || (textAt(webhook, 'failurePolicy') ?? 'Fail') !== 'Fail' || objectsAt(webhook, 'matchConditions').length > 0
		? []
		: [{
			configuration: `${textAt(configuration, 'kind') ?? 'webhook'}/${textAt(objectAt(configuration, 'metadata'), 'name') ?? ''}`,
			webhook: textAt(webhook, 'name') ?? '',
			service: {namespace, name},
			kinds: [...new Set(asked)],
		}];
}));

/** As the EndpointSlice API specifies, an endpoint without a `ready` condition counts as ready. */
export const hasReadyEndpoint = (slice: JsonValue): boolean => isApiObject(slice) && objectsAt(slice, 'endpoints').some(endpoint => objectAt(endpoint, 'conditions')['ready'] !== false);

export const labelsOf = (value: JsonValue): Labels => isApiObject(value) ? textsAt(objectAt(value, 'metadata'), 'labels') : {};
