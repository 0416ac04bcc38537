/** What changed around a release, as far as the objects themselves record it. */
import {compareValues} from '../../diff/values.ts';
import {readHelmOwnership} from '../../drift/desired.ts';
import {helmManager} from '../../drift/managed-fields/managers.ts';
import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import {findOwner} from '../../graph/owners.ts';
import {getName, objectAt, textAt, timeAt} from '../../kubernetes/fields.ts';
import type {ApiObject, JsonValue} from '../../shared/json.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {toReference} from '../causes/cause.ts';
import type {Facts} from '../types.ts';
import {referTo} from './calls.ts';
import {nameWriter} from './edits.ts';
import type {Rollout, Write} from '../timeline-entry.ts';

/** Lists the last write of each field manager, other than to metadata and status. */
export function listWrites(object: ApiObject): readonly Write[] {
	const created = timeAt(object, 'metadata.creationTimestamp');
	const resource = referTo(object);
	const {release, namespace} = readHelmOwnership(object as JsonValue);
	const writes = readManagedFields(object as JsonValue).flatMap(entry => {
		const time = parseTimestamp(entry.time);
		const paths = entry.paths().filter(([field]) => field !== 'metadata' && field !== 'status');
		if (time === null || paths.length === 0) {
			return [];
		}

		const author =
			entry.manager === helmManager && release !== null ? `release ${namespace}/${release}` : nameWriter(entry);
		return {time, resource, manager: entry.manager, author, isCreation: time === created, paths};
	});
	return writes.length > 0 || created === null
		? writes
		: [{time: created, resource, manager: null, author: 'Outside the release', isCreation: true, paths: []}];
}

const maxRolloutsPerWorkload = 2;

function getTemplate(facts: Facts, version: ApiObject): JsonValue {
	const template = objectAt(version, version['kind'] === 'ReplicaSet' ? 'spec.template' : 'data.spec.template');
	const {'pod-template-hash': _hash, ...labels} = objectAt(template, 'metadata.labels');
	const metadata = {...objectAt(template, 'metadata'), labels};
	return facts.redactor.json({spec: {template: {...template, metadata}}} as JsonValue);
}

const getVersionNumber = (version: ApiObject): number =>
	Number(
		objectAt(version, 'metadata.annotations')['deployment.kubernetes.io/revision'] ?? textAt(version, 'revision'),
	);

/**
 * Compares the latest ReplicaSets or ControllerRevisions of each workload. A version that was reused keeps its creation
 * time, so it cannot be dated and is left out. It also leaves a gap in the numbers, across which nothing is compared.
 */
export function listRollouts(
	facts: Facts,
	versions: readonly ApiObject[],
	isWanted: (rollout: Pick<Rollout, 'time' | 'resource'>) => boolean,
): readonly Rollout[] {
	const byOwner = Map.groupBy(versions, version => {
		const owner = findOwner(version)?.to;
		return `${owner?.kind}/${owner?.namespace}/${owner?.name ?? getName(version)}`;
	});
	return [...byOwner.values()].flatMap(group => {
		const sorted = group.toSorted((a, b) => getVersionNumber(b) - getVersionNumber(a));
		return sorted.slice(0, maxRolloutsPerWorkload).flatMap((version, index) => {
			const [previous, owner] = [sorted[index + 1], findOwner(version)?.to];
			const time = timeAt(version, 'metadata.creationTimestamp') ?? 0;
			if (owner === undefined || time <= (timeAt(previous, 'metadata.creationTimestamp') ?? Infinity)) {
				return [];
			}

			if (getVersionNumber(version) !== getVersionNumber(previous!) + 1) {
				return [];
			}

			const rollout = {time, resource: toReference(owner)};
			const type = {group: 'apps', kind: owner.kind};
			if (!isWanted(rollout)) {
				return [];
			}

			const [before, after] = [getTemplate(facts, previous!), getTemplate(facts, version)];
			return {
				...rollout,
				isCurrent: index === 0,
				templates: {before, after},
				changes: [...compareValues(before, after, type)],
			};
		});
	});
}
