/** Questions about an object's owner that need no other object to be read. */
import {getLabels, getName, listAt, textAt} from '../kubernetes/fields.ts';
import {getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {ApiObject} from '../shared/json.ts';
import {emptyGraph} from './graph.ts';
import {findOwnerEdge} from './queries.ts';
import type {Edge} from './types.ts';

/** Finds the reference to an object's controller, or else to its first owner. */
export const findOwner = (object: ApiObject): Edge | undefined => findOwnerEdge(emptyGraph, object);

export const isOwnedByKind = (object: ApiObject, kind: string): boolean => findOwner(object)?.to.kind === kind;

/** A Deployment names each ReplicaSet after itself and the template hash, so ReplicaSets need not be readable. */
export function isControlledBy(pod: ApiObject, workload: ApiObject): boolean {
	const name = getName(workload);
	// This rejects the other pods of a large namespace without building their edges.
	if (!listAt(pod, 'metadata.ownerReferences').some(item => textAt(item, 'name')?.startsWith(name) === true)) {
		return false;
	}

	const {kind} = getLiveObjectName(workload);
	const owner = findOwner(pod)?.to;
	return kind === 'Deployment'
		? owner?.kind === 'ReplicaSet' && owner.name === `${name}-${getLabels(pod)['pod-template-hash'] ?? ''}`
		: owner?.kind === kind && owner.name === name;
}
