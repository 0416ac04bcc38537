import type {Release} from '../helm/types.ts';
import {getDeployedRevision} from '../release/history/revisions.ts';
import type {History} from '../release/history/types.ts';
import type {LiveRelease} from '../sequence/evaluate.ts';
import type {SequenceReport} from '../sequence/types.ts';
import type {ObjectDrift} from './types.ts';

/** A difference means "not applied yet" only if the revision changed that resource. Otherwise it is a manual edit. */
export const toObservations = (
	objects: readonly ObjectDrift[],
	history: History,
	{version}: Release,
): LiveRelease['observations'] => {
	const deployed = getDeployedRevision(history)?.record.decoded?.release?.manifest ?? '';
	const isOutdated = ({changes, document}: ObjectDrift): boolean =>
		version !== 1 && changes.length > 0 && !deployed.includes(document?.text.trim() ?? '');
	return new Map(
		objects
			.filter(({state}) => state !== 'unknown')
			.map(object => [
				object.address,
				{live: object.live, health: object.health, isOutdated: isOutdated(object)},
			]),
	);
};

/** A resource that Helm has not reached yet is waiting, not missing. */
export const markWaitingResources = (
	objects: readonly ObjectDrift[],
	sequence: SequenceReport | undefined,
): readonly ObjectDrift[] => {
	const batchNumbers = new Map(
		sequence?.batches
			.filter(({state}) => sequence.operation !== 'delete' && (state === 'waiting' || state === 'not-applied'))
			.flatMap(batch => batch.objects.map(({address}) => [address, batch.number] as const)),
	);
	return objects.map(object =>
		object.state === 'missing' && batchNumbers.has(object.address)
			? {
					...object,
					state: 'waiting',
					why: `The resource is in batch ${batchNumbers.get(object.address)}, which Helm has not applied.`,
					changes: [],
					health: null,
				}
			: object,
	);
};
