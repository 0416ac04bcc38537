import {getLastRevision} from '../../core/ledger/believed.ts';
import type {History} from '../../core/ledger/types.ts';
import type {ActivitySample, SampledObject} from '../../core/lock/types.ts';
import {parseLiveObjectMetadata} from '../../core/object/live-object.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {ResourceLookup} from '../../ports/cluster.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {readStoredManifest} from '../drift/read-stored.ts';
import {createCachedSession} from '../look-once.ts';
import {forwardProgress} from '../progress.ts';

const toSampleEntry = (address: string, response: Result<ResourceLookup> | undefined): ReadonlyArray<readonly [string, SampledObject | null]> => {
	if (response?.ok !== true || response.value.found === 'unseen') {
		return [];
	}

	const live = response.value.found === 'here' ? parseLiveObjectMetadata(response.value.value) : null;
	return [[address, live === null
		? null
		: {
			address, uid: live.uid, resourceVersion: live.resourceVersion, writers: live.writers,
		}]];
};

/**
 * Samples the resourceVersions and field managers of a release's records and of the resources and hooks in its latest
 * revision. Unreadable resources are omitted. Fails only if the records cannot be listed.
 */
export async function * sampleReleaseActivity(session: Session, history: History, signal: AbortSignal): AsyncTask<ActivitySample> {
	const {namespace, name} = history.release;
	const listed = yield * forwardProgress(session.store.list({namespace, name}, signal));
	if (!listed.ok) {
		return listed;
	}

	const cachedSession = createCachedSession(session);
	const release = getLastRevision(history)?.record.decoded?.release ?? null;
	if (cachedSession.cluster === null || release === null) {
		return ok({records: listed.value.objects, objects: new Map()});
	}

	const discovery = await cachedSession.cluster.discover(signal);
	const {objects, hooks} = await readStoredManifest(cachedSession, release, {namespace: namespace ?? session.location.namespace, served: discovery.ok ? discovery.value.kinds : null}, signal);
	const targets = [...objects, ...hooks];
	const responses = await cachedSession.cluster.read(targets, signal);
	return ok({records: listed.value.objects, objects: new Map(targets.flatMap(({address}, index) => toSampleEntry(address, responses[index])))});
}
