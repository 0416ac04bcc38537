import {getStorageResource} from '../../../object/record-resource.ts';
import type {Blocker} from '../../stops/stop.ts';
import type {PlannedObject} from '../../types.ts';
import type {UninstallFacts} from '../facts.ts';
import {listUninstallHooks} from '../hooks.ts';

const checkUninstallRecordPermissions = (facts: UninstallFacts): readonly Blocker[] => {
	const isDenied = (verb: string): boolean => facts.denied.some(denied => denied.address === null && denied.verb === verb);
	const resource = getStorageResource(facts.history.release.driver);
	const {namespace} = facts.cluster;
	return [
		...!facts.keepHistory && isDenied('delete') ? [{code: 'may-not-write' as const, message: `You lack permission to delete ${resource} in ${namespace}. Helm would delete all resources, then fail and leave the release records behind.`, object: null}] : [],
		...facts.keepHistory && isDenied('update') ? [{code: 'may-not-write' as const, message: `You lack permission to update ${resource} in ${namespace}. Helm would delete all resources, but the release would still appear installed.`, object: null}] : [],
	];
};

/**
 * Reports permissions that are known to be missing. Helm would delete the other resources and then fail with `failed to
 * delete release` (verified on Helm 3.22.0 and 4.3.1).
 */
export const checkUninstallPermissions = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly Blocker[] => {
	const isDenied = (address: string, verb: string): boolean => facts.denied.some(denied => denied.address === address && denied.verb === verb);
	const manifestAddresses = new Set(objects.map(({address}) => address));
	return [
		...checkUninstallRecordPermissions(facts),
		...objects.filter(({change, address}) => change === 'delete' && isDenied(address, 'delete')).map(({address}): Blocker => ({code: 'may-not-write', message: 'You lack permission to delete this resource. Helm would delete the others, report only "failed to delete release" and leave the release uninstalling.', object: address})),
		...facts.denied.filter(({address, verb}) => address !== null && verb === 'create' && !manifestAddresses.has(address)).map(({address}): Blocker => ({code: 'may-not-write', message: 'You lack permission to create this hook resource, so the uninstall would fail. Use --no-hooks to skip hooks.', object: address})),
	];
};

/** Hooks cannot be created in a terminating namespace, which fails the uninstall. */
export const checkTerminatingNamespace = (facts: UninstallFacts): readonly Blocker[] => {
	const deletion = facts.home.known ? facts.home.value?.deletion ?? null : null;
	return deletion !== null && listUninstallHooks(facts).length > 0
		? [{code: 'namespace-leaving', message: `Namespace ${facts.cluster.namespace} has been terminating since ${deletion.since}, so Helm cannot create the uninstall hooks and would fail. Use --no-hooks to skip them.`, object: `Namespace/${facts.cluster.namespace}`}]
		: [];
};
