import {listEdges} from '../../graph/graph.ts';
import {getName, listAt, mapAt, objectAt, textAt, type Labels} from '../../kubernetes/fields.ts';
import {getConditions, getStringList, hasStatus} from '../../kubernetes/object-fields.ts';
import {parseQuantity} from '../../kubernetes/quantity.ts';
import {getApiGroup} from '../../kubernetes/resource-name.ts';
import {includesOrWildcard, labelSelectorMatches} from '../../kubernetes/selectors.ts';
import {isApiObject, type ApiObject, type JsonValue} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import {getPendingDeletion, type PendingDeletion, type TerminatingResource} from '../owners.ts';

/** A namespace, with its True conditions and the finalizers from both metadata and spec. */
export type NamespaceState = {
	readonly name: string;
	readonly phase: string;
	readonly deletion: PendingDeletion | null;
	readonly conditions: ReadonlyArray<{readonly type: string; readonly message: string}>;
	/** The resources that keep it terminating, whoever owns them. */
	readonly remaining?: readonly TerminatingResource[];
};

export type ExhaustedQuota = {
	readonly quota: string;
	readonly resource: string;
	readonly used: string;
	readonly hard: string;
};

/** An admission webhook that must approve the release's resources but has no ready backend. */
export type UnavailableWebhook = {
	/** For example, `ValidatingWebhookConfiguration/guard`. */
	readonly configuration: string;
	readonly webhook: string;
	/** The backing Service, as `NAMESPACE/NAME`. */
	readonly service: string;
	/** Whether the Service is missing or has no ready endpoints. */
	readonly why: 'no-service' | 'no-endpoints';
	/** The kinds in the manifest that the webhook intercepts. */
	readonly kinds: readonly string[];
};

/** Cluster state outside the release that can block it. Each part is read independently. */
export type ClusterContext = {
	/** Null if the namespace does not exist. */
	readonly namespace: MaybeKnown<NamespaceState | null>;
	/** Another namespace that an error of Helm calls terminating. */
	readonly otherNamespace?: MaybeKnown<NamespaceState | null>;
	readonly quotas: MaybeKnown<readonly ExhaustedQuota[]>;
	readonly webhooks: MaybeKnown<readonly UnavailableWebhook[]>;
};

/**
 * Finds ResourceQuota limits where `used` has reached `hard`, or exceeds it because the quota was lowered. Quotas
 * without a status have not been calculated yet.
 */
export const findExhaustedQuotas = (quotas: readonly JsonValue[]): readonly ExhaustedQuota[] =>
	quotas
		.filter(quota => isApiObject(quota))
		.flatMap(quota => {
			const [hard, used] = [mapAt(quota, 'status.hard'), mapAt(quota, 'status.used')];
			return Object.entries(hard).flatMap(([resource, hardLimit]) => {
				const [limit, usage] = [parseQuantity(hardLimit), parseQuantity(used[resource] ?? null)];
				return limit === null || usage === null || usage < limit
					? []
					: [{quota: getName(quota), resource, used: used[resource]!, hard: hardLimit}];
			});
		});

/** A healthy namespace has no True conditions. Each one explains why its deletion has not finished. */
const getActiveConditions = (object: Readonly<Record<string, unknown>>): NamespaceState['conditions'] =>
	getConditions(object)
		.filter(condition => hasStatus(condition, 'True'))
		.map(({type, message}) => ({type, message}));

export const parseNamespaceState = (value: JsonValue): NamespaceState | null => {
	if (!isApiObject(value)) {
		return null;
	}

	const deletion = getPendingDeletion(value);
	return {
		name: getName(value),
		phase: textAt(value, 'status.phase') ?? (deletion === null ? 'Active' : 'Terminating'),
		// Every namespace has the `kubernetes` finalizer, which the namespace controller removes after deleting its
		// content.
		deletion:
			deletion === null
				? null
				: {
						...deletion,
						finalizers: [
							...deletion.finalizers,
							...getStringList(objectAt(value, 'spec'), 'finalizers').filter(
								name => name !== 'kubernetes',
							),
						],
					},
		conditions: getActiveConditions(value),
	};
};

