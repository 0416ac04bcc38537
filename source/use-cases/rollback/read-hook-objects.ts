import type {ManifestObject} from '../../core/manifest/objects.ts';
import {getRollbackApplyMethod, type RollbackFacts} from '../../core/plan/facts.ts';
import {listRetainedRollbackHooks, buildDesiredHook} from '../../core/plan/rehearsal/hook-objects.ts';
import type {LiveHookResource, DryRunResult} from '../../core/plan/rehearsal/tried.ts';
import type {MaybeKnown} from '../../core/problem/known.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Redactor} from '../../core/redact/redactor.ts';
import type {Cluster} from '../../ports/cluster.ts';
import {drainSteps} from '../progress.ts';
import {readResourcesByAddress} from './read-live.ts';
import {dryRunResources} from './try-writes.ts';

/** The facts that determine which hooks run and how Helm applies them. */
type RollbackHookFacts = Parameters<typeof listRetainedRollbackHooks>[0] & Parameters<typeof getRollbackApplyMethod>[0];

/** Runs a server-side dry run for each hook resource that already exists. */
export const dryRunExistingHooks = async (cluster: Cluster, objects: readonly ManifestObject[], live: ReadonlyMap<string, MaybeKnown<JsonValue>>, signal: AbortSignal): Promise<ReadonlyMap<string, DryRunResult>> => {
	const existing = objects.filter(({address}) => {
		const found = live.get(address);
		return found?.known === true && found.value !== null;
	});
	return drainSteps(dryRunResources(cluster, existing.map(object => ({address: object.address, wanted: buildDesiredHook(object)})), signal));
};

/**
 * Reads resources left by earlier hook runs that could conflict with the target revision's hooks. With server-side
 * apply, also dry-runs each hook against the existing resource.
 */
export const readExistingHookResources = async (cluster: Cluster, facts: RollbackHookFacts, redactor: Redactor, signal: AbortSignal): Promise<RollbackFacts['hookObjects']> => {
	const objects = new Map(listRetainedRollbackHooks(facts).map(({object}) => [object.address, object])).values().toArray();
	if (objects.length === 0) {
		return new Map();
	}

	const live = await readResourcesByAddress(objects, cluster, redactor, signal);
	const dryRunResults = getRollbackApplyMethod(facts) === 'ssa' ? await dryRunExistingHooks(cluster, objects, live, signal) : new Map<string, DryRunResult>();
	return new Map(live.entries().map(([address, found]): readonly [string, LiveHookResource] => [address, {live: found, dryRunResult: dryRunResults.get(address) ?? null}]));
};
