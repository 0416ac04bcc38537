import {getAnnotations, listAt, objectAt, textAt} from '../kubernetes/fields.ts';
import {getIntegerField} from '../kubernetes/object-fields.ts';
import {getLiveObjectName} from '../kubernetes/resource-name.ts';
import type {ManifestObject} from '../manifest/objects.ts';
import {getTargetNamespace} from '../release/history/identity.ts';
import {getDeployedRevision, getLastRevision} from '../release/history/revisions.ts';
import {createCachedSession} from '../session/cache.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import {loadHistory} from '../session/load-history.ts';
import {readStoredManifest} from '../session/stored-objects.ts';
import type {Session} from '../session/types.ts';
import {isApiObject, type ApiObject} from '../shared/json.ts';
import {forwardProgress, type AsyncTask} from '../shared/progress.ts';
import {fail, ok} from '../shared/result.ts';
import {getPodSeverity} from './containers.ts';
import {parseEvent} from './events.ts';
import {learnPodSecrets} from './logs/secrets.ts';
import {
	createDependentsFinder,
	evaluatePods,
	mayHavePods,
	toEventTarget,
	type WorkloadDependents,
} from './owned-pods.ts';
import type {EvaluatedPod} from './pods.ts';
import {listRelated, ownerTypes} from './related.ts';
import type {EventRecord, EventTarget, LogSource} from './types.ts';

/** `previous` is set if the log that explains a failure is that of the container's previous run. */
export type ReleaseContainer = LogSource & {
	/** The workload or hook, as `Kind/name`. */
	readonly owner: string;
	readonly isHook: boolean;
	readonly isInit: boolean;
	readonly state: string;
	readonly restarts: number;
};

export type ReleaseEvent = EventRecord & {readonly isWarning: boolean};

/** `notChecked` says why the items may be incomplete. `now` is the server time, if known. */
export type ReleaseListing<T> = {
	readonly items: readonly T[];
	readonly notChecked: readonly string[];
	readonly now: number | null;
};

type ReleaseResource = WorkloadDependents & {readonly object: ApiObject; readonly isHook: boolean};

/** Finds the resources and hooks of the latest and the deployed revision, with the pods that they own. */
async function* readReleaseResources(
	session: Session,
	query: ReleaseQuery,
	signal: AbortSignal,
): AsyncTask<ReleaseListing<ReleaseResource>> {
	const loaded = yield* forwardProgress(loadHistory(session, query, signal));
	if (!loaded.ok) {
		return loaded;
	}

	const {history, serverTime} = loaded.value;
	const releases = new Set(
		[getDeployedRevision(history), getLastRevision(history)].flatMap(
			revision => revision?.record.decoded?.release ?? [],
		),
	);
	if (releases.size === 0) {
		return fail(
			'record-fault',
			`No release record of ${query.name} is readable, so its resources are unknown.`,
			'The Record tab shows the error.',
		);
	}

	const scope = {namespace: getTargetNamespace(history.release) ?? session.location.namespace, served: null};
	const cachedSession = createCachedSession(session);
	const manifests = await Promise.all(
		[...releases].map(async release => readStoredManifest(cachedSession, release, scope, signal)),
	);
	const hooks = new Set<ManifestObject>(manifests.flatMap(manifest => manifest.hooks));
	const stored = [
		...new Map([...manifests.flatMap(({objects}) => objects), ...hooks].map(item => [item.address, item])).values(),
	];
	const related = await listRelated(session.cluster, stored, ['pods', ...ownerTypes], signal);
	const pods = related.getAll('pods');
	const findDependents = createDependentsFinder(pods, related.getOwners());
	const items = stored.map((resource): ReleaseResource => {
		const {kind, namespace, name, document} = resource;
		const object = {...(isApiObject(document.value) && document.value), metadata: {namespace, name}};
		const dependents =
			kind !== 'Pod' && mayHavePods(resource)
				? findDependents(object)
				: {
						pods: kind === 'Pod' ? pods.filter(pod => toKey(toEventTarget(pod)) === toKey(resource)) : [],
						between: [],
					};
		return {object, isHook: hooks.has(resource), ...dependents};
	});

	const secretErrors = await learnPodSecrets(
		session,
		items.flatMap(item => item.pods),
		signal,
	);
	const notChecked = [...secretErrors, ...related.readErrors].map(({what}) => what);
	return ok({items, notChecked, now: serverTime});
}

