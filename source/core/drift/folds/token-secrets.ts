import {isList, isMapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {lookupField} from '../fields/steps.ts';
import type {Normalizer, NormalizerContext} from '../fold.ts';
import type {FieldDifference} from '../types.ts';

const tokenSecretType = 'kubernetes.io/service-account-token';

const tokenControllerFields: ReadonlySet<string> = new Set(['data.token', 'data.ca.crt', 'data.namespace', 'data.service-ca.crt', 'metadata.annotations.kubernetes.io/service-account.uid', 'metadata.labels.kubernetes.io/legacy-token-last-used']);

const isGeneratedSecretReference = (item: JsonValue, account: JsonValue): boolean => {
	const name = isMapping(item) && Object.keys(item).length === 1 ? item['name'] : null;
	return typeof name === 'string' && typeof account === 'string' && ['token', 'dockercfg'].some(infix =>
		name.startsWith(`${account}-${infix}-`) && /^[\da-z]{5}$/v.test(name.slice(account.length + infix.length + 2)));
};

const hasOnlyGeneratedSecrets = ({live}: FieldDifference, {shape, desired}: NormalizerContext): boolean => {
	const account = lookupField(desired, ['metadata', 'name'])?.value ?? null;
	const items = shape.length === 1 && isList(live) ? live : (shape.length === 2 && shape[1] === '[]' ? [live] : []);
	return (shape[0] === 'secrets' || shape[0] === 'imagePullSecrets') && items.length > 0 && items.every(item => isGeneratedSecretReference(item, account));
};

const isTokenControllerField = ({live}: FieldDifference, {shape, desired}: NormalizerContext): boolean => {
	const keys = shape.length === 1 && isMapping(live) ? Object.keys(live).map(key => `${shape[0]!}.${key}`) : [shape.join('.')];
	return lookupField(desired, ['type'])?.value === tokenSecretType && keys.length > 0 && keys.every(key => tokenControllerFields.has(key));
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
		if (context.group !== '' || change.change !== 'extra') {
			return null;
		}

		const isControllerManaged = (context.kind === 'ServiceAccount' && hasOnlyGeneratedSecrets(change, context)) || (context.kind === 'Secret' && isTokenControllerField(change, context));
		return isControllerManaged ? 'a controller manages service account tokens' : null;
	},
};
