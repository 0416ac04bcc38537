import {readManagedFields} from '../../../source/drift/managed-fields/parse.ts';
import type {ApplyContext, PlannedApply} from '../../../source/drift/predict/apply-method.ts';
import {createApplyPredictor, type ApplyPredictions} from '../../../source/drift/predict/next-operation.ts';
import {lookupField, type FieldPath} from '../../../source/shared/field-path.ts';
import {isMapping, type JsonValue} from '../../../source/shared/json.ts';

export type Fields = Readonly<Record<string, JsonValue>>;

export type FieldOwner = readonly [
	manager: string,
	operation: 'Apply' | 'Update',
	fields: JsonValue,
	subresource?: string,
];

export const withFieldOwners = (document: Fields, owners: readonly FieldOwner[]): JsonValue => ({
	...document,
	metadata: {
		...(isMapping(document['metadata'] ?? null) && (document['metadata'] as Fields)),
		managedFields: owners.map(([manager, operation, fieldsV1, subresource = null]) => ({
			manager,
			operation,
			fieldsType: 'FieldsV1',
			fieldsV1,
			subresource,
		})),
	},
});

type Options = Partial<Omit<PlannedApply, 'previous' | 'desired'>> & {
	readonly typed?: boolean;
	/** The resource in the deployed revision. Defaults to the stored resource. */
	readonly previous?: JsonValue;
	/** The resource in the rollback target, revision 3. Defaults to the stored resource. */
	readonly target?: JsonValue;
	readonly releaseManager?: string | null;
};

export const buildApplyContext = (
	stored: JsonValue,
	live: JsonValue,
	{
		typed = true,
		previous = stored,
		target = stored,
		releaseManager = 'helm',
		method = 'csa',
		forced = false,
		migrates = false,
	}: Options = {},
): ApplyContext => ({
	typed,
	entries: readManagedFields(live),
	releaseManager,
	live,
	upgrade: {method, forced, migrates, previous, desired: stored},
	rollback: {method, forced, migrates: true, previous: stored, desired: target, revision: 3},
});

/** Predicts what an upgrade and a rollback do to the difference at a path. */
export const predictAt = (context: ApplyContext, ...path: FieldPath): ApplyPredictions => {
	const [stored, live] = [lookupField(context.upgrade.desired, path), lookupField(context.live, path)];
	return createApplyPredictor(context)({
		path,
		change: live === null ? 'removed' : stored === null ? 'added' : 'changed',
		before: stored?.value ?? null,
		after: live?.value ?? null,
	});
};

/** Formats the upgrade and rollback outcomes without their reasons. */
export const formatOutcomes = ({upgrade, rollback}: ApplyPredictions): string =>
	`${upgrade.outcome} ${rollback.outcome}`;
