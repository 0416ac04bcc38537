import {getIntegerField, getSpec} from '../../kubernetes/object-fields.ts';
import {splitManifest} from '../../manifest/split.ts';
import {isApiObject} from '../../shared/json.ts';
import type {Release} from '../../helm/types.ts';
import type {Revision} from './types.ts';

/** Saves parsing the manifests that scale nothing to zero, which are most. */
const zeroReplicasPattern = /replicas"?: *0\b/u;

const workloadKinds: ReadonlySet<string | null> = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

function hasOnlyZeroReplicas(manifest: string): boolean {
	const counts = (zeroReplicasPattern.test(manifest) ? splitManifest(manifest) : []).flatMap(({kind, value}) => {
		const replicas = isApiObject(value) ? getIntegerField(getSpec(value), 'replicas') : null;
		return replicas ?? (workloadKinds.has(kind) ? 1 : []);
	});
	return counts.length > 0 && counts.every(count => count === 0);
}

/** A diagnosis chooses a rollback target many times, and a manifest can be megabytes long. */
const answers = new WeakMap<Release, boolean>();

/** Whether a revision has workloads but scales them all to zero, as during maintenance. */
export function isScaledToZero({record}: Revision): boolean {
	const release = record.decoded?.release ?? null;
	if (release === null) {
		return false;
	}

	const answer = answers.get(release) ?? hasOnlyZeroReplicas(release.manifest);
	answers.set(release, answer);
	return answer;
}
