import type {JsonValue} from '../record/types.ts';
import type {DuplicateListItem} from './difference.ts';
import {lookupField} from './fields/steps.ts';
import type {ManagedFieldsEntry} from './fields/types.ts';
import type {ApplyPredictions} from './next/next-writes.ts';
import {formatFieldPath, type FieldPath} from './path.ts';
import type {DriftWarning, IgnoredDifference} from './types.ts';

const itemLabelsByList: Readonly<Record<string, string>> = {env: 'env', ports: 'port', volumeMounts: 'mount', volumes: 'volume'};

const getItemLabel = (path: FieldPath): string => {
	const list = path.at(-1);
	return typeof list === 'string' && Object.hasOwn(itemLabelsByList, list) ? itemLabelsByList[list]! : 'item';
};

const createDuplicateWarning = ({path, name}: DuplicateListItem): DriftWarning => {
	const label = getItemLabel(path);
	return {
		code: `duplicate-${label}`,
		message: `${formatFieldPath(path)} contains ${name} more than once${label === 'env' ? ' (the last value wins)' : ''}. Server-side apply rejects this (duplicate entries for key), and client-side apply may drop one of the entries.`,
	};
};

/**
 * Duplicate merge keys are not drift, but they can break an upgrade with either apply method (verified on Helm 3.22.0
 * and 4.3.1).
 */
export const createDuplicateWarnings = (duplicates: readonly DuplicateListItem[]): readonly DriftWarning[] => duplicates.map(duplicate => createDuplicateWarning(duplicate));

/** Warns about a field with an API default that an earlier revision set and the manifest now omits. */
export const createLeftBehindWarning = (path: FieldPath, releaseManager: string): DriftWarning => ({
	code: 'left-behind',
	message: `${formatFieldPath(path)} was set by ${releaseManager} but is no longer in the manifest. Client-side apply keeps the value; server-side apply resets it to the default.`,
});

/** Whether another field manager owns the field of an ignored difference, or one of its ancestors. */
export const isOwnedByOtherManager = (ignored: readonly IgnoredDifference[], managers: readonly ManagedFieldsEntry[], releaseManager: string | null): boolean => {
	const otherManagers = managers.filter(({manager, subresource}) => manager !== releaseManager && subresource !== 'status');
	return otherManagers.length > 0 && ignored.some(({path}) => path.some((_step, index) => otherManagers.some(({owns}) => owns(path.slice(0, index + 1)))));
};

/**
 * Warns that an upgrade or rollback will fail on a resource that has no drift.
 *
 * Server-side apply compares fields owned by others literally: `0.1` conflicts with `100m`, and an atomic list
 * conflicts with the same list after defaulting (verified on Helm 4.3.1 with a Deployment, a PersistentVolumeClaim and
 * a NetworkPolicy).
 */
export const createApplyFailureWarnings = ({upgrade, rollback}: ApplyPredictions): readonly DriftWarning[] => [
	...upgrade.outcome === 'fails' ? [{code: 'upgrade-fails', message: `This resource has no drift, but the next upgrade will fail on it. ${upgrade.reason}`}] : [],
	...rollback.outcome === 'fails' ? [{code: 'rollback-fails', message: `This resource has no drift, but a rollback will fail on it. ${rollback.reason}`}] : [],
];

/** Warns if the live resource is terminating or was read in a different API version. */
export const findResourceWarnings = (desired: JsonValue, live: JsonValue): readonly DriftWarning[] => {
	const deletionTimestamp = lookupField(live, ['metadata', 'deletionTimestamp'])?.value ?? null;
	const [storedVersion, liveVersion] = [desired, live].map(object => lookupField(object, ['apiVersion'])?.value ?? null);
	return [
		...typeof deletionTimestamp === 'string' ? [{code: 'terminating', message: `The live resource has been terminating since ${deletionTimestamp} and will be deleted once its finalizers are removed.`}] : [],
		...typeof storedVersion === 'string' && typeof liveVersion === 'string' && storedVersion !== liveVersion
			? [{code: 'other-version', message: `The manifest uses ${storedVersion}, but the live resource was read as ${liveVersion}. Some differences may be due to the API version.`}]
			: [],
	];
};
