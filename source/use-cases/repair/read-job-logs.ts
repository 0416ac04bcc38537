import {getObjectList} from '../../core/health/read.ts';
import type {ObjectName} from '../../core/manifest/address.ts';
import {isApiObject, getObjectField, getStringField} from '../../core/object/api-value.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster} from '../../ports/cluster.ts';

type LogTailLimits = {readonly lines: number; readonly bytes: number};

type JobLog = {readonly pod: string; readonly container: string; readonly text: string};

/** The logs of a Job's pods, with a flag that is set if the pods or any log could not be read. */
type JobLogs = {readonly logs: readonly JobLog[]; readonly isUnreadable: boolean};

const listPodContainerNames = (pod: JsonValue): readonly string[] => {
	const spec = isApiObject(pod) ? getObjectField(pod, 'spec') : {};
	return [...getObjectList(spec, 'initContainers'), ...getObjectList(spec, 'containers')].flatMap(container => getStringField(container, 'name') ?? []);
};

/**
 * Reads the log tail of every container in a Job's pods. Containers that never ran, or whose logs the node discarded,
 * are omitted.
 * Selects pods by `job-name`, which the Job controller still sets alongside the prefixed label added in Kubernetes
 * 1.27.
 */
export const readJobLogs = async (cluster: Pick<Cluster, 'list' | 'log'>, {namespace, name}: ObjectName, {lines, bytes}: LogTailLimits, signal: AbortSignal): Promise<JobLogs> => {
	const pods = await cluster.list({
		apiVersion: 'v1', kind: 'Pod', namespace, labelSelector: `job-name=${name}`, fieldSelector: null, limit: null,
	}, signal);
	if (!pods.ok) {
		return {logs: [], isUnreadable: pods.problem.code !== 'not-found'};
	}

	const logs: JobLog[] = [];
	let hasReadError = false;
	for (const pod of pods.value) {
		const podName = isApiObject(pod) ? getStringField(getObjectField(pod, 'metadata'), 'name') ?? '' : '';
		for (const container of listPodContainerNames(pod)) {
			const read = await cluster.log({
				namespace: namespace ?? '', pod: podName, container, previous: false, lines, bytes,
			}, signal);
			if (!read.ok) {
				hasReadError = true;
			} else if (read.value !== null && read.value.length > 0) {
				logs.push({pod: podName, container, text: `${read.value.join('\n')}\n`});
			}
		}
	}

	return {logs, isUnreadable: hasReadError};
};
