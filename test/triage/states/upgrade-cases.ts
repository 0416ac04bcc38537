/** Test cases for rules based on what the latest upgrade or rollback changed. */
import {expect} from 'vitest';
import type {Facts, Finding} from '../../../source/triage/types.ts';
import {buildFacts} from '../../support/builders/facts.ts';
import {buildHistory, type RecordInput} from '../../support/builders/record.ts';

type Case = {
	readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>;
	readonly quiet: ReadonlyArray<readonly [string, Facts]>;
};

const facts = (...inputs: readonly RecordInput[]): Facts => buildFacts(buildHistory(...inputs));

const object = (kind: string, name: string, rest = ''): string =>
	`---\napiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}`;
const keepAnnotation = '  annotations:\n    helm.sh/resource-policy: keep\n';
const workload = (image: string, replicas = 1): string =>
	`---\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  replicas: ${replicas}\n  template:\n    spec:\n      containers:\n        - name: web\n          image: ${image}\n`;

const chartValues = {replicas: 1, image: {tag: 'stable', name: 'web'}};
const withValues: RecordInput = {
	revision: 1,
	status: 'superseded',
	chartValues,
	config: {replicas: 3, image: {tag: 'v2'}},
};
const withLostValues: RecordInput = {revision: 2, chartValues, config: {image: {tag: 'v3'}}};

const withService: RecordInput = {
	revision: 1,
	status: 'superseded',
	manifest: object('ConfigMap', 'web') + object('Service', 'web'),
};
const withoutService: RecordInput = {revision: 2, manifest: object('ConfigMap', 'web')};

const same = object('ConfigMap', 'web');
const noOpRollback: readonly RecordInput[] = [
	{revision: 1, status: 'superseded', manifest: same},
	{revision: 2, status: 'superseded', manifest: same},
	{revision: 3, manifest: same, description: 'Rollback to 1'},
];

export const upgradeCases: Readonly<Record<string, Case>> = {
	'values-lost': {
		fires: [
			[
				'a dropped value',
				facts(withValues, withLostValues),
				{
					severity: 'warning',
					confidence: 'likely',
					recommended: 'upgrade',
					title: '1 value set in revision 1 is missing from revision 2.',
				},
			],
			[
				'a failed upgrade that dropped all values',
				facts({...withValues, status: 'deployed'}, {...withLostValues, status: 'failed', config: {}}),
				{title: '2 values set in revision 1 are missing from revision 2.'},
			],
			[
				'a value dropped two revisions ago',
				facts(withValues, {...withLostValues, status: 'superseded'}, {...withLostValues, revision: 3}),
				{title: '1 value set in revision 1 is missing from revision 3.'},
			],
			[
				'a key that the chart has no default for',
				facts({...withValues, config: {extra: 'x'}}, {...withLostValues, config: {}}),
				{recommended: 'upgrade'},
			],
		],
		quiet: [
			['unchanged values', facts(withValues, {...withValues, revision: 2, status: 'deployed'})],
			[
				'a dropped value that equals the default',
				facts({...withValues, config: {replicas: 1}}, {...withLostValues, config: {}}),
			],
			[
				'a key that the newer chart does not have',
				facts(
					{...withValues, config: {replicas: 3}},
					{...withLostValues, config: {}, chartVersion: '1.0.0', chartValues: {image: {}}},
				),
			],
			[
				'a rollback to a revision with fewer values',
				facts(
					{...withLostValues, revision: 1, status: 'superseded'},
					{...withValues, revision: 2},
					{...withLostValues, revision: 3, description: 'Rollback to 1'},
				),
			],
			['a corrupt previous record', facts({...withValues, payload: ''}, withLostValues)],
			['an older revision that failed', facts({...withValues, status: 'failed'}, withLostValues)],
		],
	},
	'objects-deleted-by-upgrade': {
		fires: [
			[
				'a deleted resource',
				facts(withService, withoutService),
				{severity: 'warning', recommended: null, title: 'Upgrade to revision 2 deleted Service/web.'},
			],
			[
				'a deleted PVC',
				facts(
					{...withService, manifest: object('ConfigMap', 'web') + object('PersistentVolumeClaim', 'data')},
					withoutService,
				),
				{meaning: expect.stringContaining('Their data is lost too') as string},
			],
			[
				'a resource with the keep policy',
				facts(
					{...withService, manifest: object('ConfigMap', 'web') + object('Service', 'web', keepAnnotation)},
					withoutService,
				),
				{severity: 'info', title: 'Upgrade to revision 2 orphaned Service/web (keep policy).'},
			],
			[
				'a very long name',
				facts(
					{...withService, manifest: object('ConfigMap', 'web') + object('Service', 'w'.repeat(90))},
					withoutService,
				),
				{title: 'Upgrade to revision 2 deleted 1 Service.'},
			],
		],
		quiet: [
			['unchanged resources', facts(withService, {...withService, revision: 2, status: 'deployed'})],
			[
				'a name with a new hash',
				facts(
					{...withService, manifest: object('ConfigMap', 'web-1a2b')},
					{...withoutService, manifest: object('ConfigMap', 'web-3c4d')},
				),
			],
			[
				'a new API group',
				facts(
					{
						...withService,
						manifest: '---\napiVersion: extensions/v1beta1\nkind: Ingress\nmetadata:\n  name: web\n',
					},
					{
						...withoutService,
						manifest: '---\napiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata:\n  name: web\n',
					},
				),
			],
			[
				'a failed upgrade, which may have deleted nothing',
				facts({...withService, status: 'deployed'}, {...withoutService, status: 'failed'}),
			],
			[
				'a rollback',
				facts(
					{...withoutService, revision: 1, status: 'superseded'},
					{...withService, revision: 2},
					{...withoutService, revision: 3, description: 'Rollback to 1'},
				),
			],
			['a corrupt previous record', facts({...withService, payload: ''}, withoutService)],
		],
	},
	'rollback-no-effect': {
		fires: [
			[
				'a rollback to an identical manifest',
				facts(...noOpRollback),
				{
					severity: 'warning',
					recommended: null,
					title: 'Rollback to revision 1 changed nothing: revision 2 had the same manifest.',
				},
			],
			[
				'a Helm 4.3 rollback with a custom description',
				facts(...noOpRollback.slice(0, 2), {...noOpRollback[2]!, description: 'back', rollbackRevision: 1}),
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
			['an upgrade that changed nothing', facts(...noOpRollback.slice(0, 2), {revision: 3, manifest: same})],
			['a rollback that failed', facts(...noOpRollback.slice(0, 2), {...noOpRollback[2]!, status: 'failed'})],
			[
				'a rollback from a revision whose body is damaged',
				facts(noOpRollback[0]!, {...noOpRollback[1]!, payload: ''}, noOpRollback[2]!),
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
