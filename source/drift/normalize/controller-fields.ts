import {isOwnedByKind} from '../../graph/owners.ts';
import {findFieldController, listControllers} from '../../graph/queries.ts';
import {getName, listAt, objectAt, textAt} from '../../kubernetes/fields.ts';
import {findConditionWithStatus} from '../../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {FieldChange} from '../../shared/diff/change.ts';
import {lookupField} from '../../shared/field-path.ts';
import {isJsonEqual, isList, isMapping, type ApiObject, type JsonValue} from '../../shared/json.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {isPersonManager} from '../managed-fields/managers.ts';
import type {ManagedFieldsEntry} from '../managed-fields/parse.ts';
import {findOwningManagers, type Normalizer, type NormalizerContext} from '../normalizer.ts';

const hasAggregationRule = (role: JsonValue): boolean =>
	listAt(role, 'aggregationRule.clusterRoleSelectors').length > 0;

const isClusterRole = ({group, kind}: NormalizerContext): boolean =>
	group === 'rbac.authorization.k8s.io' && kind === 'ClusterRole';

/** A controller overwrites the rules of an aggregated ClusterRole. Changes to `aggregationRule` are still drift. */
export const aggregatedRulesNormalizer: Normalizer = {
	code: 'aggregated-rules',
	kind: 'owner',
	reason: (_change, context) =>
		isClusterRole(context) &&
		context.shape[0] === 'rules' &&
		hasAggregationRule(context.desired) &&
		hasAggregationRule(context.live)
			? 'a controller manages the rules of an aggregated ClusterRole'
			: null,
};

/**
 * The HorizontalPodAutoscaler is matched separately: it writes to the scale subresource as `kube-controller-manager`
 * (verified on Kubernetes 1.37.2).
 */
const autoscalerManagerPattern = /^(?:keda|kube-downscaler|flagger|(?:argo-)?rollouts|.*autoscaler)/u;

const isAutoscaler = ({manager, subresource}: ManagedFieldsEntry): boolean =>
	(manager === 'kube-controller-manager' && subresource === 'scale') || autoscalerManagerPattern.test(manager);

/** Zero replicas disable a HorizontalPodAutoscaler, unless it or KEDA, which then owns it, scaled down by itself. */
function mayScaleToZero(controller: ApiObject): boolean {
	if (controller['kind'] === 'Rollout') {
		return (textAt(controller, 'spec.workloadRef.scaleDown') ?? 'never') !== 'never';
	}

	return (
		controller['kind'] !== 'HorizontalPodAutoscaler' ||
		findConditionWithStatus(controller, 'ScaledToZero', 'True') !== null ||
		isOwnedByKind(controller, 'ScaledObject')
	);
}

const listTargetingControllers = ({clusterContext: {graph}, live}: NormalizerContext): readonly ApiObject[] =>
	graph === undefined || !isMapping(live)
		? []
		: listControllers(graph, getLiveObjectName(live)).map(({from}) => from);

/**
 * Ignores the replica count if an autoscaler targets the workload or owns the field.
 *
 * Manual scaling is still drift. So is a count of zero, which disables a HorizontalPodAutoscaler, unless it was set by
 * an autoscaler that supports scaling to zero.
 */
export const autoscaledReplicasNormalizer: Normalizer = {
	code: 'autoscaled-replicas',
	kind: 'owner',
	reason({change, after, path}, context) {
		if (context.shape.join('.') !== 'spec.replicas' || change === 'removed' || typeof after !== 'number') {
			return null;
		}

		const {releaseManager, kind, clusterContext, desired} = context;
		const name = lookupField(desired, ['metadata', 'name'])?.value;
		const scaler = typeof name === 'string' ? clusterContext.scaledByAutoscaler(kind, name) : null;
		const otherOwners = findOwningManagers(context, path).filter(({manager}) => manager !== releaseManager);
		const isScaled = otherOwners.length === 0 ? scaler !== null : otherOwners.every(entry => isAutoscaler(entry));
		// A count of zero is omitted from the request, so it often has no field manager.
		const isExpected =
			after > 0 ||
			otherOwners.some(({manager}) => /^(?:keda|kube-downscaler)/u.test(manager)) ||
			listTargetingControllers(context).some(controller => mayScaleToZero(controller));
		return isScaled && isExpected ? `${scaler ?? 'an autoscaler'} sets the number of replicas` : null;
	},
};

