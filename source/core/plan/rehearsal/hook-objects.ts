import {resolveManifestObjects, type ManifestObject} from '../../manifest/objects.ts';
import {isMapping} from '../../record/json-kinds.ts';
import type {Hook, JsonValue} from '../../record/types.ts';
import {findStoredRevision, type RollbackFacts} from '../facts.ts';
import {isDeletedBeforeCreation, listRollbackHooks} from '../hooks.ts';

/** A hook resource without the `before-hook-creation` policy, which Helm does not delete before running the hook. */
export type RetainedHook = {readonly event: string; readonly hook: Hook; readonly object: ManifestObject};

/**
 * Lists, in execution order, rollback hook resources that an earlier run may have left behind. Empty with `--no-hooks`.
 */
export const listRetainedRollbackHooks = ({history, to, policy, hooks, served, cluster}: Pick<RollbackFacts, 'history' | 'to' | 'policy' | 'hooks' | 'served' | 'cluster'>): readonly RetainedHook[] => {
	if (policy.noHooks.value) {
		return [];
	}

	const objects = resolveManifestObjects(hooks, cluster.namespace, served.known ? served.value.kinds : null);
	return listRollbackHooks(findStoredRevision(history, to)?.record.decoded?.release ?? null)
		.filter(({hook}) => !isDeletedBeforeCreation(hook))
		.flatMap(({event, hook}) => objects.filter(({kind, name}) => kind === hook.kind && name === hook.name).map(object => ({event, hook, object})));
};

/**
 * Helm applies a hook document with its namespace set but without ownership metadata (verified on Helm 3.22.0 and
 * 4.3.1).
 */
export const buildDesiredHook = ({document: {value}, namespace}: ManifestObject): JsonValue => {
	const metadata = isMapping(value) ? value['metadata'] ?? null : null;
	return isMapping(value) && isMapping(metadata) && namespace !== null ? {...value, metadata: {...metadata, namespace}} : value;
};
