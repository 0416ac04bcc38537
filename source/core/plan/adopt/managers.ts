import {readManagedFields} from '../../drift/fields/managed-fields.ts';
import {describeFieldManager} from '../../drift/fields/writers.ts';
import type {JsonValue} from '../../record/types.ts';
import type {ManagerReference} from '../types.ts';
import {getRawManagedFields} from '../writes/object-patch.ts';
import {triageFieldManager} from '../writes/our-manager.ts';

/** Field managers of command-line tools, including Helm. No controller reconciles the fields they own. */
const cliFieldManagers: ReadonlySet<string> = new Set(['kubectl', 'oc', 'helm', 'before-first-apply']);

const isCliFieldManager = (manager: string): boolean => cliFieldManagers.has(manager) || manager.startsWith('kubectl-') || /^helm[\-34v]/v.test(manager);

/**
 * Returns the field managers to remove on adoption: command-line tools and earlier Helm clients. Field values do not
 * change.
 * If they stayed, the first Helm 4 upgrade to change one of their fields would fail with a conflict, and fields owned
 * by `helm` that the chart omits would be deleted (both verified on Helm 4.3.1). Subresource entries (`scale`,
 * `status`) belong to controllers and are kept.
 */
export const findManagersToRemove = (live: JsonValue): readonly ManagerReference[] => getRawManagedFields(live).flatMap(({manager, operation, subresource}) => typeof manager === 'string' && typeof operation === 'string' && (subresource ?? '') === '' && isCliFieldManager(manager) ? [{manager, operation}] : []);

/** Apart from status, these write only fields that charts do not set, such as revisions and volume names. */
const controlPlaneManagers: ReadonlySet<string> = new Set(['kube-controller-manager', 'kube-scheduler', 'kube-apiserver']);

/**
 * Describes the field managers that remain after adoption. Helm 4 fails with a conflict if the chart changes their
 * fields. An autoscaler owns `replicas` through the `scale` subresource.
 */
export const listRemainingManagers = (live: JsonValue): readonly string[] => {
	const removed = findManagersToRemove(live);
	const remaining = readManagedFields(live).filter(({manager, operation, subresource, paths}) => manager !== triageFieldManager
		&& subresource !== 'status'
		&& (subresource !== null || (!controlPlaneManagers.has(manager) && !removed.some(reference => reference.manager === manager && reference.operation === operation)))
		&& paths().some(([first]) => first !== 'status'));
	return new Set(remaining.map(({manager, operation, subresource}) => describeFieldManager({manager, operation, subresource}) ?? manager)).values().toArray();
};
