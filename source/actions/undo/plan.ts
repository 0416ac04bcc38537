import type {Backup} from '../../session/backups.ts';
import type {JsonValue} from '../../shared/json.ts';
import type {MaybeKnown} from '../../shared/result.ts';
import {createBackupStep, createCheckStep} from '../plan/build.ts';
import type {Plan, PlanStep} from '../plan/types.ts';
import type {Blocker} from '../preflight/blocker.ts';
import {buildWritePlan, getPatchRecordName, type WritePlanContext} from '../writes/plan.ts';
import {planRecordUndo, planResourceUndo, type WriteReversal} from './writes.ts';

/** The inputs to an undo plan. */
export type UndoFacts = WritePlanContext & {
	readonly backup: Backup;
	/** The payload JSON of each backed-up record, keyed by name. Undecodable records are omitted. */
	readonly bodies: ReadonlyMap<string, string>;
	/** The current state of the changed resources, keyed by address. Null means that the resource does not exist. */
	readonly live: ReadonlyMap<string, MaybeKnown<JsonValue>>;
};

export type UndoPlan = Plan & {readonly action: 'undo'};

const planWriteReversals = (facts: UndoFacts): readonly WriteReversal[] =>
	facts.backup.plan.writes.map(patch =>
		patch.subject === 'record'
			? planRecordUndo(facts, patch)
			: planResourceUndo(
					patch,
					facts.backup.objects.get(patch.object) ?? null,
					facts.live.get(patch.object) ?? {known: false, why: 'not-asked'},
				),
	);

/** Writes are undone in reverse order so that a deployed revision always exists. */
const listReversalSteps = (writes: readonly WriteReversal[]): readonly PlanStep[] =>
	writes.flatMap(({step}) => (step === null ? [] : [step])).toReversed();

/** Compares cluster UIDs when available, because a server address can be reused by a different cluster. */
const checkSameCluster = ({backup: {plan}, cluster}: UndoFacts): readonly Blocker[] => {
	const isSame =
		plan.cluster.uid !== null && cluster.uid !== null
			? plan.cluster.uid === cluster.uid
			: plan.cluster.server === cluster.server;
	return isSame
		? []
		: [
				{
					code: 'other-cluster',
					message:
						`This backup is from ${plan.cluster.context ?? plan.cluster.server ?? 'another cluster'}, ` +
						'but you are connected to a different cluster ' +
						`(${cluster.context ?? cluster.server ?? 'unnamed'}).`,
					object: null,
				},
			];
};

/** Revisions that other clients created after the backup depend on the changes being undone. */
const checkNewerRevisions = ({backup: {records, plan}, history}: UndoFacts): readonly Blocker[] => {
	const createdNames = plan.writes.flatMap(patch =>
		patch.subject === 'record' && patch.operation === 'create' ? [getPatchRecordName(patch)] : [],
	);
	const known = new Set([...records.map(({object}) => object.name), ...createdNames]);
	return history.revisions
		.filter(({record}) => !known.has(record.object.name))
		.map(({revision, status, record}): Blocker => ({
			code: 'newer-revision',
			message:
				`Revision ${revision ?? 'without a number'} (${status ?? 'no status'}) was created after the ` +
				'backup and depends on these changes, so they cannot be undone.',
			object: record.object.name,
		}));
};

const checkAnythingToUndo = ({backup: {plan}}: UndoFacts, writes: readonly WriteReversal[]): readonly Blocker[] => {
	if (plan.writes.length === 0) {
		return [
			{
				code: 'nothing-to-undo',
				message: `Helm ran this ${plan.action}, and changes applied by Helm cannot be undone. Run an upgrade or a rollback instead.`,
				object: null,
			},
		];
	}

	if (!writes.every(({relation: state}) => state === 'as-before' || state === 'gone')) {
		return [];
	}

	const isDeletion = writes.some(({relation: state}) => state === 'gone');
	const subjectLabel = plan.writes.every(({subject}) => subject === 'record') ? 'release record' : 'resource';
	return [
		{
			code: 'nothing-to-undo',
			message: isDeletion
				? 'Deleted resources are not recreated, because they would have a new UID and no status. The backup has a copy of each.'
				: `Every ${subjectLabel} already matches the backup.`,
			object: null,
		},
	];
};

const addBackupAndCheckSteps = ({history, backup}: UndoFacts, writes: readonly PlanStep[]): readonly PlanStep[] => [
	createBackupStep(
		`back up the current release records of ${backup.plan.release.name}`,
		history.revisions.length === 0 ? 'saves the plan to a file; there are no release records to save' : undefined,
	),
	...writes,
	createCheckStep(
		`check that the ${writes.every(({patch}) => patch?.subject !== 'object') ? 'release records' : 'resources'} match the backup`,
		'all writes have completed',
	),
];

const describeDeletedResources = ({backup: {plan}}: UndoFacts, writes: readonly WriteReversal[]): readonly string[] =>
	plan.writes
		.filter((_, index) => writes[index]!.relation === 'gone')
		.map(({object}) => `${object} was deleted and will not be recreated. The backup has a copy.`);

const describeUninstallUndoLimits = ({backup: {plan}}: UndoFacts): readonly string[] =>
	plan.action === 'uninstall' && plan.writes.some(({operation}) => operation === 'delete')
		? [
				'Only the release records are restored. Roll back afterward to recreate the deleted resources; ' +
					'data in deleted PVCs is not recovered.',
			]
		: [];

/** Labels for actions whose name does not read well after "the". */
const undoneActionLabels: Readonly<Record<string, string>> = {
	undo: 'an undo',
	adopt: 'the adoption',
	'let-go': 'the ownership removal',
};

/**
 * Builds a plan that reverts helm-triage's direct writes, provided that the records and fields are unchanged since and
 * no newer revision exists. For an interrupted action, only the completed writes are reverted.
 */
export const buildUndoPlan = (facts: UndoFacts): UndoPlan => {
	const {
		backup: {id, plan},
		history,
	} = facts;
	const writes = planWriteReversals(facts);
	const writeBlockers = writes.flatMap(({stop: blocker}) => (blocker === null ? [] : [blocker]));
	return buildWritePlan('undo', facts, {
		from: history.believed.last,
		steps: addBackupAndCheckSteps(facts, listReversalSteps(writes)),
		blockers: [
			...checkSameCluster(facts),
			...checkAnythingToUndo(facts, writes),
			...checkNewerRevisions(facts),
			...writeBlockers,
		],
		notes: [
			`Reverts the ${plan.action === 'uninstall' ? 'release record changes' : 'changes'} made by ` +
				`${undoneActionLabels[plan.action] ?? `the ${plan.action}`} (backup ${id}).`,
			...describeDeletedResources(facts, writes),
			...describeUninstallUndoLimits(facts),
		],
	});
};
