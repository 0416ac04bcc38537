import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {findExternalOwners, managesRelease} from '../../../source/triage/ownership/gitops.ts';
import {findToolByFieldManager, findToolMarkers, type ExternalOwner} from '../../../source/triage/ownership/owner.ts';
import {buildHistory, type RecordInput} from '../../support/builders/record.ts';

const web = {name: 'web', namespace: 'shop'};

type Part = Readonly<Record<string, JsonValue>>;

const object = (metadata: Part, spec: Part = {}): JsonValue => ({metadata, spec});

describe('an object that keeps a release', () => {
	it.each<readonly [string, string, JsonValue]>([
		['a HelmRelease beside it', 'HelmRelease', object({name: 'web', namespace: 'shop'})],
		[
			'a HelmRelease elsewhere, which puts the namespace before the name',
			'HelmRelease',
			object({name: 'b', namespace: 'flux-system'}, {targetNamespace: 'a'}),
		],
		[
			'a HelmRelease with a name of its own',
			'HelmRelease',
			object({name: 'b', namespace: 'flux-system'}, {targetNamespace: 'shop', releaseName: 'web'}),
		],
		[
			'a HelmRelease that keeps its records here',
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
		['a Release of Crossplane', 'Release', object({name: 'web'}, {forProvider: {namespace: 'shop'}})],
		[
			'a Release under another name',
			'Release',
			object(
				{name: 'x', annotations: {'crossplane.io/external-name': 'web'}},
				{forProvider: {namespace: 'shop'}},
			),
		],
	])('is %s', (_, kind, value) => {
		expect(
			managesRelease(
				kind,
				value,
				kind === 'HelmRelease' && JSON.stringify(value).includes('"targetNamespace":"a"')
					? {name: 'a-b', namespace: 'a'}
					: web,
			),
		).toBe(true);
	});

	it.each<readonly [string, string, JsonValue]>([
		['a HelmRelease of another namespace', 'HelmRelease', object({name: 'web', namespace: 'other'})],
		[
			'a HelmChart that installs into its own namespace',
			'HelmChart',
			object({name: 'web', namespace: 'kube-system'}),
		],
		['a Release for another namespace', 'Release', object({name: 'web'}, {forProvider: {namespace: 'other'}})],
		['something else of that name', 'ConfigMap', object({name: 'web', namespace: 'shop'})],
		['nothing', 'HelmRelease', null],
	])('is not %s', (_, kind, value) => {
		expect(managesRelease(kind, value, web)).toBe(false);
	});
});

describe('the marks of tools on an object', () => {
	const marks = (metadata: Part): readonly string[] =>
		findToolMarkers({metadata}).map(({tool, mark}) => `${tool}: ${mark}`);

	it('are keys of Flux and Argo CD, the set id of Fleet, and who writes it', () => {
		expect(
			marks({
				labels: {'helm.toolkit.fluxcd.io/name': 'web'},
				annotations: {'argocd.argoproj.io/tracking-id': 'x', 'objectset.rio.cattle.io/id': 'default-web'},
			}),
		).toEqual([
			'flux: helm.toolkit.fluxcd.io/name',
			'argocd: argocd.argoproj.io/tracking-id',
			'fleet: objectset.rio.cattle.io/id',
		]);
		expect(
			marks({
				managedFields: [
					{manager: 'argocd-controller', operation: 'Apply'},
					{manager: 'helm', operation: 'Apply'},
				],
			}),
		).toEqual(['argocd: written by argocd-controller']);
	});

	it('are none of sets that another controller owns, of statuses, of Helm and of people', () => {
		expect(
			marks({
				annotations: {
					'objectset.rio.cattle.io/id': '',
					'objectset.rio.cattle.io/owner-gvk': 'k3s.cattle.io/v1, Kind=Addon',
				},
			}),
		).toEqual([]);
		expect(
			marks({
				annotations: {
					'objectset.rio.cattle.io/id': 'fleet-manage-agent',
					'objectset.rio.cattle.io/owner-gvk': 'management.cattle.io/v3, Kind=Cluster',
				},
			}),
		).toEqual([]);
		expect(
			marks({managedFields: [{manager: 'argocd-controller', operation: 'Update', subresource: 'status'}]}),
		).toEqual([]);
		expect(['helm', 'Helm', 'kubectl-edit'].map(manager => findToolByFieldManager(manager))).toEqual([
			null,
			null,
			null,
		]);
		expect(findToolByFieldManager('terraform-provider-helm_v2.13.0_x5')).toBe('terraform');
	});
});

const owners = (...inputs: readonly RecordInput[]): readonly ExternalOwner[] =>
	findExternalOwners(buildHistory(...inputs));

const withMark = (kind: 'labels' | 'annotations', key: string): string =>
	`---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\n  ${kind}:\n    ${key}: payments\n`;

describe('an owner', () => {
	it.each([
		['helm-controller', 'flux'],
		['terraform-provider-helm_v2.13.0_x5', 'terraform'],
		['pulumi-resource-kubernetes', 'pulumi'],
		['crossplane-helm-provider', 'crossplane'],
		['fleetagent', 'fleet'],
	] as const)('is seen in the writer of a record: %s', (manager, tool) => {
		expect(owners({revision: 1, manager})).toEqual([{tool, mark: `written by ${manager}`, where: 'record 1'}]);
	});

	it.each([
		['labels', 'helm.toolkit.fluxcd.io/name', 'flux'],
		['annotations', 'argocd.argoproj.io/tracking-id', 'argocd'],
		['labels', 'argocd.argoproj.io/instance', 'argocd'],
	] as const)('is seen in %s of an object of the manifest: %s', (kind, key, tool) => {
		expect(owners({revision: 1, manifest: withMark(kind, key)})).toEqual([
			{tool, mark: key, where: 'ConfigMap/web in record 1'},
		]);
	});

	it.each([
		['fleet.cattle.io/bundle-id', 'shop', 'fleet'],
		['fleet.cattle.io/bundle-id', 'rke2', 'k3s'],
		['catalog.cattle.io/ui-source-repo', 'rancher-charts', 'rancher'],
	] as const)('is seen in the annotations of the chart: %s=%s', (key, value, tool) => {
		expect(owners({revision: 1, chartAnnotations: {[key]: value}})).toEqual([
			{tool, mark: `${key}=${value}`, where: 'chart in record 1'},
		]);
	});

	it('is seen in labels of the record, and in the text of an unlock', () => {
		expect(owners({revision: 1, labels: {'helm.toolkit.fluxcd.io/name': 'web'}})[0]?.tool).toBe('flux');
		expect(
			owners({
				revision: 1,
				status: 'failed',
				description: "Release unlocked from stale 'pending-upgrade' state",
			})[0]?.tool,
		).toBe('flux');
	});

	it('stands once for each tool, with its first mark', () => {
		expect(
			owners(
				{revision: 1, status: 'superseded', manager: 'helm-controller'},
				{revision: 2, manager: 'helm-controller', manifest: withMark('labels', 'helm.toolkit.fluxcd.io/name')},
			),
		).toEqual([{tool: 'flux', mark: 'written by helm-controller', where: 'record 2'}]);
	});
});

describe('an owner by live objects', () => {
	const history = buildHistory({revision: 1});
	const live = (metadata: Readonly<Record<string, JsonValue>>): JsonValue => ({
		kind: 'ConfigMap',
		metadata: {name: 'web', ...metadata},
	});

	it('is seen in what the tool put on, or in who writes them', () => {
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
		).toEqual([{tool: 'flux', mark: 'written by helm-controller', where: 'live ConfigMap/web'}]);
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

	it('is named by an object of its controller, once for each tool', () => {
		const maker: ExternalOwner = {
			tool: 'k3s',
			mark: 'HelmChart kube-system/web keeps this release',
			where: 'live objects',
		};
		expect(findExternalOwners(history, [], [maker, {...maker, mark: 'another'}])).toEqual([maker]);
	});
});

describe('no owner', () => {
	it.each([
		['argocd.argoproj.io/sync-wave', 'annotations'],
		['argocd.argoproj.io/hook', 'annotations'],
		['helm.toolkit.fluxcd.io/driftDetection', 'annotations'],
		['app.kubernetes.io/managed-by', 'labels'],
	] as const)('is proven by %s, which charts carry whoever installs them', (key, kind) => {
		expect(owners({revision: 1, manifest: withMark(kind, key)})).toEqual([]);
	});

	it("is proven by a mark inside of a ConfigMap's text", () => {
		expect(
			owners({
				revision: 1,
				manifest:
					'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: argocd-cm\ndata:\n  application.instanceLabelKey: argocd.argoproj.io/instance\n  example: |\n    labels:\n      argocd.argoproj.io/instance: x\n',
			}),
		).toEqual([]);
	});

	it("is proven by annotations that a chart has in Rancher's catalogue", () => {
		expect(
			owners({
				revision: 1,
				chartAnnotations: {'catalog.cattle.io/certified': 'rancher', 'catalog.cattle.io/release-name': 'web'},
			}),
		).toEqual([]);
	});

	it('is left of long ago', () => {
		expect(
			owners(
				{revision: 1, status: 'superseded', manager: 'helm-controller'},
				{revision: 2, status: 'superseded'},
				{revision: 3},
			),
		).toEqual([]);
	});

	it('is a hand that edited a record', () => {
		expect(owners({revision: 1, manager: 'kubectl-edit'})).toEqual([]);
	});
});
