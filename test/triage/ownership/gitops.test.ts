import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {findExternalOwners, releaseControllerKinds} from '../../../source/triage/ownership/gitops.ts';
import {findToolByFieldManager, findToolMarkers, type ExternalOwner} from '../../../source/triage/owners.ts';
import {buildHistory, type RecordInput} from '../../support/builders/record.ts';
import {wording} from '../../support/wording.ts';

const web = {name: 'web', namespace: 'shop'};

type JsonFields = Readonly<Record<string, JsonValue>>;

const object = (metadata: JsonFields, spec: JsonFields = {}): JsonValue => ({metadata, spec});

const managesRelease = (kind: string, value: JsonValue, release: typeof web): boolean =>
	releaseControllerKinds.some(entry => entry.kind === kind && entry.manages(value as JsonFields, release));

describe('release controllers', () => {
	it.each<readonly [string, string, JsonValue]>([
		['a HelmRelease in the same namespace', 'HelmRelease', object({name: 'web', namespace: 'shop'})],
		[
			'a HelmRelease whose targetNamespace prefixes the release name',
			'HelmRelease',
			object({name: 'b', namespace: 'flux-system'}, {targetNamespace: 'a'}),
		],
		[
			'a HelmRelease with an explicit releaseName',
			'HelmRelease',
			object({name: 'b', namespace: 'shop'}, {targetNamespace: 'other', releaseName: 'web'}),
		],
		[
			'a HelmRelease with a matching storageNamespace',
			'HelmRelease',
			object(
				{name: 'b', namespace: 'flux-system'},
				{targetNamespace: 'other', releaseName: 'web', storageNamespace: 'shop'},
			),
		],
		[
			'a HelmChart that installs into the namespace',
			'HelmChart',
			object({name: 'web', namespace: 'kube-system'}, {targetNamespace: 'shop'}),
		],
		['a Crossplane Release', 'Release', object({name: 'web'}, {forProvider: {namespace: 'shop'}})],
		[
			'a Crossplane Release with an external name',
			'Release',
			object(
				{name: 'x', annotations: {'crossplane.io/external-name': 'web'}},
				{forProvider: {namespace: 'shop'}},
			),
		],
	])('matches %s', (_, kind, value) => {
		expect(
			managesRelease(
				kind,
				value,
				kind === 'HelmRelease' && JSON.stringify(value).includes('"targetNamespace":"a"')
					? {name: 'a-b', namespace: 'flux-system'}
					: web,
			),
		).toBe(true);
	});

	it.each<readonly [string, string, JsonValue]>([
		['a HelmRelease in another namespace', 'HelmRelease', object({name: 'web', namespace: 'other'})],
		[
			'a HelmChart that installs into its own namespace',
			'HelmChart',
			object({name: 'web', namespace: 'kube-system'}),
		],
		['a Release for another namespace', 'Release', object({name: 'web'}, {forProvider: {namespace: 'other'}})],
		['another kind with the same name', 'ConfigMap', object({name: 'web', namespace: 'shop'})],
		[
			'a HelmRelease that keeps its records elsewhere',
			'HelmRelease',
			object({name: 'b', namespace: 'flux-system'}, {targetNamespace: 'shop', releaseName: 'web'}),
		],
		['a HelmRelease for another cluster', 'HelmRelease', object(web, {kubeConfig: {}})],
	])('does not match %s', (_, kind, value) => {
		expect(managesRelease(kind, value, web)).toBe(false);
	});
});

describe('findToolMarkers', () => {
	const listMarkers = (metadata: JsonFields): readonly string[] =>
		findToolMarkers({metadata}).map(({tool, mark}) => `${tool}: ${mark}`);

	it('detects Flux, Argo CD and Fleet from labels, annotations and field managers', () => {
		expect(
			listMarkers({
				labels: {'helm.toolkit.fluxcd.io/name': 'web'},
				annotations: {'argocd.argoproj.io/tracking-id': 'x', 'objectset.rio.cattle.io/id': 'default-web'},
			}),
		).toEqual([
			'flux: helm.toolkit.fluxcd.io/name',
			'argocd: argocd.argoproj.io/tracking-id',
			'fleet: objectset.rio.cattle.io/id',
		]);
		expect(
			listMarkers({
				managedFields: [
					{manager: 'argocd-controller', operation: 'Apply'},
					{manager: 'helm', operation: 'Apply'},
				],
			}),
		).toMatchInlineSnapshot(`
			[
			  "argocd: written by argocd-controller",
			]
		`);
	});

	it('ignores non-Fleet object sets, status updates, Helm and kubectl', () => {
		expect(
			listMarkers({
				annotations: {
					'objectset.rio.cattle.io/id': '',
					'objectset.rio.cattle.io/owner-gvk': 'k3s.cattle.io/v1, Kind=Addon',
				},
			}),
		).toEqual([]);
		expect(
			listMarkers({
				annotations: {
					'objectset.rio.cattle.io/id': 'fleet-manage-agent',
					'objectset.rio.cattle.io/owner-gvk': 'management.cattle.io/v3, Kind=Cluster',
				},
			}),
		).toEqual([]);
		expect(
			listMarkers({managedFields: [{manager: 'argocd-controller', operation: 'Update', subresource: 'status'}]}),
		).toEqual([]);
		expect(['helm', 'Helm', 'kubectl-edit'].map(manager => findToolByFieldManager(manager))).toEqual([
			null,
			null,
			null,
		]);
		expect(findToolByFieldManager('terraform-provider-helm_v2.13.0_x5')).toBe('terraform');
	});
});

const findOwners = (...inputs: readonly RecordInput[]): readonly ExternalOwner[] =>
	findExternalOwners(buildHistory(...inputs));

