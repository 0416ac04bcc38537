import type {DiffSummary, ObjectDiff, RevisionDiff, ValuesDiff} from './types.ts';

/** `complete` is false if the comparison timed out. */
export const summarizeDiff = (objects: readonly ObjectDiff[], values: ValuesDiff, complete: boolean): DiffSummary => {
	const countByState = (state: ObjectDiff['state']): number => objects.filter(object => object.state === state).length;
	return {
		objects: objects.length,
		equal: countByState('equal'),
		differs: countByState('differs'),
		added: countByState('added'),
		removed: countByState('removed'),
		changes: objects.reduce((sum, {changes}) => sum + changes.length, 0),
		values: values.changes.length,
		faulty: objects.filter(({faults}) => faults.length > 0).length,
		complete,
	};
};

export const hasChartChanged = ({chart: {before, after}}: Pick<RevisionDiff, 'chart'>): boolean => before.name !== after.name || before.version !== after.version || before.appVersion !== after.appVersion;

/** Whether the chart, values, resources or hooks differ. */
export const hasDifferences = (diff: RevisionDiff): boolean => {
	const {summary, values} = diff;
	return summary.equal < summary.objects || summary.values > 0 || values.why !== null || hasChartChanged(diff);
};
