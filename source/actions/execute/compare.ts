/** Compares the resources after an action with the state that its plan predicted. */
import {limitItems, shortenAddress} from '../../diff/condense.ts';
import {isOverlappingPath} from '../../drift/server-diff.ts';
import {getUid, isTerminating} from '../../kubernetes/fields.ts';
import {getLiveObjectName} from '../../kubernetes/resource-name.ts';
import type {Session} from '../../session/types.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {joinWithAnd} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import {neverAborted} from '../../shared/progress.ts';
import {isChangedByPlan} from '../plan/build.ts';
import {compareWithManifest} from '../plan/predict.ts';
import type {Plan, PlannedObject} from '../plan/types.ts';
import {readResourcesByAddress} from '../preflight/collect.ts';

export type PlanDifference = {
	readonly address: string;
	readonly state: 'missing' | 'not-deleted' | 'not-recreated' | 'differs' | 'unread';
	/** The fields that lack their predicted value. Values are left out, because they may be secret. */
	readonly fields: readonly string[];
};

/** `unknown` means that nothing is known to differ, but something could not be read. */
export type PlanComparison = {
	readonly status: 'as-planned' | 'differs' | 'unknown';
	readonly differences: readonly PlanDifference[];
};

/** Controllers may change any other field, so only those that the plan sets or removes are compared. */
function listDifferingFields({change, fields, predicted, wanted}: PlannedObject, actual: JsonValue): readonly string[] {
	const planned = fields.filter(({outcome}) => outcome === 'restored');
	return compareWithManifest(actual, predicted ?? wanted)
		.fields.filter(field =>
			change === 'create'
				? field.change !== 'added'
				: planned.some(
						({path, after}) =>
							isOverlappingPath(path, field.path) && (field.change !== 'added' || after === null),
					),
		)
		.map(({path}) => formatFieldPath(path));
}

function compareResource(object: PlannedObject, actual: JsonValue): PlanDifference | null {
	const {address, change, uid} = object;
	const isOld = actual !== null && getUid(actual) === uid && !isTerminating(actual);
	if (change === 'delete') {
		return isOld ? {address, state: 'not-deleted', fields: []} : null;
	}

	if (actual === null) {
		return {address, state: 'missing', fields: []};
	}

	if (change === 'recreate' && getUid(actual) === uid) {
		return {address, state: 'not-recreated', fields: []};
	}

	const fields = listDifferingFields(object, actual);
	return fields.length === 0 ? null : {address, state: 'differs', fields};
}

export function summarizeDifferences(differences: readonly PlanDifference[]): PlanComparison {
	if (differences.length === 0) {
		return {status: 'as-planned', differences};
	}

	return {status: differences.every(({state}) => state === 'unread') ? 'unknown' : 'differs', differences};
}

/** Reads every resource that the plan changes. A resource without a known state before the plan counts as unread. */
export async function compareWithPlan(
	{cluster, redactor}: Session,
	{objects}: Plan,
): Promise<readonly PlanDifference[]> {
	const changed = objects.filter(object => isChangedByPlan(object));
	// The plans that edit only metadata have no predicted state. Their writes are read back instead.
	const known = changed.filter(({change, live, wanted}) => (change === 'delete' ? live : wanted) !== null);
	const names = known.map(({address, live, wanted}) => ({address, ...getLiveObjectName(live ?? wanted)}));
	const found =
		cluster === null || names.length === 0
			? null
			: await readResourcesByAddress(names, cluster, redactor, neverAborted);
	return changed.flatMap((object): readonly PlanDifference[] => {
		const actual = found?.get(object.address);
		if (actual?.known === true) {
			const difference = compareResource(object, actual.value);
			return difference === null ? [] : [difference];
		}

		return known.includes(object) || object.live === null
			? [{address: object.address, state: 'unread', fields: []}]
			: [];
	});
}

function describeDifference({address, state, fields}: PlanDifference): string {
	const text = {
		missing: 'does not exist',
		'not-deleted': 'was not deleted',
		'not-recreated': 'was not recreated',
		differs: `differs in ${joinWithAnd(fields, 3)}`,
		unread: 'could not be compared',
	}[state];
	return `${shortenAddress(address)} ${text}`;
}

const maxListedDifferences = 5;

export const describeDifferences = (differences: readonly PlanDifference[]): string =>
	limitItems(
		differences.map(difference => describeDifference(difference)),
		maxListedDifferences,
	).join('; ');

/** The first sentence of a result. Whether the release works is a separate question. */
export function describeComparison({status, differences}: PlanComparison): string {
	if (status === 'as-planned') {
		return 'Done as planned.';
	}

	const label = status === 'differs' ? 'Done, but not as planned' : 'Not confirmed to be as planned';
	return `${label}: ${describeDifferences(differences)}.`;
}
