import {formatCount} from '../../../shared/format.ts';
import type {Facts} from '../../types.ts';
import type {Subject} from '../../causes/types.ts';
import {detectPodFailures} from './pods.ts';
import {getWorkloadReadErrors, getWorkloads} from '../../facts/workloads.ts';
import {detectSkippedSchedules} from './schedules.ts';

function listChecked(facts: Facts): readonly string[] {
	const workloads = getWorkloads(facts);
	const podCount = workloads.flatMap(workload => workload.pods ?? []).length;
	const logCount = workloads.flatMap(({logs = []}) => logs).filter(({purpose}) => purpose === 'sample').length;
	return podCount === 0
		? []
		: [
				`no crash loops in ${formatCount(podCount, 'pod')}`,
				logCount === 0 ? 'logs not read' : `no new sustained errors in ${formatCount(logCount, 'log')}`,
			];
}

export const pods: Subject = {
	detectors: [detectPodFailures, detectSkippedSchedules],
	listChecked,
	listUnchecked: getWorkloadReadErrors,
};
