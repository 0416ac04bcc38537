import {isConfig} from '../../consequences/config-data.ts';
import {readHookDocuments, readManifestDocuments, resolveManifestObjects} from '../../manifest/objects.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import type {Session} from '../../session/types.ts';
import {createPlannedResource} from '../plan/build.ts';
import type {PlannedObject} from '../plan/types.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';

/** What Flux deploys cannot be previewed, so it may change any Secret or ConfigMap of the release. */
export async function readConfigsToBackUp(
	session: Session,
	history: History,
	signal: AbortSignal,
): Promise<readonly PlannedObject[]> {
	const {cluster, redactor, location} = session;
	const release = getLastRevision(history)?.record.decoded?.release;
	const documents = [
		...(await readManifestDocuments(release?.manifest ?? '', signal)),
		...(await readHookDocuments(release?.hooks ?? [], signal)),
	];
	const namespace = getTargetNamespace(history.release) ?? location.namespace;
	const configs = resolveManifestObjects(documents, namespace, null).filter(object => isConfig(object));
	const live = cluster === null ? null : await readResourcesByAddress(configs, cluster, redactor, signal);
	return configs.flatMap(object => {
		const found = live?.get(object.address);
		return found?.known === true && found.value !== null
			? [createPlannedResource(object, {change: 'unknown', why: 'Flux may change it', live: found.value})]
			: [];
	});
}
