import {describe, expect, it} from 'vitest';
import {hasKeepPolicy, hasLiveKeepPolicy, isKeptOnUninstall} from '../../../source/core/object/resource-policy.ts';
import type {JsonValue} from '../../../source/core/record/types.ts';

const object = (annotations: JsonValue): JsonValue => ({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'web', namespace: 'shop', annotations}});

describe('the policy to keep an object', () => {
	it('is the policy to keep it, as Helm reads each of the two', () => {
		expect(hasLiveKeepPolicy(object({'helm.sh/resource-policy': 'keep'}))).toBe(true);
		expect(hasLiveKeepPolicy(object({'helm.sh/resource-policy': ' Keep '}))).toBe(false);
		expect(isKeptOnUninstall({'helm.sh/resource-policy': ' Keep '})).toBe(true);
		expect(isKeptOnUninstall({'helm.sh/resource-policy': 'retain'})).toBe(false);
		expect(isKeptOnUninstall({})).toBe(false);
	});

	it('counts for an upgrade only as exactly this text', () => {
		expect(hasKeepPolicy({'helm.sh/resource-policy': 'keep'})).toBe(true);
		expect(hasKeepPolicy({'helm.sh/resource-policy': ' Keep '})).toBe(false);
		expect(hasKeepPolicy({})).toBe(false);
	});

	it('keeps nothing that has no annotations', () => {
		expect(hasLiveKeepPolicy(null)).toBe(false);
		expect(hasLiveKeepPolicy(undefined)).toBe(false);
		expect(hasLiveKeepPolicy(object(null))).toBe(false);
	});
});
