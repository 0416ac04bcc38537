import {buildHistory} from '../core/ledger/read-history.ts';
import {buildAdoptPlan} from '../core/plan/adopt/adopt-plan.ts';
import type {AdoptOptions, AdoptFacts, AdoptPlan} from '../core/plan/adopt/types.ts';
import {ok, type AppError, type Result} from '../core/problem/problem.ts';
import {formatCount} from '../core/text/plural.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {readAdoptionResources} from './adopt/read-objects.ts';
import type {AdoptSources} from './adopt/read-sources.ts';
import type {ReleaseQuery} from './find-release.ts';
import {identifyCluster} from './identify.ts';
import {createCachedSession} from './look-once.ts';
import {createProgressStep, forwardProgress} from './progress.ts';
import {finishPlanning} from './rehearsed.ts';
import {collectReleaseFacts, type ReleaseFacts} from './triage-release.ts';
import {addPermissionBlockers} from './writes/with-rights.ts';

/** The resources to adopt or disown. The caller reads `sources` once and reuses them when replanning. */
type AdoptInput = ReleaseQuery & AdoptOptions & {
	readonly sources: AdoptSources;
	/** Blocker codes that the user acknowledged. */
	readonly acknowledge: readonly string[];
};

type AdoptingRelease = Pick<AdoptFacts, 'history' | 'owners' | 'lock'> & {readonly hint: string | null};

/** A missing release is not an error, because resources can be adopted before the first install. */
const resolveAdoptingRelease = (read: Result<ReleaseFacts>, {location, driver}: Session, {namespace, name}: ReleaseQuery): Result<AdoptingRelease> => {
	if (read.ok) {
		const {facts, history} = read.value;
		return ok({
			history,
			owners: facts.owners,
			lock: facts.lock,
			hint: null,
		});
	}

	return read.problem.code === 'not-found' ? ok({...createEmptyAdoptingRelease({namespace: namespace ?? location.namespace, name}, driver ?? 'secret'), hint: getOtherNamespaceHint(read.problem)}) : read;
};

const createEmptyAdoptingRelease = ({namespace, name}: ReleaseQuery, driver: 'secret' | 'configmap'): Omit<AdoptingRelease, 'hint'> => ({
	history: buildHistory({
		namespace, name, revision: null, driver,
	}, []),
	owners: [],
	lock: null,
});

/** Returns the `not-found` hint only if it points to a release in another namespace. */
const getOtherNamespaceHint = ({hint}: AppError): string | null => hint?.startsWith('Namespace') === true ? hint : null;

/**
 * Plans adding or removing Helm ownership metadata, based on the release records and live resources. Makes no changes.
 */
export async function * planAdopt(session: Session, input: AdoptInput, signal: AbortSignal): AsyncTask<AdoptPlan> {
	const {namespace, name, direction, keep, sources, acknowledge} = input;
	const cachedSession = createCachedSession(session);
	const read = resolveAdoptingRelease(yield * forwardProgress(collectReleaseFacts(session, {namespace, name, live: true}, signal, cachedSession)), session, {namespace, name});
	if (!read.ok) {
		return read;
	}

	const {hint, ...release} = read.value;
	const targetRelease = {namespace: release.history.release.namespace ?? session.location.namespace, name};
	yield createProgressStep('checking resource ownership');
	const objects = await readAdoptionResources(cachedSession, sources.wanted, {history: release.history, ownRelease: targetRelease}, signal);
	const cluster = await identifyCluster(session, targetRelease.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const {backend, readOnly, clientDead, config, connectionFlags} = session;
	const facts: AdoptFacts = {
		...release,
		direction,
		keep,
		objects: objects.objects,
		uncheckedNamespaces: objects.uncheckedNamespaces,
		remarks: [
			...hint === null ? [] : [hint],
			...objects.missing === 0 ? [] : [`${formatCount(objects.missing, 'resource')} in the manifest ${objects.missing === 1 ? 'does' : 'do'} not exist yet. Helm will create ${objects.missing === 1 ? 'it' : 'them'}.`],
			...sources.remarks,
		],
		denied: [],
		clientDead,
		cluster: cluster.value,
		protection: config.protection,
		acknowledge,
		connectionFlags,
		backend,
		readOnly,
	};
	return finishPlanning(await addPermissionBlockers(cachedSession, buildAdoptPlan(facts), denied => buildAdoptPlan({...facts, denied}), signal), signal);
}
