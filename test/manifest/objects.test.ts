import {describe, expect, it} from 'vitest';
import {
	getUninstallPolicy,
	hasKeepPolicy,
	hasLiveKeepPolicy,
	isKeptAtUninstall,
	isKeptOnUninstall,
	scanManifestKinds,
} from '../../source/manifest/objects.ts';
import {splitManifest} from '../../source/manifest/split.ts';
import type {JsonValue} from '../../source/shared/json.ts';

describe('scanManifestKinds', () => {
	it('lists each kind once in manifest order', () => {
		expect(
			scanManifestKinds(
				'---\n# Source: web/a.yaml\napiVersion: v1\nkind: ConfigMap\n---\nkind: "Deployment"\napiVersion: \'apps/v1\'\n---\napiVersion: v1\nkind: ConfigMap\n',
			),
		).toEqual([
			{apiVersion: 'v1', kind: 'ConfigMap'},
			{apiVersion: 'apps/v1', kind: 'Deployment'},
		]);
	});

	it('skips Lists, documents without a kind and nested kind fields', () => {
		expect(
			scanManifestKinds(
				'---\napiVersion: v1\nkind: List\nitems: []\n---\napiVersion: v1\n---\napiVersion: v1\nkind: ConfigMap\ndata:\n  kind: Secret\n  apiVersion: v9\n',
			),
		).toEqual([{apiVersion: 'v1', kind: 'ConfigMap'}]);
	});
});

const policies = (manifest: string): ReadonlyArray<readonly [string | null, boolean]> =>
	splitManifest(manifest).map(document => [getUninstallPolicy(document), isKeptAtUninstall(document)]);

describe('resource policy on uninstall', () => {
	it('ignores case and surrounding whitespace', () => {
		expect(
			policies(
				'apiVersion: v1\nkind: Pod\nmetadata: {name: a, annotations: {helm.sh/resource-policy: " Keep "}}\n',
			),
		).toEqual([[' Keep ', true]]);
		expect(
			policies(
				'apiVersion: v1\nkind: Pod\nmetadata: {name: a, annotations: {helm.sh/resource-policy: retain}}\n',
			),
		).toEqual([['retain', false]]);
		expect(policies('apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n')).toEqual([[null, false]]);
	});

	it('uses the policy of a List, not of its items', () => {
		const item =
			'- {apiVersion: v1, kind: Pod, metadata: {name: a, annotations: {helm.sh/resource-policy: keep}}}\n';
		expect(policies(`apiVersion: v1\nkind: List\nitems:\n${item}`)).toEqual([[null, false]]);
		expect(
			policies(
				`apiVersion: v1\nkind: List\nmetadata: {annotations: {helm.sh/resource-policy: keep}}\nitems:\n${item}`,
			),
		).toEqual([['keep', true]]);
	});
});

const object = (annotations: JsonValue): JsonValue => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata: {name: 'web', namespace: 'shop', annotations},
});

describe('keep policy', () => {
	it('matches "keep" exactly on live resources and loosely on uninstall', () => {
		expect(hasLiveKeepPolicy(object({'helm.sh/resource-policy': 'keep'}))).toBe(true);
		expect(hasLiveKeepPolicy(object({'helm.sh/resource-policy': ' Keep '}))).toBe(false);
		expect(isKeptOnUninstall({'helm.sh/resource-policy': ' Keep '})).toBe(true);
		expect(isKeptOnUninstall({'helm.sh/resource-policy': 'retain'})).toBe(false);
		expect(isKeptOnUninstall({})).toBe(false);
	});

	it('requires exactly "keep" on upgrade', () => {
		expect(hasKeepPolicy({'helm.sh/resource-policy': 'keep'})).toBe(true);
		expect(hasKeepPolicy({'helm.sh/resource-policy': ' Keep '})).toBe(false);
		expect(hasKeepPolicy({})).toBe(false);
	});

	it('does not keep a resource without annotations', () => {
		expect(hasLiveKeepPolicy(null)).toBe(false);
		expect(hasLiveKeepPolicy(undefined)).toBe(false);
		expect(hasLiveKeepPolicy(object(null))).toBe(false);
	});
});
