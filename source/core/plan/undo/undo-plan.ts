import type {Known} from '../../problem/known.ts';
import type {JsonValue} from '../../record/types.ts';
import {backupStep, checkStep} from '../shared-steps.ts';
import type {Stop} from '../stops/stop.ts';
import type {Plan, PlanStep} from '../types.ts';
import {planOfWrites, type WriteSetting} from '../writes/plan-of-writes.ts';
import {recordNameIn} from '../writes/record-address.ts';
import {undoneObject} from './object-writes.ts';
import {undoneRecord} from './record-writes.ts';
import type {Backup} from './saved-records.ts';
import type {UndoneWrite} from './undone-write.ts';

/** The inputs to an undo plan. */
export type UndoFacts = WriteSetting & {
	readonly backup: Backup;
	/** The payload JSON of each backed-up record, keyed by name. Undecodable records are omitted. */
	readonly bodies: ReadonlyMap<string, string>;
	/** The current state of the changed resources, keyed by address. Null means that the resource does not exist. */
	readonly live: ReadonlyMap<string, Known<JsonValue>>;
	/** Blockers for RBAC permissions that the user lacks. */
	readonly denied: readonly Stop[];
};

export type UndoPlan = Plan & {readonly action: 'undo'};

const writesOf = (facts: UndoFacts): readonly UndoneWrite[] => facts.backup.plan.writes.map(patch => patch.subject === 'record'
	? undoneRecord(facts, patch)
	: undoneObject(patch, facts.backup.objects.get(patch.object) ?? null, facts.live.get(patch.object) ?? {known: false, why: 'not-asked'}));

/** Writes are undone in reverse order so that a deployed revision always exists. */
const stepsOf = (writes: readonly UndoneWrite[]): readonly PlanStep[] => writes.flatMap(({step}) => step === null ? [] : [step]).toReversed();

/** Compares cluster UIDs when available, because a server address can be reused by a different cluster. */
const elsewhere = ({backup: {plan}, cluster}: UndoFacts): readonly Stop[] => {
	const isSame = plan.cluster.uid !== null && cluster.uid !== null ? plan.cluster.uid === cluster.uid : plan.cluster.server === cluster.server;
	return isSame ? [] : [{code: 'other-cluster', message: `This backup is from ${plan.cluster.context ?? plan.cluster.server ?? 'another cluster'}, but you are connected to a different cluster (${cluster.context ?? cluster.server ?? 'unnamed'}).`, object: null}];
};

/** Revisions that other clients created after the backup depend on the changes being undone. */
const newer = ({backup: {records, plan}, history}: UndoFacts): readonly Stop[] => {
	const made = plan.writes.flatMap(patch => patch.subject === 'record' && patch.operation === 'create' ? [recordNameIn(patch)] : []);
	const known = new Set([...records.map(({object}) => object.name), ...made]);
	return history.revisions.filter(({record}) => !known.has(record.object.name)).map(({revision, status, record}): Stop => ({
		code: 'newer-revision',
		message: `Revision ${revision ?? 'without a number'} (${status ?? 'no status'}) was created after the backup and depends on these changes, so they cannot be undone.`,
		object: record.object.name,
	}));
};

const nothing = ({backup: {plan}}: UndoFacts, writes: readonly UndoneWrite[]): readonly Stop[] => {
	if (plan.writes.length === 0) {
		return [{code: 'nothing-to-undo', message: `Helm ran this ${plan.action}, and changes applied by Helm cannot be undone. Run an upgrade or a rollback instead.`, object: null}];
	}

	if (!writes.every(({standing}) => standing === 'as-before' || standing === 'gone')) {
		return [];
	}

	const isDeletion = writes.some(({standing}) => standing === 'gone');
	const what = plan.writes.every(({subject}) => subject === 'record') ? 'release record' : 'resource';
	return [{code: 'nothing-to-undo', message: isDeletion ? 'Deleted resources are not recreated, because they would have a new UID and no status. The backup has a copy of each.' : `Every ${what} already matches the backup.`, object: null}];
};

const framed = ({history, backup}: UndoFacts, writes: readonly PlanStep[]): readonly PlanStep[] => [
	backupStep(
		`back up the current release records of ${backup.plan.release.name}`,
		history.revisions.length === 0 ? 'saves the plan to a file; there are no release records to save' : undefined,
	),
	...writes,
	checkStep(`check that the ${writes.every(({patch}) => patch?.subject !== 'object') ? 'release records' : 'resources'} match the backup`, 'all writes have completed'),
];

const left = ({backup: {plan}}: UndoFacts, writes: readonly UndoneWrite[]): readonly string[] => plan.writes.filter((_, index) => writes[index]!.standing === 'gone').map(({object}) => `${object} was deleted and will not be recreated. The backup has a copy.`);

const withoutObjects = ({backup: {plan}}: UndoFacts): readonly string[] => plan.action === 'uninstall' && plan.writes.some(({operation}) => operation === 'delete')
	? ['Only the release records are restored. Roll back afterward to recreate the deleted resources; data in deleted PVCs is not recovered.']
	: [];

/** Labels for actions whose name does not read well after "the". */
const doings: Readonly<Record<string, string>> = {undo: 'an undo', adopt: 'the adoption', 'let-go': 'the ownership removal'};

/**
 * Builds a plan that reverts helm-triage's direct writes, provided that the records and fields are unchanged since and
 * no newer revision exists. For an interrupted action, only the completed writes are reverted.
 */
export const undoPlan = (facts: UndoFacts): UndoPlan => {
	const {backup: {id, plan}, history} = facts;
	const writes = writesOf(facts);
	const changed = writes.flatMap(({stop}) => stop === null ? [] : [stop]);
	return planOfWrites('undo', facts, {
		from: history.believed.last,
		steps: framed(facts, stepsOf(writes)),
		stops: [...elsewhere(facts), ...nothing(facts, writes), ...newer(facts), ...changed, ...facts.denied],
		notes: [`Reverts the ${plan.action === 'uninstall' ? 'release record changes' : 'changes'} made by ${doings[plan.action] ?? `the ${plan.action}`} (backup ${id}).`, ...left(facts, writes), ...withoutObjects(facts)],
	});
};
