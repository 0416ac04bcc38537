import type {Owner} from '../../core/ownership/types.ts';
import {notAsked} from '../../core/problem/known.ts';
import type {Facts, LogFacts} from '../../core/runbook/types.ts';
import type {LoadedHistory} from '../load-history.ts';
import type {Look} from '../look.ts';
import {readMakers} from './read-makers.ts';
import {readOwnership} from './read-ownership.ts';
import {readRights} from './read-rights.ts';
import {readSurroundings} from './read-surroundings.ts';

/** The cluster state that affects a release, including any controllers that manage it. */
export type AroundFacts = Pick<Facts, 'ownership' | 'apis' | 'rights' | 'surroundings'> & {readonly makers: readonly Owner[]};

export const nothingAround: AroundFacts = {
	ownership: notAsked, apis: notAsked, rights: notAsked, surroundings: notAsked, makers: [],
};

/**
 * Reads resource ownership, removed APIs, permissions and cluster context concurrently, sharing cached reads with drift
 * detection. Includes resources named in the log.
 * A failed read does not fail the diagnosis: that fact is marked unknown, with the reason.
 */
export const readAround = async (look: Look, {history}: Pick<LoadedHistory, 'history'>, signal: AbortSignal, log: LogFacts | null = null): Promise<AroundFacts> => {
	const {cluster} = look;
	if (cluster === null) {
		return nothingAround;
	}

	const named = [...new Set((log?.faults ?? []).map(({object}) => object).filter(object => object !== null))];
	const served = look.apis(history, signal);
	const release = {name: history.release.name, namespace: history.release.namespace ?? look.place.namespace};
	const [ownership, apis, rights, surroundings, makers] = await Promise.all([
		served.then(async known => readOwnership(look, cluster, {history, apis: known, named}, signal)),
		served,
		readRights(look, cluster, history, signal),
		readSurroundings(look, cluster, history, signal),
		readMakers(cluster, release, signal),
	]);
	return {
		ownership, apis, rights, surroundings, makers,
	};
};
