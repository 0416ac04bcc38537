/** The notes and labels that the plans of rollbacks and upgrades share. */
import {helmManager} from '../../drift/managed-fields/managers.ts';
import {predictPrunedRecords} from '../../release/history/revisions.ts';
import {isHelmRecordManager} from '../../release/history/writers.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount} from '../../shared/format.ts';
import {asMapping} from '../../shared/json.ts';
import {buildClusterIdentityNotes, buildResumeNotes, formatTruncatedList} from '../plan/build.ts';
import {buildPolicyNotes} from '../plan/policy.ts';
import type {PlannedImage, PlannedObject, Plan, PlannedField} from '../plan/types.ts';
import {getOperation, type ApplyFacts} from '../preflight/apply-facts.ts';
import {isSuspendedForRollback} from '../preflight/flux.ts';
import {isPassive} from '../writes/recreate.ts';
import {describeWaitStrategy} from './wait.ts';

const countFields = ({length}: readonly string[]): string => (length === 1 ? 'One field' : `${length} fields`);

/** Changes by other field managers may have been deliberate, and the rollback leaves no trace of them. */
const overwritesOtherManager = ({outcome, taken, owner}: PlannedField): boolean =>
	outcome === 'restored' &&
	!taken &&
	owner !== null &&
	owner.manager !== helmManager &&
	!isHelmRecordManager(owner.manager ?? '') &&
	owner.isGuess !== true;

function describeFields(objects: readonly PlannedObject[], to: number): readonly string[] {
	const fields = objects.flatMap(({address, fields: own}) =>
		own.map(field => ({...field, label: `${formatFieldPath(field.path)} of ${address}`})),
	);
	const unrestored = fields.filter(({outcome}) => outcome === 'survives').map(({label}) => label);
	const overwritten = fields
		.filter(field => overwritesOtherManager(field))
		.map(({label, owner}) => `${label} (${owner!.label ?? owner!.manager ?? 'unknown manager'})`);
	const forced = fields
		.filter(({taken}) => taken)
		.map(({label, owner}) => `${label} from ${owner?.label ?? owner?.manager ?? 'another field manager'}`);
	return compact([
		unrestored.length > 0 &&
			`${countFields(unrestored)} will still differ from revision ${to} after Helm succeeds: ${formatTruncatedList(unrestored)}.`,
		overwritten.length > 0 &&
			`${countFields(overwritten)} set outside Helm will be overwritten: ${formatTruncatedList(overwritten)}.`,
		forced.length > 0 &&
			`--force-conflicts takes ownership of ${formatCount(forced.length, 'field')}: ${forced.join('; ')}.`,
	]);
}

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
): readonly string[] => {
	const unused = images.filter(({seen}) => seen === 'nowhere').map(({image}) => image);
	return compact([
		...describeFields(objects, facts.to),
		unused.length > 0 &&
			`No pod or ReplicaSet in this namespace uses ${formatTruncatedList(unused)}. ` +
				`Check that ${unused.length === 1 ? 'it' : 'they'} can still be pulled.`,
		...describePrunedRevisions(facts),
		...buildPolicyNotes(getOperation(facts), facts),
		...describeWaitStrategy(facts, objects),
		...describeSkippedDryRuns(facts),
		...buildResumeNotes(facts.owners, !facts.rendered && isSuspendedForRollback(facts, facts.request.suspend)),
		...buildClusterIdentityNotes(facts),
	]);
};

export const describeRollbackEffect = (
	objects: readonly PlannedObject[],
	{hooks: {length: hooks}, prunes: {length: prunes}}: Pick<Plan, 'hooks' | 'prunes'>,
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
