/** Reads what acts on a release from outside, in the same round trip as its own resources. */
import {buildAuditEntries, formatAuditResult, isMutation} from '../../audit/entries.ts';
import {readConfigData} from '../../graph/config.ts';
import {buildGraph} from '../../graph/graph.ts';
import {objectAt} from '../../kubernetes/fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {buildListQuery} from '../../kubernetes/selectors.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {resolveManifestObjects} from '../../manifest/objects.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {readReleaseJournal} from '../../session/journal.ts';
import {toReadFailure, type ReadFailure} from '../../session/read-errors.ts';
import type {CachedSession} from '../../session/types.ts';
import {formatSavedValidity, readValidity} from '../../shared/certificates.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import {buildListKey, toStoredObjects} from '../resources/graphs.ts';
import type {Surroundings} from '../resources/types.ts';

const maxListedItems = 500;
const maxReferences = 20;
const maxActions = 5;

type OutsideList = {
	readonly apiVersion: string;
	readonly kind: string;
	/** As RBAC names it. */
	readonly resource: string;
	readonly isClusterScoped?: true;
	/** Only listed for a release that has one of these kinds. */
	readonly onlyWith?: readonly string[];
	/** The check of the cluster's conditions sends the same request, and reports if it fails. */
	readonly isShared?: true;
};

const admission = {apiVersion: 'admissionregistration.k8s.io/v1', isClusterScoped: true, isShared: true} as const;

const outsideLists: readonly OutsideList[] = [
	{apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', resource: 'networkpolicies.networking.k8s.io'},
	{apiVersion: 'v1', kind: 'LimitRange', resource: 'limitranges'},
	{apiVersion: 'v1', kind: 'ResourceQuota', resource: 'resourcequotas', isShared: true},
	{...admission, kind: 'MutatingWebhookConfiguration', resource: 'mutatingwebhookconfigurations'},
	{...admission, kind: 'ValidatingWebhookConfiguration', resource: 'validatingwebhookconfigurations'},
	{
		apiVersion: 'apps/v1',
		kind: 'ControllerRevision',
		resource: 'controllerrevisions.apps',
		onlyWith: ['StatefulSet', 'DaemonSet'],
	},
];

type Read = {
	readonly objects: readonly ApiObject[];
	readonly errors: readonly ReadFailure[];
	/** Set for a list that is complete. */
	readonly listKey?: string;
};

async function list(cluster: Cluster, outside: OutsideList, namespace: string, signal: AbortSignal): Promise<Read> {
	const {apiVersion, kind, resource, isClusterScoped, isShared} = outside;
	const query = buildListQuery(apiVersion, kind, isClusterScoped ? null : namespace, {limit: maxListedItems});
	const result = await cluster.list(query, signal);
	const subject = `${kind} resources outside the release`;
	if (result.ok) {
		const isCut = result.value.length >= maxListedItems;
		return {
			objects: result.value.filter(item => isApiObject(item)),
			errors: isCut ? [{what: `${subject}: only the first ${maxListedItems} were read`, verb: null}] : [],
			...(!isCut && {listKey: buildListKey(kind, query.namespace)}),
		};
	}

	const error =
		result.problem.code === 'not-found'
			? {what: `${subject}: they are not in the input`, verb: null}
			: toReadFailure(subject, `list ${resource}`, result.problem);
	return {objects: [], errors: isShared ? [] : [error]};
}

/** Of a Secret, only the keys, the writers and the dates of certificates are needed. */
function withoutValues(secret: ApiObject): ApiObject {
	const {annotations: _annotations, ...metadata} = objectAt(secret, 'metadata');
	const entries = Array.from(readConfigData(secret), ([key, value]) => {
		const validity = readValidity(value);
		return [key, validity === null ? '' : formatSavedValidity(validity)];
	});
	return {apiVersion: 'v1', kind: 'Secret', metadata, stringData: Object.fromEntries(entries)};
}

/** Only webhooks need the Namespace, and their check reports if it cannot be read. */
async function get(cluster: Cluster, targets: readonly ObjectName[], signal: AbortSignal): Promise<Read> {
	const results = await cluster.read(targets, signal);
	const objects = results
		.map(result => (result.ok && result.value.found === 'here' ? result.value.value : null))
		.filter(value => isApiObject(value));
	const errors = ['Secret', 'ConfigMap'].flatMap(kind => {
		const failed = results.find((result, index) => !result.ok && targets[index]!.kind === kind);
		return failed?.ok === false
			? toReadFailure(`${kind} resources outside the release`, `get ${kind.toLowerCase()}s`, failed.problem)
			: [];
	});
	return {objects: objects.map(item => (item['kind'] === 'Secret' ? withoutValues(item) : item)), errors};
}

async function readActions(session: CachedSession, {release}: History): Promise<Surroundings['actions']> {
	const isUnrelated = session.backend === 'folder' && session.location.snapshotTime === undefined;
	const journal = isUnrelated ? null : await readReleaseJournal({...session, readOnly: true}, release);
	return buildAuditEntries(journal?.ok === true ? journal.value : [])
		.filter(entry => isMutation(entry) && entry.backupId !== null)
		.slice(-maxActions)
		.map(entry => ({action: entry.action, began: entry.began, result: formatAuditResult(entry)}));
}

/** Returns null without a cluster. Policies are not read for a release that runs no pods. */
export async function readSurroundings(
	session: CachedSession,
	history: History,
	signal: AbortSignal,
): Promise<Surroundings | null> {
	const {cluster} = session;
	if (cluster === null) {
		return null;
	}

	const namespace = getTargetNamespace(history.release) ?? session.location.namespace;
	const documents = await session.documents(
		getLastRevision(history)?.record.decoded?.release?.manifest ?? '',
		signal,
	);
	const graph = buildGraph(toStoredObjects(resolveManifestObjects(documents, namespace, null)));
	const references = graph.objects
		.flatMap(object => graph.edgesFrom(object, 'config', 'tls-secret'))
		.filter(({targets}) => targets.length === 0)
		.map(({to: {apiVersion, kind, namespace: scope, name}}) => ({apiVersion, kind, namespace: scope, name}));
	const targets = new Map(references.map(target => [formatResourceAddress(target), target]));
	const hasPods = graph.objects.some(object => graph.edgesFrom(object, 'service-account').length > 0);
	const lists = outsideLists.filter(
		({onlyWith}) => hasPods && (onlyWith?.some(kind => graph.list(kind).length > 0) ?? true),
	);
	const [actions, ...reads] = await Promise.all([
		readActions(session, history),
		get(cluster, [{apiVersion: 'v1', kind: 'Namespace', namespace: null, name: namespace}], signal),
		get(cluster, [...targets.values()].slice(0, maxReferences), signal),
		...lists.map(async outside => list(cluster, outside, namespace, signal)),
	]);
	const skipped = {what: `Secrets and ConfigMaps outside the release: only ${maxReferences} were read`, verb: null};
	return {
		actions,
		objects: reads.flatMap(({objects}) => objects),
		lists: reads.flatMap(({listKey}) => listKey ?? []),
		readErrors: [...reads.flatMap(({errors}) => errors), ...(targets.size > maxReferences ? [skipped] : [])],
	};
}
