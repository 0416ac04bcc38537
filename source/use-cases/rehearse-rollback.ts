import {noSurroundings} from '../core/drift/fold.ts';
import {methodOf, revisionOf, type RollbackFacts} from '../core/plan/facts.ts';
import {isRollbackHook} from '../core/plan/hooks.ts';
import {rehearseObjects} from '../core/plan/rehearsal/rehearse-objects.ts';
import {changesOf, rollbackPlanOf} from '../core/plan/rollback-plan.ts';
import type {PlannedObject, RollbackPlan} from '../core/plan/types.ts';
import {policyFor} from '../core/policy/policy-for.ts';
import type {PolicyFlags} from '../core/policy/policy.ts';
import {known, notAsked, unreadable} from '../core/problem/known.ts';
import {fail} from '../core/problem/problem.ts';
import type {Release} from '../core/record/types.ts';
import {recommendRevision} from '../core/runbook/recommend.ts';
import {counted} from '../core/text/plural.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {autoscalersOf} from './drift/read-neighbours.ts';
import {findHelm} from './helm-run/find-helm.ts';
import {readDenied, type Touched} from './helm-run/read-denied.ts';
import {identify} from './identify.ts';
import {lookOnce} from './look-once.ts';
import type {Look} from './look.ts';
import {doing, inside, type Progress} from './progress.ts';
import {readHookDocuments} from './read-documents.ts';
import {rehearsed} from './rehearsed.ts';
import {readHookObjects} from './rollback/read-hook-objects.ts';
import {readLive} from './rollback/read-live.ts';
import {readRunning} from './rollback/read-running.ts';
import {tryWrites} from './rollback/try-writes.ts';
import {readFacts} from './triage-release.ts';

export type RehearsalInput = {
	/** Null means the current namespace. */
	readonly namespace: string | null;
	readonly name: string;
	/** Null selects the recommended revision. */
	readonly to: number | null;
	/** Blocker codes that the user acknowledged. */
	readonly acknowledge: readonly string[];
	/** Overrides for the default Helm flags. */
	readonly flags: PolicyFlags;
};

type Manifests = Pick<RollbackFacts, 'current' | 'target' | 'hooks'>;

const readManifests = async ({documents}: Look, current: Release | null, target: Release | null, signal: AbortSignal): Promise<Manifests> => {
	const run = (target?.hooks ?? []).filter(hook => isRollbackHook(hook));
	return {
		current: await documents(current?.manifest ?? '', signal),
		target: await documents(target?.manifest ?? '', signal),
		hooks: await readHookDocuments(run, signal),
	};
};

type Begun = Omit<RollbackFacts, keyof Manifests | 'served' | 'live' | 'tried' | 'hookObjects' | 'denied' | 'surroundings' | 'running'>;

const nothingSeen: Pick<RollbackFacts, 'live' | 'tried' | 'hookObjects' | 'denied' | 'surroundings' | 'running'> = {
	live: new Map(),
	tried: new Map(),
	hookObjects: new Map(),
	denied: [],
	surroundings: noSurroundings,
	running: notAsked,
};

/**
 * Reads both manifests, API discovery, live resources, HorizontalPodAutoscalers and the images running in the
 * namespace.
 */
async function * gather(look: Look, facts: Begun, signal: AbortSignal): AsyncGenerator<Progress, RollbackFacts, void> {
	const {cluster, redactor, world} = look;
	const {history, to} = facts;
	yield doing('reading the manifests');
	const current = revisionOf(history, history.believed.last)?.record.decoded?.release ?? null;
	const target = revisionOf(history, to)?.record.decoded?.release ?? null;
	const manifests = await readManifests(look, current, target, signal);
	if (cluster === null) {
		return {...facts, ...manifests, ...nothingSeen, served: notAsked};
	}

	yield doing('discovering API resources');
	const discovery = await cluster.discover(signal);
	const served: RollbackFacts['served'] = discovery.ok ? known(discovery.value) : unreadable(discovery.problem);
	const {created, changed, same, dropped} = changesOf({...manifests, served, cluster: facts.cluster});
	const objects = [...created, ...changed, ...same, ...dropped];
	yield doing(`reading ${counted(objects.length, 'live resource')}`);
	const {namespace} = facts.cluster;
	const begun = {...facts, ...manifests, served};
	const [live, hookObjects, autoscalers, running] = await Promise.all([
		readLive(objects, cluster, redactor, signal),
		world === 'folder' ? nothingSeen.hookObjects : readHookObjects(cluster, begun, redactor, signal),
		cluster.list({
			apiVersion: 'autoscaling/v2',
			kind: 'HorizontalPodAutoscaler',
			namespace,
			labelSelector: null,
			fieldSelector: null,
			limit: null,
		}, signal),
		world === 'folder' ? notAsked : readRunning(cluster, namespace, signal),
	]);
	return {
		...begun,
		...nothingSeen,
		live,
		hookObjects,
		surroundings: autoscalers.ok ? autoscalersOf(autoscalers.value) : noSurroundings,
		running,
	};
}

