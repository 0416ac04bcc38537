/** Configuration that was written after a container had read it, whether by Helm or by anything else. */
import {listConfigUses, readConfigData, type ConfigUse} from '../../../graph/config.ts';
import {getContainerStartTime, isPodActive, timeAt} from '../../../kubernetes/fields.ts';
import type {Revision} from '../../../release/history/types.ts';
import type {FieldPath} from '../../../shared/field-path.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {formatResource, toReference} from '../../causes/cause.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import {
	findStored,
	getLastWriteTime,
	listReleaseResources,
	listRevisionsLiveAt,
	type ReleaseResource,
} from '../../resources/lookup.ts';
import type {TimelineEntry} from '../../timeline-entry.ts';
import type {Facts, ResourceReference, Workload, Setting} from '../../types.ts';
import {perFacts} from '../per-facts.ts';
import {getTimeline} from '../timeline.ts';

type Reader = {
	readonly workload: Workload;
	readonly pod: ApiObject;
	readonly container: string;
	readonly started: number;
	/** Variables and subPath mounts keep their value until the container restarts. */
	readonly isFrozen: boolean;
};

export type UnreadWrite = Reader & {
	readonly entry: TimelineEntry;
	readonly config: ResourceReference;
	readonly keys: readonly string[];
	/** If Helm made the write, the revision whose data the container has read. */
	readonly readRevision?: Revision;
};

export const usesKey = ({keys}: Pick<ConfigUse, 'keys'>, key: string): boolean => keys === null || keys.includes(key);

/** A Job reads its configuration anew for each run. */
const listReaders = (facts: Facts, config: ResourceReference): ReadonlyArray<Reader & {readonly use: ConfigUse}> =>
	getWorkloads(facts)
		.filter(({kind, isHook}) => !isHook && !kind.endsWith('Job'))
		.flatMap(workload => (workload.pods ?? []).filter(pod => isPodActive(pod)).map(pod => ({workload, pod})))
		.flatMap(({workload, pod}) =>
			listConfigUses(pod, config).map(use => ({
				workload,
				pod,
				use,
				container: use.container,
				started: getContainerStartTime(pod, use.container) ?? Infinity,
				isFrozen: use.via !== 'volume',
			})),
		)
		.toSorted((a, b) => a.started - b.started);

/** Lists the keys that Helm has changed since a revision. Manual edits are drift and do not count. */
export function listChangedKeys(facts: Facts, config: ReleaseResource, since: Revision): readonly string[] {
	const stored = findStored(facts, config, since);
	const [before, after, live] = [readConfigData(stored), readConfigData(config.desired), readConfigData(config.live)];
	return stored === null
		? []
		: [...new Set([...before.keys(), ...after.keys()])].filter(
				key => before.get(key) !== after.get(key) && after.get(key) === live.get(key),
			);
}

/** Compares with the revision that each container started under, because a later one may have set a key back. */
function listUnreadRevisions(facts: Facts, config: ReleaseResource): readonly UnreadWrite[] {
	const written = getLastWriteTime(config);
	const revisions = getTimeline(facts).filter(entry => entry.source === 'revision' && entry.release === null);
	const entry = revisions.find(({time}) => (time ?? 0) <= written) ?? revisions[0];
	return listReaders(facts, config).flatMap(({use, ...reader}) => {
		const {pod, started} = reader;
		if (entry === undefined || started >= written) {
			return [];
		}

		// Timestamps are whole seconds, so an existing pod may have started just before a revision of the same second.
		const earliest = timeAt(pod, 'metadata.creationTimestamp') === started ? started : started - 1;
		const read = [started, earliest].flatMap(time => listRevisionsLiveAt(facts.history, time));
		const [changed = [], ...others] = read.map(revision => listChangedKeys(facts, config, revision));
		const keys = changed.filter(key => usesKey(use, key) && others.every(other => other.includes(key)));
		return keys.length === 0
			? []
			: {...reader, entry, config: toReference(config), keys, readRevision: read.at(-1)!};
	});
}

function listWrittenFields(
	entry: TimelineEntry,
): ReadonlyArray<{readonly resource: ResourceReference; readonly path: FieldPath}> {
	if (entry.source === 'edit' && entry.release === null) {
		return entry.edits;
	}

	return entry.source === 'write' ? entry.paths.map(path => ({resource: entry.resource, path})) : [];
}

const listUnreadEdits = (facts: Facts, entry: TimelineEntry): readonly UnreadWrite[] =>
	listWrittenFields(entry).flatMap(({resource, path: [, key]}) =>
		typeof key === 'string' && ['Secret', 'ConfigMap'].includes(resource.kind)
			? listReaders(facts, resource)
					.filter(({use, started}) => usesKey(use, key) && started < (entry.time ?? 0))
					.map(reader => ({...reader, entry, config: toReference(resource), keys: [key]}))
			: [],
	);

/** One for each container and write. */
export const listUnreadWrites = perFacts((facts): readonly UnreadWrite[] => [
	...getTimeline(facts).flatMap(entry => listUnreadEdits(facts, entry)),
	...listReleaseResources(facts, 'Secret', 'ConfigMap').flatMap(config => listUnreadRevisions(facts, config)),
]);

/** After a revision, a workload with both old and new pods is already rolling out, or failing with the new data. */
export const isSettled = ({workload, entry}: UnreadWrite, all: readonly UnreadWrite[]): boolean =>
	entry.source !== 'revision' ||
	workload.health.status === 'ready' ||
	workload.pods!.every(pod => all.some(other => other.pod === pod));

export function describeUnreadWrites(facts: Facts): readonly Setting[] {
	const all = listUnreadWrites(facts);
	const groups = Map.groupBy(
		all.filter(write => isSettled(write, all)),
		({workload, config}) => `${formatResource(workload)} ${formatResource(config)}`,
	);
	return Array.from(groups.values(), group => {
		const {entry, config, workload, container, started, isFrozen} =
			group.find(write => write.isFrozen) ?? group[0]!;
		const lead = formatShortDuration(Math.max(0, (entry.time ?? 0) - started) / 1000);
		return {
			topic: 'stale-config',
			resource: toReference(workload),
			summary:
				`Container ${container} started ${lead} before ${formatResource(config)} was written, ` +
				(isFrozen ? 'and reads it only at its start' : 'and may not reload the mounted file'),
			isMismatch: isFrozen,
		};
	});
}
