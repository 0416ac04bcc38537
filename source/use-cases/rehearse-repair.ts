import {isMisplacedRecord} from '../core/ledger/elsewhere.ts';
import type {History} from '../core/ledger/types.ts';
import {getApiGroup} from '../core/manifest/address.ts';
import type {ServedApiSnapshot} from '../core/manifest/convert/map-versions.ts';
import {buildRepairPlan, type RepairPlan} from '../core/plan/repair/repair-plan.ts';
import type {RepairOptions, RepairFacts} from '../core/plan/repair/types.ts';
import {ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {TaskUpdate, AsyncTask} from '../ports/step.ts';
import type {ReleaseQuery} from './find-release.ts';
import {identifyCluster} from './identify.ts';
import {createCachedSession} from './look-once.ts';
import {createProgressStep, forwardProgress} from './progress.ts';
import {finishPlanning} from './rehearsed.ts';
import {readRepairTargets} from './repair/read-found.ts';
import {findSameNameReleases} from './same-names.ts';
import {collectReleaseFacts} from './triage-release.ts';
import {addPermissionBlockers} from './writes/with-rights.ts';

type RepairInput = ReleaseQuery & {
	readonly choice: RepairOptions;
	/** Blocker codes that the user acknowledged. */
	readonly acknowledge: readonly string[];
};

/**
 * Lists the namespaces of other releases with this name. Searches only if a record's payload names a different
 * namespace.
 */
async function * findOriginalNamespaces(session: Session, history: History, signal: AbortSignal): AsyncGenerator<TaskUpdate<never>, readonly string[] | null, void> {
	if (!history.revisions.some(revision => isMisplacedRecord(revision))) {
		return null;
	}

	const found = yield * findSameNameReleases(session, history.release, signal);
	return found.known ? found.value.flatMap(({namespace}) => namespace === null ? [] : [namespace]) : null;
}

/** Returns null for a dump without API discovery data. */
const discoverServedApis = async ({cluster, backend}: Session, signal: AbortSignal): Promise<Result<ServedApiSnapshot | null>> => {
	const discovery = await cluster?.discover(signal) ?? null;
	if (discovery === null || (!discovery.ok && backend === 'folder')) {
		return ok(null);
	}

	return discovery.ok ? ok({kinds: discovery.value.kinds, silent: new Set(discovery.value.unavailableGroups.map(apiVersion => getApiGroup(apiVersion)))}) : discovery;
};

/** Plans a repair from the release records and live resources. Makes no changes. */
export async function * planRepair(session: Session, {namespace, name, choice, acknowledge}: RepairInput, signal: AbortSignal): AsyncTask<RepairPlan> {
	const cachedSession = createCachedSession(session);
	const read = yield * forwardProgress(collectReleaseFacts(session, {namespace, name, live: true}, signal, cachedSession));
	if (!read.ok) {
		return read;
	}

	const {facts, history} = read.value;
	const originals = yield * findOriginalNamespaces(session, history, signal);
	yield createProgressStep('identifying the cluster');
	const cluster = await identifyCluster(session, history.release.namespace ?? session.location.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const served = choice.fix === 'apis' ? await discoverServedApis(cachedSession, signal) : ok(null);
	if (!served.ok) {
		return served;
	}

	const {backend, readOnly, config} = session;
	const found = await readRepairTargets(cachedSession, {history, choice, location: cluster.value.namespace}, signal);
	const repair: RepairFacts = {
		...found,
		history,
		facts,
		choice,
		originals,
		served: served.value,
		denied: [],
		cluster: cluster.value,
		protection: config.protection,
		acknowledge,
		backend,
		readOnly,
	};
	return finishPlanning(await addPermissionBlockers(cachedSession, buildRepairPlan(repair), denied => buildRepairPlan({...repair, denied}), signal), signal);
}
