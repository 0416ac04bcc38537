/** Incidents in which Helm fails before it writes a record, so that only its error message remains. */
import {apply, chart} from '../harness/trial.ts';
import {incident, type Incident} from './incident.ts';
import {createRevisions} from './records.ts';

const shared = {apiVersion: 'v1', kind: 'ConfigMap', metadata: {name: 'shared'}, data: {owner: 'whoever applied last'}};
/** Builds the flag that makes the `raw` chart render these resources. */
export const objectsFlag = (...all: readonly unknown[]): string => `--set-json=objects=${JSON.stringify(all)}`;

export const rejectedCommandIncidents: readonly Incident[] = [
	incident(
		'owned-by-another',
		{
			row: 'ownership-refused',
			story: [
				'create a ConfigMap with kubectl, with a name that `api` also uses',
				'install `api`: refused, no record',
			],
		},
		async (trial, major, release) => {
			await apply(trial, {
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: {name: `${release}-config`},
				data: {mode: 'mine'},
			});
			await trial.helm(major, ['install', release, chart('web')], {mayFail: true});
		},
	),
	incident(
		'record-too-large',
		{
			situation: 'record-too-large',
			row: 'none',
			story: ['install', 'upgrade to a chart whose record would be over 1 MiB: refused, no record of it'],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('large'), '--set=lines=10']);
			await trial.helm(major, ['upgrade', release, chart('large'), '--set=lines=23000'], {mayFail: true});
		},
	),
	incident(
		'name-in-use',
		{situation: 'name-in-use', row: 'none', story: ['install', 'install again under the same name: refused']},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web')]);
			await trial.helm(major, ['install', release, chart('web')], {mayFail: true});
		},
	),
	incident(
		'definition-missing',
		{
			situation: 'cluster-blocks',
			row: 'none',
			story: [
				'install',
				'upgrade to a manifest with a custom resource whose CRD is missing: rejected without a new revision',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('raw')]);
			const gadget = {apiVersion: 'gadgets.example.test/v1', kind: 'Gadget', metadata: {name: 'one'}};
			await trial.helm(
				major,
				['upgrade', release, chart('raw'), `--set-json=objects=${JSON.stringify([gadget])}`],
				{mayFail: true},
			);
		},
	),
	incident(
		'owned-by-a-release',
		{
			situation: 'ownership-refused',
			row: 'none',
			story: [
				'install release `other` with an object',
				'install `api`',
				'upgrade `api` to a manifest with the same object: refused, no record of it',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', 'other', chart('raw'), objectsFlag(shared)]);
			await trial.helm(major, ['install', release, chart('raw')]);
			await trial.helm(major, ['upgrade', release, chart('raw'), objectsFlag(shared)], {mayFail: true});
		},
	),
	incident(
		'wrong-namespace',
		{
			row: 'no-deployed-release',
			story: ['install in another namespace', 'upgrade in this one: no release of that name here'],
		},
		async (trial, major, release) => {
			const other = `${trial.namespace}-copy`;
			await trial.kubectl(['create', 'namespace', other]);
			await trial.helm(major, ['install', release, chart('web')], {namespace: other});
			await trial.helm(major, ['upgrade', release, chart('web')], {mayFail: true});
		},
	),
	incident(
		'uninstalled-after-ten',
		{
			situation: 'no-deployed-release',
			row: 'uninstalled-kept',
			story: [
				'12 revisions',
				'uninstall --keep-history',
				'upgrade --install: refused, since record 9 comes last by name',
			],
		},
		async (trial, major, release) => {
			await createRevisions(trial, major, release, 12);
			await trial.helm(major, ['uninstall', release, '--keep-history']);
			await trial.helm(major, ['upgrade', '--install', release, chart('web')], {mayFail: true});
		},
	),
	incident(
		'records-deleted',
		{
			row: 'history-hole',
			story: [
				'install',
				'delete its only record: the resources keep their ownership metadata',
				'upgrade: no release of that name',
			],
		},
		async (trial, major, release) => {
			await trial.helm(major, ['install', release, chart('web')]);
			await trial.kubectl(['delete', 'secret', '-l', `owner=helm,name=${release}`]);
			await trial.helm(major, ['upgrade', release, chart('web')], {mayFail: true});
		},
	),
];
