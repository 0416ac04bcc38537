import type {EventRecord} from '../../health/types.ts';
import type {ResourceReference} from '../types.ts';

/** The suffixes that controllers append to the names of ReplicaSets and pods. */
const generatedSuffixes: Readonly<Record<string, RegExp>> = {
	Deployment: /^-[\db-df-hj-np-tv-z]{6,10}(?:-[\da-z]{5})?$/u,
	StatefulSet: /^-\d+$/u,
	DaemonSet: /^-[\da-z]{5}$/u,
	Job: /^-[\da-z]{5}$/u,
};

/** The pods are gone, so only their names connect their events to a workload. */
export const isAbout = ({about}: EventRecord, {kind, namespace, name}: ResourceReference): boolean =>
	about.namespace === namespace &&
	((about.kind === kind && about.name === name) ||
		(['Pod', 'ReplicaSet'].includes(about.kind) &&
			about.name.startsWith(name) &&
			generatedSuffixes[kind]?.test(about.name.slice(name.length)) === true));
