/** Triage, Live, logs and events start from a manifest, so live resources stand in for a missing release record. */
import {Buffer} from 'node:buffer';
import {listApplicationResources, readApplicationByName} from '../gitops/argo.ts';
import {createReader} from '../gitops/reader.ts';
import {getName, getNamespace, listAt, timeAt} from '../kubernetes/fields.ts';
import {parseStoredObject} from '../kubernetes/object-metadata.ts';
import {getLiveObjectName, type ObjectName} from '../kubernetes/resource-name.ts';
import {formatResourceAddress} from '../manifest/address.ts';
import type {ReleaseAddress} from '../release/address.ts';
import {buildHistory} from '../release/history/build.ts';
import type {History, StandIn} from '../release/history/types.ts';
import {decodeRecord} from '../release/record/decode-record.ts';
import {uniqueBy} from '../shared/compact.ts';
import {isMapping, type Mapping} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {findMaxOrNull, formatApiTimestamp} from '../shared/time.ts';
import type {Session} from './types.ts';

type StandInQuery = ReleaseAddress & {readonly standIn: StandIn};

/** Status updates and scaling go through subresources, and are not deploys. */
const listDeployTimes = (object: Mapping): ReadonlyArray<number | null> => [
	timeAt(object, 'metadata.creationTimestamp'),
	...listAt(object, 'metadata.managedFields')
		.filter(({subresource}) => subresource === undefined)
		.map(entry => timeAt(entry, 'time')),
];

const maxFirstDeployMs = 15_000;

function buildStandInHistory(
	session: Session,
	{namespace, name, standIn}: StandInQuery,
	objects: readonly Mapping[],
): History {
	const manifest = objects
		.map(({status: _status, ...fields}) =>
			JSON.stringify({
				...fields,
				metadata: {name: getName(fields), namespace: getNamespace(fields) ?? undefined},
			}),
		)
		.join('\n---\n');
	const times = objects.flatMap(item => listDeployTimes(item)).filter(time => time !== null);
	// Detectors treat revision 1 as the install, and any other as a change.
	const revision = Math.max(...times) - Math.min(...times) > maxFirstDeployMs ? 2 : 1;
	const body = JSON.stringify({name, namespace, version: revision, info: {status: 'deployed'}, manifest});
	const labels = {owner: 'helm', name, version: String(revision), status: 'deployed'};
	const creationTimestamp = formatApiTimestamp(findMaxOrNull(times));
	const metadata = {name: `sh.helm.release.v1.${name}.v${revision}`, namespace, labels, creationTimestamp};
	const object = parseStoredObject({metadata}, 'ConfigMap')!;
	const decoded = decodeRecord(
		{object, payload: Buffer.from(body).toString('base64'), raw: ''},
		{maxBytes: Infinity},
	);
	const release = {namespace, name, revision: null, driver: session.driver ?? 'secret', standIn};
	return {...buildHistory(release, [{object, decoded}]), release};
}

/** An unreadable resource keeps its name, so that it is reported as not checked. */
async function readResources(
	{cluster}: Session,
	targets: readonly ObjectName[],
	signal: AbortSignal,
): Promise<readonly Mapping[]> {
	const results = (await cluster?.read(targets, signal)) ?? [];
	return results.flatMap<Mapping>((result, index) => {
		const {apiVersion, kind, namespace, name} = targets[index]!;
		if (!result.ok || result.value.found === 'unseen') {
			return {apiVersion, kind, metadata: {namespace, name}};
		}

		return result.value.found === 'here' && isMapping(result.value.value) ? result.value.value : [];
	});
}

/** Without a stored version to compare with, these say more as outside objects, whose writes are in the timeline. */
const configKinds: ReadonlySet<string> = new Set(['ConfigMap', 'Secret']);

export async function readStandInHistory(
	session: Session,
	query: StandInQuery,
	signal: AbortSignal,
): Promise<Result<History>> {
	const {namespace, name, standIn} = query;
	if (standIn.type === 'resources') {
		const objects = await readResources(session, standIn.resources, signal);
		return objects.length === 0
			? fail('not-found', `${name} no longer exists in namespace ${namespace}.`)
			: ok(buildStandInHistory(session, query, objects));
	}

	const reader = await createReader(session, signal);
	const argo = await readApplicationByName(reader, query);
	if (argo === null) {
		const hint = reader.notChecked.map(({what}) => `Not checked: ${what}.`).join(' ');
		return fail('not-found', `Found no Argo CD application ${name} in namespace ${namespace}.`, hint || null);
	}

	const known = new Set(argo.tracked.map(item => formatResourceAddress(getLiveObjectName(item))));
	const others = uniqueBy(listApplicationResources(argo, namespace), formatResourceAddress).filter(
		item => !configKinds.has(item.kind) && !known.has(formatResourceAddress(item)),
	);
	const objects = [...argo.tracked, ...(await readResources(session, others, signal))];
	return ok(buildStandInHistory(session, {...query, name: argo.name}, objects));
}
