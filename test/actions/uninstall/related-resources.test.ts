import {Buffer} from 'node:buffer';
import {describe, expect, it} from 'vitest';
import {listThirdPartyFinalizers} from '../../../source/actions/preflight/finalizer-controller.ts';
import {listChartCrds} from '../../../source/actions/uninstall/objects.ts';
import type {Release} from '../../../source/helm/types.ts';

const crdManifest = (name: string): string =>
	`apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: ${name}\n`;
const buildChartFile = (name: string, text: string) => ({name, data: Buffer.from(text).toString('base64')});
const buildRelease = (chart: unknown) => ({json: JSON.stringify({name: 'web', chart})}) as Release;

describe('listChartCrds', () => {
	it('lists each CRD under crds/ once, including multi-document files', () => {
		expect(
			listChartCrds(
				buildRelease({
					files: [
						buildChartFile('crds/a.yaml', `${crdManifest('one.test')}---\n${crdManifest('two.test')}`),
						buildChartFile('crds/b.yaml', crdManifest('one.test')),
						buildChartFile('crds/readme.md', 'No object.'),
						buildChartFile('files/crds/c.yaml', crdManifest('three.test')),
					],
				}),
			),
		).toEqual(['one.test', 'two.test']);
	});

	it('returns no CRDs when the chart files are missing or malformed', () => {
		expect(listChartCrds(buildRelease({}))).toEqual([]);
		expect(listChartCrds(buildRelease(null))).toEqual([]);
		expect(listChartCrds(buildRelease({files: 'crds/'}))).toEqual([]);
		expect(listChartCrds(buildRelease({files: [{name: 'crds/a.yaml'}, 'crds/b.yaml', null]}))).toEqual([]);
	});
});

describe('listThirdPartyFinalizers', () => {
	it('lists finalizers with their field managers, excluding built-in ones', () => {
		const metadata = {
			finalizers: ['kubernetes.io/pv-protection', 'a.test/one', 7, 'b.test/two'],
			managedFields: [
				null,
				{manager: 'operator', fieldsV1: {'f:metadata': {'f:finalizers': {'.': {}, 'v:"a.test/one"': {}}}}},
			],
		};
		expect(listThirdPartyFinalizers({apiVersion: 'v1', kind: 'Pod', metadata})).toEqual([
			{name: 'a.test/one', writer: 'operator'},
			{name: 'b.test/two', writer: null},
		]);
		expect(listThirdPartyFinalizers(null)).toEqual([]);
		expect(listThirdPartyFinalizers({apiVersion: 'v1', kind: 'Pod', metadata: {finalizers: 'x'}})).toEqual([]);
	});
});
