import {readManagedFields} from '../../../source/drift/managed-fields/parse.ts';
import type {ApplyContext, PlannedApply} from '../../../source/drift/predict/apply-method.ts';
import {predictApplyOutcomes, type ApplyPredictions} from '../../../source/drift/predict/next-operation.ts';
import {lookupField, type FieldPath} from '../../../source/shared/field-path.ts';
import {isMapping, type JsonValue} from '../../../source/shared/json.ts';

export type Parts = Readonly<Record<string, JsonValue>>;

/** Who holds what: manager, operation, fields. */
export type Holder = readonly [manager: string, operation: 'Apply' | 'Update', fields: JsonValue, subresource?: string];

/** A live object with its writers. */
export const liveOf = (document: Parts, holders: readonly Holder[]): JsonValue => ({
	...document,
	metadata: {
		...(isMapping(document['metadata'] ?? null) && (document['metadata'] as Parts)),
		managedFields: holders.map(([manager, operation, fieldsV1, subresource = null]) => ({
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
	/** What the deployed revision has; the same as what is stored unless told. */
	readonly previous?: JsonValue;
	/** What revision 3 has; the same unless told. */
	readonly target?: JsonValue;
	readonly releaseManager?: string | null;
};

/** What the verdicts rest on, of an object that is stored and lives so. */
export const contextOf = (
	stored: JsonValue,
	live: JsonValue,
	{
		typed = true,
		previous = stored,
		target = stored,
		releaseManager: ours = 'helm',
		method = 'csa',
		forced = false,
		migrates = false,
	}: Options = {},
): ApplyContext => ({
	typed,
	entries: readManagedFields(live),
	releaseManager: ours,
	live,
	upgrade: {method, forced, migrates, previous, desired: stored},
	rollback: {method, forced, migrates: true, previous: stored, desired: target, revision: 3},
});

/** The verdicts on the difference at a path. */
export const judge = (context: ApplyContext, ...path: FieldPath): ApplyPredictions => {
	const [stored, live] = [lookupField(context.upgrade.desired, path), lookupField(context.live, path)];
	return predictApplyOutcomes(
		{
			path,
			change: live === null ? 'missing' : stored === null ? 'extra' : 'changed',
			stored: stored?.value ?? null,
			live: live?.value ?? null,
		},
		context,
	);
};

/** The two outcomes without their reasons. */
export const words = ({upgrade, rollback}: ApplyPredictions): string => `${upgrade.outcome} ${rollback.outcome}`;
