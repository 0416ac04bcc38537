import {getStorageResource} from '../../object/record-resource.ts';
import type {RollbackFacts} from '../facts.ts';
import type {PlannedObject} from '../types.ts';
import type {RollbackCheck, Blocker} from './stop.ts';

/**
 * Helm creates its record first and updates it last. A user who can create but not update records applies everything
 * and leaves the release locked (verified on Helm 3.22.0 and 4.3.1).
 */
const checkRecordPermissions = (facts: RollbackFacts): readonly Blocker[] => {
	const isDenied = (verb: string): boolean => facts.denied.some(denied => denied.address === null && denied.verb === verb);
	const resource = getStorageResource(facts.release.driver);
	return [
		...isDenied('create') ? [{code: 'may-not-write' as const, message: `You lack permission to create ${resource} in ${facts.cluster.namespace}, so Helm cannot write its release record and would change nothing.`, object: null}] : [],
		...isDenied('update') ? [{code: 'may-not-write' as const, message: `You lack permission to update ${resource} in ${facts.cluster.namespace}. Helm would apply all resources and leave the release locked in pending-rollback.`, object: null}] : [],
	];
};

const checkResourcePermission = (facts: RollbackFacts, {address, change, refusal}: PlannedObject): Blocker | null => {
	const isDenied = (verb: string): boolean => facts.denied.some(denied => denied.address === address && denied.verb === verb);
	if (change === 'create' && refusal === null && isDenied('create')) {
		return {code: 'may-not-write', message: 'You lack permission to create this resource. Helm would stop there and skip the remaining resources.', object: address};
	}

	if (change !== 'delete' || !isDenied('delete')) {
		return null;
	}

	return facts.helm?.major === 3
		? {code: 'may-not-delete', message: 'You lack permission to delete this resource. Helm 3 would report success and silently leave it behind, untracked.', object: address}
		: {code: 'may-not-write', message: 'You lack permission to delete this resource. Helm would fail after applying everything else.', object: address};
};

/** Reports permissions that are known to be missing. Helm itself would find out only partway through the rollback. */
export const checkRollbackPermissions: RollbackCheck = (facts, _changes, objects) => [
	...checkRecordPermissions(facts),
	...objects.map(object => checkResourcePermission(facts, object)).filter(blocker => blocker !== null),
];
