import {buildGraph} from '../graph/graph.ts';
import {inspectHealth} from '../health/collect.ts';
import {indexWarnings, parseWarningEvents} from '../health/events.ts';
import {learnPodSecrets} from '../health/logs/secrets.ts';
import {createDependentsFinder} from '../health/owned-pods.ts';
import {listRelated} from '../health/related.ts';
import {getPodTemplate} from '../kubernetes/fields.ts';
import {getTargetNamespace} from '../release/history/identity.ts';
import {createCachedSession} from '../session/cache.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import {loadHistory} from '../session/load-history.ts';
import {readStoredManifest} from '../session/stored-objects.ts';
import type {Session} from '../session/types.ts';
import {isApiObject, type JsonValue} from '../shared/json.ts';
import {forwardProgress, type AsyncTask} from '../shared/progress.ts';
import {ok} from '../shared/result.ts';
import {inspectDriftFromHistory} from './collect.ts';
import {buildResourceTree, type ResourceNode, type StoredTemplates} from './resource-tree.ts';

/** `now` is the server time, if known. */
export type ResourceTree = {
	readonly revision: number | null;
	readonly nodes: readonly ResourceNode[];
	readonly notChecked: readonly string[];
	readonly now: number | null;
};

/** Helm's default for `--history-max`. Pods of an older revision are rare, and each manifest must be parsed. */
const maxComparedRevisions = 10;

/** Reads the resources and hooks of a revision, by default the latest, with the pods that they own. */
export async function* readResourceTree(
	uncachedSession: Session,
	{revision = null, ...query}: ReleaseQuery & {readonly revision?: number | null},
	signal: AbortSignal,
): AsyncTask<ResourceTree> {
	const session = createCachedSession(uncachedSession);
	const loaded = yield* forwardProgress(loadHistory(session, query, signal));
	if (!loaded.ok) {
		return loaded;
	}

	const {history, serverTime} = loaded.value;
	const now = serverTime ?? session.clock.now();
	const report = yield* forwardProgress(
		inspectDriftFromHistory(
			{...session, clock: {...session.clock, now: () => now}},
			{history},
			{revision: revision ?? history.helmView.last, server: false, logs: false},
			signal,
		),
	);
	if (!report.ok) {
		return report;
	}

	const scope = {namespace: getTargetNamespace(history.release) ?? session.location.namespace, served: null};
	const manifests = await Promise.all(
		history.revisions
			.flatMap(({revision: number, record}) =>
				record.decoded?.release ? [{number, release: record.decoded.release}] : [],
			)
			.slice(0, maxComparedRevisions)
			.map(async ({number, release}) => ({
				number,
				...(await readStoredManifest(session, release, scope, signal)),
			})),
	);
	const listTemplates = (address: string): StoredTemplates =>
		manifests.flatMap(({number, objects, hooks}) => {
			const stored = [...objects, ...hooks].find(object => object.address === address)?.document.value;
			const template = isApiObject(stored) ? getPodTemplate(stored) : {};
			return 'spec' in template ? [{revision: number, template}] : [];
		});

	const {objects, release, unknown: readErrors} = report.value;
	const storedHooks = manifests.find(({number}) => number === release.revision)?.hooks ?? [];
	const responses = (await session.cluster?.read(storedHooks, signal)) ?? [];
	// Most hooks are deleted after they have run.
	const hooks = storedHooks.flatMap((hook, index) => {
		const response = responses[index];
		if (response?.ok !== true) {
			return [{...hook, live: null}];
		}

		return response.value.found === 'here' ? [{...hook, live: response.value.value}] : [];
	});
	const hookHealth = yield* forwardProgress(inspectHealth(session, hooks, signal, 'none'));
	const related = await listRelated(
		session.cluster,
		[...objects, ...hooks],
		['pods', 'replicaSets', 'jobs', 'warnings'],
		signal,
	);
	const pods = related.getAll('pods');
	const nodes = buildResourceTree({
		resources: [
			...objects.map(object => ({...object, drift: object})),
			...hooks.map(hook => ({
				...hook,
				drift: null,
				health: (hookHealth.ok ? hookHealth.value.health.get(hook.address) : null) ?? null,
			})),
		].map(resource => ({...resource, templates: query.standIn ? [] : listTemplates(resource.address)})),
		graph: buildGraph([...objects.map(({live}) => live).filter(live => isApiObject(live)), ...pods], {
			isListed: (kind, namespace) => kind === 'Pod' && related.get('pods', namespace) !== null,
		}),
		findDependents: createDependentsFinder(pods, related.getAll('replicaSets', 'jobs')),
		findWarnings: indexWarnings(parseWarningEvents(related.getAll('warnings') as readonly JsonValue[])),
		now,
	});
	const secretErrors = await learnPodSecrets(
		session,
		nodes
			.flatMap(node => (node.kind === 'Pod' ? [node] : node.children))
			.map(({live}) => live)
			.filter(live => isApiObject(live)),
		signal,
	);
	const notChecked = new Set([...readErrors, ...related.readErrors, ...secretErrors].map(({what}) => what));
	return ok({revision: release.revision, nodes, notChecked: [...notChecked], now: serverTime});
}
