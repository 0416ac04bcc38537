import {getPolicyFlags} from '../../config/policy.ts';
import {buildHelmRollbackCommand} from '../../helm/command.ts';
import type {ManifestChanges} from '../../manifest/objects.ts';
import {compact} from '../../shared/compact.ts';
import {buildApplyNotes, describeSkippedDryRuns} from '../apply/notes.ts';
import {predictApply} from '../apply/plan.ts';
import {planRecreationSteps} from '../apply/recreate.ts';
import {buildBasePlan, buildClientDeadNotes, buildHelmSteps, formatTruncatedList} from '../plan/build.ts';
import type {PlannedImage, PlannedObject, RollbackPlan} from '../plan/types.ts';
import {findStoredRevision, getApplyMethod, type ApplyFacts} from '../preflight/apply-facts.ts';
import {rollbackChecks} from './preflight.ts';

const formatChart = ({history}: ApplyFacts, revision: number | null): string => {
	const chart = findStoredRevision(history, revision)?.record.decoded?.release?.chart;
	return `${chart?.name ?? 'unknown'} ${chart?.version ?? ''}`.trim();
};

/**
 * Describes the apply method and whether it differs from the latest revision's. See `getUpgradeServerSideValue` and
 * `performRollback` in Helm 4.3.1; verified on Helm 3 and 4.
 */
const describeApplyMethod = (facts: ApplyFacts): string =>
	getApplyMethod(facts) === 'ssa'
		? 'Helm uses server-side apply and fails with a conflict if another field manager has changed a manifest field.'
		: 'Helm uses client-side apply and reverts outside changes to manifest fields; ' +
			'for custom resources it sends only the differences between the two revisions.';

function describeMethodChange(facts: ApplyFacts): readonly string[] {
	const {history, to} = facts;
	const last = findStoredRevision(history, history.helmView.last)?.applyMethod ?? null;
	const before = last === 'ssa' ? 'ssa' : 'csa';
	return before === getApplyMethod(facts) || last === null
		? []
		: [
				`The latest revision was applied ${before === 'ssa' ? 'server-side' : 'client-side'}; ` +
					`this rollback and the next upgrade use the apply method of revision ${to}.`,
			];
}

const maxSkippedRevisions = 5;

function describeSkippedRevisions({recommendation}: ApplyFacts): readonly string[] {
	const skipped = (recommendation?.passedOver ?? []).map(({revision, why}) => `revision ${revision} (${why})`);
	const rest = skipped.length > maxSkippedRevisions ? ' and older ones' : '';
	return skipped.length === 0 ? [] : [`Skipped: ${skipped.slice(0, maxSkippedRevisions).join(', ')}${rest}.`];
}

const updatesResources = ({same, changed}: ManifestChanges): boolean => same.length + changed.length > 0;

function buildStandardNotes(facts: ApplyFacts, changes: ManifestChanges): readonly string[] {
	const {history, lock, recommendation, to} = facts;
	return compact([
		recommendation !== null && `Revision ${to} was chosen: ${recommendation.why}.`,
		lock !== null &&
			lock.revision === history.helmView.last &&
			`Revision ${lock.revision} keeps its status permanently; the new revision clears the lock.`,
		updatesResources(changes) && describeApplyMethod(facts),
	]);
}

const describeOfflineLimits = (live: ApplyFacts['live']): string =>
	live.values().some(({known}) => known)
		? 'Not checked without a cluster connection: removed APIs.'
		: 'Not checked without a cluster connection or live resources: ' +
			'removed APIs, resource ownership, field conflicts, immutable fields and helm.sh/resource-policy.';

/** Returns informational notes, which never block the plan. */
const buildRollbackNotes = (
	facts: ApplyFacts,
	changes: ManifestChanges,
	objects: readonly PlannedObject[],
	images: readonly PlannedImage[],
): readonly string[] => {
	const {history, served, live, to} = facts;
	const skipped = history.revisions.filter(({record}) => record.decoded !== null && !record.decoded.ok);
	const deployed = history.anomalies.find(({code}) => code === 'several-deployed');
	const last = findStoredRevision(history, history.helmView.last);
	const generated = facts.target.filter(({name, generateName}) => name === null && generateName !== null);
	return compact([
		...describeSkippedRevisions(facts),
		...buildClientDeadNotes(facts),
		deployed !== undefined &&
			`Revisions ${deployed.revisions.join(' and ')} are both marked deployed; Helm marks all of them superseded.`,
		last?.status === 'uninstalled' &&
			`Revision ${last.revision} was uninstalled, so all resources of revision ${to} will be recreated.`,
		skipped.length > 0 &&
			'Helm skips ' +
				`${skipped.length === 1 ? 'a release record' : `${skipped.length} release records`} that ` +
				`it cannot read: ${formatTruncatedList(skipped.map(({record}) => record.object.name))}.`,
		generated.length > 0 &&
			`${generated.length === 1 ? 'One resource uses' : `${generated.length} resources use`} ` +
				'generateName and will be created again on every rollback.',
		...(updatesResources(changes) ? describeMethodChange(facts) : []),
		...buildApplyNotes(facts, objects, images),
		!served.known && describeOfflineLimits(live),
	]);
};

export function assembleRollbackPlan(
	facts: ApplyFacts,
	changes: ManifestChanges,
	objects: readonly PlannedObject[],
): RollbackPlan {
	const {history, to, policy} = facts;
	const {pods, shared, effect} = predictApply(facts, changes, objects);
	// A rollback that replaces a stuck pod is useful even if the manifest is the same.
	const blockers = rollbackChecks
		.flatMap(check => check(facts, changes, objects))
		.filter(({code}) => code !== 'same-manifest' || pods.steps.length === 0);
	const next = (history.helmView.last ?? 0) + 1;
	const steps = buildHelmSteps(
		facts,
		{
			title: `roll back to revision ${to}`,
			// The command is part of the plan digest, so it must depend only on the facts.
			buildCommand: target => buildHelmRollbackCommand({...target, to}),
			effect: `Helm creates revision ${next}, ${effect}`,
			reverse: 'none; run another upgrade or rollback instead',
		},
		`check that revision ${next} is the latest, deployed, and a rollback to revision ${to}`,
		pods.steps,
	);
	const plan = buildBasePlan('rollback', facts, {
		...shared,
		objects,
		blockers: [...blockers, ...pods.blockers],
		steps: steps.flatMap(step => (step.id === 'run' ? [...planRecreationSteps(facts, objects), step] : [step])),
		warnings: pods.warnings,
		chart: {from: formatChart(facts, shared.from), to: formatChart(facts, to)},
		notes: buildRollbackNotes(facts, changes, objects, shared.images),
		standardNotes: buildStandardNotes(facts, changes),
	});
	const resolvedRequest = {...facts.request, to, flags: getPolicyFlags(policy)};
	return {...plan, to, policy, resolvedRequest, skippedDryRuns: describeSkippedDryRuns(facts)};
}
