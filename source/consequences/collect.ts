import {buildListQuery} from '../kubernetes/selectors.ts';
import type {Cluster} from '../kubernetes/types.ts';
import {isMapping} from '../shared/json.ts';
import type {RelatedLookup, RelatedQuery} from './types.ts';

const getQueryKey = ({apiVersion, kind, namespace, name, fieldSelector}: RelatedQuery): string =>
	JSON.stringify([apiVersion, kind, namespace, name, fieldSelector]);

const runQuery = async (
	cluster: Cluster,
	{apiVersion, kind, namespace, name, fieldSelector}: RelatedQuery,
	signal: AbortSignal,
): Promise<ReturnType<RelatedLookup>> => {
	if (name === undefined) {
		const listed = await cluster.list(
			buildListQuery(apiVersion, kind, namespace, {fieldSelector: fieldSelector ?? null}),
			signal,
		);
		return listed.ok ? listed.value.filter(item => isMapping(item)) : null;
	}

	const [read] = await cluster.read([{apiVersion, kind, namespace, name}], signal);
	if (read?.ok !== true || read.value.found === 'unseen') {
		return null;
	}

	return read.value.found === 'here' && isMapping(read.value.value) ? [read.value.value] : [];
};

/**
 * Reads exactly what a pure prediction looks up, by running it until it asks for nothing new. Each run costs one round
 * trip. A query appears empty until it is answered, so that fallbacks for unreadable resources cause no requests.
 */
export const collectRelated = async (
	cluster: Cluster | null,
	predict: (lookup: RelatedLookup) => unknown,
	signal: AbortSignal,
): Promise<RelatedLookup> => {
	const answers = new Map<string, ReturnType<RelatedLookup>>();
	const lookup: RelatedLookup = query => answers.get(getQueryKey(query)) ?? null;
	for (;;) {
		const unanswered = new Map<string, RelatedQuery>();
		predict(query => {
			if (answers.has(getQueryKey(query))) {
				return lookup(query);
			}

			unanswered.set(getQueryKey(query), query);
			return [];
		});
		if (cluster === null || unanswered.size === 0 || signal.aborted) {
			return lookup;
		}

		await Promise.all(
			unanswered.entries().map(async ([key, query]) => answers.set(key, await runQuery(cluster, query, signal))),
		);
	}
};
