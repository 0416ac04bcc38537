import {isMapping} from '../record/json-kinds.ts';
import {isJsonEqual} from '../record/same-value.ts';
import type {JsonValue} from '../record/types.ts';
import type {Difference} from './difference.ts';
import {lookupField} from './fields/steps.ts';
import {encodeStringData} from './next/as-served.ts';

/** `arrived` lists the `stringData` keys whose values match the live `data`. */
type NormalizedSecret = {readonly desired: JsonValue; readonly arrived: readonly Difference[]};

/**
 * Moves a Secret's `stringData` into `data`, so that a changed key produces a single difference. Matching keys are
 * returned separately so they can be reported as ignored differences.
 */
export const normalizeSecret = (group: string, kind: string, desired: JsonValue, live: JsonValue): NormalizedSecret => {
	const stringData = lookupField(desired, ['stringData'])?.value ?? null;
	if (group !== '' || kind !== 'Secret' || !isMapping(stringData) || lookupField(live, ['stringData']) !== null) {
		return {desired, arrived: []};
	}

	const served = encodeStringData(desired);
	const matchesLive = (key: string): boolean => {
		const [desiredField, liveField] = [lookupField(served, ['data', key]), lookupField(live, ['data', key])];
		return desiredField !== null && liveField !== null && isJsonEqual(desiredField.value, liveField.value);
	};

	const matchingKeys = Object.keys(stringData).filter(key => matchesLive(key)).map((key): Difference => ({
		change: {
			path: ['stringData', key],
			change: 'missing',
			stored: stringData[key]!,
			live: null,
		},
		storedParent: stringData,
		liveParent: null,
		shape: ['stringData', key],
		relation: 'stored',
	}));
	return {desired: served, arrived: matchingKeys};
};
