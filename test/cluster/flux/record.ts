import {mkdir, writeFile} from 'node:fs/promises';
import process from 'node:process';
import {helmReleaseKind} from '../../../source/gitops/helm-release.ts';
import {listRecordedKinds, liveKinds, sharedKinds, stabilizeItem, type Item} from '../harness/recording.ts';
import {createStabilizer, recordingEndTime} from '../harness/stable.ts';
import {tools} from '../harness/tool-list.ts';
import type {Trial} from '../harness/trial.ts';

const kinds = [
	helmReleaseKind,
	{apiVersion: 'source.toolkit.fluxcd.io/v1', kind: 'HelmChart', plural: 'helmcharts', namespaced: true},
];
const plurals = [...liveKinds, 'daemonsets', 'events', ...kinds.map(({plural}) => plural)];

/** With `RECORD=1`, replaces `fixtures/flux/NAME`. The test's namespaces are saved as `shop` and `apps`. */
export async function record({namespace, kubectl}: Trial, name: string): Promise<void> {
	if (process.env['RECORD'] !== '1') {
		return;
	}

	const names = {[`${namespace}-copy`]: 'apps', [namespace]: 'shop'};
	const lists = await Promise.all(
		Object.keys(names).map(async scope =>
			kubectl(['get', plurals.join(','), `--namespace=${scope}`, '-o=json', '--show-managed-fields']),
		),
	);
	const stable = createStabilizer(Date.now(), names);
	const lines = lists
		.flatMap(({stdout}) => (JSON.parse(stdout) as {items: Item[]}).items)
		.filter(({metadata, type}) => metadata.name !== 'kube-root-ca.crt' && type !== 'Normal')
		.map(item => stabilizeItem(item, stable));
	const scenario = {
		name,
		serverTime: new Date(recordingEndTime).toISOString(),
		context: 'flux',
		namespace: 'shop',
		helmVersion: tools.find(({id}) => id === 'helm4')!.version,
		kindsFrom: '../../discovery.json',
		kinds,
		listed: listRecordedKinds([...sharedKinds, ...kinds], Object.values(names), plurals),
	};
	const folder = `fixtures/flux/${name}`;
	await mkdir(folder, {recursive: true});
	await writeFile(`${folder}/scenario.json`, `${JSON.stringify(scenario)}\n`);
	await writeFile(`${folder}/objects.json`, `{"apiVersion":"v1","kind":"List","items":[\n${lines.join(',\n')}\n]}\n`);
}
