/** Checks of permissions, ownership and hooks whose effect differs between Helm's operations. */
import {readHelmOwnership} from '../../drift/desired.ts';
import {getStorageResource} from '../../release/record/storage-object.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import {formatHookLabel, type HookRun} from '../plan/hooks.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {getOwnerName, isDenied, type DeniedPermission, type HelmFacts} from '../plan/context.ts';

export const selectDeleted = (objects: readonly PlannedObject[]): readonly PlannedObject[] =>
	objects.filter(({change}) => change === 'delete');

export const checkRecordPermission = (
	facts: HelmFacts,
	verb: DeniedPermission['verb'],
	effect: string,
): readonly Blocker[] => {
	const message = `You lack permission to ${verb} ${getStorageResource(facts.release.driver)} in ${facts.cluster.namespace}. ${effect}`;
	return isDenied(facts, verb, null) ? [{code: 'may-not-write', message}] : [];
};

/** Helm requires the managed-by label and both ownership annotations to match (verified on 4.3.1). */
export function hasOwnershipMetadata({release, cluster}: HelmFacts, live: JsonValue): boolean {
	const {managedBy, release: name, namespace} = readHelmOwnership(live);
	return managedBy === 'Helm' && name === release.name && namespace === cluster.namespace;
}

/** Helm deletes by name without checking ownership, except in an uninstall since 4.3 (verified on 3.22.0 and 4.3.1). */
export const checkUnownedDeletions = (
	facts: HelmFacts,
	objects: readonly PlannedObject[],
	hint: string,
): readonly Blocker[] =>
	selectDeleted(objects)
		.filter(({live, owner}) => live !== null && owner !== getOwnerName(facts))
		.map(({address, owner}) => {
			const reason =
				owner === null
					? 'it has no ownership metadata: it was recreated outside Helm or never managed by it'
					: `it now belongs to release ${owner}`;
			return {
				code: owner === null ? 'deletes-unmarked' : 'deletes-foreign',
				message: `Helm will delete this resource although ${reason}. ${hint}`,
				object: address,
			};
		});

/**
 * Reports the hook at which the previous attempt stopped. Helm stores a rollback or uninstall hook as `Running` before
 * creating it, and writes nothing when it fails (verified on Helm 3.22.0 and 4.3.1).
 */
export const checkFailedHooks = (hooks: readonly HookRun[], operation: string, effect: string): readonly Blocker[] =>
	hooks
		.filter(({hook}) => hook.lastRun.phase === 'Running' || hook.lastRun.phase === 'Failed')
		.map(({event, hook}) => ({
			code: 'hook-failed-before',
			message: `The previous ${operation} stopped at hook ${formatHookLabel({event, hook})}, which will run again. ${effect}`,
			object: `${hook.kind}/${hook.name}`,
		}));

/** Blocks on each of these resources that could not be read. Files are not expected to have them. */
export const checkResourcesRead = (
	{live, backend}: HelmFacts,
	addresses: readonly string[],
	describe: (found: Extract<MaybeKnown<JsonValue>, {known: false}>) => string,
): readonly Blocker[] =>
	addresses.flatMap((object): Blocker[] => {
		const found = live.get(object);
		if (backend === 'folder' || found === undefined || found.known) {
			return [];
		}

		const blocker = {code: 'object-unread', message: describe(found), object} as const;
		return [found.why === 'forbidden' ? {...blocker, subcode: 'permission'} : blocker];
	});
