/** Reverts the edits of single resources, without a new revision and without touching the rest of the release. */
import {isConfig} from '../../consequences/config-data.ts';
import {buildDesiredObject} from '../../drift/desired.ts';
import {listEdits, revertEdits, selectManualEdits} from '../../drift/revert.ts';
import type {ObjectDrift} from '../../drift/types.ts';
import type {ObjectChange} from '../../kubernetes/object-patch.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {readFieldChange} from '../../shared/diff/change.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {compact} from '../../shared/compact.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {toJsonPointer} from '../../shared/json-patch.ts';
import {asMapping, isJsonEqual, isList, isMapping, type JsonValue} from '../../shared/json.ts';
import {getForeignOwnedResources} from '../../triage/queries.ts';
import {createRepairSuggestion, describeRewrites, offerEditRevert} from '../../triage/repairs.ts';
import type {Facts} from '../../triage/types.ts';
import {createBlocker} from '../plan/blocker.ts';
import {createPlannedResource, toPlannedField} from '../plan/build.ts';
import type {PlannedObject, PlanStep} from '../plan/types.ts';
import {buildResourcePatch, createOwnershipStep, createWriteStep, pinResource} from '../plan/writes.ts';
import {isNamed} from '../writes/recreate.ts';
import {findStalePods} from './stale-pods.ts';
import {createBlockedRepair, type Fix} from './types.ts';

/** After a failed operation, a difference from the latest manifest is an edit only if a person made it. */
function listEditedResources(facts: Facts): readonly ObjectDrift[] {
	const {drift, history} = facts;
	const foreign = new Set(getForeignOwnedResources(facts).map(({address}) => address));
	const isApplied = history.helmView.last === history.helmView.deployed;
	return (drift.known ? drift.value.report.objects : [])
		.filter(({state, address}) => ['differs', 'equal'].includes(state) && !foreign.has(address))
		.map(resource => (isApplied ? resource : selectManualEdits(resource)))
		.filter(resource => listEdits(resource).length > 0);
}

/** Descends while both sides have the same shape, so that a change shows no more than the edit. */
function listChanges(
	from: JsonValue,
	to: JsonValue,
	path: ReadonlyArray<string | number> = [],
): readonly ObjectChange[] {
	if (from === to) {
		return [];
	}

	if (isList(from) && isList(to) && from.length === to.length) {
		return from.flatMap((item, index) => listChanges(item, to[index]!, [...path, index]));
	}

	return isMapping(from) && isMapping(to)
		? Object.keys({...from, ...to}).flatMap(key => listChanges(from[key] ?? null, to[key] ?? null, [...path, key]))
		: isJsonEqual(from, to)
			? []
			: [{path: formatFieldPath(path), pointer: toJsonPointer(path), from, to}];
}

function planRevert(
	resource: ObjectDrift,
	{release}: Facts,
): {readonly steps: readonly PlanStep[]; readonly object: PlannedObject} {
	const {address, namespace, live, document} = resource;
	const desired = buildDesiredObject(document!.value, {
		release: release.name,
		namespace: getTargetNamespace(release) ?? '',
		namespaced: namespace !== null,
	});
	const reverted = revertEdits(resource, desired);
	const fields = listEdits(resource).map(({path, blame}) =>
		toPlannedField(readFieldChange(path, {before: live, after: reverted}), 'set back to the manifest', blame),
	);
	const target = pinResource(resource, live) ?? {...getLiveObjectName(live), uid: '', resourceVersion: ''};
	const patch = buildResourcePatch(target, listChanges(live, reverted));
	const precondition = 'the resource has the same UID and the same values in these fields';
	const steps = [
		createWriteStep(
			{...patch, changes: [], hiddenChanges: patch.changes},
			{
				title: `revert ${joinWithAnd(
					fields.map(({path}) => formatFieldPath(path)),
					3,
				)} of ${address}`,
				effect: 'sets these fields to their values in the manifest; other fields do not change',
				precondition,
				reverse: isConfig(resource)
					? 'the undo action restores the edit'
					: 'repeat the edit; the backup has the edited resource',
			},
		),
		createOwnershipStep(target),
	];
	const states = {live, wanted: reverted, predicted: asMapping(reverted), uid: target.uid};
	return {
		steps,
		object: createPlannedResource(resource, {change: 'patch', why: 'edited outside Helm', fields, ...states}),
	};
}

function explainNoEdit({drift}: Facts, name: string): string {
	const resource = drift.known ? drift.value.report.objects.find(object => isNamed(object, [name])) : undefined;
	if (resource === undefined) {
		return 'The release has no such resource, or it was not read.';
	}

	return resource.state === 'missing'
		? 'It is missing from the cluster. An upgrade creates it again.'
		: 'It has no drift that a revert could undo.';
}

export const driftFix: Fix = {
	offers: facts =>
		listEditedResources(facts)
			.filter(({changes}) => changes.length > 0)
			.map(resource => {
				const {title, risk, effect} = offerEditRevert(facts, [resource]);
				const evidence = resource.changes.map(({path}) => `${formatFieldPath(path)} differs from the manifest`);
				return createRepairSuggestion(facts, {
					fix: 'drift',
					title,
					risk,
					effect,
					evidence,
					needs: null,
					choice: {objects: [resource.address]},
				});
			}),
	plan({facts, choice: {objects: names}}) {
		const edited = listEditedResources(facts);
		const selected = edited.filter(resource => isNamed(resource, names));
		const unknown = names.find(name => !edited.some(resource => isNamed(resource, [name])));
		const choices =
			edited.length === 0
				? 'No resource is edited.'
				: `Edited: ${edited.map(({address}) => address).join(', ')}.`;
		if (unknown !== undefined || names.length === 0) {
			return createBlockedRepair(
				unknown === undefined
					? createBlocker('name-one', `Specify the resources to revert with --object. ${choices}`)
					: createBlocker('nothing-to-repair', `${explainNoEdit(facts, unknown)} ${choices}`, unknown),
			);
		}

		const reverts = selected.map(resource => planRevert(resource, facts));
		const objects = reverts.map(({object}) => object);
		return {
			from: null,
			writes: reverts.flatMap(({steps}) => steps),
			objects,
			skippedRestarts: findStalePods(facts, objects),
			blockers: [],
			notes: compact([
				describeRewrites(objects.flatMap(({fields}) => fields.map(({owner}) => owner?.manager))),
				selected.some(resource => isConfig(resource)) &&
					'Pods are not restarted. Restart those that read these values only at startup.',
			]),
			check: 'check that the fields match the manifest',
		};
	},
};
