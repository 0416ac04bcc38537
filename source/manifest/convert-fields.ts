import {getApiGroup, type KindVersion} from '../kubernetes/resource-name.ts';
import {compact} from '../shared/compact.ts';
import {
	asList,
	getChildMapping,
	getOwnField,
	isEmptyMapping,
	isMapping,
	omitKeys,
	type JsonValue,
	type Mapping,
} from '../shared/json.ts';

/** Returns a copy with one key set, preserving key order. */
const withKey = (value: Mapping, key: string, next: JsonValue): Mapping => ({...value, [key]: next});

/** Returns a copy with one key renamed, preserving key order. */
const renameKey = (value: Mapping, from: string, to: string): Mapping =>
	Object.fromEntries(Object.entries(value).map(([name, child]) => [name === from ? to : name, child]));

/** Transforms each mapping in a list field and leaves other items unchanged. */
const mapListField = (value: Mapping, key: string, transform: (item: Mapping) => Mapping): Mapping =>
	Array.isArray(value[key])
		? {...value, [key]: asList(value[key]).map(item => (isMapping(item) ? transform(item) : item))}
		: value;

/** A field that is changed or removed in the target API version. `lossless` means that it has an equivalent there. */
export type ConversionNote = {readonly path: string; readonly what: string; readonly lossless: boolean};

type ConversionResult = {readonly value: Mapping; readonly flags: readonly ConversionNote[]};

type ResourceConverter = (value: Mapping) => ConversionResult;

const noteLosslessChange = (path: string, what: string): ConversionNote => ({path, what, lossless: true});

/** A field that must be migrated manually. */
const noteManualChange = (path: string, what: string): ConversionNote => ({path, what, lossless: false});

const metricSourceKeys: Readonly<Record<string, string>> = {
	Resource: 'resource',
	ContainerResource: 'containerResource',
	Pods: 'pods',
	Object: 'object',
	External: 'external',
};

const legacyMetricFields = [
	'targetAverageUtilization',
	'targetAverageValue',
	'targetValue',
	'averageValue',
	'metricName',
	'metricSelector',
];

const convertMetricTarget = ({
	targetAverageUtilization,
	targetAverageValue,
	targetValue,
	averageValue,
}: Mapping): Mapping => {
	if (targetAverageUtilization !== undefined) {
		return {type: 'Utilization', averageUtilization: targetAverageUtilization};
	}

	const average = targetAverageValue ?? averageValue;
	return average === undefined
		? {type: 'Value', value: targetValue ?? null}
		: {type: 'AverageValue', averageValue: average};
};

const convertMetricSource = (source: Mapping): Mapping => {
	const {metricName, metricSelector, selector, target, ...rest} = source;
	const kept = omitKeys(rest, legacyMetricFields);
	const labelSelector = metricSelector ?? selector;
	return {
		...kept,
		...(isMapping(target) && {describedObject: target}),
		...(metricName !== undefined && {
			metric: {name: metricName, ...(labelSelector !== undefined && {selector: labelSelector})},
		}),
		target: convertMetricTarget(source),
	};
};

/** Returns null for an unknown metric type. */
const getMetricSourceKey = ({type}: Mapping): string | null =>
	typeof type === 'string' && Object.hasOwn(metricSourceKeys, type) ? metricSourceKeys[type]! : null;

const isLegacyMetric = (metric: Mapping): boolean => {
	const key = getMetricSourceKey(metric);
	return key !== null && legacyMetricFields.some(name => Object.hasOwn(getChildMapping(metric, key), name));
};

/**
 * Unlike `v2beta1`, `autoscaling/v2` and `v2beta2` put a metric's target in a separate field (Kubernetes deprecation
 * guide, 1.25).
 */
const convertAutoscaler: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	if (!asList(getOwnField(spec, 'metrics')).some(metric => isMapping(metric) && isLegacyMetric(metric))) {
		return {value, flags: []};
	}

	const metrics = mapListField(spec, 'metrics', metric => {
		const key = getMetricSourceKey(metric);
		return key !== null && isLegacyMetric(metric)
			? withKey(metric, key, convertMetricSource(getChildMapping(metric, key)))
			: metric;
	});
	return {
		value: withKey(value, 'spec', metrics),
		flags: [noteLosslessChange('spec.metrics', 'now use a separate target field')],
	};
};

