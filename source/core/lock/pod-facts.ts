import {objectsAt, specOf, statusOf, textListAt} from '../health/read.ts';
import {latest, millisecondsOf} from '../ledger/times.ts';
import {filledTextAt, isApiObject, objectAt, textAt, textsAt, type ApiObject} from '../object/api-value.ts';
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

const timesOf = (status: ApiObject): {readonly starts: ReadonlyArray<number | null>; readonly ends: ReadonlyArray<number | null>} => {
	const states = objectsAt(status, 'containerStatuses').map(container => objectAt(container, 'state'));
	return {
		starts: states.filter(state => Object.hasOwn(state, 'running')).map(state => millisecondsOf(textAt(objectAt(state, 'running'), 'startedAt'))),
		ends: states.filter(state => Object.hasOwn(state, 'terminated')).map(state => millisecondsOf(textAt(objectAt(state, 'terminated'), 'finishedAt'))),
	};
};

/**
 * Returns null if the value is not an API object. Container start times take precedence over the pod's, because a
 * restarted container is a new process.
 */
export const podFacts = (pod: JsonValue): PodFacts | null => {
	if (!isApiObject(pod)) {
		return null;
	}

	const metadata = objectAt(pod, 'metadata');
	const [spec, status] = [specOf(pod), statusOf(pod)];
	const containers = [...objectsAt(spec, 'initContainers'), ...objectsAt(spec, 'containers')];
	const phase = filledTextAt(status, 'phase') ?? '';
	const state = phase === 'Succeeded' || phase === 'Failed' ? 'ended' : 'running';
	const {starts, ends} = timesOf(status);
	const begun = starts.filter(time => time !== null);
	return {
		namespace: textAt(metadata, 'namespace') ?? '',
		name: textAt(metadata, 'name') ?? '',
		labels: textsAt(metadata, 'labels'),
		annotations: textsAt(metadata, 'annotations'),
		images: containers.map(container => textAt(container, 'image') ?? ''),
		commands: containers.map(container => [...textListAt(container, 'command'), ...textListAt(container, 'args')].join(' ')),
		state,
		started: begun.length > 0 ? Math.min(...begun) : millisecondsOf(filledTextAt(status, 'startTime') ?? textAt(metadata, 'creationTimestamp')),
		ended: state === 'ended' ? latest(ends) : null,
	};
};
