import type {DriftSummary, ObjectDrift, DriftState} from './types.ts';

export const summarizeDrift = (objects: readonly ObjectDrift[]): DriftSummary => {
	const countByState = (state: DriftState): number => objects.filter(object => object.state === state).length;
	const sum = (count: (object: ObjectDrift) => number): number => objects.reduce((total, object) => total + count(object), 0);
	return {
		objects: objects.length,
		equal: countByState('equal'),
		differs: countByState('differs'),
		missing: countByState('missing'),
		foreign: countByState('foreign'),
		unlisted: countByState('unlisted'),
		unknown: countByState('unknown'),
		changes: sum(({changes}) => changes.length),
		folded: sum(({folded}) => folded.length),
		extras: sum(({extras}) => extras.length),
	};
};
