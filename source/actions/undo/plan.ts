import {getNamespace, isTerminating} from '../../kubernetes/fields.ts';
import {isReversible} from '../../session/backups.ts';
import {compact} from '../../shared/compact.ts';
import {asMapping, type JsonValue} from '../../shared/json.ts';
import {notRequested, type MaybeKnown} from '../../shared/result.ts';
import {createBackupStep, createCheckStep} from '../plan/build.ts';
import {getKnownResource, isAbsent} from '../plan/context.ts';
import type {Plan, PlanStep} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {buildWritePlan, getPatchRecordName, type WritePlanContext} from '../plan/writes.ts';
import {planConfigUndo, type ConfigReversal} from './configs.ts';
import {planRecordUndo, planResourceUndo, type WriteReversal, type RecordUndoFacts} from './writes.ts';

export type UndoFacts = WritePlanContext &
	RecordUndoFacts & {
		/** The current state of the changed resources and their namespaces, keyed by address. Null means that the resource does not exist. */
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

const isNamespaceGone = ({live}: UndoFacts, namespace: string | null): boolean => {
	const found = live.get(`Namespace/${namespace}`);
	return isAbsent(found) || isTerminating(getKnownResource(found));
};

const planConfigReversals = (facts: UndoFacts): readonly ConfigReversal[] =>
	(facts.backup.plan.configs ?? [])
		// The reversal of an edit, such as an adoption, restores everything that the action changed.
		.filter(address => !facts.backup.plan.writes.some(patch => patch.object === address && isReversible(patch)))
		.map(address => {
			const saved = asMapping(facts.backup.objects.get(address) ?? null);
			const current = facts.live.get(address) ?? notRequested;
			return planConfigUndo(address, saved, current, isNamespaceGone(facts, getNamespace(saved)));
		});

const checkNamespaceExists = (facts: UndoFacts, steps: readonly PlanStep[]): readonly Blocker[] => {
	const {namespace, driver} = facts.backup.plan.release;
	return driver !== 'sql' && steps.some(({patch}) => patch?.subject === 'record') && isNamespaceGone(facts, namespace)
		? [
				{
					code: 'refused',
					message: 'The namespace was deleted. Create it, then plan again.',
					object: `Namespace/${namespace}`,
				},
			]
		: [];
};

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
	if (writes.length === 0) {
		return [
			{
				code: 'nothing-to-undo',
				message:
					plan.action === 'repair'
						? 'The reverted edit cannot be restored automatically. The backup has the edited resource.'
						: `Helm ran this ${plan.action}, and changes applied by Helm cannot be undone. Run an upgrade or a rollback instead.`,
			},
		];
	}

	if (!writes.every(({relation: state}) => state === 'as-before' || state === 'gone')) {
		return [];
	}

	const isDeletion = writes.some(({relation: state}) => state === 'gone');
	const subjectLabel =
		writes.length === plan.writes.length && plan.writes.every(({subject}) => subject === 'record')
			? 'release record'
			: 'resource';
	return [
		{
			code: 'nothing-to-undo',
			message: isDeletion
				? 'Deleted resources are not recreated, because they would have a new UID and no status. The backup has a copy of each.'
				: `Every ${subjectLabel} already matches the backup.`,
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
		.filter(({object}, index) => writes[index]!.relation === 'gone' && !plan.configs?.includes(object))
		.map(({object}) => `${object} was deleted and will not be recreated. The backup has a copy.`);

const describeConfigLimits = ({backup: {plan}, history: {helmView}}: UndoFacts): readonly string[] => [
	`Only Secrets and ConfigMaps are restored; the rest of the ${plan.action} is not reversed.` +
		(helmView.last === null
			? ''
			: ` They then differ from revision ${helmView.last}, so Helm may overwrite them again.`),
	'Pods are not restarted. Restart those that read these values only at startup.',
];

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
	const {id, plan} = facts.backup;
	const configs = planConfigReversals(facts);
	const writes = [...planWriteReversals(facts), ...configs];
	// Writes are undone in reverse order so that a deployed revision always exists.
	const steps = writes.toReversed().flatMap(write => write.steps ?? []);
	const objects = configs.flatMap(({object}) => object ?? []);
	const writeBlockers = writes.flatMap(({blocker}) => blocker ?? []);
	return buildWritePlan('undo', facts, {
		from: facts.history.helmView.last,
		steps: addBackupAndCheckSteps(facts, steps),
		objects,
		warnings: plan.writes.length === 0 && objects.length > 0 ? describeConfigLimits(facts) : [],
		blockers: [
			...checkSameCluster(facts),
			...checkAnythingToUndo(facts, writes),
			...(plan.writes.some(patch => isReversible(patch)) ? checkNewerRevisions(facts) : []),
			...checkNamespaceExists(facts, steps),
			...writeBlockers,
		],
		notes: compact([
			`${objects.length === 0 && plan.action !== 'uninstall' ? 'Reverts the changes made by' : 'Restores the state from before'} ` +
				`${undoneActionLabels[plan.action] ?? `the ${plan.action}`} (backup ${id}).`,
			...describeDeletedResources(facts, writes),
			plan.action === 'uninstall' &&
				plan.writes.some(({operation}) => operation === 'delete') &&
				'Only release records, Secrets and ConfigMaps are restored. Roll back afterward to recreate the other resources; ' +
					'data in deleted PVCs is not recovered.',
		]),
	});
};
