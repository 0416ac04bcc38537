/** Test cases for rules based on what the latest upgrade or rollback changed. */
import {expect} from 'vitest';
import type {Facts, Finding} from '../../source/triage/types.ts';
import {buildFacts} from '../support/builders/facts.ts';
import {buildHistory, type RecordInput} from '../support/builders/record.ts';

type Case = {
	readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>;
	readonly quiet: ReadonlyArray<readonly [string, Facts]>;
};

const facts = (...inputs: readonly RecordInput[]): Facts => buildFacts(buildHistory(...inputs));

const object = (kind: string, name: string, rest = ''): string =>
	`---\napiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}`;
const kept = '  annotations:\n    helm.sh/resource-policy: keep\n';
const workload = (image: string, replicas = 1): string =>
	`---\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: ${replicas}\n  template:\n    spec:\n      containers:\n        - name: web\n          image: ${image}\n`;

const chartValues = {replicas: 1, image: {tag: 'stable', name: 'web'}};
const given: RecordInput = {revision: 1, status: 'superseded', chartValues, config: {replicas: 3, image: {tag: 'v2'}}};
const emptied: RecordInput = {revision: 2, chartValues, config: {image: {tag: 'v3'}}};

const old: RecordInput = {
	revision: 1,
	status: 'superseded',
	manifest: object('ConfigMap', 'web') + object('Service', 'web'),
};
const without: RecordInput = {revision: 2, manifest: object('ConfigMap', 'web')};

const same = object('ConfigMap', 'web');
const backToSame: readonly RecordInput[] = [
	{revision: 1, status: 'superseded', manifest: same},
	{revision: 2, status: 'superseded', manifest: same},
	{revision: 3, manifest: same, description: 'Rollback to 1'},
];