/**
 * `apps/v1` requires a selector and removes `rollbackTo` and `templateGeneration` (Kubernetes deprecation guide, 1.16).
 * The default update strategy and history limit changed too. They are left unset because the live resource already has
 * its values.
 */
const convertWorkload: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const {labels} = getChildMapping(getChildMapping(spec, 'template'), 'metadata');
	const changes: ConversionNote[] = [];
	let convertedSpec = spec;
	if (!isMapping(spec['selector'])) {
		changes.push(
			isMapping(labels)
				? noteLosslessChange('spec.selector', 'is now required; it used to default to the pod template labels')
				: noteManualChange(
						'spec.selector',
						'is now required, and the pod template has no labels to derive it from',
					),
		);
		convertedSpec = isMapping(labels) ? {selector: {matchLabels: labels}, ...convertedSpec} : convertedSpec;
	}

	if (Object.hasOwn(convertedSpec, 'templateGeneration')) {
		changes.push(noteLosslessChange('spec.templateGeneration', 'was removed; it was only a counter'));
		convertedSpec = omitKeys(convertedSpec, ['templateGeneration']);
	}

	return {
		value: changes.some(({lossless}) => lossless) ? withKey(value, 'spec', convertedSpec) : value,
		flags: [
			...changes,
			...(Object.hasOwn(convertedSpec, 'rollbackTo')
				? [noteManualChange('spec.rollbackTo', 'was removed without a replacement')]
				: []),
		],
	};
};

const isLegacyIngressBackend = (backend: Mapping): boolean =>
	Object.hasOwn(backend, 'serviceName') || Object.hasOwn(backend, 'servicePort');

const convertIngressBackend = (backend: Mapping): Mapping => {
	if (!isLegacyIngressBackend(backend)) {
		return backend;
	}

	const {serviceName = null, servicePort = null, ...rest} = backend;
	return {
		...rest,
		service: {
			name: serviceName,
			...(servicePort !== null && {
				port: typeof servicePort === 'number' ? {number: servicePort} : {name: servicePort},
			}),
		},
	};
};

const convertIngressPath = (path: Mapping): Mapping => {
	const {backend} = path;
	const converted = isMapping(backend) ? withKey(path, 'backend', convertIngressBackend(backend)) : path;
	return Object.hasOwn(converted, 'pathType') ? converted : {...converted, pathType: 'ImplementationSpecific'};
};

const listIngressChanges = (spec: Mapping): readonly ConversionNote[] => {
	const paths = asList(getOwnField(spec, 'rules'))
		.flatMap(rule => (isMapping(rule) ? asList(getOwnField(getChildMapping(rule, 'http'), 'paths')) : []))
		.filter(path => isMapping(path));
	const hasLegacyBackend = [spec, ...paths].some(parent =>
		isLegacyIngressBackend(getChildMapping(parent, 'backend')),
	);
	return compact([
		Object.hasOwn(spec, 'backend') && noteLosslessChange('spec.backend', 'is renamed to spec.defaultBackend'),
		hasLegacyBackend &&
			noteLosslessChange(
				'backend.serviceName, backend.servicePort',
				'become backend.service.name and backend.service.port',
			),
		paths.some(path => !Object.hasOwn(path, 'pathType')) &&
			noteLosslessChange(
				'spec.rules[].http.paths[].pathType',
				'is now required; the old default was ImplementationSpecific',
			),
	]);
};

/** `networking.k8s.io/v1` renames the backend fields and requires `pathType` (Kubernetes deprecation guide, 1.22). */
const convertIngress: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const changes = listIngressChanges(spec);
	if (changes.length === 0) {
		return {value, flags: changes};
	}

	const {backend} = spec;
	const specWithDefaultBackend = isMapping(backend)
		? renameKey(withKey(spec, 'backend', convertIngressBackend(backend)), 'backend', 'defaultBackend')
		: spec;
	const convertedSpec = mapListField(specWithDefaultBackend, 'rules', rule =>
		isMapping(rule['http']) ? {...rule, http: mapListField(rule['http'], 'paths', convertIngressPath)} : rule,
	);
	return {value: withKey(value, 'spec', convertedSpec), flags: changes};
};

/**
 * An empty selector matches no pods in `policy/v1beta1` but every pod in the namespace in `policy/v1` (Kubernetes
 * deprecation guide, 1.25).
 */
