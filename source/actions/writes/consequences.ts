import {getOrAssume, listPods} from '../../consequences/lookup.ts';
import type {RelatedLookup, ResourceChange} from '../../consequences/types.ts';
import {getFinalizers, getName, isTerminating} from '../../kubernetes/fields.ts';
import {buildJsonPatch, listAllChanges, type ObjectPatch} from '../../kubernetes/object-patch.ts';
import {applyJsonPatch} from '../../shared/json-patch.ts';
import {asMapping, type ApiObject, type Mapping} from '../../shared/json.ts';
import {replaceValue} from '../../values/paths.ts';
import {type PlanStep, listResourcePatches} from '../plan/types.ts';

/** Removing a finalizer lets a pending deletion go ahead, at once or when the other finalizers are done. */
const removesFinalizer = ({changes}: ObjectPatch): boolean =>
	changes.some(({pointer}) => pointer === '/metadata/finalizers');

const changesPodTemplate = (patch: ObjectPatch): boolean =>
	listAllChanges(patch).some(({pointer}) => pointer.startsWith('/spec/template/'));

function toResourceChange(patch: ObjectPatch, before: ApiObject): ResourceChange {
	if (patch.operation === 'delete') {
		return {before, after: null, orphans: patch.propagation === 'Orphan'};
	}

	if (removesFinalizer(patch) && isTerminating(before)) {
		const released = replaceValue(before as Mapping, ['metadata', 'finalizers'], patch.changes[0]!.to) as Mapping;
		return {before: released, after: null, orphans: getFinalizers(before).includes('orphan')};
	}

	const patched = applyJsonPatch(
		before as Mapping,
		buildJsonPatch(before as Mapping, {...patch, changes: listAllChanges(patch)}),
	);
	return {before, after: patched.ok ? asMapping(patched.value) : before, restarts: changesPodTemplate(patch)};
}

/** Turns helm-triage's own writes into input for `predictConsequences`. Edits of metadata destroy nothing. */
export const listWriteChanges = (steps: readonly PlanStep[], lookup: RelatedLookup): readonly ResourceChange[] =>
	listResourcePatches({steps}).flatMap(patch => {
		const {apiVersion, kind, namespace, name} = patch.target;
		const isHarmless =
			patch.operation === 'patch' &&
			patch.hiddenChanges === undefined &&
			!removesFinalizer(patch) &&
			!changesPodTemplate(patch);
		if (isHarmless || patch.operation === 'create') {
			return [];
		}

		// Planning has already listed the pods, which saves a round trip.
		const pods = kind === 'Pod' ? listPods(lookup, namespace)?.filter(pod => getName(pod) === name) : undefined;
		return (pods ?? getOrAssume(lookup, {apiVersion, kind, namespace, name})).map(live =>
			toResourceChange(patch, live),
		);
	});
