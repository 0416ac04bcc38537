import {groupOf, type ObjectName} from '../../core/manifest/address.ts';
import {isApiObject} from '../../core/object/api-value.ts';
import {liveObjectOf} from '../../core/object/live-object.ts';
import {fieldSelector, labelSelector} from '../../core/object/selectors.ts';
import {fail, ok, type Problem, type Result} from '../../core/problem/problem.ts';
import type {JsonValue} from '../../core/record/types.ts';
import type {Cluster, LiveAnswer} from '../../ports/cluster.ts';
import type {FolderIndex} from './folder-index.ts';
import {bestCopy, contentOf, heldObjects, ofKind, type HeldObject} from './held-objects.ts';

const holdsNone = (label: string, kind: string, namespace: string | null): Problem => fail(
	'not-found',
	`${label} contains no ${kind} resources${namespace === null ? '' : ` in namespace ${namespace}`}, so their state is unknown.`,
	`Add them to the dump: kubectl get ${kind.toLowerCase()}${namespace === null ? '' : ` -n ${namespace}`} -o yaml.`,
).problem;

type ByName = ReadonlyMap<string | null, readonly HeldObject[]>;

/**
 * Returns a lookup of the resources that share a target's kind and namespace. Results are cached because a manifest may
 * list hundreds of resources.
 */
const finder = (held: readonly HeldObject[]): ((target: ObjectName) => ByName) => {
	const found = new Map<string, ByName>();
	return target => {
		const key = `${groupOf(target.apiVersion)} ${target.kind} ${target.namespace ?? ''}`;
		const alike = found.get(key) ?? Map.groupBy(ofKind(held, target, target.namespace), ({name}) => name.name);
		found.set(key, alike);
		return alike;
	};
};

/** Lookups between yields to the event loop. Thousands of lookups in cached files would otherwise block it. */
const batchSize = 64;

const inBatches = async <In, Out>(items: readonly In[], answer: (item: In) => Promise<Out>): Promise<readonly Out[]> => {
	const answers: Out[] = [];
	for (let from = 0; from < items.length; from += batchSize) {
		answers.push(...await Promise.all(items.slice(from, from + batchSize).map(async item => answer(item))));
		await new Promise(resolve => {
			setImmediate(resolve);
		});
	}

	return answers;
};

const find = async (index: FolderIndex, alike: ByName, target: ObjectName, signal: AbortSignal): Promise<Result<LiveAnswer>> => {
	const best = bestCopy(alike.get(target.name) ?? [], target);
	if (best === null) {
		return ok({found: alike.size === 0 ? 'unseen' : 'absent'});
	}

	const content = await contentOf(index, best, target, signal);
	return content.ok ? ok(content.value === null ? {found: 'unseen'} : {found: 'here', value: content.value}) : content;
};

/**
 * Presents the resources dumped to a folder, a file or standard input as a read-only cluster.
 * Discovery, identity, logs and dry runs are unavailable. A missing resource counts as absent only if the dump contains
 * others of the same kind and namespace. `namespace` is the default for namespaced resources that specify none.
 */
export const createDirectoryCluster = (index: FolderIndex, namespace: string): Cluster => {
	const {label} = index;
	const placed = (target: ObjectName): ObjectName => ({...target, namespace: target.namespace ?? namespace});

	const read: Cluster['read'] = async (targets, signal) => {
		const held = await heldObjects(index, signal);
		if (!held.ok) {
			return targets.map(() => held);
		}

		const alikeOf = finder(held.value);
		return inBatches(targets, async target => find(index, alikeOf(placed(target)), placed(target), signal));
	};

	return {
		identity: async signal => signal.aborted
			? fail('interrupted', `Reading ${label} was interrupted.`)
			: ok({
				context: null,
				server: null,
				namespace,
				uid: null,
			}),
		discover: async () => fail('not-found', `${label} contains no API discovery data.`, 'Run without --from to query the cluster.'),
		async look(target, signal) {
			const [answer] = await read([target], signal);
			if (!answer!.ok) {
				return answer!;
			}

			switch (answer!.value.found) {
				case 'here': {
					return ok(liveObjectOf(answer!.value.value));
				}

				case 'absent': {
					return ok(null);
				}

				case 'unseen': {
					return {ok: false, problem: holdsNone(label, target.kind, placed(target).namespace)};
				}
			}
		},
		read,
		async list(query, signal) {
			const labels = labelSelector(query.labelSelector);
			const fields = fieldSelector(query.fieldSelector);
			if (labels === null || fields === null) {
				return fail('server-error', `${labels === null ? query.labelSelector : query.fieldSelector} is not a valid selector.`);
			}

			const held = await heldObjects(index, signal);
			if (!held.ok) {
				return held;
			}

			const alike = ofKind(held.value, query, query.namespace);
			if (alike.length === 0) {
				return {ok: false, problem: holdsNone(label, query.kind, query.namespace)};
			}

			const found: JsonValue[] = [];
			const groups = Map.groupBy(alike, ({name}) => `${name.namespace ?? ''}/${name.name}`).values().toArray();
			for (const content of await inBatches(groups, async copies => contentOf(index, bestCopy(copies, {...query, name: ''})!, query, signal))) {
				if (!content.ok) {
					return content;
				}

				if (isApiObject(content.value) && labels(content.value) && fields(content.value)) {
					found.push(content.value);
				}
			}

			return ok(found.slice(0, query.limit ?? undefined));
		},
		dryRunApply: async () => fail('usage', `${label} was read from files, so a server-side dry run is not possible.`, 'Run without --from to query the cluster.'),
		log: async () => fail('not-found', `${label} contains no logs.`),
		may: async () => fail('not-found', `RBAC permissions cannot be checked from ${label}.`, 'Run without --from to query the cluster.'),
		whoAmI: async () => fail('not-found', `${label} contains no user identity.`),
	};
};
