import {isConfig} from '../../consequences/config-data.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import type {Session} from '../../session/types.ts';
import {createPlannedResource} from '../plan/build.ts';
import type {PlannedObject} from '../plan/types.ts';
import {readRevisionResources} from '../preflight/collect.ts';

/** What Flux deploys cannot be previewed, so it may change any Secret or ConfigMap of the release. */
export async function readConfigsToBackUp(
	session: Session,
	history: History,
	signal: AbortSignal,
): Promise<readonly PlannedObject[]> {
	const release = getLastRevision(history)?.record.decoded?.release ?? null;
	const namespace = getTargetNamespace(history.release) ?? session.location.namespace;
	const configs = await readRevisionResources(session, release, {namespace, isWanted: isConfig}, signal);
	return configs.map(config =>
		createPlannedResource(config, {change: 'unknown', why: 'Flux may change it', live: config.live}),
	);
}
