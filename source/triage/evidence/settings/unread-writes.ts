/** Configuration that was written outside Helm after a container had read it. */
import {listConfigUses} from '../../../graph/config.ts';
import {getContainerStartTime, isPodActive} from '../../../kubernetes/fields.ts';
import type {FieldPath} from '../../../shared/field-path.ts';
import {formatShortDuration} from '../../../shared/time.ts';
import {formatResource, toReference} from '../../causes/cause.ts';
import {getWorkloads} from '../../facts/workloads.ts';
import type {Facts, ResourceReference, Workload, Setting} from '../../types.ts';
import {perFacts} from '../per-facts.ts';
import type {TimelineEntry} from '../../timeline-entry.ts';
import {getTimeline} from '../timeline.ts';

type ConfigWrite = {readonly entry: TimelineEntry; readonly config: ResourceReference; readonly path: FieldPath};

export type UnreadWrite = ConfigWrite & {
	readonly workload: Workload;
	readonly container: string;
	readonly started: number;
	/** Variables and subPath mounts keep their value until the container restarts. */
	readonly isFrozen: boolean;
};

function listConfigWrites(entry: TimelineEntry): readonly ConfigWrite[] {
	if (entry.source === 'edit' && entry.release === null) {
		return entry.edits.map(({resource, path}) => ({entry, config: toReference(resource), path}));
	}

	return entry.source === 'write' ? entry.paths.map(path => ({entry, config: entry.resource, path})) : [];
}

function findReader(workload: Workload, write: ConfigWrite): UnreadWrite | undefined {
	const [, key] = write.path;
	const readers = (workload.pods ?? [])
		.filter(pod => isPodActive(pod))
		.flatMap(pod =>
			listConfigUses(pod, write.config)
				.filter(({keys}) => typeof key === 'string' && (keys?.includes(key) ?? true))
				.map(({container, via}) => ({
					...write,
					workload,
					container,
					started: getContainerStartTime(pod, container) ?? Infinity,
					isFrozen: via !== 'volume',
				})),
		)
		.filter(({started}) => started < (write.entry.time ?? 0));
	return readers.find(({isFrozen}) => isFrozen) ?? readers[0];
}

/** One for each workload and resource, newest first. */
export const listUnreadWrites = perFacts((facts): readonly UnreadWrite[] => {
	const writes = getTimeline(facts)
		.flatMap(entry => listConfigWrites(entry))
		.filter(({config: {kind}}) => kind === 'Secret' || kind === 'ConfigMap');
	const unread = writes.flatMap(write => getWorkloads(facts).flatMap(workload => findReader(workload, write) ?? []));
	const groups = Map.groupBy(unread, ({workload, config}) => `${formatResource(workload)} ${formatResource(config)}`);
	return Array.from(groups.values(), group => group.find(({isFrozen}) => isFrozen) ?? group[0]!);
});

export const describeUnreadWrites = (facts: Facts): readonly Setting[] =>
	listUnreadWrites(facts).map(({entry, config, workload, container, started, isFrozen}) => ({
		topic: 'stale-config',
		resource: toReference(workload),
		summary:
			`Container ${container} started ${formatShortDuration((entry.time! - started) / 1000)} before ${formatResource(config)} was written, ` +
			(isFrozen ? 'and reads it only at its start' : 'and may not reload the mounted file'),
		isMismatch: isFrozen,
	}));
