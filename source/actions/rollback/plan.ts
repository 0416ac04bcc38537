import {getPolicyFlags} from '../../config/policy.ts';
import {helmManager} from '../../drift/managed-fields/managers.ts';
import {buildHelmRollbackCommand} from '../../helm/command.ts';
import {listKnownKinds} from '../../manifest/address.ts';
import {compareManifests, resolveManifestObjects, type ManifestChanges} from '../../manifest/objects.ts';
import {getRollbackTarget, predictPrunedRecords} from '../../release/history/revisions.ts';
import {isHelmRecordManager} from '../../release/history/writers.ts';
import {formatFieldPath} from '../../shared/field-path.ts';
import {formatCount} from '../../shared/format.ts';
import {
	buildBasePlan,
	buildClientDeadNotes,
	buildClusterIdentityNotes,
	buildHelmSteps,
	buildResumeNotes,
	formatTruncatedList,
} from '../plan/build.ts';
import {toConsequenceNotes, toConsequenceWarnings} from '../plan/consequences.ts';
import {formatHookLabel, listStartedHooks, sortJobsFirst} from '../plan/hooks.ts';
import {buildPolicyNotes} from '../plan/policy.ts';
import type {PlannedImage, PlannedObject, PlanStep, RollbackPlan} from '../plan/types.ts';
import {toPlanBlocker} from '../preflight/blocker.ts';
import {predictApplyConsequences} from './consequences.ts';
import {
	findImageUsage,
	findStoredRevision,
	getOperation,
	getApplyMethod,
	listTargetHooks,
	type ApplyFacts,
} from './facts.ts';
import {planRollbackResources} from './objects.ts';
import {planRollbackPods} from './pods.ts';
import {findRollbackBlockers} from './preflight.ts';
import {planRecreationSteps} from './recreate.ts';
import {describeWaitStrategy} from './wait.ts';

/** Rollback revisions are skipped, because they copy the hook results of their target. */
const listHooksSinceTarget = ({history, to}: ApplyFacts): readonly string[] =>
	sortJobsFirst(
		history.revisions
			.filter(entry => (entry.revision ?? 0) > to && getRollbackTarget(entry) === null)
			.flatMap(({revision, record, status, description}) => {
				const operation =
					status === 'pending-install' || description === 'Install complete' ? 'install' : 'upgrade';
				return listStartedHooks(record.decoded?.release ?? null, operation).map(
					label => `${label} in revision ${revision}`,
				);
			}),
	);

const formatChart = ({history}: ApplyFacts, revision: number | null): string => {
	const chart = findStoredRevision(history, revision)?.record.decoded?.release?.chart;
	return `${chart?.name ?? 'unknown'} ${chart?.version ?? ''}`.trim();
};

/**
 * Describes the apply method and whether it differs from the latest revision's. See `getUpgradeServerSideValue` and
 * `performRollback` in Helm 4.3.1; verified on Helm 3 and 4.
 */
const describeApplyMethod = (facts: ApplyFacts): string => {
	const {history, to} = facts;
	const method = getApplyMethod(facts);
	const last = findStoredRevision(history, history.helmView.last)?.applyMethod ?? null;
	const effect =
		method === 'ssa'
			? 'Helm uses server-side apply and fails with a conflict if another field manager has changed a manifest field'
			: 'Helm uses client-side apply and reverts outside changes to manifest fields; ' +
				'for custom resources it sends only the differences between the two revisions';
	const before = last === 'ssa' ? 'ssa' : 'csa';
	return before === method || last === null
		? `${effect}.`
		: `${effect}. The latest revision was applied ${before === 'ssa' ? 'server-side' : 'client-side'}; ` +
				`this rollback and the next upgrade use the apply method of revision ${to}.`;
};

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

const describeSkippedDryRuns = ({dryRunResult: dryRunResults}: ApplyFacts): readonly string[] => {
	const why = dryRunResults
		.entries()
		.flatMap(([address, answer]) => (answer.kind === 'not-tried' ? [`${address} (${answer.why})`] : []))
		.toArray();
	return why.length === 0
		? []
		: [`Checked against built-in rules only, without a server-side dry run: ${formatTruncatedList(why)}.`];
};