const convertDisruptionBudget: ResourceConverter = value => {
	const {selector} = getChildMapping(value, 'spec');
	const what = 'is empty: it matched no pods, but would now match every pod in the namespace';
	return {value, flags: isEmptyMapping(selector) ? [noteManualChange('spec.selector', what)] : []};
};

/** `v1beta3` renames `assuredConcurrencyShares` (Kubernetes deprecation guide, 1.29). */
const convertPriorityLevel: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const limited = getChildMapping(spec, 'limited');
	const [from, to] = ['assuredConcurrencyShares', 'nominalConcurrencyShares'];
	return Object.hasOwn(limited, from)
		? {
				value: {...value, spec: {...spec, limited: renameKey(limited, from, to)}},
				flags: [noteLosslessChange(`spec.limited.${from}`, `is renamed to ${to}`)],
			}
		: {value, flags: []};
};

const legacyCrdFields = [
	'version',
	'validation',
	'subresources',
	'additionalPrinterColumns',
	'preserveUnknownFields',
] as const;

/**
 * `apiextensions.k8s.io/v1` requires a schema per version and removes the top-level equivalents (Kubernetes deprecation
 * guide, 1.22).
 */
const convertCrd: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	const versions = asList(getOwnField(spec, 'versions'));
	const legacyFields = legacyCrdFields.filter(
		key => Object.hasOwn(spec, key) && !(key === 'preserveUnknownFields' && spec[key] === false),
	);
	const isSchemaMissing =
		versions.length === 0 || versions.some(version => !isMapping(version) || !isMapping(version['schema']));
	return {
		value,
		flags: [
			...legacyFields.map(key => noteManualChange(`spec.${key}`, 'is now set per version')),
			...(isSchemaMissing ? [noteManualChange('spec.versions[].schema', 'is required for each version')] : []),
			...(Object.hasOwn(spec, 'scope') ? [] : [noteManualChange('spec.scope', 'is now required')]),
		],
	};
};

/** `certificates.k8s.io/v1` requires `signerName` and `usages` (Kubernetes deprecation guide, 1.22). */
const convertSigningRequest: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	return {
		value,
		flags: ['signerName', 'usages']
			.filter(key => !Object.hasOwn(spec, key))
			.map(key => noteManualChange(`spec.${key}`, 'is now required')),
	};
};

/** `authorization.k8s.io/v1` renames `spec.group` to `spec.groups` (Kubernetes deprecation guide, 1.22). */
const convertAccessReview: ResourceConverter = value => {
	const spec = getChildMapping(value, 'spec');
	return Object.hasOwn(spec, 'group')
		? {
				value: withKey(value, 'spec', renameKey(spec, 'group', 'groups')),
				flags: [noteLosslessChange('spec.group', 'is renamed to spec.groups')],
			}
		: {value, flags: []};
};

const hostnameLabel = 'kubernetes.io/hostname';
const zoneLabel = 'topology.kubernetes.io/zone';

/** `discovery.k8s.io/v1` replaces `topology` with `nodeName` and `zone` (Kubernetes deprecation guide, 1.25). */
const convertEndpointSlice: ResourceConverter = value => {
	const topologies = asList(getOwnField(value, 'endpoints')).flatMap(endpoint =>
		isMapping(endpoint) ? Object.keys(getChildMapping(endpoint, 'topology')) : [],
	);
	if (topologies.length === 0) {
		return {value, flags: []};
	}

	if (topologies.some(key => key !== hostnameLabel && key !== zoneLabel)) {
		return {
			value,
			flags: [
				noteManualChange('endpoints[].topology', 'was removed; only its node and zone keys have replacements'),
			],
		};
	}

	return {
		value: mapListField(value, 'endpoints', endpoint => {
			const topology = getChildMapping(endpoint, 'topology');
			const [nodeName, zoneName] = [topology[hostnameLabel], topology[zoneLabel]];
			return {
				...omitKeys(endpoint, ['topology']),
				...(nodeName !== undefined && {nodeName}),
				...(zoneName !== undefined && {zone: zoneName}),
			};
		}),
		flags: [noteLosslessChange('endpoints[].topology', 'is replaced by nodeName and zone')],
	};
};

