import type {Cluster} from '../../kubernetes/types.ts';
import {truncateToDisplayDepth, type JsonValue} from '../../shared/json.ts';
import {ok, type Result} from '../../shared/result.ts';
import {createOfflineCluster, type StoredResource} from '../cluster.ts';
import type {FolderIndex, ResourceIndexEntry} from './index.ts';
import type {DumpFile} from './source.ts';

/** Lists everything but release records. A resource loads as null if its file no longer contains it. */
const listResources = async (index: FolderIndex, signal: AbortSignal): Promise<readonly StoredResource[]> => {
	const load = async (file: DumpFile, {name, position}: ResourceIndexEntry): Promise<Result<JsonValue>> => {
		const parsed = await index.parse(file, signal);
		if (!parsed.ok) {
			return parsed;
		}

		const found = parsed.value.others[position];
		return ok(found?.name === name ? truncateToDisplayDepth(found.value as JsonValue) : null);
	};

	const files = [];
	for await (const batch of index.walk(signal)) {
		files.push(...batch.filter(entry => 'file' in entry));
	}

	return files.flatMap(({file, others}) => others.map(other => ({...other, value: async () => load(file, other)})));
};

/** `namespace` is the default for namespaced resources that specify none. */
export const createDirectoryCluster = (index: FolderIndex, namespace: string): Cluster =>
	createOfflineCluster(index.label, async signal =>
		ok({namespace, facts: null, listAll: async () => listResources(index, signal)}),
	);