/** Ignores a field that a controller targeting the resource may change, unless someone set it with kubectl. */
export const controlledFieldNormalizer: Normalizer = {
	code: 'controlled-field',
	kind: 'owner',
	reason({path}, context) {
		const {clusterContext, live, shape} = context;
		const controller =
			clusterContext.graph !== undefined && isMapping(live) && shape.join('.') !== 'spec.replicas'
				? findFieldController(clusterContext.graph, getLiveObjectName(live), path)
				: undefined;
		return controller === undefined ||
			findOwningManagers(context, path).some(({manager}) => isPersonManager(manager))
			? null
			: `${textAt(controller, 'kind')} ${getName(controller)} manages this field`;
	},
};

const containerFieldPattern = /^spec\..*[cC]ontainers\.\[\]\.(resources\..+|image)$/u;

const stripRegistryAndDigest = (image: JsonValue): JsonValue =>
	typeof image === 'string' ? image.replaceAll(/^.*\/|@.*$/gu, '') : image;

/**
 * Ignores requests and limits that an admission webhook adjusts, as GKE Autopilot does, and images that it redirects to
 * a mirror. Any later writer would have become the field's manager. If that is still Helm, which sets every field of a
 * built-in workload, the value was changed during Helm's own request and will be changed again.
 */
export const admissionMutationNormalizer: Normalizer = {
	code: 'admission-mutation',
	kind: 'owner',
	reason({path, before, after}, context) {
		const {group, shape, releaseManager, clusterContext} = context;
		const field = containerFieldPattern.exec(shape.join('.'))?.[1];
		if (field === undefined || !['apps', 'batch'].includes(group) || before === null || after === null) {
			return null;
		}

		const owners = findOwningManagers(context, path);
		const isLastWrittenByHelm = owners.every(
			({manager, time}) =>
				manager === releaseManager && (parseTimestamp(time) ?? Infinity) <= (clusterContext.deployedAt ?? 0),
		);
		return owners.length > 0 &&
			isLastWrittenByHelm &&
			(field !== 'image' || stripRegistryAndDigest(before) === stripRegistryAndDigest(after))
			? 'an admission controller changed this when Helm applied it'
			: null;
	},
};

const caBundlePathsByKind: ReadonlyMap<string, readonly string[]> = new Map([
	['admissionregistration.k8s.io/MutatingWebhookConfiguration', ['webhooks.[].clientConfig.caBundle']],
	['admissionregistration.k8s.io/ValidatingWebhookConfiguration', ['webhooks.[].clientConfig.caBundle']],
	[
		'apiextensions.k8s.io/CustomResourceDefinition',
		['spec.conversion.webhook.clientConfig.caBundle', 'spec.conversion.webhookClientConfig.caBundle'],
	],
	['apiregistration.k8s.io/APIService', ['spec.caBundle']],
]);

const caInjectorManagerPattern =
	/cainjector|certgen|webhook-cert|cert-controller|pilot-discovery|istiod|linkerd|service-ca|gatekeeper|kyverno/u;

const caInjectionAnnotations: readonly string[] = [
	'cert-manager.io/inject-ca-from',
	'cert-manager.io/inject-ca-from-secret',
	'cert-manager.io/inject-apiserver-ca',
	'certmanager.k8s.io/inject-ca-from',
	'certmanager.k8s.io/inject-apiserver-ca',
	'service.beta.openshift.io/inject-cabundle',
	'service.alpha.openshift.io/inject-cabundle',
];

const hasCaInjectionAnnotation = (object: JsonValue): boolean =>
	caInjectionAnnotations.some(name => Object.hasOwn(objectAt(object, 'metadata.annotations'), name));

/** Charts use an empty value or a base64-encoded newline as the placeholder for an injected bundle. */
const caBundlePlaceholders: ReadonlySet<JsonValue> = new Set([null, '', 'Cg==', 'Cgo=']);

const isCaBundleInjected = ({before, path}: FieldChange, context: NormalizerContext): boolean =>
	caBundlePlaceholders.has(before) ||
	hasCaInjectionAnnotation(context.desired) ||
	findOwningManagers(context, path).some(({manager}) => caInjectorManagerPattern.test(manager));

/**
 * Ignores a CA bundle injected at runtime, for example by cert-manager, OpenShift or a chart's certificate Job.
 *
 * Applies only if the chart has a placeholder or an injection annotation, or if an injector owns the field. A bundle
 * that was removed or manually replaced is drift.
 */
export const caBundleNormalizer: Normalizer = {
	code: 'ca-bundle',
	kind: 'owner',
	reason: (change, context) =>
		(caBundlePathsByKind.get(`${context.group}/${context.kind}`) ?? []).includes(context.shape.join('.')) &&
		change.after !== null &&
		change.after !== '' &&
		isCaBundleInjected(change, context)
			? 'the CA bundle is injected at runtime'
			: null,
};