const createManifestWithKey = (kind: 'labels' | 'annotations', key: string): string =>
	`---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\n  ${kind}:\n    ${key}: payments\n`;

describe('managing tools in release records', () => {
	it.each([
		['helm-controller', 'flux'],
		['terraform-provider-helm_v2.13.0_x5', 'terraform'],
		['pulumi-resource-kubernetes', 'pulumi'],
		['crossplane-helm-provider', 'crossplane'],
		['fleetagent', 'fleet'],
	] as const)('detects the field manager %s', (manager, tool) => {
		expect(findOwners({revision: 1, manager})).toEqual([{tool, mark: wording(), where: 'revision 1'}]);
	});

	it.each([
		['labels', 'helm.toolkit.fluxcd.io/name', 'flux'],
		['annotations', 'argocd.argoproj.io/tracking-id', 'argocd'],
		['labels', 'argocd.argoproj.io/instance', 'argocd'],
	] as const)('detects a tool from manifest %s: %s', (kind, key, tool) => {
		expect(findOwners({revision: 1, manifest: createManifestWithKey(kind, key)})).toEqual([
			{tool, mark: key, where: wording('revision 1', 'ConfigMap/web')},
		]);
	});

	it.each([
		['fleet.cattle.io/bundle-id', 'shop', 'fleet'],
		['fleet.cattle.io/bundle-id', 'rke2', 'k3s'],
		['catalog.cattle.io/ui-source-repo', 'rancher-charts', 'rancher'],
	] as const)('detects the chart annotation %s=%s', (key, value, tool) => {
		expect(findOwners({revision: 1, chartAnnotations: {[key]: value}})).toEqual([
			{tool, mark: `${key}=${value}`, where: wording('revision 1')},
		]);
	});

	it('detects Flux from record labels and its unlock description', () => {
		expect(findOwners({revision: 1, labels: {'helm.toolkit.fluxcd.io/name': 'web'}})[0]?.tool).toBe('flux');
		expect(
			findOwners({
				revision: 1,
				status: 'failed',
				description: "Release unlocked from stale 'pending-upgrade' state",
			})[0]?.tool,
		).toBe('flux');
	});

	it('reports each tool once, with its first marker', () => {
		expect(
			findOwners(
				{revision: 1, status: 'superseded', manager: 'helm-controller'},
				{
					revision: 2,
					manager: 'helm-controller',
					manifest: createManifestWithKey('labels', 'helm.toolkit.fluxcd.io/name'),
				},
			),
		).toEqual([{tool: 'flux', mark: wording(), where: 'revision 2'}]);
	});
});

describe('managing tools in live resources', () => {
	const history = buildHistory({revision: 1});
	const live = (metadata: Readonly<Record<string, JsonValue>>): JsonValue => ({
		kind: 'ConfigMap',
		metadata: {name: 'web', ...metadata},
	});

	it('detects tools from annotations and field managers', () => {
		expect(
			findExternalOwners(history, [
				live({annotations: {'argocd.argoproj.io/tracking-id': 'web:/ConfigMap:shop/web'}}),
			]),
		).toEqual([{tool: 'argocd', mark: 'argocd.argoproj.io/tracking-id', where: 'live ConfigMap/web'}]);
		expect(
			findExternalOwners(history, [
				null,
				live({managedFields: [{manager: 'helm-controller', operation: 'Apply'}]}),
			]),
		).toEqual([{tool: 'flux', mark: wording(), where: 'live ConfigMap/web'}]);
		expect(
			findExternalOwners(history, [
				live({
					managedFields: [
						{manager: 'helm', operation: 'Apply'},
						{manager: 'kube-controller-manager', operation: 'Update', subresource: 'status'},
					],
				}),
			]),
		).toEqual([]);
	});

	it('reports a tool once when several custom resources manage the release', () => {
		const helmChartOwner: ExternalOwner = {
			tool: 'k3s',
			mark: 'HelmChart kube-system/web keeps this release',
			where: 'live objects',
		};
		expect(findExternalOwners(history, [], [helmChartOwner, {...helmChartOwner, mark: 'another'}])).toEqual([
			helmChartOwner,
		]);
	});
});

describe('releases without a managing tool', () => {
	it.each([
		['argocd.argoproj.io/sync-wave', 'annotations'],
		['argocd.argoproj.io/hook', 'annotations'],
		['helm.toolkit.fluxcd.io/driftDetection', 'annotations'],
		['app.kubernetes.io/managed-by', 'labels'],
	] as const)('ignores %s, which charts set regardless of the installer', (key, kind) => {
		expect(findOwners({revision: 1, manifest: createManifestWithKey(kind, key)})).toEqual([]);
	});

	it('ignores markers inside ConfigMap data', () => {
		expect(
			findOwners({
				revision: 1,
				manifest:
					'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: argocd-cm\ndata:\n  application.instanceLabelKey: argocd.argoproj.io/instance\n  example: |\n    labels:\n      argocd.argoproj.io/instance: x\n',
			}),
		).toEqual([]);
	});

	it('ignores Rancher catalog annotations', () => {
		expect(
			findOwners({
				revision: 1,
				chartAnnotations: {'catalog.cattle.io/certified': 'rancher', 'catalog.cattle.io/release-name': 'web'},
			}),
		).toEqual([]);
	});

	it('ignores tools that wrote only old revisions', () => {
		expect(
			findOwners(
				{revision: 1, status: 'superseded', manager: 'helm-controller'},
				{revision: 2, status: 'superseded'},
				{revision: 3},
			),
		).toEqual([]);
	});

	it('ignores manual record edits', () => {
		expect(findOwners({revision: 1, manager: 'kubectl-edit'})).toEqual([]);
	});
});