/** A kind that Helm will write, with the labels of each of its resources, for matching against webhook rules. */
export type AdmissionTarget = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly plural: string;
	readonly namespaced: boolean;
	readonly labels: readonly Labels[];
};

/** A webhook that must approve writes to `kinds`, and its backing Service. */
export type MatchingWebhook = {
	readonly configuration: string;
	readonly webhook: string;
	readonly service: {readonly namespace: string; readonly name: string};
	readonly kinds: readonly string[];
};

/** Whether a rule matches CREATE or UPDATE of the kind. With `matchPolicy: Equivalent`, any version matches. */
const matchesWebhookRule = (
	rule: ApiObject,
	exact: boolean,
	{apiVersion, plural, namespaced}: AdmissionTarget,
): boolean => {
	const scope = textAt(rule, 'scope') ?? '*';
	const version = apiVersion.split('/').at(-1)!;
	return (
		includesOrWildcard(getStringList(rule, 'apiGroups'), getApiGroup(apiVersion)) &&
		(!exact || includesOrWildcard(getStringList(rule, 'apiVersions'), version)) &&
		['CREATE', 'UPDATE'].some(operation => includesOrWildcard(getStringList(rule, 'operations'), operation)) &&
		getStringList(rule, 'resources').some(resource => ['*', '*/*', plural].includes(resource)) &&
		(scope === '*' || (scope === 'Namespaced') === namespaced)
	);
};

/**
 * If the namespace labels are unknown, only an empty selector matches, so a webhook that may not apply is never
 * reported as a blocker.
 */
const matchesNamespaceSelector = (selector: ApiObject, labels: Labels | null): boolean =>
	labels === null ? Object.keys(selector).length === 0 : labelSelectorMatches(selector, labels);

export const matchesWebhook = (webhook: ApiObject, kind: AdmissionTarget, namespaceLabels: Labels | null): boolean => {
	const exact = textAt(webhook, 'matchPolicy') === 'Exact';
	return (
		(!kind.namespaced || matchesNamespaceSelector(objectAt(webhook, 'namespaceSelector'), namespaceLabels)) &&
		kind.labels.some(labels => labelSelectorMatches(objectAt(webhook, 'objectSelector'), labels)) &&
		listAt(webhook, 'rules').some(rule => matchesWebhookRule(rule, exact, kind))
	);
};

/**
 * Finds the webhooks with `failurePolicy: Fail` (the default) whose rules and selectors match these kinds.
 * `namespaceLabels` is null if unknown.
 * Skips webhooks configured by URL, which cannot be checked from here, and those with `matchConditions`, which only the
 * API server can evaluate.
 */
export const findMatchingWebhooks = (
	configurations: readonly JsonValue[],
	kinds: readonly AdmissionTarget[],
	namespaceLabels: Labels | null,
): readonly MatchingWebhook[] =>
	configurations
		.filter(value => isApiObject(value))
		.flatMap(configuration =>
			listEdges(configuration, 'backend').flatMap(({to: {namespace, name}, path: [, index]}) => {
				const webhook = listAt(configuration, 'webhooks')[Number(index)]!;
				const matchedKinds = kinds
					.filter(kind => matchesWebhook(webhook, kind, namespaceLabels))
					.map(({kind}) => kind);
				return namespace === null ||
					matchedKinds.length === 0 ||
					(textAt(webhook, 'failurePolicy') ?? 'Fail') !== 'Fail' ||
					listAt(webhook, 'matchConditions').length > 0
					? []
					: [
							{
								configuration: `${textAt(configuration, 'kind') ?? 'webhook'}/${getName(configuration)}`,
								webhook: textAt(webhook, 'name') ?? '',
								service: {namespace, name},
								kinds: [...new Set(matchedKinds)],
							},
						];
			}),
		);

/** As the EndpointSlice API specifies, an endpoint without a `ready` condition counts as ready. */
export const hasReadyEndpoint = (slice: JsonValue): boolean =>
	listAt(slice, 'endpoints').some(endpoint => objectAt(endpoint, 'conditions')['ready'] !== false);
