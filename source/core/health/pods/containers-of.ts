import {textAt, type ApiObject} from '../../object/api-value.ts';
import type {EventRecord} from '../events.ts';
import {objectsAt, specOf, statusOf} from '../read.ts';
import type {ContainerCase} from './judge-container.ts';

type Role = {readonly list: string; readonly statuses: string; readonly title: string};

/** Includes sidecars, which are declared as init containers. */
export const initRole: Role = {list: 'initContainers', statuses: 'initContainerStatuses', title: 'init container'};

export const mainRole: Role = {list: 'containers', statuses: 'containerStatuses', title: 'container'};

/** An init container that succeeded is never restarted, regardless of the pod's restart policy. */
const restartsOf = (policy: string | null, isInit: boolean): ContainerCase['restarts'] => {
	if (policy === 'Never') {
		return 'never';
	}

	return policy === 'OnFailure' || isInit ? 'on-failure' : 'always';
};

/** Pairs container specs with their statuses, including containers that appear in only one of the two lists. */
export const containersOf = (pod: ApiObject, {list, statuses, title}: Role, events: readonly EventRecord[], now: number | null): readonly ContainerCase[] => {
	const spec = specOf(pod);
	const states = objectsAt(statusOf(pod), statuses);
	const specs = objectsAt(spec, list);
	const names = [...new Set([...specs, ...states].map(entry => textAt(entry, 'name') ?? ''))];
	return names.map(name => {
		const own = specs.find(entry => textAt(entry, 'name') === name) ?? {};
		// An init container with `restartPolicy: Always` is a sidecar and keeps running.
		const isSidecar = list === 'initContainers' && textAt(own, 'restartPolicy') === 'Always';
		return {
			name,
			title: `${isSidecar ? 'sidecar' : title} ${name}`,
			spec: own,
			status: states.find(entry => textAt(entry, 'name') === name) ?? {},
			events,
			restarts: isSidecar ? 'always' : restartsOf(textAt(spec, 'restartPolicy'), list === 'initContainers'),
			isInit: list === 'initContainers' && !isSidecar,
			now,
		};
	});
};
