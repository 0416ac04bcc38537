/** Describes a resolved resource, and diagnoses a workload apart from any release. */
import {Buffer} from 'node:buffer';
import {releaseNameAnnotation, releaseNamespaceAnnotation} from '../../drift/desired.ts';
import {buildGraph} from '../../graph/graph.ts';
import {getAnnotations, getLabels, objectAt, getName, getNamespace, type Labels} from '../../kubernetes/fields.ts';
import {parseFieldManagerEntries, parseStoredObject} from '../../kubernetes/object-metadata.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {Cluster} from '../../kubernetes/types.ts';
import {buildHistory} from '../../release/history/build.ts';
import type {History} from '../../release/history/types.ts';
import {decodeRecord} from '../../release/record/decode-record.ts';
import {createCachedSession} from '../../session/cache.ts';
import type {Session} from '../../session/types.ts';
import type {Mapping} from '../../shared/json.ts';
import {forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {ok} from '../../shared/result.ts';
import {collectFactsForHistory} from '../pipeline.ts';
import {formatResource} from '../causes/cause.ts';
import {triage} from '../evaluate.ts';
import {findToolMarkers, toolDisplayNames, toolTrackingKeys} from '../owners.ts';
import type {Finding, Triage} from '../types.ts';
import {formatName, hasPods, type TriageTarget} from './resolve.ts';
import {readBackends, createSearch} from './search.ts';

/** Names what manages a resource outside Helm, from the strongest evidence available. */
export const findManager = ({path, objects}: TriageTarget): string | null => {
	const top = objects.at(-1) ?? {};
	const [marker] = findToolMarkers(top);
	if (marker !== undefined) {
		const source = {...getLabels(top), ...getAnnotations(top)}[marker.mark]?.split(':')[0];
		return toolDisplayNames[marker.tool] + (source === undefined ? '' : ` (${source})`);
	}

	const owner = path.at(-1)!;
	if (path.length > 1 && (!hasPods(top) || top['kind'] !== owner.kind)) {
		return formatResource(owner);
	}

	const label = getLabels(top)['app.kubernetes.io/managed-by'];
	const writers = parseFieldManagerEntries(objectAt(top, 'metadata'))
		.filter(({subresource, manager}) => subresource === null && manager !== 'kube-controller-manager')
		.map(({manager}) => manager.replace(/^kubectl-.*/u, 'kubectl'));
	// `helm template | kubectl apply` leaves this label too.
	return label !== undefined && label !== 'Helm' ? label : [...new Set(writers)].join(', ') || null;
};

export const describeTarget = (target: TriageTarget): string => {
	const {path, release, isInferred = false, readError, members} = target;
	const resource = formatResource(path[0]!);
	const owner = path.length > 1 ? ` of ${formatResource(path.at(-1)!)}` : '';
	const subject = `${resource}${owner}${isInferred ? ' (not found; matched by name)' : ''}`;
	if (release !== null) {
		const ownership = members === undefined ? `${subject} belongs to release ${formatName(release)}.` : '';
		return readError === undefined
			? ownership
			: `${ownership} The records of release ${formatName(release)} cannot be read, so only live resources are checked: ${readError}`.trim();
	}

	return readError === undefined
		? `${subject} is not managed by Helm. Its manager is ${findManager(target) ?? 'unknown'}.`
		: `${subject} has no Helm ownership metadata, and its owners could not all be checked: ${readError}`;
};

const standInName = 'unmanaged-resource';

/** Detectors start from a manifest, so the resources are presented to them as a release. */
const buildStandInHistory = (objects: readonly Mapping[], defaultNamespace: string): History => {
	const [live] = objects;
	const resource = getLiveObjectName(live);
	const namespace = resource.namespace ?? defaultNamespace;
	const name = standInName;
	const manifest = objects
		.map(({status: _status, ...fields}) =>
			JSON.stringify({
				...fields,
				metadata: {name: getName(fields), namespace: getNamespace(fields) ?? undefined},
			}),
		)
		.join('\n---\n');
	const body = JSON.stringify({name, namespace, version: 1, info: {status: 'deployed'}, manifest});
	const labels = {owner: 'helm', name, version: '1', status: 'deployed'};
	const {creationTimestamp} = objectAt(live, 'metadata');
	const metadata = {name: `sh.helm.release.v1.${name}.v1`, namespace, labels, creationTimestamp};
	const object = parseStoredObject({metadata}, 'ConfigMap')!;
	const decoded = decodeRecord(
		{object, payload: Buffer.from(body).toString('base64'), raw: ''},
		{maxBytes: Infinity},
	);
	return buildHistory({namespace, name, revision: null, driver: object.driver}, [{object, decoded}]);
};

const claimForStandIn = (live: Mapping, namespace: string | null): Mapping => {
	const {ownerReferences: _owners, managedFields: _fields, ...metadata} = objectAt(live, 'metadata');
	const withoutTools = (entries: Labels): Labels =>
		Object.fromEntries(
			Object.entries(entries).filter(([key]) => toolTrackingKeys.every(([tracked]) => tracked !== key)),
		);
	const labels = {...withoutTools(getLabels(live)), 'app.kubernetes.io/managed-by': 'Helm'};
	const annotations = {
		...withoutTools(getAnnotations(live)),
		[releaseNameAnnotation]: standInName,
		[releaseNamespaceAnnotation]: namespace,
	};
	return {...live, metadata: {...metadata, labels, annotations}};
};

/** Detectors skip resources that have another owner, so reads return these as the stand-in release's. */
const withStandInOwner = (cluster: Cluster, objects: readonly Mapping[], namespace: string | null): Cluster => {
	const owned = buildGraph(objects.map(live => claimForStandIn(live, namespace)));
	return {
		...cluster,
		async read(targets, signal) {
			const results = await cluster.read(targets, signal);
			return targets.map((target, index) => {
				const value = owned.find(target);
				return value ? ok({found: 'here', value: value as Mapping}) : results[index]!;
			});
		},
	};
};

/** Drops what refers to the stand-in release. Actions on another release, such as a failed database, still apply. */
const withoutRelease = (finding: Finding, resource: string): Finding => {
	const options = finding.options.filter(({id, request}) =>
		request === undefined ? id !== 'upgrade' : request.release !== undefined,
	);
	return {
		...finding,
		...(finding.cause === undefined && {title: `${resource} is not ready.`, meaning: 'No cause was identified.'}),
		changes: finding.upstream === undefined ? [] : (finding.changes ?? []),
		evidence: finding.evidence.filter(({revision, kind}) => revision === null && kind !== 'match'),
		options: options.map(option =>
			option.command === null
				? {
						...option,
						needs: [],
						effect: `Make the change where ${resource} is defined.`,
						undo: 'Revert that change.',
					}
				: option,
		),
		recommended: options.find(({id}) => id === finding.recommended)?.id ?? null,
		avoid: [],
	};
};

/** Runs the diagnosis of live resources on one of them and what is behind it, or on `members`. */
export async function* triageResource(
	session: Session,
	live: Mapping,
	signal: AbortSignal,
	members?: readonly Mapping[],
): AsyncTask<Triage> {
	const objects = members ?? [live, ...(await readBackends(await createSearch(session, signal), live))];
	const history = buildStandInHistory(objects, session.location.namespace);
	const listed = yield* forwardProgress(session.store.list(history.release, signal));
	const {serverTime = null, serverTimeIsFloor = false} = listed.ok ? listed.value : {};
	const loaded = {history, serverTime: serverTime ?? session.clock.now(), serverTimeIsFloor};
	const query = {...history.release, live: true, sampleLogs: true};
	const cluster = session.cluster && withStandInOwner(session.cluster, objects, history.release.namespace);
	const read = yield* forwardProgress(
		collectFactsForHistory(createCachedSession({...session, cluster}), loaded, query, signal),
	);
	if (!read.ok) {
		return read;
	}

	const resource = formatResource(getLiveObjectName(live));
	const diagnosis = triage(read.value.facts);
	const findings = diagnosis.findings
		.filter(({cause, row}) => cause !== undefined || row === 'not-ready')
		.map(finding => withoutRelease(finding, resource));
	return ok({
		...diagnosis,
		release: {...history.release, name: resource, revision: null},
		findings,
		evidence: {
			...diagnosis.evidence,
			timeline: diagnosis.evidence.timeline.filter(
				({source, release}) => source !== 'revision' || release !== null,
			),
		},
		recommended: findings[0]?.options.find(({id}) => id === findings[0]!.recommended) ?? null,
		match: [],
	});
}