const describeOfflineLimits = (live: ApplyFacts['live']): string =>
	live.values().some(({known}) => known)
		? 'Not checked without a cluster connection: removed APIs.'
		: 'Not checked without a cluster connection or live resources: ' +
			'removed APIs, resource ownership, field conflicts, immutable fields and helm.sh/resource-policy.';

type RollbackPreview = {
	readonly changes: ManifestChanges;
	readonly objects: readonly PlannedObject[];
	readonly images: readonly PlannedImage[];
};

/** The notes that rollbacks and upgrades share. */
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

/** Returns informational notes, which never block the plan. */
const buildRollbackNotes = (facts: ApplyFacts, {changes, objects, images}: RollbackPreview): readonly string[] => {
	const {history, lock, served, live, to} = facts;
	const skipped = history.revisions.filter(({record}) => record.decoded !== null && !record.decoded.ok);
	const deployed = history.anomalies.find(({code}) => code === 'several-deployed');
	const last = findStoredRevision(history, history.helmView.last);
	const startedHooks = listHooksSinceTarget(facts);
	const generated = facts.target.filter(({name, generateName}) => name === null && generateName !== null);
	const {recommendation} = facts;
	return [
		...(recommendation === null
			? []
			: [
					`Revision ${to} was chosen: ${recommendation.why}.${
						recommendation.passedOver.length === 0
							? ''
							: ` Skipped: ${recommendation.passedOver
									.slice(0, 5)
									.map(({revision, why}) => `revision ${revision} (${why})`)
									.join(', ')}${recommendation.passedOver.length > 5 ? ' and older ones' : ''}.`
					}`,
				]),
		...buildClientDeadNotes(facts),
		...(lock !== null && lock.revision === history.helmView.last
			? [`Revision ${lock.revision} keeps its status permanently; the new revision clears the lock.`]
			: []),
		...(startedHooks.length === 0
			? []
			: [
					`Hooks that may have run since revision ${to}: ${formatTruncatedList(startedHooks)}. ` +
						'A rollback does not revert their effects.',
				]),
		...(deployed === undefined
			? []
			: [
					`Revisions ${deployed.revisions.join(' and ')} are both marked deployed; Helm marks all of them superseded.`,
				]),
		...(last?.status === 'uninstalled'
			? [`Revision ${last.revision} was uninstalled, so all resources of revision ${to} will be recreated.`]
			: []),
		...(skipped.length === 0
			? []
			: [
					'Helm skips ' +
						`${skipped.length === 1 ? 'a release record' : `${skipped.length} release records`} that ` +
						`it cannot read: ${formatTruncatedList(skipped.map(({record}) => record.object.name))}.`,
				]),
		...(generated.length === 0
			? []
			: [
					`${generated.length === 1 ? 'One resource uses' : `${generated.length} resources use`} ` +
						'generateName and will be created again on every rollback.',
				]),
		...(changes.same.length + changes.changed.length === 0 ? [] : [describeApplyMethod(facts)]),
		...buildApplyNotes(facts, objects, images),
		...(served.known ? [] : [describeOfflineLimits(live)]),
	];
};

/** The number of hooks to run and release records to prune. */
type SideEffectCounts = {readonly hooks: number; readonly prunes: number};

export const describeRollbackEffect = (
	objects: readonly PlannedObject[],
	{hooks, prunes}: SideEffectCounts,
): string => {
	const rejectedCount = objects.filter(({refusal}) => refusal !== null).length;
	const countChanges = (change: PlannedObject['change']): number =>
		objects.filter(object => object.change === change && object.refusal === null).length;
	const parts = [
		...(rejectedCount > 0 ? [`fails on ${formatCount(rejectedCount, 'resource')}`] : []),
		...(countChanges('patch') > 0 ? [`patches ${formatCount(countChanges('patch'), 'resource')}`] : []),
		...(countChanges('create') > 0 ? [`creates ${countChanges('create')}`] : []),
		// Helm skips deletions if any resource is rejected (verified on Helm 3.22.0 and 4.3.1).
		...(countChanges('delete') > 0 && rejectedCount === 0 ? [`deletes ${countChanges('delete')}`] : []),
		...(hooks > 0 ? [`runs ${formatCount(hooks, 'hook')}`] : []),
		...(prunes > 0 ? [`deletes ${formatCount(prunes, 'old record')}`] : []),
	];
	return parts.length === 0 ? 'changes no resources' : parts.join(', ');
};

