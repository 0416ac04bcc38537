/** Plans `--adopt`: the checks and writes of the adopt action, just before Helm runs. */
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {buildJsonPatch, type ObjectPatch} from '../../kubernetes/object-patch.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import type {CachedSession} from '../../session/types.ts';
import {compact} from '../../shared/compact.ts';
import {applyJsonPatch} from '../../shared/json-patch.ts';
import {forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {ok, toKnown} from '../../shared/result.ts';
import {planAdopt} from '../adopt/action.ts';
import {formatTruncatedList} from '../plan/build.ts';
import type {Blocker, BlockerCode} from '../plan/blocker.ts';
import {resolveResources} from '../plan/context.ts';
import {listResourcePatches} from '../plan/types.ts';
import type {ApplyFacts} from '../preflight/apply-facts.ts';
import {checkNamedResources, isNamed} from '../writes/recreate.ts';
import {noPreparation, type Preparation} from './types.ts';

/** The upgrade reports these itself, or they do not hold for it. A repeated run has nothing left to adopt. */
const ignoredCodes: ReadonlySet<string> = new Set<BlockerCode>([
	'nothing-to-adopt',
	'release-missing',
	'owned-elsewhere',
	'lock-not-stale',
]);

type Adoption = Preparation & {
	/** The live resources and the cluster as Helm will find them. */
	readonly live: ApplyFacts['live'];
	readonly cluster: Cluster;
};

/** Adoption removes some field managers, so their fields will not conflict. */
const withoutDisownedManagers = (cluster: Cluster, patches: readonly ObjectPatch[]): Cluster => ({
	...cluster,
	async dryRunApply(query, signal) {
		const address = formatResourceAddress(getLiveObjectName(query.object));
		const disowned = patches.find(({object}) => object === address)?.disowned ?? [];
		const result = await cluster.dryRunApply(query, signal);
		if (!result.ok || result.value.kind !== 'conflict') {
			return result;
		}

		const conflicts = result.value.conflicts.filter(
			({manager, subresource}) => subresource !== null || disowned.every(other => other.manager !== manager),
		);
		return ok({...result.value, conflicts});
	},
});

export async function* planAdoption(
	session: CachedSession,
	facts: ApplyFacts,
	names: readonly string[],
	signal: AbortSignal,
): AsyncTask<Adoption> {
	if (names.length === 0 || facts.rendered?.release === null) {
		return ok({...noPreparation, live: facts.live, cluster: session.cluster!});
	}

	const resources = resolveResources(facts, facts.target);
	// As for a manifest, missing resources are skipped and only the kinds that hold data get a keep policy.
	const wanted = resources
		.filter(item => isNamed(item, names))
		.map(name => ({text: name.address, name, isOptional: true}));
	const target = {namespace: facts.cluster.namespace, name: facts.release.name, acknowledge: []};
	const plan = yield* forwardProgress(
		planAdopt(session, {...target, direction: 'adopt', keep: true, sources: {wanted, remarks: []}}, signal),
	);
	if (!plan.ok) {
		return plan;
	}

	const {steps, reasons, notes} = plan.value;
	const patches = listResourcePatches({steps});
	const live = new Map(facts.live);
	for (const patch of patches) {
		const found = live.get(patch.object);
		const patched = found?.known === true ? applyJsonPatch(found.value, buildJsonPatch(found.value, patch)) : null;
		if (patched?.ok === true) {
			live.set(patch.object, toKnown(patched.value));
		}
	}

	// A resource that is deleted anyway only has to pass the checks.
	const recreated = new Set(
		resources.filter(item => isNamed(item, facts.request.recreate)).map(({address}) => address),
	);
	const adopted = formatTruncatedList(patches.map(({object}) => object));
	return ok({
		...noPreparation,
		live,
		cluster: withoutDisownedManagers(session.cluster!, patches),
		steps: steps
			.filter(({patch}) => patch !== null && !recreated.has(patch.object))
			.map(step => ({...step, reverse: 'helm-triage adopt with --let-go removes the ownership metadata'})),
		blockers: [
			...checkNamedResources(resources, names, {flag: '--adopt', revision: facts.to}),
			...reasons
				.filter(({code}) => !ignoredCodes.has(code))
				.map(({code, message, object}): Blocker => ({code: code as BlockerCode, message, object})),
		],
		warnings: compact([
			patches.length > 0 &&
				`Helm overwrites ${adopted}. An uninstall, or a rollback to an earlier revision, can then delete it.`,
		]),
		notes: reasons.some(({code}) => code === 'owned-by-release') ? notes : [],
	});
}
