import type {JsonValue} from '../record/types.ts';
import type {Duplicate} from './difference.ts';
import {valueAt} from './fields/steps.ts';
import type {ManagedEntry} from './fields/types.ts';
import type {NextWrites} from './next/next-writes.ts';
import {printPath, type FieldPath} from './path.ts';
import type {DriftWarning, Folded} from './types.ts';

const items: Readonly<Record<string, string>> = {env: 'env', ports: 'port', volumeMounts: 'mount', volumes: 'volume'};

const wordFor = (path: FieldPath): string => {
	const list = path.at(-1);
	return typeof list === 'string' && Object.hasOwn(items, list) ? items[list]! : 'item';
};

const duplicateWarning = ({path, name}: Duplicate): DriftWarning => {
	const word = wordFor(path);
	return {
		code: `duplicate-${word}`,
		message: `${printPath(path)} contains ${name} more than once${word === 'env' ? ' (the last value wins)' : ''}. Server-side apply rejects this (duplicate entries for key), and client-side apply may drop one of the entries.`,
	};
};

/**
 * Duplicate merge keys are not drift, but they can break an upgrade with either apply method (verified on Helm 3.22.0
 * and 4.3.1).
 */
export const duplicateWarnings = (duplicates: readonly Duplicate[]): readonly DriftWarning[] => duplicates.map(duplicate => duplicateWarning(duplicate));

/** Warns about a field with an API default that an earlier revision set and the manifest now omits. */
export const leftWarning = (path: FieldPath, ours: string): DriftWarning => ({
	code: 'left-behind',
	message: `${printPath(path)} was set by ${ours} but is no longer in the manifest. Client-side apply keeps the value; server-side apply resets it to the default.`,
});

/** Whether another field manager owns the field of an ignored difference, or one of its ancestors. */
export const isHeldByOthers = (folded: readonly Folded[], managers: readonly ManagedEntry[], ours: string | null): boolean => {
	const others = managers.filter(({manager, subresource}) => manager !== ours && subresource !== 'status');
	return others.length > 0 && folded.some(({path}) => path.some((_step, index) => others.some(({owns}) => owns(path.slice(0, index + 1)))));
};

/**
 * Warns that an upgrade or rollback will fail on a resource that has no drift.
 *
 * Server-side apply compares fields owned by others literally: `0.1` conflicts with `100m`, and an atomic list
 * conflicts with the same list after defaulting (verified on Helm 4.3.1 with a Deployment, a PersistentVolumeClaim and
 * a NetworkPolicy).
 */
export const refusedWarnings = ({upgrade, rollback}: NextWrites): readonly DriftWarning[] => [
	...upgrade.outcome === 'fails' ? [{code: 'upgrade-fails', message: `This resource has no drift, but the next upgrade will fail on it. ${upgrade.reason}`}] : [],
	...rollback.outcome === 'fails' ? [{code: 'rollback-fails', message: `This resource has no drift, but a rollback will fail on it. ${rollback.reason}`}] : [],
];

/** Warns if the live resource is terminating or was read in a different API version. */
export const objectWarnings = (desired: JsonValue, live: JsonValue): readonly DriftWarning[] => {
	const deleted = valueAt(live, ['metadata', 'deletionTimestamp'])?.value ?? null;
	const [stored, read] = [desired, live].map(object => valueAt(object, ['apiVersion'])?.value ?? null);
	return [
		...typeof deleted === 'string' ? [{code: 'terminating', message: `The live resource has been terminating since ${deleted} and will be deleted once its finalizers are removed.`}] : [],
		...typeof stored === 'string' && typeof read === 'string' && stored !== read
			? [{code: 'other-version', message: `The manifest uses ${stored}, but the live resource was read as ${read}. Some differences may be due to the API version.`}]
			: [],
	];
};
