/** Restores the Secrets and ConfigMaps that an action changed or deleted. */
import {readEncodedData} from '../../consequences/config-data.ts';
import {getRawManagedFields, isTerminating} from '../../kubernetes/fields.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import {createFieldChange} from '../../shared/diff/change.ts';
import {compact} from '../../shared/compact.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {asMapping, getChildMapping, type JsonValue, type Mapping} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import {createPlannedResource, toPlannedField} from '../plan/build.ts';
import type {PlannedField, PlannedObject} from '../plan/types.ts';
import {
	buildFieldChange,
	buildResourcePatch,
	createOwnershipStep,
	createWriteStep,
	toNewResource,
	toWriteTarget,
} from '../plan/writes.ts';
import {createUnreadReversal, type WriteReversal, blockReversal} from './writes.ts';

export type ConfigReversal = WriteReversal & {readonly object?: PlannedObject};

/** Keys that were added since the backup are kept. */
function listChangedFields(saved: Mapping, live: Mapping): readonly PlannedField[] {
	const [before, now] = [readEncodedData(saved), readEncodedData(live)];
	return ['data', 'binaryData'].flatMap(field =>
		Object.entries(getChildMapping(saved, field))
			.filter(([key]) => before.get(key) !== now.get(key))
			.map(([key, wanted]) =>
				toPlannedField(
					createFieldChange([field, key], getChildMapping(live, field)[key] ?? null, wanted),
					'restored from the backup',
				),
			),
	);
}

function findObstacle(live: Mapping | null, isNamespaceGone: boolean): string | null {
	if (live === null) {
		return isNamespaceGone ? 'Its namespace was deleted. Create the namespace, then plan again.' : null;
	}

	if (isTerminating(live)) {
		return 'It is being deleted. Plan again when it is gone.';
	}

	return live['immutable'] === true ? 'It is immutable. Delete it, then plan again to recreate it.' : null;
}

export function planConfigUndo(
	address: string,
	saved: Mapping,
	current: MaybeKnown<JsonValue>,
	isNamespaceGone: boolean,
): ConfigReversal {
	if (!current.known) {
		return createUnreadReversal(address, current);
	}

	const live = current.value === null ? null : asMapping(current.value);
	const fields = live === null ? [] : listChangedFields(saved, live);
	if (live !== null && fields.length === 0) {
		return {relation: 'as-before'};
	}

	const obstacle = findObstacle(live, isNamespaceGone);
	if (obstacle !== null) {
		return blockReversal(address, obstacle, 'refused');
	}

	const name = getLiveObjectName(saved);
	const target = toWriteTarget(name, live);
	const hiddenChanges = fields.map(({path, after}) => buildFieldChange(live, path as readonly string[], after)!);
	const patch: ObjectPatch = {
		...buildResourcePatch(target, []),
		...(live === null ? {operation: 'create', content: toNewResource(saved)} : {hiddenChanges}),
	};
	const managers = getRawManagedFields(saved);
	const keys = joinWithAnd(
		fields.map(({path}) => path[1] as string),
		5,
	);
	const step = createWriteStep(patch, {
		title: live === null ? `recreate ${address}` : `restore ${keys} in ${address}`,
		effect:
			live === null
				? 'restores the data, labels and annotations from the backup, with a new UID and no owner'
				: 'restores these keys from the backup; other keys do not change',
		precondition: 'the resource is unchanged since planning; otherwise the API server rejects the write',
		reverse: live === null ? 'delete the resource' : 'the undo action restores the current values',
	});
	return {
		relation: 'as-left',
		steps: compact([step, managers.length > 0 && createOwnershipStep(target, managers)]),
		object: createPlannedResource(
			{...name, address},
			{
				change: live === null ? 'create' : 'patch',
				why: 'restored from the backup',
				fields,
				uid: live === null ? null : target.uid,
				live,
				wanted: toNewResource(saved),
			},
		),
	};
}
