import {describe, expect, it} from 'vitest';
import {listDeclaredKinds} from '../../source/manifest/address.ts';
import {sortForInstall, sortForUninstall} from '../../source/manifest/install-order.ts';
import {getDocumentAddress, isHook} from '../../source/manifest/objects.ts';
import {splitManifest} from '../../source/manifest/split.ts';

const kinds = [
	'Zebra',
	'Ingress',
	'Service',
	'CronJob',
	'Apple',
	'ValidatingWebhookConfiguration',
	'Namespace',
	'Deployment',
	'Secret',
].map((kind, index) => ({kind, index}));
const names = (documents: ReadonlyArray<{readonly kind: string}>): string => documents.map(({kind}) => kind).join(' ');

describe('resource order', () => {
	it('matches the install order of Helm 3 and 4, with unknown kinds last', () => {
		expect(names(sortForInstall(kinds, 4))).toBe(
			'Namespace Secret Service Deployment CronJob Ingress ValidatingWebhookConfiguration Apple Zebra',
		);
		expect(names(sortForInstall(kinds, 3))).toBe(
			'Namespace Secret Service Deployment CronJob Ingress Apple ValidatingWebhookConfiguration Zebra',
		);
	});

	it("matches Helm's uninstall order, with Services before workloads", () => {
		expect(names(sortForUninstall(kinds, 4))).toBe(
			'ValidatingWebhookConfiguration Ingress Service CronJob Deployment Secret Namespace Apple Zebra',
		);
	});

	it('keeps the order within a kind and puts documents without a kind last', () => {
		const documents = [
			{kind: null, name: 'x'},
			{kind: 'Pod', name: 'b'},
			{kind: 'Pod', name: 'a'},
		];
		expect(sortForInstall(documents, 4).map(({name}) => name)).toEqual(['b', 'a', 'x']);
	});
});

describe('hooks', () => {
	it('detects a hook by its helm.sh/hook annotation regardless of value', () => {
		const document = (annotations: string): string =>
			`apiVersion: v1\nkind: Pod\nmetadata: {name: a, annotations: ${annotations}}\n`;
		expect(
			['{helm.sh/hook: pre-install}', '{helm.sh/hook: ""}', '{helm.sh/hook-weight: "1"}', '{}'].map(annotations =>
				isHook(splitManifest(document(annotations))[0]!),
			),
		).toEqual([true, true, false, false]);
	});
});

describe('CRDs in a manifest', () => {
	const crdManifest = (scope: string): string =>
		`apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: gadgets.example.com}\nspec: {group: example.com, scope: ${scope}, names: {kind: Gadget}, versions: [{name: v1}, {name: v2}]}\n---\napiVersion: example.com/v1\nkind: Gadget\nmetadata: {name: a}\n`;

	it('uses the CRD scope in custom resource addresses', () => {
		const addresses = ['Cluster', 'Namespaced'].map(scope => {
			const documents = splitManifest(crdManifest(scope));
			return getDocumentAddress(documents[1]!, 'shop', listDeclaredKinds(documents));
		});
		expect(addresses).toEqual(['Gadget.example.com/a', 'Gadget.example.com/shop/a']);
	});

	it('skips incomplete CRDs and reads v1beta1 CRDs', () => {
		expect(
			listDeclaredKinds(
				splitManifest(
					'apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: a}\nspec: {group: 3}\n',
				),
			),
		).toEqual([]);
		expect(
			listDeclaredKinds(
				splitManifest(
					'apiVersion: apiextensions.k8s.io/v1beta1\nkind: CustomResourceDefinition\nmetadata: {name: a}\nspec: {group: a.b, version: v1, scope: Cluster, names: {kind: A}}\n',
				),
			),
		).toEqual([{apiVersion: 'a.b/v1', kind: 'A', namespaced: false}]);
	});

	it('returns no address for an unnamed resource', () => {
		const [unnamed, generated, wrong] = splitManifest(
			'kind: A\n---\napiVersion: v1\nkind: Pod\nmetadata: {generateName: a-}\n---\napiVersion: v1\nkind: Pod\nmetadata: {name: a, labels: {b: 1}}\n',
		);
		expect([unnamed!, generated!, wrong!].map(document => getDocumentAddress(document, 'shop', null))).toEqual([
			null,
			null,
			'Pod/shop/a',
		]);
	});
});
