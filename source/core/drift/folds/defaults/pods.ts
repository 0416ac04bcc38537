import type {JsonValue} from '../../../record/types.ts';
import {findOwningManagers} from '../holders-of.ts';
import {getFieldOrNull, hasFieldValue, getEnclosingPodSpec, getStringOr} from './around.ts';
import {usesLatestTag} from './image-tag.ts';
import type {DefaultingContext, FieldDefaults} from './types.ts';

/**
 * The default depends on the stored image tag but is not recomputed when the image changes. A live policy that only
 * Helm or the API server wrote is therefore accepted as the default for an earlier image.
 */
const getDefaultPullPolicy = (defaultContext: DefaultingContext): JsonValue => {
	const policyForImage = usesLatestTag(getStringOr(defaultContext.stored, 'image', '')) ? 'Always' : 'IfNotPresent';
	const live = getFieldOrNull(defaultContext.live, 'imagePullPolicy');
	const {managers, releaseManager} = defaultContext.context;
	const hasNoOtherOwner = managers.length > 0 && findOwningManagers(defaultContext.context, defaultContext.path).every(({manager}) => manager === releaseManager);
	return hasNoOtherOwner && (live === 'Always' || live === 'IfNotPresent') ? live : policyForImage;
};

const defaultForPodsOnly = (value: JsonValue) => ({context}: DefaultingContext): JsonValue | undefined => context.group === '' && context.kind === 'Pod' ? value : undefined;

const containerDefaults: FieldDefaults = {
	imagePullPolicy: getDefaultPullPolicy,
	terminationMessagePath: '/dev/termination-log',
	terminationMessagePolicy: 'File',
	// Kubernetes 1.27 to 1.32 default to resizing without a restart.
	resizePolicy: defaultForPodsOnly([{resourceName: 'cpu', restartPolicy: 'NotRequired'}, {resourceName: 'memory', restartPolicy: 'NotRequired'}]),
};

const prefixWithGoType = (type: string, fields: FieldDefaults): FieldDefaults => Object.fromEntries(Object.entries(fields).map(([name, value]) => [`${type}.${name}`, value]));

/**
 * Defaults for Pods and Pod templates, from `SetDefaults_PodSpec`, `SetDefaults_Container` and related functions in
 * `pkg/apis/core/v1/defaults.go`. Verified on Kubernetes 1.37.2.
 */
export const podDefaults: FieldDefaults = {
	...prefixWithGoType('Container', containerDefaults),
	...prefixWithGoType('EphemeralContainer', containerDefaults),
	'PodSpec.dnsPolicy': 'ClusterFirst',
	'PodSpec.restartPolicy': 'Always',
	'PodSpec.schedulerName': 'default-scheduler',
	'PodSpec.securityContext': {},
	'PodSpec.terminationGracePeriodSeconds': 30,
	'PodSpec.serviceAccount': ({stored}) => hasFieldValue(stored, 'serviceAccountName') ? getFieldOrNull(stored, 'serviceAccountName') : undefined,
	'PodSpec.serviceAccountName': ({stored}) => hasFieldValue(stored, 'serviceAccount') ? getFieldOrNull(stored, 'serviceAccount') : undefined,
	'PodSpec.enableServiceLinks': defaultForPodsOnly(true),
	'ContainerPort.protocol': 'TCP',
	'ContainerPort.hostPort': defaultContext => getFieldOrNull(getEnclosingPodSpec(defaultContext), 'hostNetwork') === true ? getFieldOrNull(defaultContext.stored, 'containerPort') : undefined,
	'Probe.failureThreshold': 3,
	'Probe.periodSeconds': 10,
	'Probe.successThreshold': 1,
	'Probe.timeoutSeconds': 1,
	'HTTPGetAction.path': '/',
	'HTTPGetAction.scheme': 'HTTP',
	'HTTPGetAction.protocol': 'HTTP1',
	'GRPCAction.service': '',
	'ObjectFieldSelector.apiVersion': 'v1',
	'ResourceFieldSelector.divisor': '0',
	'FileKeySelector.optional': false,
	// Requests default to the limits in Pods, but not in Pod templates.
	'ResourceRequirements.requests': ({stored, context}) => context.group === '' && context.kind === 'Pod' && hasFieldValue(stored, 'limits') ? getFieldOrNull(stored, 'limits') : undefined,
};
