/** The notes and labels that the plans of rollbacks and upgrades share. */
import {helmManager} from '../../drift/managed-fields/managers.ts';
import {predictPrunedRecords} from '../../release/history/revisions.ts';
import {isHelmRecordManager} from '../../release/history/writers.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import {asMapping} from '../../shared/json.ts';
import {buildClusterIdentityNotes, buildResumeNotes, formatTruncatedList} from '../plan/build.ts';
import {formatHookLabel} from '../plan/hooks.ts';
import {buildPolicyNotes} from '../plan/policy.ts';
import type {PlannedImage, PlannedObject} from '../plan/types.ts';
import {getOperation, listTargetHooks, type ApplyFacts} from '../preflight/apply-facts.ts';
import {isPassive} from '../writes/recreate.ts';
import {describeWaitStrategy} from './wait.ts';

/** Reports fields that will still differ from the target after a successful rollback. */
const describeUnrestoredFields = (objects: readonly PlannedObject[], to: number): readonly string[] => {
	const unrestored = objects.flatMap(({address, fields}) =>
		fields.filter(({outcome}) => outcome === 'survives').map(({path}) => `${formatFieldPath(path)} of ${address}`),
	);
	return unrestored.length === 0
		? []
		: [
				`${unrestored.length === 1 ? 'One field' : `${unrestored.length} fields`} will still differ ` +
					`from revision ${to} after Helm succeeds: ${formatTruncatedList(unrestored)}.`,
			];
};

/** Changes by other field managers may have been deliberate, and the rollback leaves no trace of them. */
const describeOverwrittenFields = (objects: readonly PlannedObject[]): readonly string[] => {
	const fields = objects.flatMap(({address, fields: all}) =>
		all
			.filter(
				({outcome, taken: forcedFields, owner}) =>
					outcome === 'restored' &&
					!forcedFields &&
					owner !== null &&
					owner.manager !== helmManager &&
					!isHelmRecordManager(owner.manager ?? '') &&
					owner.isGuess !== true,
			)
			.map(
				({path, owner}) =>
					`${formatFieldPath(path)} of ${address} (${owner!.label ?? owner!.manager ?? 'unknown manager'})`,
			),
	);
	return fields.length === 0
		? []
		: [
				`${fields.length === 1 ? 'One field' : `${fields.length} fields`} set outside Helm will be ` +
					`overwritten: ${formatTruncatedList(fields)}.`,
			];
};

const describeForcedFields = (objects: readonly PlannedObject[]): readonly string[] => {
	const forcedFields = objects.flatMap(({address, fields}) =>
		fields
			.filter(field => field.taken)
			.map(
				({path, owner}) =>
					`${formatFieldPath(path)} of ${address} from ${owner?.label ?? owner?.manager ?? 'another field manager'}`,
			),
	);
	return forcedFields.length === 0
		? []
		: [
				`--force-conflicts takes ownership of ${formatCount(forcedFields.length, 'field')}: ${forcedFields.join('; ')}.`,
			];
};

const describeUnusedImages = (images: readonly PlannedImage[]): readonly string[] => {
	const unusedImages = images.filter(({seen}) => seen === 'nowhere').map(({image}) => image);
	return unusedImages.length === 0
		? []
		: [
				`No pod or ReplicaSet in this namespace uses ${formatTruncatedList(unusedImages)}. ` +
					`Check that ${unusedImages.length === 1 ? 'it' : 'they'} can still be pulled.`,
			];
};

const describePrunedRevisions = ({history, policy, to}: ApplyFacts): readonly string[] => {
	const pruned = predictPrunedRecords(history, policy.historyMax.value);
	return pruned.length === 0
		? []
		: [
				`--history-max=${policy.historyMax.value} deletes ` +
					`${pruned.length === 1 ? 'revision' : 'revisions'} ` +
					formatTruncatedList(pruned.map(({revision}) => String(revision ?? '?'))) +
					`${pruned.some(({revision}) => revision === to) ? ', including the rollback target,' : ''} ` +
					'before anything is applied.',
			];
};

export const describeSkippedDryRuns = ({dryRunResult: dryRunResults}: ApplyFacts): readonly string[] => {
	const why = dryRunResults
		.entries()
		.flatMap(([address, answer]) => (answer.kind === 'not-tried' ? [`${address} (${answer.why})`] : []))
		.toArray();
	return why.length === 0
		? []
		: [`Checked against built-in rules only, without a server-side dry run: ${formatTruncatedList(why)}.`];
};

export const buildApplyNotes = (
	facts: ApplyFacts,
	objects: readonly PlannedObject[],
	images: readonly PlannedImage[],
): readonly string[] => [
	...describeUnrestoredFields(objects, facts.to),
	...describeOverwrittenFields(objects),
	...describeForcedFields(objects),
	...describeUnusedImages(images),
	...describePrunedRevisions(facts),
	...buildPolicyNotes(getOperation(facts), facts),
	...describeWaitStrategy(facts, objects),
	...describeSkippedDryRuns(facts),
	...buildResumeNotes(facts.owners),
	...buildClusterIdentityNotes(facts),
];

/** The number of hooks to run and release records to prune. */
export type SideEffectCounts = {readonly hooks: number; readonly prunes: number};

export const describeRollbackEffect = (
	objects: readonly PlannedObject[],
	{hooks, prunes}: SideEffectCounts,
): string => {
	const rejectedCount = objects.filter(({refusal}) => refusal !== null).length;
	// An earlier step has already created these again.
	const remaining = objects.filter(({change, live}) => change !== 'recreate' || !isPassive(asMapping(live)));
	const countChanges = (change: PlannedObject['change']): number =>
		remaining.filter(object => object.change === change && object.refusal === null).length;
	const parts = [
		...(rejectedCount > 0 ? [`fails on ${formatCount(rejectedCount, 'resource')}`] : []),
		...(countChanges('patch') > 0 ? [`patches ${formatCount(countChanges('patch'), 'resource')}`] : []),
		...(countChanges('create') > 0 ? [`creates ${countChanges('create')}`] : []),
		...(countChanges('recreate') > 0 ? [`recreates ${countChanges('recreate')}`] : []),
		// Helm skips deletions if any resource is rejected (verified on Helm 3.22.0 and 4.3.1).
		...(countChanges('delete') > 0 && rejectedCount === 0 ? [`deletes ${countChanges('delete')}`] : []),
		...(hooks > 0 ? [`runs ${formatCount(hooks, 'hook')}`] : []),
		...(prunes > 0 ? [`deletes ${formatCount(prunes, 'old record')}`] : []),
	];
	return parts.length === 0 ? 'changes no resources' : parts.join(', ');
};

export const listPlannedHookLabels = (facts: ApplyFacts): readonly string[] =>
	facts.policy.noHooks.value ? [] : listTargetHooks(facts).map(({event, hook}) => formatHookLabel(event, hook));
