import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {mapListField, getChildList} from './parts.ts';
import {noteManualChange, noteLosslessChange, type ResourceConverter} from './types.ts';

/** `v1beta1` defaults for fields that `v1` requires or defaults differently. */
const legacyWebhookDefaults: ReadonlyArray<readonly [string, JsonValue]> = [
	['failurePolicy', 'Ignore'],
	['matchPolicy', 'Exact'],
	['timeoutSeconds', 30],
	['admissionReviewVersions', ['v1beta1']],
];

const applyLegacyWebhookDefaults = (webhook: Mapping): Mapping => ({...webhook, ...Object.fromEntries(legacyWebhookDefaults.filter(([key]) => !Object.hasOwn(webhook, key)))});

const isDryRunSafe = (webhook: Mapping): boolean => webhook['sideEffects'] === 'None' || webhook['sideEffects'] === 'NoneOnDryRun';

/**
 * `admissionregistration.k8s.io/v1` changes several defaults and requires webhooks to be safe for dry runs (Kubernetes
 * deprecation guide, 1.22).
 */
export const convertWebhookConfiguration: ResourceConverter = value => {
	const webhookList = getChildList(value, 'webhooks').filter(webhook => isMapping(webhook));
	const missing = legacyWebhookDefaults.filter(([key]) => webhookList.some(webhook => !Object.hasOwn(webhook, key)));
	return {
		value: missing.length === 0 ? value : mapListField(value, 'webhooks', applyLegacyWebhookDefaults),
		flags: [
			...missing.map(([key, oldDefault]) => noteLosslessChange(`webhooks[].${key}`, `is set to its old default ${JSON.stringify(oldDefault)}, which no longer applies`)),
			...webhookList.every(webhook => isDryRunSafe(webhook)) ? [] : [noteManualChange('webhooks[].sideEffects', 'must be None or NoneOnDryRun; ask the webhook author which applies')],
		],
	};
};
