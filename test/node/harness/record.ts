/** Saves real statuses, events and logs as a scenario folder, which the unit tests open with `--from`. */
import {mkdir, rm, writeFile} from 'node:fs/promises';
import path from 'node:path';
import process from 'node:process';
import type {ScenarioLog} from '../../../source/offline/scenario.ts';
import {listRecordedKinds, liveKinds, sharedKinds, stabilizeItem, type Item} from '../../cluster/harness/recording.ts';
import {createStabilizer, recordingEndTime} from '../../cluster/harness/stable.ts';
import type {Trial} from '../../cluster/harness/trial.ts';
import {getCollectionUrl, openApi, type Api} from './api.ts';

type ContainerStatus = {readonly name: string; readonly restartCount: number};
type Pod = Item & {status: {containerStatuses?: ContainerStatus[]; initContainerStatuses?: ContainerStatus[]}};

const usualPlurals = [
	...liveKinds,
	'daemonsets',
	'cronjobs',
	'endpointslices',
	'serviceaccounts',
	'ingresses',
	'networkpolicies',
	'events',
];

const completePlurals = [...usualPlurals, 'limitranges', 'controllerrevisions', 'endpoints', 'leases'];

const readLogs = async (api: Api, namespace: string, {metadata, status}: Pod): Promise<ScenarioLog[]> => {
	const logs: ScenarioLog[] = [];
	for (const {name, restartCount} of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])]) {
		for (const previous of restartCount > 0 ? [false, true] : [false]) {
			const query = `container=${name}&previous=${previous}&timestamps=true&tailLines=300`;
			const {ok, body} = await api.send(
				'GET',
				`${getCollectionUrl('pods', namespace)}/${metadata.name}/log?${query}`,
			);
			if (ok) {
				logs.push({
					namespace,
					pod: metadata.name,
					container: name,
					previous,
					lines: body.split('\n').filter(Boolean),
				});
			}
		}
	}

	return logs;
};

type ScenarioOptions = {
	/** The first is saved as `payments`. */
	readonly namespaces: readonly string[];
	readonly clusterScoped?: readonly Item[];
	/** Also keeps what fixtures omit to stay small: rarely read resources, and the field managers of pods. */
	readonly isComplete?: boolean;
};

/** Replaces `folder`. The kinds of the cluster are expected in `discovery.json`, two folders up. */
export const writeScenario = async (
	api: Api,
	folder: string,
	{namespaces, clusterScoped = [], isComplete = false}: ScenarioOptions,
): Promise<void> => {
	const plurals = isComplete ? completePlurals : usualPlurals;
	const items = [...clusterScoped];
	const logs: ScenarioLog[] = [];
	for (const namespace of namespaces) {
		const lists = await Promise.all(plurals.map(async plural => api.list<Item>(plural, namespace)));
		const found = lists.flat();
		items.push(...found.filter(({metadata}) => isComplete || metadata.name !== 'kube-root-ca.crt'));
		const podLogs = await Promise.all(
			found.filter(({kind}) => kind === 'Pod').map(async pod => readLogs(api, namespace, pod as Pod)),
		);
		logs.push(...podLogs.flat());
	}

	const stable = createStabilizer(Date.now(), {[namespaces[0]!]: 'payments'});
	const print = (item: Item): string =>
		isComplete && ['Pod', 'ReplicaSet'].includes(item.kind)
			? stable.text(JSON.stringify(item))
			: stabilizeItem(item, stable);
	const scenario = {
		name: path.basename(folder),
		serverTime: new Date(recordingEndTime).toISOString(),
		context: 'node',
		namespace: 'payments',
		kindsFrom: '../../discovery.json',
		kinds: [],
		...(JSON.parse(
			stable.text(JSON.stringify({listed: listRecordedKinds(sharedKinds, namespaces, plurals), logs})),
		) as object),
	};
	await rm(folder, {recursive: true, force: true});
	await mkdir(folder, {recursive: true});
	await writeFile(path.join(folder, 'scenario.json'), `${JSON.stringify(scenario)}\n`);
	await writeFile(
		path.join(folder, 'objects.json'),
		`{"apiVersion":"v1","kind":"List","items":[\n${items.map(item => print(item)).join(',\n')}\n]}\n`,
	);
};

/** With `RECORD=1`, replaces `fixtures/real/NAME`. Cluster-scoped resources are kept if they are named after the trial. */
export const record = async (trial: Trial, name: string, namespaces = [trial.namespace]): Promise<void> => {
	if (process.env['RECORD'] !== '1') {
		return;
	}

	const api = await openApi(trial.kubeconfig);
	const lists = await Promise.all(
		['namespaces', 'mutatingwebhookconfigurations'].map(async plural => api.list<Item>(plural, null)),
	);
	const clusterScoped = lists.flat().filter(({metadata}) => metadata.name.startsWith(trial.namespace));
	await writeScenario(api, path.join('fixtures/real', name), {namespaces, clusterScoped});
};
