import {getObjectList, getSpec, getResourceStatus, getStringList} from '../health/read.ts';
import {findMaxOrNull, parseTimestamp} from '../ledger/times.ts';
import {getNonEmptyStringField, isApiObject, getObjectField, getStringField, getStringMapField, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';

/** The pod details needed to decide whether it ran a Helm client. */
export type PodFacts = {
	readonly namespace: string;
	readonly name: string;
	readonly labels: Readonly<Record<string, string>>;
	readonly annotations: Readonly<Record<string, string>>;
	readonly images: readonly string[];
	/** The command and arguments of each container, joined into one string. */
	readonly commands: readonly string[];
	readonly state: 'running' | 'ended';
	/** The earliest start of a running container, or else the pod's start, in epoch milliseconds. */
	readonly started: number | null;
	/** When the last container terminated. Null while the pod is running. */
	readonly ended: number | null;
};

const getContainerTimes = (status: ApiObject): {readonly starts: ReadonlyArray<number | null>; readonly ends: ReadonlyArray<number | null>} => {
	const states = getObjectList(status, 'containerStatuses').map(container => getObjectField(container, 'state'));
	return {
		starts: states.filter(state => Object.hasOwn(state, 'running')).map(state => parseTimestamp(getStringField(getObjectField(state, 'running'), 'startedAt'))),
		ends: states.filter(state => Object.hasOwn(state, 'terminated')).map(state => parseTimestamp(getStringField(getObjectField(state, 'terminated'), 'finishedAt'))),
	};
};

/**
 * Returns null if the value is not an API object. Container start times take precedence over the pod's, because a
 * restarted container is a new process.
 */
export const extractPodFacts = (pod: JsonValue): PodFacts | null => {
	if (!isApiObject(pod)) {
		return null;
	}

	const metadata = getObjectField(pod, 'metadata');
	const [spec, status] = [getSpec(pod), getResourceStatus(pod)];
	const containers = [...getObjectList(spec, 'initContainers'), ...getObjectList(spec, 'containers')];
	const phase = getNonEmptyStringField(status, 'phase') ?? '';
	const state = phase === 'Succeeded' || phase === 'Failed' ? 'ended' : 'running';
	const {starts, ends} = getContainerTimes(status);
	const startTimes = starts.filter(time => time !== null);
	return {
		namespace: getStringField(metadata, 'namespace') ?? '',
		name: getStringField(metadata, 'name') ?? '',
		labels: getStringMapField(metadata, 'labels'),
		annotations: getStringMapField(metadata, 'annotations'),
		images: containers.map(container => getStringField(container, 'image') ?? ''),
		commands: containers.map(container => [...getStringList(container, 'command'), ...getStringList(container, 'args')].join(' ')),
		state,
		started: startTimes.length > 0 ? Math.min(...startTimes) : parseTimestamp(getNonEmptyStringField(status, 'startTime') ?? getStringField(metadata, 'creationTimestamp')),
		ended: state === 'ended' ? findMaxOrNull(ends) : null,
	};
};
