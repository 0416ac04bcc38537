import {isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {Normalizer, NormalizerContext} from '../fold.ts';
import type {FieldDifference} from '../types.ts';
import {findOwningManagers} from './holders-of.ts';

const caBundlePathsByKind: ReadonlyMap<string, readonly string[]> = new Map([
	['admissionregistration.k8s.io/MutatingWebhookConfiguration', ['webhooks.[].clientConfig.caBundle']],
	['admissionregistration.k8s.io/ValidatingWebhookConfiguration', ['webhooks.[].clientConfig.caBundle']],
	['apiextensions.k8s.io/CustomResourceDefinition', ['spec.conversion.webhook.clientConfig.caBundle', 'spec.conversion.webhookClientConfig.caBundle']],
	['apiregistration.k8s.io/APIService', ['spec.caBundle']],
]);

const caInjectorManagerPattern = /cainjector|certgen|webhook-cert|cert-controller|pilot-discovery|istiod|linkerd|service-ca|gatekeeper|kyverno/v;

const caInjectionAnnotations: readonly string[] = [
	'cert-manager.io/inject-ca-from',
	'cert-manager.io/inject-ca-from-secret',
	'cert-manager.io/inject-apiserver-ca',
	'certmanager.k8s.io/inject-ca-from',
	'certmanager.k8s.io/inject-apiserver-ca',
	'service.beta.openshift.io/inject-cabundle',
	'service.alpha.openshift.io/inject-cabundle',
];

const hasCaInjectionAnnotation = (object: JsonValue): boolean => {
	const annotations = lookupField(object, ['metadata', 'annotations'])?.value ?? null;
	return isMapping(annotations) && caInjectionAnnotations.some(name => Object.hasOwn(annotations, name));
};

/** Charts use an empty value or a base64-encoded newline as the placeholder for an injected bundle. */
const caBundlePlaceholders: ReadonlySet<JsonValue> = new Set([null, '', 'Cg==', 'Cgo=']);

const isCaBundleInjected = ({stored, path}: FieldDifference, context: NormalizerContext): boolean => caBundlePlaceholders.has(stored)
	|| hasCaInjectionAnnotation(context.desired)
	|| findOwningManagers(context, path).some(({manager}) => caInjectorManagerPattern.test(manager));

/**
 * Ignores a CA bundle injected at runtime, for example by cert-manager, OpenShift or a chart's certificate Job.
 *
 * Applies only if the chart has a placeholder or an injection annotation, or if an injector owns the field. A bundle
 * that was removed or manually replaced is drift.
 */
export const caBundleNormalizer: Normalizer = {
	code: 'ca-bundle',
	kind: 'owner',
	reason: (change, context) => (caBundlePathsByKind.get(`${context.group}/${context.kind}`) ?? []).includes(context.shape.join('.'))
		&& change.live !== null && change.live !== '' && isCaBundleInjected(change, context)
		? 'the CA bundle is injected at runtime'
		: null,
};
