import {isMapping, type Mapping} from '../../record/json-kinds.ts';
import type {JsonValue} from '../../record/types.ts';
import {eachAt, itemsAt} from './parts.ts';
import {lost, moved, type Convert} from './types.ts';

/** `v1beta1` defaults for fields that `v1` requires or defaults differently. */
const unsaid: ReadonlyArray<readonly [string, JsonValue]> = [
	['failurePolicy', 'Ignore'],
	['matchPolicy', 'Exact'],
	['timeoutSeconds', 30],
	['admissionReviewVersions', ['v1beta1']],
];

const said = (webhook: Mapping): Mapping => ({...webhook, ...Object.fromEntries(unsaid.filter(([key]) => !Object.hasOwn(webhook, key)))});

const isQuiet = (webhook: Mapping): boolean => webhook['sideEffects'] === 'None' || webhook['sideEffects'] === 'NoneOnDryRun';

/**
 * `admissionregistration.k8s.io/v1` changes several defaults and requires webhooks to be safe for dry runs (Kubernetes
 * deprecation guide, 1.22).
 */
export const webhooks: Convert = value => {
	const all = itemsAt(value, 'webhooks').filter(webhook => isMapping(webhook));
	const missing = unsaid.filter(([key]) => all.some(webhook => !Object.hasOwn(webhook, key)));
	return {
		value: missing.length === 0 ? value : eachAt(value, 'webhooks', said),
		flags: [
			...missing.map(([key, was]) => moved(`webhooks[].${key}`, `is set to its old default ${JSON.stringify(was)}, which no longer applies`)),
			...all.every(webhook => isQuiet(webhook)) ? [] : [lost('webhooks[].sideEffects', 'must be None or NoneOnDryRun; ask the webhook author which applies')],
		],
	};
};