/** With server-side apply, Helm writes every resource. With client-side apply, it writes only those that change. */
const attempts = (objects: readonly PlannedObject[], facts: RollbackFacts): readonly PlannedObject[] => objects.filter(({wanted, change}) => wanted !== null && (methodOf(facts) === 'ssa' || change !== 'same'));

/** Lists creations and deletions. Patches are omitted because the dry runs already check that permission. */
const touchedBy = (objects: readonly PlannedObject[]): readonly Touched[] => objects.flatMap(({address, apiVersion, kind, change}) => change === 'create' || change === 'delete'
	? [{
		address,
		apiVersion,
		kind,
		verb: change,
	}]
	: []);

/**
 * Compares resources locally, checks permissions, runs server-side dry runs, then compares again with their results.
 * Returns null if aborted.
 */
async function * plan({cluster, world}: Session, facts: RollbackFacts, signal: AbortSignal): AsyncGenerator<Progress, RollbackPlan | null, void> {
	const changes = changesOf(facts);
	yield doing('comparing with live resources');
	const first = rehearseObjects(facts, changes);
	if (cluster === null || world === 'folder') {
		return rollbackPlanOf(facts, changes, first);
	}

	yield doing('checking permissions');
	const denied = await readDenied(cluster, {
		objects: touchedBy(first),
		records: ['create', 'update'],
		driver: facts.release.driver,
		namespace: facts.cluster.namespace,
	}, facts.served, signal);
	const asked = {...facts, denied, tried: yield * tryWrites(cluster, attempts(first, facts), signal)};
	const second = rehearseObjects(asked, changes);
	return signal.aborted ? null : rollbackPlanOf(asked, changes, second);
}

/**
 * Plans a rollback from the release's diagnosis, live resources and server-side dry runs. Makes no changes.
 * `helm rollback --dry-run` is not used because it reports success without comparing anything (verified on Helm 3.22.0
 * and 4.3.1).
 * Errors: read errors, `interrupted`, and `plan-stopped` if no revision was specified and none can be recommended.
 */
export async function * rehearseRollback(session: Session, {namespace, name, to, acknowledge, flags}: RehearsalInput, signal: AbortSignal): Steps<RollbackPlan> {
	// Share cached reads so that the diagnosis and the plan see the same cluster state.
	const look = lookOnce(session);
	const read = yield * inside(readFacts(session, {namespace, name, live: true}, signal, look));
	if (!read.ok) {
		return read;
	}

	const {history, serverTime, facts: judged} = read.value;
	if (history.revisions.length === 0) {
		return fail('not-found', `Cannot roll back ${name}: it has no release records, only resources with its Helm ownership metadata.`, `Run \`helm-triage triage ${history.release.namespace ?? session.place.namespace}/${name}\` for recovery options.`);
	}

	const recommendation = to === null ? recommendRevision(history, judged.apis) : null;
	const chosen = to ?? recommendation?.revision ?? null;
	if (chosen === null) {
		return fail('plan-stopped', `Cannot recommend a rollback target for ${name}: ${recommendation?.why ?? 'no revisions found'}.`, 'Specify the revision to roll back to. Run `helm-triage history` to list revisions.');
	}

	const {release} = history;
	const {world, readOnly, clientDead, staleAfter, place} = session;
	yield doing('identifying the cluster');
	const cluster = await identify(session, release.namespace ?? place.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const facts = yield * gather(look, {
		release,
		history,
		lock: judged.lock,
		clientDead,
		now: serverTime,
		staleAfter,
		to: chosen,
		recommendation,
		owners: judged.owners,
		...await findHelm(look, signal),
		cluster: cluster.value,
		helmFlags: place.helmFlags,
		acknowledge,
		policy: policyFor('rollback', {
			context: cluster.value.context, namespace: cluster.value.namespace, name: release.name, isOwned: judged.owners.length > 0,
		}, session.config.policies, flags),
		policies: session.config.policies,
		protection: session.config.protection,
		world,
		readOnly,
	}, signal);
	return rehearsed(yield * plan(session, facts, signal), signal);
}