/** The Helm command is part of the plan digest, so it must depend only on the facts. */
const buildRollbackSteps = (
	facts: ApplyFacts,
	objects: readonly PlannedObject[],
	sideEffects: SideEffectCounts,
	podSteps: readonly PlanStep[],
): readonly PlanStep[] => {
	const {history, to} = facts;
	const next = (history.helmView.last ?? 0) + 1;
	return buildHelmSteps(
		facts,
		{
			title: `roll back to revision ${to}`,
			buildCommand: target => buildHelmRollbackCommand({...target, to}),
			effect: `Helm creates revision ${next}, ${describeRollbackEffect(objects, sideEffects)}`,
			reverse: 'none; run another upgrade or rollback instead',
		},
		`check that revision ${next} is the latest, deployed, and a rollback to revision ${to}`,
		podSteps,
	);
};

/** Compares the manifests of the latest and target revisions. */
export const compareRollbackManifests = ({
	current,
	target,
	cluster,
	release,
	served,
}: Pick<ApplyFacts, 'current' | 'target' | 'cluster' | 'release' | 'served'>): ManifestChanges => {
	const kinds = listKnownKinds([...current, ...target], served.known ? served.value.kinds : null);
	return compareManifests(
		resolveManifestObjects(current, release.targetNamespace ?? cluster.namespace, kinds),
		resolveManifestObjects(target, release.targetNamespace ?? cluster.namespace, kinds),
	);
};

export const listPlannedHookLabels = (facts: ApplyFacts): readonly string[] =>
	facts.policy.noHooks.value ? [] : listTargetHooks(facts).map(({event, hook}) => formatHookLabel(event, hook));

/** Combines the facts with the per-resource predictions from `planRollbackResources`. */
export function assembleRollbackPlan(
	facts: ApplyFacts,
	changes: ManifestChanges,
	objects: readonly PlannedObject[],
): RollbackPlan {
	const {release, history, to, policy} = facts;
	const images = findImageUsage(
		facts.target.map(({value}) => value),
		facts.running,
	);
	const pods = planRollbackPods(facts, objects);
	const blockers = [
		// A rollback that replaces a stuck pod is useful even if the manifest is the same.
		...findRollbackBlockers(facts, changes, objects).filter(
			({code}) => code !== 'same-manifest' || pods.steps.length === 0,
		),
		...pods.blockers.map(blocker => toPlanBlocker(blocker, facts.acknowledge)),
	];
	const hooks = listPlannedHookLabels(facts);
	const prunes = predictPrunedRecords(history, policy.historyMax.value);
	const steps = buildRollbackSteps(facts, objects, {hooks: hooks.length, prunes: prunes.length}, pods.steps).flatMap(
		step => (step.id === 'run' ? [...planRecreationSteps(facts, objects), step] : [step]),
	);
	const consequences = predictApplyConsequences(facts, changes, objects);
	const seenFailing = findStoredRevision(history, to)?.seenFailing;
	const basePlan = buildBasePlan('rollback', release, facts, {reasons: blockers, steps, objects, consequences});
	return {
		...basePlan,
		skippedDryRuns: describeSkippedDryRuns(facts),
		warnings: [
			...(seenFailing === undefined ? [] : [`Revision ${to} may not work: ${seenFailing.replace(/\.$/u, '')}.`]),
			...pods.warnings,
			...toConsequenceWarnings(consequences),
		],
		rollouts: pods.rollouts,
		resolvedRequest: {...facts.request, to, flags: getPolicyFlags(policy)},
		chart: {from: formatChart(facts, history.helmView.last), to: formatChart(facts, to)},
		from: history.helmView.last,
		to,
		hooks,
		prunes,
		method: getApplyMethod(facts),
		images,
		policy,
		notes: [...buildRollbackNotes(facts, {changes, objects, images}), ...toConsequenceNotes(consequences)],
	};
}

export const buildRollbackPlan = (facts: ApplyFacts): RollbackPlan => {
	const changes = compareRollbackManifests(facts);
	return assembleRollbackPlan(facts, changes, planRollbackResources(facts, changes));
};
