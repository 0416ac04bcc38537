import {dependentsOf} from '../core/group/dependencies.ts';
import {bringBackPlan} from '../core/plan/uninstall/bring-back.ts';
import type {UninstallFacts} from '../core/plan/uninstall/facts.ts';
import type {BringBackPlan, UninstallPlan} from '../core/plan/uninstall/types.ts';
import {uninstallPlan} from '../core/plan/uninstall/uninstall-plan.ts';
import {policyFor} from '../core/policy/policy-for.ts';
import type {PolicyFlags} from '../core/policy/policy.ts';
import {notAsked} from '../core/problem/known.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import type {ReleaseQuery} from './find-release.ts';
import {findHelm} from './helm-run/find-helm.ts';
import {identify} from './identify.ts';
import {lookOnce} from './look-once.ts';
import {doing, inside, type Progress} from './progress.ts';
import {rehearsed} from './rehearsed.ts';
import {readFacts} from './triage-release.ts';
import {lookForDependents} from './uninstall/dependents.ts';
import {gather} from './uninstall/gather.ts';
import {withRights} from './writes/with-rights.ts';

export type UninstallInput = ReleaseQuery & {
	/** Keeps the release records and marks the latest one `uninstalled`. */
	readonly keepHistory: boolean;
	/** Releases uninstalled in the same group, as `NAMESPACE/NAME`. */
	readonly alongside?: readonly string[];
	/** Blocker codes that the user acknowledged. */
	readonly acknowledge: readonly string[];
	/** Overrides for the default Helm flags. */
	readonly flags: PolicyFlags;
};

type BringBackInput = ReleaseQuery & {readonly acknowledge: readonly string[]};

/** Reads the release's history, lock state and owners, and everything that an uninstall would affect. */
async function * readUninstall(session: Session, input: UninstallInput, signal: AbortSignal): AsyncGenerator<Progress, Result<UninstallFacts>, void> {
	const {namespace, name, keepHistory, alongside = [], acknowledge, flags} = input;
	const look = lookOnce(session);
	const read = yield * inside(readFacts(session, {namespace, name, live: true}, signal, look));
	if (!read.ok) {
		return read;
	}

	const {history, serverTime, facts: judged} = read.value;
	const {release} = history;
	if (history.revisions.length === 0) {
		return fail('not-found', `Cannot uninstall ${name}: it has no release records, only resources with its Helm ownership metadata.`, `Run \`helm-triage triage ${release.namespace ?? session.place.namespace}/${name}\` for recovery options.`);
	}

	const {world, readOnly, clientDead, staleAfter, place, config} = session;
	yield doing('identifying the cluster');
	const cluster = await identify(session, release.namespace ?? place.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const needing = dependentsOf(`${cluster.value.namespace}/${release.name}`, config.dependencies).difference(new Set(alongside));
	return ok(yield * gather(look, {
		history,
		lock: judged.lock,
		clientDead,
		now: serverTime,
		staleAfter,
		owners: judged.owners,
		...await findHelm(look, signal),
		cluster: cluster.value,
		helmFlags: place.helmFlags,
		home: judged.surroundings.known ? judged.surroundings.value.namespace : notAsked,
		keepHistory,
		dependents: await lookForDependents(session, [...needing].toSorted(), signal),
		acknowledge,
		policy: policyFor('uninstall', {
			context: cluster.value.context,
			namespace: cluster.value.namespace,
			name: release.name,
			isOwned: judged.owners.length > 0,
		}, config.policies, flags),
		policies: config.policies,
		protection: config.protection,
		world,
		readOnly,
	}, signal));
}

/**
 * Predicts which resources an uninstall will delete, keep, delete by cascade or leave stuck. Makes no changes.
 * `helm uninstall --dry-run` is not used because it does not inspect live resources.
 * Errors: read errors, `not-found` if the release has no records, `interrupted`.
 */
export async function * rehearseUninstall(session: Session, input: UninstallInput, signal: AbortSignal): Steps<UninstallPlan> {
	const read = yield * readUninstall(session, input, signal);
	return read.ok ? rehearsed(uninstallPlan(read.value), signal) : read;
}

/**
 * Plans reverting an incomplete uninstall, which requires that all resources still exist. Makes no changes. Errors: see
 * `planUninstall`.
 */
export async function * rehearseBringBack(session: Session, input: BringBackInput, signal: AbortSignal): Steps<BringBackPlan> {
	const read = yield * readUninstall(session, {...input, keepHistory: false, flags: {}}, signal);
	return read.ok ? rehearsed(await withRights(session, bringBackPlan(read.value), denied => bringBackPlan(read.value, denied), signal), signal) : read;
}
