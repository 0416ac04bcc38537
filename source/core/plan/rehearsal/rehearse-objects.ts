import {desiredOf} from '../../drift/desired.ts';
import {readManagedFields} from '../../drift/fields/managed-fields.ts';
import {isTyped} from '../../drift/next/typed.ts';
import type {ManifestChanges} from '../../manifest/compare-manifests.ts';
import type {ManifestObject} from '../../manifest/objects.ts';
import {isKeptLive} from '../../object/resource-policy.ts';
import type {JsonValue} from '../../record/types.ts';
import {counted} from '../../text/plural.ts';
import {methodOf, revisionOf, type RollbackFacts} from '../facts.ts';
import {ofLive, plannedObject} from '../planned-object.ts';
import type {PlannedObject} from '../types.ts';
import {plannedFields} from './planned-fields.ts';
import {refusalByServer} from './refusal.ts';

const dropped = (facts: RollbackFacts, object: ManifestObject): PlannedObject => {
	const live = facts.live.get(object.address);
	if (live?.known !== true) {
		return plannedObject(object, {change: 'delete', why: `not in revision ${facts.to}; its live helm.sh/resource-policy was not checked`});
	}

	if (live.value === null) {
		return plannedObject(object, {change: 'same', why: `not in revision ${facts.to} and already absent: nothing to delete`});
	}

	const fate = isKeptLive(live.value)
		? {change: 'keep', why: 'the live resource has helm.sh/resource-policy: keep, so Helm leaves it and stops tracking it'} as const
		: {change: 'delete', why: `not in revision ${facts.to}`} as const;
	return plannedObject(object, {...fate, ...ofLive(live.value, facts.cluster)});
};

/**
 * Predicts the change from the stored manifests alone. After a full or partial uninstall, they no longer show whether
 * the resource exists.
 */
const unseen = (facts: RollbackFacts, object: ManifestObject, isNew: boolean, isSameText: boolean): PlannedObject => {
	const {history, to} = facts;
	if (isNew) {
		return plannedObject(object, {change: 'create', why: `only in revision ${to}; created, or overwritten if it exists`});
	}

	const status = revisionOf(history, history.believed.last)?.status;
	if (status === 'uninstalled') {
		return plannedObject(object, {change: 'create', why: 'the release was uninstalled'});
	}

	if (status === 'uninstalling') {
		return plannedObject(object, {change: 'unknown', why: 'the uninstall may have deleted it'});
	}

	const fate = isSameText
		? {change: 'same', why: 'identical in both revisions; the live resource was not checked'} as const
		: {change: 'patch', why: `differs between the latest revision and revision ${to}; the live resource was not checked`} as const;
	return plannedObject(object, fate);
};

const patchedWhy = ({fields}: Pick<PlannedObject, 'fields'>, isNew: boolean, to: number): string => {
	const number = (word: string): number => fields.filter(({outcome}) => outcome === word).length;
	const parts = [
		...number('restored') > 0 ? [`${counted(number('restored'), 'field')} updated`] : [],
		...number('fails') > 0 ? [`${counted(number('fails'), 'field')} rejected`] : [],
		...number('survives') > 0 ? [`${counted(number('survives'), 'field')} left different from revision ${to}`] : [],
	];
	return `${isNew ? 'not in the latest revision but already exists; ' : ''}${parts.length === 0 ? 'already up to date' : parts.join(', ')}`;
};

function targeted(facts: RollbackFacts, object: ManifestObject, previous: JsonValue, isSameText: boolean): PlannedObject {
	const {live: all, to, cluster, release, policy, tried} = facts;
	const live = all.get(object.address);
	if (live?.known !== true) {
		return unseen(facts, object, previous === null, isSameText);
	}

	const method = methodOf(facts);
	const wanted = desiredOf(object.document.value, {release: release.name, namespace: cluster.namespace, namespaced: object.namespace !== null});
	if (live.value === null) {
		return plannedObject(object, {
			change: 'create',
			why: previous === null ? `only in revision ${to}` : 'missing from the cluster',
			refusal: refusalByServer(tried.get(object.address), method, false),
			wanted,
		});
	}

	const compared = plannedFields({
		method,
		write: {
			method,
			forced: method === 'ssa' && policy.forceConflicts.value,
			migrates: true,
			previous,
			desired: wanted,
			revision: to,
		},
		typed: isTyped(object.apiVersion, object.kind),
		live: live.value,
		managers: readManagedFields(live.value),
		tried: tried.get(object.address),
	});
	const isWritten = compared.refusal !== null || compared.fields.some(({outcome}) => outcome === 'restored');
	return plannedObject(object, {
		change: isWritten ? 'patch' : 'same',
		why: patchedWhy(compared, previous === null, to),
		...compared,
		...ofLive(live.value, facts.cluster),
		wanted,
	});
}

const order: ReadonlyArray<PlannedObject['change']> = ['delete', 'create', 'patch', 'keep', 'unknown', 'same'];

const rank = ({change, refusal}: PlannedObject): number => refusal === null ? order.indexOf(change) : -1;

/**
 * Predicts the change to each resource, ordered by impact: rejected, deleted, created, patched, kept, unchanged.
 * Resources are compared with their live state field by field. If that could not be read, only the stored manifests are
 * compared.
 */
export function rehearseObjects(facts: RollbackFacts, changes: ManifestChanges): readonly PlannedObject[] {
	const objects: PlannedObject[] = Array.from(changes.dropped, object => dropped(facts, object));

	const same = new Set(changes.same);
	for (const object of [...changes.created, ...changes.changed, ...changes.same]) {
		objects.push(targeted(facts, object, changes.before.get(object.address)?.document.value ?? null, same.has(object)));
	}

	return objects.toSorted((a, b) => rank(a) - rank(b));
}
