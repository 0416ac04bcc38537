import {listManifestChanges, listUninstallChanges} from '../../consequences/changes.ts';
import {createLookup, getAddress} from '../../consequences/lookup.ts';
import {predictConsequences} from '../../consequences/predict.ts';
import type {Consequence, ResourceChange} from '../../consequences/types.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {formatGroupKind} from '../../manifest/address.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {getRevisionByNumber} from '../../release/history/revisions.ts';
import {isApiObject, type ApiObject} from '../../shared/json.ts';
import {getWorkloads, isSameResource, listLiveResources} from '../facts/workloads.ts';
import {getReleaseResources} from '../revisions.ts';
import type {Facts, Option} from '../types.ts';

function listKnownObjects(facts: Facts): readonly ApiObject[] {
	const objects = [
		...listLiveResources(facts).map(({live}) => live),
		...getWorkloads(facts).flatMap(({pods, podOwners}) => [...(pods ?? []), ...podOwners]),
		...(facts.related?.claims ?? []),
		...(facts.related?.objects.values() ?? []).map(({live}) => live),
	];
	return [
		...new Map(
			objects.flatMap(object => (isApiObject(object) ? [[getAddress(object), object] as const] : [])),
		).values(),
	];
}

function listHelmChanges(facts: Facts, rollbackTarget: number | null): readonly ResourceChange[] {
	const listStored = (revision: number | null): readonly ManifestObject[] | null => {
		const release =
			revision === null ? null : getRevisionByNumber(facts.history, revision)?.record.decoded?.release;
		return release ? getReleaseResources(release) : null;
	};

	const resources = Map.groupBy(listLiveResources(facts), ({name}) => name);
	const getLive = (object: ManifestObject): ApiObject | null | undefined => {
		const {state, live} = resources.get(object.name)?.find(resource => isSameResource(resource, object)) ?? {};
		if (state === 'missing' || state === 'waiting') {
			return null;
		}

		return isApiObject(live) ? live : undefined;
	};

	const current = listStored(facts.history.helmView.last) ?? [];
	return rollbackTarget === null
		? listUninstallChanges(current, getLive)
		: listManifestChanges(current, listStored(rollbackTarget) ?? current, getLive);
}

function listDisruptions({request, disrupts = []}: Option): NonNullable<Option['disrupts']> {
	if (request?.action === 'restart') {
		return request.workloads.map(({kind, name}) => ({kind, namespace: null, name, how: 'restart'}));
	}

	return request?.action === 'delete-pod'
		? [{kind: 'Pod', namespace: null, name: request.pod, how: 'delete'}]
		: disrupts;
}

function listChanges(facts: Facts, option: Option, known: readonly ApiObject[]): readonly ResourceChange[] {
	if (option.request?.action === 'rollback' || option.id === 'uninstall') {
		return listHelmChanges(facts, option.revision);
	}

	return listDisruptions(option).flatMap(({how, ...resource}) =>
		known
			.filter(object => isSameResource(getLiveObjectName(object), resource))
			.map(before =>
				how === 'restart'
					? {before, after: before, restarts: true}
					: {before, after: null, orphans: how === 'orphan'},
			),
	);
}

/** A value that only a ConfigMap has is nearly always a manual edit, and the backup keeps it. */
export const isSeriousLoss = ({impact, resource}: Consequence): boolean =>
	impact === 'data-loss' && formatGroupKind(resource) !== 'ConfigMap';

/** Asks the model that plans use for the data loss and outages that an option causes, worst first. */
export function predictDamage(facts: Facts, option: Option): readonly Consequence[] {
	const known = listKnownObjects(facts);
	return predictConsequences(listChanges(facts, option, known), createLookup(known), facts.history).filter(
		({impact}) => impact === 'data-loss' || impact === 'outage',
	);
}
