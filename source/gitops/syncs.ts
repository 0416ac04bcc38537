/** The sync history of an Argo CD Application. */
import {isDeepStrictEqual} from 'node:util';
import {listAt, objectAt, textAt, timeAt} from '../kubernetes/fields.ts';
import {getStringList} from '../kubernetes/object-fields.ts';
import type {ApiObject} from '../shared/json.ts';

/** `revision` is a short commit hash or a chart version. */
type SyncedSource = {readonly revision: string; readonly spec: ApiObject};

export type SourceChange = {readonly before: SyncedSource; readonly after: SyncedSource};

export type Sync = {
	readonly startedAt: number;
	/** Null while it runs. */
	readonly finishedAt: number | null;
	readonly phase: string;
	readonly sources: readonly SyncedSource[];
	/** What differs from the successful sync before it. */
	readonly changes: readonly SourceChange[];
};

const shortenCommit = (revision: string): string =>
	/^[\da-f]{40,}$/u.test(revision) ? revision.slice(0, 7) : revision;

function listSources(entry: ApiObject): readonly SyncedSource[] {
	const revisions = getStringList(entry, 'revisions');
	if (revisions.length > 0) {
		return revisions.map((item, index) => ({
			revision: shortenCommit(item),
			spec: listAt(entry, 'sources')[index] ?? {},
		}));
	}

	const revision = textAt(entry, 'revision');
	return revision === null ? [] : [{revision: shortenCommit(revision), spec: objectAt(entry, 'source')}];
}

function compareSources(previous: ApiObject, entry: ApiObject): readonly SourceChange[] {
	return listSources(entry).flatMap((after, index) => {
		const before = listSources(previous)[index];
		return before === undefined || isDeepStrictEqual(before, after) ? [] : {before, after};
	});
}

/** Oldest first. `status.history` has only successful syncs, so a failed or running operation is added. */
export function listSyncs(application: ApiObject): readonly Sync[] {
	const operation = objectAt(application, 'status.operationState');
	const {phase = 'Succeeded', startedAt: deployStartedAt, finishedAt: deployedAt} = operation;
	const entries = [...listAt(application, 'status.history')];
	if (phase !== 'Succeeded') {
		entries.push({...objectAt(operation, 'syncResult'), phase, deployStartedAt, deployedAt});
	}

	return entries.flatMap((entry, index) => {
		const finishedAt = timeAt(entry, 'deployedAt');
		const startedAt = timeAt(entry, 'deployStartedAt') ?? finishedAt;
		const changes = compareSources(entries[index - 1] ?? {}, entry);
		return startedAt === null
			? []
			: {
					startedAt,
					finishedAt,
					phase: textAt(entry, 'phase') ?? 'Succeeded',
					sources: listSources(entry),
					changes,
				};
	});
}

/** A controller may begin its rollout just after the sync has ended. */
const maxRolloutDelayMs = 5000;

export const findSyncAt = (syncs: readonly Sync[], time: number): Sync | undefined =>
	syncs.findLast(
		({startedAt, finishedAt}) => startedAt <= time && time <= (finishedAt ?? Infinity) + maxRolloutDelayMs,
	);

const maxControllerLagMs = 5 * 60_000;

/** A busy controller begins late, so the write that prompted a rollout decides, if the workload still records it. */
export function findRolloutSync(syncs: readonly Sync[], workload: ApiObject, time: number): Sync | undefined {
	const [write] = listAt(workload, 'metadata.managedFields')
		.filter(entry => 'f:template' in objectAt(entry, 'fieldsV1.f:spec'))
		.map(entry => ({manager: textAt(entry, 'manager') ?? '', at: timeAt(entry, 'time') ?? 0}))
		.filter(({at}) => at <= time && time - at <= maxControllerLagMs)
		.toSorted((a, b) => b.at - a.at);
	return write === undefined || write.manager.startsWith('argocd-')
		? findSyncAt(syncs, write?.at ?? time)
		: undefined;
}

/** Examples: `sync 9f3c2ab`, `sync 1.4.0 (failed)`. */
export function formatSync({sources, changes, phase}: Sync): string {
	const named = changes.length > 0 ? changes.map(({after}) => after) : sources;
	const label = ['sync', ...new Set(named.map(({revision}) => revision))].join(' ');
	return phase === 'Succeeded' ? label : `${label} (${phase.toLowerCase()})`;
}