const controllerAnnotationsByKind: Readonly<Record<string, readonly string[]>> = {
	'apps/Deployment': ['deployment.kubernetes.io/revision', 'deployment.kubernetes.io/revision-history'],
	'apps/ReplicaSet': [
		'deployment.kubernetes.io/revision',
		'deployment.kubernetes.io/desired-replicas',
		'deployment.kubernetes.io/max-replicas',
	],
	'apps/DaemonSet': ['deprecated.daemonset.template.generation'],
	'batch/Job': ['batch.kubernetes.io/job-tracking'],
	// autoscaling/v1 has no fields for these, so it exposes them as annotations.
	'autoscaling/HorizontalPodAutoscaler': [
		'autoscaling.alpha.kubernetes.io/conditions',
		'autoscaling.alpha.kubernetes.io/current-metrics',
	],
	'/PersistentVolumeClaim': [
		'pv.kubernetes.io/bind-completed',
		'pv.kubernetes.io/bound-by-controller',
		'volume.kubernetes.io/storage-provisioner',
		'volume.beta.kubernetes.io/storage-provisioner',
		'volume.kubernetes.io/selected-node',
		'volume.kubernetes.io/storage-resizer',
	],
	'/PersistentVolume': [
		'pv.kubernetes.io/bound-by-controller',
		'pv.kubernetes.io/provisioned-by',
		'pv.kubernetes.io/migrated-to',
	],
	'/Endpoints': ['endpoints.kubernetes.io/last-change-trigger-time', 'endpoints.kubernetes.io/over-capacity'],
	'discovery.k8s.io/EndpointSlice': ['endpoints.kubernetes.io/last-change-trigger-time'],
	'/Pod': ['kubernetes.io/limit-ranger'],
};

/** Ignores annotations added by controllers. `kubectl.kubernetes.io/restartedAt` is excluded because a user sets it. */
export const controllerAnnotationsNormalizer: Normalizer = {
	code: 'controller-notes',
	kind: 'owner',
	reason({change, after}, {group, kind, shape}) {
		const [metadata, annotations, name] = shape;
		if (change !== 'added' || metadata !== 'metadata' || annotations !== 'annotations') {
			return null;
		}

		const known = controllerAnnotationsByKind[`${group}/${kind}`] ?? [];
		const names = name === undefined && isMapping(after) ? Object.keys(after) : [name ?? ''];
		return names.length > 0 && names.every(annotation => known.includes(annotation))
			? 'a Kubernetes controller manages this annotation'
			: null;
	},
};

/** Ignores kubectl's last-applied annotation, which Helm never writes (verified on Helm 3.22.0 and 4.3.1). */
export const lastAppliedNormalizer: Normalizer = {
	code: 'last-applied',
	kind: 'owner',
	reason({change}, {shape}) {
		const [metadata, annotations, name] = shape;
		return change === 'added' &&
			metadata === 'metadata' &&
			annotations === 'annotations' &&
			name === 'kubectl.kubernetes.io/last-applied-configuration'
			? 'kubectl apply manages this annotation'
			: null;
	},
};

const defaultTolerations: readonly JsonValue[] = ['not-ready', 'unreachable'].map(state => ({
	key: `node.kubernetes.io/${state}`,
	operator: 'Exists',
	effect: 'NoExecute',
	tolerationSeconds: 300,
}));

const tokenVolumeNamePattern = /^kube-api-access-[\da-z]{5}$/u;

const tokenMountPath = '/var/run/secrets/kubernetes.io/serviceaccount';

const isTokenMount = (item: JsonValue): boolean =>
	isMapping(item) &&
	tokenVolumeNamePattern.test(textAt(item, 'name') ?? '') &&
	item['mountPath'] === tokenMountPath &&
	item['readOnly'] === true;

const isTokenVolume = (item: JsonValue): boolean =>
	isMapping(item) &&
	tokenVolumeNamePattern.test(textAt(item, 'name') ?? '') &&
	'projected' in item &&
	Object.keys(item).length === 2;

const isDefaultToleration = (item: JsonValue): boolean =>
	defaultTolerations.some(toleration => isJsonEqual(item, toleration));

/** The lists that admission controllers append to, each with a predicate that recognizes the injected items. */
const injectedListMatchers: ReadonlyArray<readonly [pattern: RegExp, counts: (item: JsonValue) => boolean]> = [
	[/^spec\.tolerations$/u, isDefaultToleration],
	[/^spec\.volumes$/u, isTokenVolume],
	[/^spec\.(?:initContainers|containers)\.\[\]\.volumeMounts$/u, isTokenMount],
];

