import {getStringField, type ApiObject} from '../../object/api-value.ts';
import type {EventRecord} from '../events.ts';
import {getObjectList, getSpec, getResourceStatus} from '../read.ts';
import type {ContainerContext} from './judge-container.ts';

type ContainerRole = {readonly list: string; readonly statuses: string; readonly title: string};

/** Includes sidecars, which are declared as init containers. */
export const initContainerRole: ContainerRole = {list: 'initContainers', statuses: 'initContainerStatuses', title: 'init container'};

export const appContainerRole: ContainerRole = {list: 'containers', statuses: 'containerStatuses', title: 'container'};

/** An init container that succeeded is never restarted, regardless of the pod's restart policy. */
const resolveRestartPolicy = (policy: string | null, isInit: boolean): ContainerContext['restarts'] => {
	if (policy === 'Never') {
		return 'never';
	}

	return policy === 'OnFailure' || isInit ? 'on-failure' : 'always';
};

/** Pairs container specs with their statuses, including containers that appear in only one of the two lists. */
export const listContainers = (pod: ApiObject, {list, statuses, title}: ContainerRole, events: readonly EventRecord[], now: number | null): readonly ContainerContext[] => {
	const spec = getSpec(pod);
	const states = getObjectList(getResourceStatus(pod), statuses);
	const specs = getObjectList(spec, list);
	const names = [...new Set([...specs, ...states].map(entry => getStringField(entry, 'name') ?? ''))];
	return names.map(name => {
		const containerSpec = specs.find(entry => getStringField(entry, 'name') === name) ?? {};
		// An init container with `restartPolicy: Always` is a sidecar and keeps running.
		const isSidecar = list === 'initContainers' && getStringField(containerSpec, 'restartPolicy') === 'Always';
		return {
			name,
			title: `${isSidecar ? 'sidecar' : title} ${name}`,
			spec: containerSpec,
			status: states.find(entry => getStringField(entry, 'name') === name) ?? {},
			events,
			restarts: isSidecar ? 'always' : resolveRestartPolicy(getStringField(spec, 'restartPolicy'), list === 'initContainers'),
			isInit: list === 'initContainers' && !isSidecar,
			now,
		};
	});
};
