import type {ExternalOwner} from '../../core/ownership/types.ts';
import {notRequested} from '../../core/problem/known.ts';
import type {Facts, LogFacts} from '../../core/runbook/types.ts';
import type {LoadedHistory} from '../load-history.ts';
import type {CachedSession} from '../look.ts';
import {readManagingControllers} from './read-makers.ts';
import {readOwnership} from './read-ownership.ts';
import {readPermissions} from './read-rights.ts';
import {readClusterContext} from './read-surroundings.ts';

/** The cluster state that affects a release, including any controllers that manage it. */
export type RelatedClusterFacts = Pick<Facts, 'ownership' | 'apis' | 'permissions' | 'clusterContext'> & {readonly gitOpsOwners: readonly ExternalOwner[]};

export const uncheckedClusterFacts: RelatedClusterFacts = {
	ownership: notRequested, apis: notRequested, permissions: notRequested, clusterContext: notRequested, gitOpsOwners: [],
};

/**
 * Reads resource ownership, removed APIs, permissions and cluster context concurrently, sharing cached reads with drift
 * detection. Includes resources named in the log.
 * A failed read does not fail the diagnosis: that fact is marked unknown, with the reason.
 */
export const readRelatedClusterFacts = async (session: CachedSession, {history}: Pick<LoadedHistory, 'history'>, signal: AbortSignal, log: LogFacts | null = null): Promise<RelatedClusterFacts> => {
	const {cluster} = session;
	if (cluster === null) {
		return uncheckedClusterFacts;
	}

	const addressesFromLog = [...new Set((log?.faults ?? []).map(({object}) => object).filter(object => object !== null))];
	const apisPromise = session.apis(history, signal);
	const release = {name: history.release.name, namespace: history.release.namespace ?? session.location.namespace};
	const [ownership, apis, permissions, clusterContext, controllers] = await Promise.all([
		apisPromise.then(async known => readOwnership(session, cluster, {history, apis: known, named: addressesFromLog}, signal)),
		apisPromise,
		readPermissions(session, cluster, history, signal),
		readClusterContext(session, cluster, history, signal),
		readManagingControllers(cluster, release, signal),
	]);
	return {
		ownership, apis, permissions, clusterContext, gitOpsOwners: controllers,
	};
};