const podAdmissionDefaults: Readonly<Record<string, JsonValue>> = {
	'spec.serviceAccountName': 'default',
	'spec.serviceAccount': 'default',
	'spec.preemptionPolicy': 'PreemptLowerPriority',
	'spec.priority': 0,
};

const containerResourcesPattern =
	/^spec\.(?:initContainers|containers)\.\[\]\.resources(?:\.(?:limits|requests)(?:\..+)?)?$/u;

/** The LimitRanger admission plugin adds this annotation when it sets default requests or limits. */
const hasLimitRangerAnnotation = (object: JsonValue): boolean =>
	lookupField(object, ['metadata', 'annotations', 'kubernetes.io/limit-ranger']) !== null;

const isSetByAdmission = (live: JsonValue, {shape, desired, live: object}: NormalizerContext): boolean => {
	const path = shape.join('.');
	if (containerResourcesPattern.test(path)) {
		return hasLimitRangerAnnotation(object);
	}

	if (Object.hasOwn(podAdmissionDefaults, path)) {
		// If the chart sets a PriorityClass, these values come from that class.
		const isFromPriorityClass =
			(path === 'spec.priority' || path === 'spec.preemptionPolicy') &&
			typeof lookupField(desired, ['spec', 'priorityClassName'])?.value === 'string';
		return isFromPriorityClass || live === podAdmissionDefaults[path];
	}

	const isInjectedItem = injectedListMatchers.find(([pattern]) => pattern.test(path.replace(/\.\[\]$/u, '')))?.[1];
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
	reason: ({change, after}, context) =>
		context.group === '' && context.kind === 'Pod' && change === 'added' && isSetByAdmission(after, context)
			? 'an admission controller adds this to every Pod'
			: null,
};

const tokenSecretType = 'kubernetes.io/service-account-token';

const tokenControllerFields: ReadonlySet<string> = new Set([
	'data.token',
	'data.ca.crt',
	'data.namespace',
	'data.service-ca.crt',
	'metadata.annotations.kubernetes.io/service-account.uid',
	'metadata.labels.kubernetes.io/legacy-token-last-used',
]);

const isGeneratedSecretReference = (item: JsonValue, account: JsonValue): boolean => {
	const name = isMapping(item) && Object.keys(item).length === 1 ? item['name'] : null;
	return (
		typeof name === 'string' &&
		typeof account === 'string' &&
		['token', 'dockercfg'].some(
			infix =>
				name.startsWith(`${account}-${infix}-`) &&
				/^[\da-z]{5}$/u.test(name.slice(account.length + infix.length + 2)),
		)
	);
};

const hasOnlyGeneratedSecrets = ({after}: FieldChange, {shape, desired}: NormalizerContext): boolean => {
	const account = lookupField(desired, ['metadata', 'name'])?.value ?? null;
	const items = shape.length === 1 && isList(after) ? after : shape.length === 2 && shape[1] === '[]' ? [after] : [];
	return (
		(shape[0] === 'secrets' || shape[0] === 'imagePullSecrets') &&
		items.length > 0 &&
		items.every(item => isGeneratedSecretReference(item, account))
	);
};

const isTokenControllerField = ({after}: FieldChange, {shape, desired}: NormalizerContext): boolean => {
	const keys =
		shape.length === 1 && isMapping(after)
			? Object.keys(after).map(key => `${shape[0]!}.${key}`)
			: [shape.join('.')];
	return (
		lookupField(desired, ['type'])?.value === tokenSecretType &&
		keys.length > 0 &&
		keys.every(key => tokenControllerFields.has(key))
	);
};

/**
 * Ignores generated service account tokens. Before Kubernetes 1.24, a controller created a Secret for each
 * ServiceAccount and added a reference to it. OpenShift still does, also for image pull secrets. The token controller
 * also populates every Secret of the service account token type.
 */
export const tokenSecretsNormalizer: Normalizer = {
	code: 'token-secrets',
	kind: 'owner',
	reason(change, context) {
		if (context.group !== '' || change.change !== 'added') {
			return null;
		}

		const isControllerManaged =
			(context.kind === 'ServiceAccount' && hasOnlyGeneratedSecrets(change, context)) ||
			(context.kind === 'Secret' && isTokenControllerField(change, context));
		return isControllerManaged ? 'a controller manages service account tokens' : null;
	},
};