/** `events.k8s.io/v1` has different required fields (Kubernetes deprecation guide, 1.25). */
const convertEvent: ResourceConverter = value => ({
	value,
	flags: [
		noteManualChange(
			'type, action, reason, reportingController, reportingInstance, eventTime',
			'are now required, and series and other fields were renamed',
		),
	],
});

/** `v1beta1` defaults for fields that `v1` requires or defaults differently. */
const legacyWebhookDefaults: ReadonlyArray<readonly [string, JsonValue]> = [
	['failurePolicy', 'Ignore'],
	['matchPolicy', 'Exact'],
	['timeoutSeconds', 30],
	['admissionReviewVersions', ['v1beta1']],
];

const applyLegacyWebhookDefaults = (webhook: Mapping): Mapping => ({
	...webhook,
	...Object.fromEntries(legacyWebhookDefaults.filter(([key]) => !Object.hasOwn(webhook, key))),
});

const isDryRunSafe = (webhook: Mapping): boolean =>
	webhook['sideEffects'] === 'None' || webhook['sideEffects'] === 'NoneOnDryRun';

/**
 * `admissionregistration.k8s.io/v1` changes several defaults and requires webhooks to be safe for dry runs (Kubernetes
 * deprecation guide, 1.22).
 */
const convertWebhookConfiguration: ResourceConverter = value => {
	const webhookList = asList(getOwnField(value, 'webhooks')).filter(webhook => isMapping(webhook));
	const missing = legacyWebhookDefaults.filter(([key]) => webhookList.some(webhook => !Object.hasOwn(webhook, key)));
	return {
		value: missing.length === 0 ? value : mapListField(value, 'webhooks', applyLegacyWebhookDefaults),
		flags: compact([
			...missing.map(([key, oldDefault]) =>
				noteLosslessChange(
					`webhooks[].${key}`,
					`is set to its old default ${JSON.stringify(oldDefault)}, which no longer applies`,
				),
			),
			!webhookList.every(webhook => isDryRunSafe(webhook)) &&
				noteManualChange(
					'webhooks[].sideEffects',
					'must be None or NoneOnDryRun; ask the webhook author which applies',
				),
		]),
	};
};

/** Keyed by target group and kind. */
const convertersByKind: Readonly<Record<string, ResourceConverter>> = {
	'apps/Deployment': convertWorkload,
	'apps/DaemonSet': convertWorkload,
	'apps/ReplicaSet': convertWorkload,
	'apps/StatefulSet': convertWorkload,
	'networking.k8s.io/Ingress': convertIngress,
	'autoscaling/HorizontalPodAutoscaler': convertAutoscaler,
	'policy/PodDisruptionBudget': convertDisruptionBudget,
	'admissionregistration.k8s.io/MutatingWebhookConfiguration': convertWebhookConfiguration,
	'admissionregistration.k8s.io/ValidatingWebhookConfiguration': convertWebhookConfiguration,
	'apiextensions.k8s.io/CustomResourceDefinition': convertCrd,
	'certificates.k8s.io/CertificateSigningRequest': convertSigningRequest,
	'authorization.k8s.io/LocalSubjectAccessReview': convertAccessReview,
	'authorization.k8s.io/SubjectAccessReview': convertAccessReview,
	'discovery.k8s.io/EndpointSlice': convertEndpointSlice,
	'events.k8s.io/Event': convertEvent,
	'flowcontrol.apiserver.k8s.io/PriorityLevelConfiguration': convertPriorityLevel,
};

/** Ingress has the same schema in `networking.k8s.io/v1beta1` as in `extensions/v1beta1`. */
const hasSameSchema = (kind: string, targetVersion: string): boolean =>
	kind === 'Ingress' && targetVersion === 'networking.k8s.io/v1beta1';

/**
 * Converts the fields of a resource to another API version, following the Kubernetes deprecation guide. Does not change
 * `apiVersion`.
 * Kinds with an unchanged schema are returned as is, and so are custom resources, whose schemas are unknown here.
 */
export const convertFields = (value: Mapping, {kind}: KindVersion, targetVersion: string): ConversionResult => {
	const key = `${getApiGroup(targetVersion)}/${kind}`;
	return Object.hasOwn(convertersByKind, key) && !hasSameSchema(kind, targetVersion)
		? convertersByKind[key]!(value)
		: {value, flags: []};
};
