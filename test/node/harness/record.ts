/** Saves real statuses, events and logs as a scenario folder, which the unit tests open with `--from`. */
import {mkdir, rm, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import type {ScenarioLog} from '../../../source/offline/scenario.ts';
import {listRecordedKinds, liveKinds, sharedKinds, stabilizeItem, type Item} from '../../cluster/harness/recording.ts';
import {createStabilizer, recordingEndTime} from '../../cluster/harness/stable.ts';
import type {Trial} from '../../cluster/harness/trial.ts';

type ContainerStatus = {readonly name: string; readonly restartCount: number};
type Pod = Item & {status: {containerStatuses?: ContainerStatus[]; initContainerStatuses?: ContainerStatus[]}};

const plurals = [
	...liveKinds,
	'daemonsets',
	'cronjobs',
	'endpointslices',
	'serviceaccounts',
	'ingresses',
	'networkpolicies',
	'events',
];

const readLogs = async (trial: Trial, namespace: string, {metadata, status}: Pod): Promise<ScenarioLog[]> => {
	const logs: ScenarioLog[] = [];
	for (const {name, restartCount} of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]) {
		for (const previous of restartCount > 0 ? [false, true] : [false]) {
			const flags = [`--namespace=${namespace}`, `--previous=${previous}`, '--timestamps', '--tail=300'];
			const {stdout, exitCode} = await trial.kubectl(['logs', metadata.name, name, ...flags], {mayFail: true});
			if (exitCode === 0) {
				logs.push({
					namespace,
					pod: metadata.name,
					container: name,
					previous,
					lines: stdout.split('\n').filter(Boolean),
				});
			}
		}
	}

	return logs;
};

/** With `RECORD=1`, replaces `fixtures/real/NAME`. The test's namespace is saved as `payments`. */
export const record = async (trial: Trial, name: string, namespaces = [trial.namespace]): Promise<void> => {
	if (process.env['RECORD'] !== '1') {
		return;
	}

	const items: Item[] = [];
	const logs: ScenarioLog[] = [];
	for (const namespace of namespaces) {
		const {stdout} = await trial.kubectl([
			'get',
			plurals.join(','),
			`--namespace=${namespace}`,
			'-o=json',
			'--show-managed-fields',
		]);
		const found = (JSON.parse(stdout) as {items: Item[]}).items;
		items.push(...found.filter(({metadata}) => metadata.name !== 'kube-root-ca.crt'));
		const podLogs = await Promise.all(
			found.filter(({kind}) => kind === 'Pod').map(async pod => readLogs(trial, namespace, pod as Pod)),
		);
		logs.push(...podLogs.flat());
	}

	const stable = createStabilizer(Date.now(), {[trial.namespace]: 'payments'});
	const scenario = {
		name,
		serverTime: new Date(recordingEndTime).toISOString(),
		context: 'node',
		namespace: 'payments',
		kindsFrom: '../../discovery.json',
		kinds: [],
		...(JSON.parse(
			stable.text(JSON.stringify({listed: listRecordedKinds(sharedKinds, namespaces, plurals), logs})),
		) as object),
	};
	const folder = path.join('fixtures/real', name);
	await rm(folder, {recursive: true, force: true});
	await mkdir(folder, {recursive: true});
	await writeFile(path.join(folder, 'scenario.json'), `${JSON.stringify(scenario)}\n`);
	await writeFile(
		path.join(folder, 'objects.json'),
		`{"apiVersion":"v1","kind":"List","items":[\n${items.map(item => stabilizeItem(item, stable)).join(',\n')}\n]}\n`,
	);
};
