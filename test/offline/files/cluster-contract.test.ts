import {mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {stringify} from 'yaml';
import {openDirectory} from '../../../source/offline/files/open.ts';
import {readInput} from '../../../source/shared/read-input.ts';
import {clusterContract, sessionNamespace, type ResourceFixture} from '../../support/contracts/cluster.ts';

const options = {readInput, maxFileBytes: 1_000_000, maxDecodedBytes: 1_000_000};

const list = (items: readonly ResourceFixture[]): object => ({apiVersion: 'v1', kind: 'List', items});

/** The file layouts that `kubectl get` output can have. */
const layouts: Readonly<Record<string, (objects: readonly ResourceFixture[]) => Readonly<Record<string, string>>>> = {
	'one List as YAML': objects => ({'all.yaml': stringify(list(objects))}),
	'one List as JSON': objects => ({'all.json': JSON.stringify(list(objects))}),
	'one file per resource': objects =>
		Object.fromEntries(objects.map((object, index) => [`${index}.yaml`, stringify(object)])),
	'multi-document YAML': objects => ({'all.yaml': objects.map(object => stringify(object)).join('---\n')}),
	'raw lists of one kind': objects =>
		Object.fromEntries(
			Map.groupBy(objects, ({kind}) => kind)
				.entries()
				.map(([kind, items]) => [
					`${kind}.json`,
					JSON.stringify({
						kind: `${kind}List`,
						apiVersion: items[0]!.apiVersion,
						metadata: {resourceVersion: '9000'},
						items: items.map(({kind: _kind, apiVersion: _apiVersion, ...object}) => object),
					}),
				]),
		),
};

for (const [layout, toFiles] of Object.entries(layouts)) {
	clusterContract(`directory, ${layout}`, async objects => {
		const folder = await mkdtemp(path.join(os.tmpdir(), 'live-'));
		for (const [file, text] of Object.entries(toFiles(objects))) {
			await writeFile(path.join(folder, file), text);
		}

		const opened = await openDirectory(folder, options);
		if (!opened.ok) {
			throw new Error(opened.problem.message);
		}

		return {
			cluster: opened.value.cluster(sessionNamespace),
			isFolder: true,
			person: null,
			async close() {
				await rm(folder, {recursive: true, force: true});
			},
		};
	});
}
