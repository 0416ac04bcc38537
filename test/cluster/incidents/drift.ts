/** Incidents in which live resources differ from the manifest or are unhealthy. */
import {chart, until} from '../harness/trial.ts';
import {incident, type Incident} from './incident.ts';
import {objectsFlag} from './rejected-commands.ts';
import {createNextChartVersion, createVolumes, defineWidgets, getWidgetGroup, widgetFlags} from './setup.ts';

const waitFlags = ['--wait', '--timeout=60s'];

export const driftIncidents: readonly Incident[] = [
	incident(
		'hand-edited',
		{
			row: 'drift',
			story: ['install', 'set the image and scale with kubectl', 'change a key of the ConfigMap by hand'],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), '--wait', '--timeout=60s']);
			await trial.kubectl(['set', 'image', `deployment/${release}`, 'web=registry.example.test/web:hotfix']);
			await trial.kubectl(['scale', `deployment/${release}`, '--replicas=5']);
			await trial.kubectl([
				'patch',
				'configmap',
				`${release}-config`,
				'--type=merge',
				'-p',
				'{"data":{"mode":"by-hand"}}',
			]);
		},
	),
	incident(
		'object-deleted-by-hand',
		{row: 'drift', story: ['install', 'delete its Service by hand']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), ...waitFlags]);
			await trial.kubectl(['delete', 'service', release]);
		},
	),
	incident(
		'custom-resource-edited',
		{row: 'drift', story: ['install a custom resource', 'change a field of it by hand']},
		async (trial, major, release) => {
			await defineWidgets(trial);
			await trial.helm(major, ['install', release, chart('custom'), ...widgetFlags(trial)]);
			await trial.kubectl([
				'patch',
				`widgets.${getWidgetGroup(trial)}`,
				release,
				'--type=merge',
				'-p',
				'{"spec":{"size":9}}',
			]);
		},
	),
	incident(
		'rollback-without-effect',
		{
			row: 'rollback-no-effect',
			story: [
				'install a custom resource, client-side',
				'upgrade that changes nothing',
				'change a field of it by hand',
				'roll back to revision 1: succeeds but does not revert the field',
			],
		},
		async (trial, major, release) => {
			await defineWidgets(trial);
			await trial.helm(major, [
				'install',
				release,
				chart('custom'),
				...widgetFlags(trial),
				...(major === 4 ? ['--server-side=false'] : []),
			]);
			await trial.helm(major, ['upgrade', release, chart('custom'), ...widgetFlags(trial)]);
			await trial.kubectl([
				'patch',
				`widgets.${getWidgetGroup(trial)}`,
				release,
				'--type=merge',
				'-p',
				'{"spec":{"size":9}}',
			]);
			await trial.helm(major, ['rollback', release, '1', '--history-max=0']);
		},
	),
	incident(
		'scaled-by-hand',
		{
			row: 'apply-conflict',
			majors: [4],
			story: [
				'install by server-side apply',
				'scale with kubectl',
				'upgrade to another image: the number of replicas conflicts',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), ...waitFlags]);
			await trial.kubectl(['scale', `deployment/${release}`, '--replicas=5']);
			await trial.helm(major, ['upgrade', release, chart('web'), '--set=image=registry.example.test/web:1.9.0'], {
				mayFail: true,
			});
		},
	),
	incident(
		'not-ready',
		{row: 'not-ready', story: ['install without --wait: deployed, and its pods crash']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), '--set=fate=crash']);
			await until('the pods to crash', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'pods',
					'-o',
					'jsonpath={.items[*].status.containerStatuses[*].restartCount}',
				]);
				return stdout === '5 5';
			});
		},
	),
	incident(
		'object-invalid',
		{row: 'object-invalid', story: ['install', 'upgrade to a manifest with an invalid resource']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('raw')]);
			const service = {
				apiVersion: 'v1',
				kind: 'Service',
				metadata: {name: release},
				spec: {
					ports: [
						{name: 'http', port: 80},
						{name: 'http', port: 81},
					],
				},
			};
			await trial.helm(major, ['upgrade', release, chart('raw'), objectsFlag(service)], {mayFail: true});
		},
	),
	incident(
		'chart-changed',
		{
			situation: 'chart-changed-alone',
			row: 'wait-timed-out',
			story: [
				'install',
				'upgrade with the same values to the next version of the chart, whose pods never get ready',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), ...waitFlags]);
			const next = createNextChartVersion(trial, 'web', 'templates/deployment.yaml', text =>
				text.replace('annotations:\n', 'annotations:\n        fate: unready\n'),
			);
			await trial.helm(major, ['upgrade', release, next, '--wait', '--timeout=3s'], {mayFail: true});
		},
	),
	incident(
		'values-changed',
		{
			situation: 'values-changed-alone',
			row: 'wait-timed-out',
			story: ['install', 'upgrade of the same chart with other values, whose pods never get ready'],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), ...waitFlags]);
			await trial.helm(
				major,
				[
					'upgrade',
					release,
					chart('web'),
					'--set=replicas=4,mode=green,fate=unready',
					'--wait',
					'--timeout=3s',
				],
				{mayFail: true},
			);
		},
	),
	incident(
		'object-dropped',
		{row: 'objects-deleted-by-upgrade', story: ['install with a disruption budget', 'upgrade that drops it']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), '--set=budget=true']);
			await trial.helm(major, ['upgrade', release, chart('web'), '--set=budget=false']);
		},
	),
	incident(
		'claim-dropped',
		{
			row: 'objects-deleted-by-upgrade',
			story: ['install a chart with a bound PVC', 'upgrade that deletes the PVC and its data'],
		},
		async (trial, major, release) => {
			await createVolumes(trial, `data-${release}-0`, `${release}-archive`);
			await trial.helm(major, ['install', release, chart('store'), ...waitFlags]);
			await trial.helm(major, ['upgrade', release, chart('store'), '--set=claim=false']);
			await until('the claim to be gone', async () => {
				const {stdout} = await trial.kubectl([
					'get',
					'persistentvolumeclaim',
					`${release}-archive`,
					'--ignore-not-found',
					'-o',
					'name',
				]);
				return stdout === '';
			});
		},
	),
	incident(
		'claim-template-changed',
		{
			row: 'immutable-field',
			story: ['install a stateful application', 'upgrade that increases the size in volumeClaimTemplates'],
		},
		async (trial, major, release) => {
			await createVolumes(trial, `data-${release}-0`);
			await trial.helm(major, ['install', release, chart('store'), '--set=claim=false', ...waitFlags]);
			await trial.helm(major, ['upgrade', release, chart('store'), '--set=claim=false,size=2Gi'], {
				mayFail: true,
			});
		},
	),
	incident(
		'leaked-object',
		{
			row: 'drift',
			story: [
				'install',
				'upgrade that adds a resource and times out',
				'upgrade without that resource: it is orphaned, because the deployed manifest never had it',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), ...waitFlags]);
			await trial.helm(
				major,
				['upgrade', release, chart('web'), '--set=budget=true,mode=green', '--wait', '--timeout=1ms'],
				{mayFail: true},
			);
			await trial.helm(major, ['upgrade', release, chart('web'), '--set=mode=red', ...waitFlags]);
		},
	),
];
