import {getIntegerField, getSpec} from '../../kubernetes/object-fields.ts';
import {splitManifest} from '../../manifest/split.ts';
import {isApiObject} from '../../shared/json.ts';

/** Saves parsing the manifests that scale nothing to zero, which are most. */
const zeroReplicasPattern = /replicas"?: *0\b/u;

const workloadKinds: ReadonlySet<string | null> = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

/** Whether a manifest has workloads but scales them all to zero, as during maintenance. */
export function isScaledToZero(manifest: string): boolean {
	const counts = (zeroReplicasPattern.test(manifest) ? splitManifest(manifest) : []).flatMap(({kind, value}) => {
		const replicas = isApiObject(value) ? getIntegerField(getSpec(value), 'replicas') : null;
		return replicas ?? (workloadKinds.has(kind) ? 1 : []);
	});
	return counts.length > 0 && counts.every(count => count === 0);
}