export const upgradeCases: Readonly<Record<string, Case>> = {
	'values-lost': {
		fires: [
			[
				'a dropped value',
				facts(given, emptied),
				{
					severity: 'warning',
					confidence: 'likely',
					recommended: 'upgrade',
					title: '1 value set in revision 1 is missing from revision 2.',
				},
			],
			[
				'a failed upgrade that dropped all values',
				facts({...given, status: 'deployed'}, {...emptied, status: 'failed', config: {}}),
				{title: '2 values set in revision 1 are missing from revision 2.'},
			],
			[
				'a value dropped two revisions ago',
				facts(given, {...emptied, status: 'superseded'}, {...emptied, revision: 3}),
				{title: '1 value set in revision 1 is missing from revision 3.'},
			],
			[
				'a key that the chart has no default for',
				facts({...given, config: {extra: 'x'}}, {...emptied, config: {}}),
				{recommended: 'upgrade'},
			],
		],
		quiet: [
			['unchanged values', facts(given, {...given, revision: 2, status: 'deployed'})],
			[
				'a dropped value that equals the default',
				facts({...given, config: {replicas: 1}}, {...emptied, config: {}}),
			],
			[
				'a key that the newer chart does not have',
				facts(
					{...given, config: {replicas: 3}},
					{...emptied, config: {}, chartVersion: '1.0.0', chartValues: {image: {}}},
				),
			],
			[
				'a rollback to a revision with fewer values',
				facts(
					{...emptied, revision: 1, status: 'superseded'},
					{...given, revision: 2},
					{...emptied, revision: 3, description: 'Rollback to 1'},
				),
			],
			['a corrupt previous record', facts({...given, payload: ''}, emptied)],
			['an older revision that failed', facts({...given, status: 'failed'}, emptied)],
		],
	},
	'objects-deleted-by-upgrade': {
		fires: [
			[
				'a deleted resource',
				facts(old, without),
				{severity: 'warning', recommended: null, title: 'Upgrade to revision 2 deleted Service/web.'},
			],
			[
				'a deleted PVC',
				facts(
					{...old, manifest: object('ConfigMap', 'web') + object('PersistentVolumeClaim', 'data')},
					without,
				),
				{meaning: expect.stringContaining('Their data is lost too') as string},
			],
			[
				'a resource with the keep policy',
				facts({...old, manifest: object('ConfigMap', 'web') + object('Service', 'web', kept)}, without),
				{severity: 'info', title: 'Upgrade to revision 2 orphaned Service/web (keep policy).'},
			],
			[
				'a very long name',
				facts({...old, manifest: object('ConfigMap', 'web') + object('Service', 'w'.repeat(90))}, without),
				{title: 'Upgrade to revision 2 deleted 1 Service.'},
			],
		],
		quiet: [
			['unchanged resources', facts(old, {...old, revision: 2, status: 'deployed'})],
			[
				'a name with a new hash',
				facts(
					{...old, manifest: object('ConfigMap', 'web-1a2b')},
					{...without, manifest: object('ConfigMap', 'web-3c4d')},
				),
			],
			[
				'a new API group',
				facts(
					{...old, manifest: '---\napiVersion: extensions/v1beta1\nkind: Ingress\nmetadata:\n  name: web\n'},
					{
						...without,
						manifest: '---\napiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: web\n',
					},
				),
			],
			[
				'a failed upgrade, which may have deleted nothing',
				facts({...old, status: 'deployed'}, {...without, status: 'failed'}),
			],
			[
				'a rollback',
				facts(
					{...without, revision: 1, status: 'superseded'},
					{...old, revision: 2},
					{...without, revision: 3, description: 'Rollback to 1'},
				),
			],
			['a corrupt previous record', facts({...old, payload: ''}, without)],
		],
	},
	'rollback-no-effect': {
		fires: [
			[
				'a rollback to an identical manifest',
				facts(...backToSame),
				{
					severity: 'warning',
					recommended: null,
					title: 'Rollback to revision 1 changed nothing: revision 2 had the same manifest.',
				},
			],
			[
				'a Helm 4.3 rollback with a custom description',
				facts(...backToSame.slice(0, 2), {...backToSame[2]!, description: 'back', rollbackRevision: 1}),
				{recommended: null},
			],
		],
		quiet: [
			[
				'a rollback to a different manifest',
				facts(
					{revision: 1, status: 'superseded'},
					{revision: 2, status: 'superseded'},
					{revision: 3, manifest: same, description: 'Rollback to 1'},
				),
			],
			['an upgrade that changed nothing', facts(...backToSame.slice(0, 2), {revision: 3, manifest: same})],
			['a rollback that failed', facts(...backToSame.slice(0, 2), {...backToSame[2]!, status: 'failed'})],
			[
				'a rollback from a revision whose body is damaged',
				facts(backToSame[0]!, {...backToSame[1]!, payload: ''}, backToSame[2]!),
			],
		],
	},
	'image-changed-alone': {
		fires: [
			[
				'an image change',
				facts(
					{revision: 1, status: 'superseded', manifest: workload('a:1')},
					{revision: 2, manifest: workload('a:2'), config: {tag: 2}},
				),
				{severity: 'info', recommended: null},
			],
		],
		quiet: [
			[
				'an image and replica count change',
				facts(
					{revision: 1, status: 'superseded', manifest: workload('a:1')},
					{revision: 2, manifest: workload('a:2', 2)},
				),
			],
			[
				'the same manifest',
				facts(
					{revision: 1, status: 'superseded', manifest: workload('a:1')},
					{revision: 2, manifest: workload('a:1')},
				),
			],
			['a corrupt previous record', facts({revision: 1, payload: ''}, {revision: 2, manifest: workload('a:2')})],
		],
	},
	'values-changed-alone': {
		fires: [
			[
				'changed values with the same chart',
				facts(
					{revision: 1, status: 'superseded', config: {password: 'hunter2'}},
					{revision: 2, config: {password: 'hunter3'}},
				),
				{severity: 'info'},
			],
		],
		quiet: [
			['unchanged values', facts({revision: 1, status: 'superseded'}, {revision: 2})],
			[
				'a change to both chart and values',
				facts({revision: 1, status: 'superseded'}, {revision: 2, config: {a: 1}, chartVersion: '2.0.0'}),
			],
			['a corrupt previous record', facts({revision: 1, payload: ''}, {revision: 2, config: {a: 1}})],
		],
	},
	'chart-changed-alone': {
		fires: [
			[
				'a new chart version with the same values',
				facts(
					{revision: 1, status: 'superseded', config: {a: 1}},
					{revision: 2, config: {a: 1}, chartVersion: '2.0.0'},
				),
				{severity: 'info'},
			],
		],
		quiet: [
			['an unchanged chart version', facts({revision: 1, status: 'superseded'}, {revision: 2})],
			[
				'a change to both chart and values',
				facts({revision: 1, status: 'superseded'}, {revision: 2, config: {a: 1}, chartVersion: '2.0.0'}),
			],
			['a corrupt previous record', facts({revision: 1, payload: ''}, {revision: 2, chartVersion: '2.0.0'})],
		],
	},
};
