import {getResourceStatus} from '../health/read.ts';
import {isApiObject, getObjectField, getStringField, getStringMapField} from '../object/api-value.ts';
import {parseQuantity} from '../quantity/quantity.ts';
import type {JsonValue} from '../record/types.ts';
import type {ExhaustedQuota} from './types.ts';

/**
 * Finds ResourceQuota limits where `used` has reached `hard`, or exceeds it because the quota was lowered. Quotas
 * without a status have not been calculated yet.
 */
export const findExhaustedQuotas = (quotas: readonly JsonValue[]): readonly ExhaustedQuota[] => quotas.filter(quota => isApiObject(quota)).flatMap(quota => {
	const [hard, used] = [getStringMapField(getResourceStatus(quota), 'hard'), getStringMapField(getResourceStatus(quota), 'used')];
	return Object.entries(hard).flatMap(([resource, hardLimit]) => {
		const [limit, usage] = [parseQuantity(hardLimit), parseQuantity(used[resource] ?? null)];
		return limit === null || usage === null || usage < limit
			? []
			: [{
				quota: getStringField(getObjectField(quota, 'metadata'), 'name') ?? '', resource, used: used[resource]!, hard: hardLimit,
			}];
	});
});
