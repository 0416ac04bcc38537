import {buildDesiredObject} from '../../drift/desired.ts';
import {readManagedFields} from '../../drift/fields/managed-fields.ts';
import {isInHelmScheme} from '../../drift/next/typed.ts';
import type {ManifestChanges} from '../../manifest/compare-manifests.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {hasLiveKeepPolicy} from '../../object/resource-policy.ts';
import type {JsonValue} from '../../record/types.ts';
import {formatCount} from '../../text/plural.ts';
import {getRollbackApplyMethod, findStoredRevision, type RollbackFacts} from '../facts.ts';
import {summarizeLiveResource, createPlannedResource} from '../planned-object.ts';
import type {PlannedObject} from '../types.ts';
import {predictFieldChanges} from './planned-fields.ts';
import {inferRejectionFromDryRun} from './refusal.ts';

const planRemovedResource = (facts: RollbackFacts, object: ManifestObject): PlannedObject => {
	const live = facts.live.get(object.address);
	if (live?.known !== true) {
		return createPlannedResource(object, {change: 'delete', why: `not in revision ${facts.to}; its live helm.sh/resource-policy was not checked`});
	}

	if (live.value === null) {
		return createPlannedResource(object, {change: 'same', why: `not in revision ${facts.to} and already absent: nothing to delete`});
	}

	const prediction = hasLiveKeepPolicy(live.value)
		? {change: 'keep', why: 'the live resource has helm.sh/resource-policy: keep, so Helm leaves it and stops tracking it'} as const
		: {change: 'delete', why: `not in revision ${facts.to}`} as const;
	return createPlannedResource(object, {...prediction, ...summarizeLiveResource(live.value, facts.cluster)});
};

/**
 * Predicts the change from the stored manifests alone. After a full or partial uninstall, they no longer show whether
 * the resource exists.
 */
const planUnreadResource = (facts: RollbackFacts, object: ManifestObject, isNew: boolean, isSameText: boolean): PlannedObject => {
	const {history, to} = facts;
	if (isNew) {
		return createPlannedResource(object, {change: 'create', why: `only in revision ${to}; created, or overwritten if it exists`});
	}

	const status = findStoredRevision(history, history.believed.last)?.status;
	if (status === 'uninstalled') {
		return createPlannedResource(object, {change: 'create', why: 'the release was uninstalled'});
	}

	if (status === 'uninstalling') {
		return createPlannedResource(object, {change: 'unknown', why: 'the uninstall may have deleted it'});
	}

	const prediction = isSameText
		? {change: 'same', why: 'identical in both revisions; the live resource was not checked'} as const
		: {change: 'patch', why: `differs between the latest revision and revision ${to}; the live resource was not checked`} as const;
	return createPlannedResource(object, prediction);
};

const summarizeFieldOutcomes = ({fields}: Pick<PlannedObject, 'fields'>, isNew: boolean, to: number): string => {
	const countFields = (expectedOutcome: string): number => fields.filter(({outcome}) => outcome === expectedOutcome).length;
	const parts = [
		...countFields('restored') > 0 ? [`${formatCount(countFields('restored'), 'field')} updated`] : [],
		...countFields('fails') > 0 ? [`${formatCount(countFields('fails'), 'field')} rejected`] : [],
		...countFields('survives') > 0 ? [`${formatCount(countFields('survives'), 'field')} left different from revision ${to}`] : [],
	];
	return `${isNew ? 'not in the latest revision but already exists; ' : ''}${parts.length === 0 ? 'already up to date' : parts.join(', ')}`;
};

function planTargetResource(facts: RollbackFacts, object: ManifestObject, previous: JsonValue, isSameText: boolean): PlannedObject {
	const {live: liveResources, to, cluster, release, policy, dryRunResult: dryRunResults} = facts;
	const live = liveResources.get(object.address);
	if (live?.known !== true) {
		return planUnreadResource(facts, object, previous === null, isSameText);
	}

	const method = getRollbackApplyMethod(facts);
	const desired = buildDesiredObject(object.document.value, {release: release.name, namespace: cluster.namespace, namespaced: object.namespace !== null});
	if (live.value === null) {
		return createPlannedResource(object, {
			change: 'create',
			why: previous === null ? `only in revision ${to}` : 'missing from the cluster',
			refusal: inferRejectionFromDryRun(dryRunResults.get(object.address), method, false),
			wanted: desired,
		});
	}

	const compared = predictFieldChanges({
		method,
		write: {
			method,
			forced: method === 'ssa' && policy.forceConflicts.value,
			migrates: true,
			previous,
			desired,
			revision: to,
		},
		typed: isInHelmScheme(object.apiVersion, object.kind),
		live: live.value,
		managers: readManagedFields(live.value),
		dryRunResult: dryRunResults.get(object.address),
	});
	const isWritten = compared.refusal !== null || compared.fields.some(({outcome}) => outcome === 'restored');
	return createPlannedResource(object, {
		change: isWritten ? 'patch' : 'same',
		why: summarizeFieldOutcomes(compared, previous === null, to),
		...compared,
		...summarizeLiveResource(live.value, facts.cluster),
		wanted: desired,
	});
}

const rollbackChangeOrder: ReadonlyArray<PlannedObject['change']> = ['delete', 'create', 'patch', 'keep', 'unknown', 'same'];

const rankByImpact = ({change, refusal}: PlannedObject): number => refusal === null ? rollbackChangeOrder.indexOf(change) : -1;

/**
 * Predicts the change to each resource, ordered by impact: rejected, deleted, created, patched, kept, unchanged.
 * Resources are compared with their live state field by field. If that could not be read, only the stored manifests are
 * compared.
 */
export function planRollbackResources(facts: RollbackFacts, changes: ManifestChanges): readonly PlannedObject[] {
	const objects: PlannedObject[] = Array.from(changes.dropped, object => planRemovedResource(facts, object));

	const same = new Set(changes.same);
	for (const object of [...changes.created, ...changes.changed, ...changes.same]) {
		objects.push(planTargetResource(facts, object, changes.before.get(object.address)?.document.value ?? null, same.has(object)));
	}

	return objects.toSorted((a, b) => rankByImpact(a) - rankByImpact(b));
}
