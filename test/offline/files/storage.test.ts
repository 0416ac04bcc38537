import {mkdir, mkdtemp, rm, writeFile} from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import {openDirectory} from '../../../source/offline/files/open.ts';
import {readInput} from '../../../source/shared/read-input.ts';
import {releaseStoreContract, type ApiObject} from '../../support/contracts/release-store.ts';

const options = {readInput, maxFileBytes: 1_000_000, maxDecodedBytes: 1_000_000};

releaseStoreContract('directory', async objects => {
	const folder = await mkdtemp(path.join(os.tmpdir(), 'records-'));
	const getFilePath = ({kind, metadata}: ApiObject): string =>
		path.join(folder, `resources/${kind.toLowerCase()}s/namespaces`, metadata.namespace, `${metadata.name}.json`);
	for (const object of objects) {
		await mkdir(path.dirname(getFilePath(object)), {recursive: true});
		await writeFile(getFilePath(object), JSON.stringify(object));
	}

	const opened = await openDirectory(folder, options);
	if (!opened.ok) {
		throw new Error(opened.problem.message);
	}

	return {
		store: opened.value.store,
		async remove(object) {
			await rm(getFilePath(object));
		},
		async close() {
			await rm(folder, {recursive: true, force: true});
		},
	};
});