const toKey = ({kind, namespace, name}: Omit<EventTarget, 'uid'>): string => `${kind}/${namespace}/${name}`;

/** The failing container comes first, or else the one that kubectl would choose. */
function listContainers(health: EvaluatedPod, {object, isHook}: ReleaseResource): ReleaseContainer[] {
	const pod = health.live;
	const owner = toEventTarget(object);
	const preferred = health.container ?? getAnnotations(pod)['kubectl.kubernetes.io/default-container'];
	return ['container', 'initContainer', 'ephemeralContainer']
		.flatMap(type =>
			listAt(pod, `spec.${type}s`).map((spec): ReleaseContainer => {
				const container = textAt(spec, 'name') ?? '';
				const status = listAt(pod, `status.${type}Statuses`).find(item => item['name'] === container) ?? {};
				const state = objectAt(status, 'state');
				return {
					namespace: health.namespace ?? '',
					pod: health.name,
					container,
					previous: container === health.container && health.previous,
					owner: `${owner.kind}/${owner.name}`,
					isHook,
					isInit: type === 'initContainer',
					state:
						textAt(state, 'waiting.reason') ??
						textAt(state, 'terminated.reason') ??
						('running' in state ? 'Running' : (health.phase ?? 'Unknown')),
					restarts: getIntegerField(status, 'restartCount') ?? 0,
				};
			}),
		)
		.toSorted((a, b) => Number(b.container === preferred) - Number(a.container === preferred));
}

/** Lists the containers of a release's workloads and hooks, least healthy first. */
export async function* listReleaseContainers(
	session: Session,
	query: ReleaseQuery,
	signal: AbortSignal,
): AsyncTask<ReleaseListing<ReleaseContainer>> {
	const resources = yield* forwardProgress(readReleaseResources(session, query, signal));
	if (!resources.ok) {
		return resources;
	}

	const items = resources.value.items
		.flatMap(resource =>
			evaluatePods(resource.object, resource, () => [], resources.value.now).map(health => ({
				severity: getPodSeverity(health),
				containers: listContainers(health, resource),
			})),
		)
		.toSorted((a, b) => b.severity - a.severity)
		.flatMap(({containers}) => containers);
	return ok({...resources.value, items});
}

/** Lists the events of a release's resources, hooks and pods, newest first. */
export async function* listReleaseEvents(
	session: Session,
	query: ReleaseQuery,
	signal: AbortSignal,
): AsyncTask<ReleaseListing<ReleaseEvent>> {
	const resources = yield* forwardProgress(readReleaseResources(session, query, signal));
	if (!resources.ok) {
		return resources;
	}

	const targets = resources.value.items
		.flatMap(({object, pods, between}) => [object, ...between, ...pods])
		.map(object => getLiveObjectName(object));
	const keys = new Set(targets.map(target => toKey(target)));
	// Events outlive their pods, so a deleted pod is recognized by its generated name.
	const isDeletedPod = ({kind, namespace, name}: EventTarget): boolean =>
		kind === 'Pod' &&
		['Job', 'ReplicaSet', 'DaemonSet', 'StatefulSet'].some(owner =>
			keys.has(toKey({kind: owner, namespace, name: name.replace(/-(?:[\da-z]{5}|\d+)$/u, '')})),
		);
	const events = await listRelated(session.cluster, targets, ['events'], signal);
	const items = events
		.getAll('events')
		.map(event => ({...parseEvent(event), isWarning: event['type'] === 'Warning'}))
		.filter(({about}) => keys.has(toKey(about)) || isDeletedPod(about))
		.toSorted((a, b) => b.at - a.at)
		.map(event => ({...event, message: session.redactor.text(event.message)}));
	return ok({
		...resources.value,
		items,
		notChecked: [...events.readErrors.map(({what}) => what), ...resources.value.notChecked],
	});
}
