/** Healthy releases, for which any finding above `info` is a false positive. */
import {chart, until, type Trial} from '../harness/trial.ts';
import {incident, type Incident} from './incident.ts';
import {createVolumes, defineWidgets, widgetFlags} from './setup.ts';

const waitFlags = ['--wait', '--timeout=60s'];

const getReplicaCounts = async (trial: Trial, release: string): Promise<string> => {
	const {stdout} = await trial.kubectl([
		'get',
		'deployment',
		release,
		'-o',
		'jsonpath={.spec.replicas} {.status.readyReplicas}',
	]);
	return stdout;
};

export const healthyReleases: readonly Incident[] = [
	incident(
		'healthy-web',
		{row: 'none', story: ['install', 'upgrade', 'all is ready']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), ...waitFlags]);
			await trial.helm(major, ['upgrade', release, chart('web'), '--set=mode=green,replicas=3', ...waitFlags]);
		},
	),
	incident(
		'healthy-web-client-side',
		{row: 'none', majors: [4], story: ['install with --server-side=false', 'upgrade', 'all is ready']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), '--server-side=false', ...waitFlags]);
			await trial.helm(major, ['upgrade', release, chart('web'), '--set=mode=green,replicas=3', ...waitFlags]);
		},
	),
	incident(
		'healthy-autoscaled',
		{
			row: 'none',
			story: [
				'install with an autoscaler and a disruption budget, without a number of replicas',
				'the autoscaler scales to minReplicas',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, [
				'install',
				release,
				chart('web'),
				'--set=autoscaling=true,budget=true',
				...waitFlags,
			]);
			await until('the autoscaler to scale', async () => (await getReplicaCounts(trial, release)) === '2 2');
		},
	),
	incident(
		'healthy-store',
		{row: 'none', story: ['create PersistentVolumes', 'install a stateful application with PVCs', 'all is ready']},
		async (trial, major, release) => {
			await createVolumes(trial, `data-${release}-0`, `${release}-archive`);
			await trial.helm(major, ['install', release, chart('store'), ...waitFlags]);
		},
	),
	incident(
		'healthy-hooks',
		{row: 'none', story: ['install with hooks of every event', 'upgrade', 'run its tests']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('hooks'), ...waitFlags]);
			await trial.helm(major, ['upgrade', release, chart('hooks'), '--set=mode=green', ...waitFlags]);
			await trial.helm(major, ['test', release, '--timeout=60s']);
		},
	),
	incident(
		'healthy-custom',
		{row: 'none', story: ['define a custom resource', 'install one', 'upgrade it']},
		async (trial, major, release) => {
			await defineWidgets(trial);
			await trial.helm(major, ['install', release, chart('custom'), ...widgetFlags(trial)]);
			await trial.helm(major, ['upgrade', release, chart('custom'), ...widgetFlags(trial, 'size=4')]);
		},
	),
	incident(
		'healthy-family',
		{row: 'none', story: ['install a chart with a subchart', 'upgrade the values of both']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('family')]);
			await trial.helm(major, ['upgrade', release, chart('family'), '--set=mode=red,child.mode=yellow']);
		},
	),
	incident(
		'healthy-keep',
		{row: 'none', story: ['install a resource with helm.sh/resource-policy: keep']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('keep')]);
		},
	),
	incident(
		'upgrade-recovered',
		{
			situation: 'wait-timed-out',
			row: 'none',
			story: [
				'install',
				'atomic upgrade to pods that never get ready: Helm rolls back to revision 1 as revision 3',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web'), ...waitFlags]);
			await trial.helm(
				major,
				[
					'upgrade',
					release,
					chart('web'),
					'--set=fate=unready',
					major === 3 ? '--atomic' : '--rollback-on-failure',
					'--timeout=10s',
				],
				{mayFail: true},
			);
		},
	),
];
