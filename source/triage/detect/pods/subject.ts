import {formatCount} from '../../../shared/format.ts';
import {countRecurringProblems} from '../../evidence/log-groups.ts';
import type {Facts} from '../../types.ts';
import type {Subject} from '../../causes/types.ts';
import {detectPodFailures} from './pods.ts';
import {getWorkloadReadErrors, getWorkloads} from '../../facts/workloads.ts';
import {detectSkippedSchedules} from './schedules.ts';

function describeLogs(facts: Facts): string {
	const samples = getWorkloads(facts)
		.flatMap(({logs = []}) => logs)
		.filter(({purpose}) => purpose === 'sample');
	if (samples.length === 0) {
		return 'logs not read';
	}

	const logs = formatCount(samples.length, 'log');
	const problems = countRecurringProblems(facts);
	return problems === 0 ? `no new sustained errors in ${logs}` : `but ${problems} errors or warnings in ${logs}`;
}

function listChecked(facts: Facts): readonly string[] {
	const workloads = getWorkloads(facts);
	const podCount = workloads.flatMap(workload => workload.pods ?? []).length;
	return podCount === 0 ? [] : [`no crash loops in ${formatCount(podCount, 'pod')}`, describeLogs(facts)];
}

export const pods: Subject = {
	detectors: [detectPodFailures, detectSkippedSchedules],
	listChecked,
	listUnchecked: getWorkloadReadErrors,
};
