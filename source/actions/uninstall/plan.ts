import {buildHelmUninstallCommand} from '../../helm/command.ts';
import {hasLiveKeepPolicy} from '../../manifest/objects.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {compact} from '../../shared/compact.ts';
import {formatCount, joinWithAnd} from '../../shared/format.ts';
import {
	buildBasePlan,
	buildClientDeadNotes,
	buildClusterIdentityNotes,
	buildHelmSteps,
	buildResumeNotes,
	formatTruncatedList,
} from '../plan/build.ts';
import {getKnownResource} from '../plan/context.ts';
import {buildPolicyNotes} from '../plan/policy.ts';
import type {PlannedObject, PlanStep} from '../plan/types.ts';
import {selectDeleted} from '../preflight/resources.ts';
import {describeHandledFinalizers} from './finalizers.ts';
import {
	isUninstallHook,
	listUninstallHooks,
	planUninstallResources,
	predictUninstallConsequences,
	resolveHookResources,
} from './objects.ts';
import {uninstallChecks} from './preflight.ts';
import {isAlreadyUninstalled, type UninstallFacts, type UninstallPlan} from './types.ts';

/** Explains how to recover the release, which depends on `--keep-history`. */
const describeHistoryRetention = (facts: UninstallFacts): string => {
	if (isAlreadyUninstalled(facts)) {
		return 'The release is already uninstalled. Only its records are deleted; no resources are deleted and no hooks run.';
	}

	const {keepHistory, history} = facts;
	const last = history.helmView.last ?? '?';
	return keepHistory
		? `The release records are kept, and revision ${last} is marked uninstalled. ` +
				'Rolling back to it recreates the resources. Until then, the name stays in use and upgrades fail.'
		: 'The release records are backed up and deleted, which frees the release name. ' +
				'The undo action restores them unless the name has been reused.';
};

/** Hook resources are not part of the manifest, so only their delete policies remove them. */
const describeRemainingHooks = (facts: UninstallFacts): readonly string[] => {
	const running = new Set(listUninstallHooks(facts).map(({hook}) => hook));
	const remaining = resolveHookResources(facts).flatMap(({hook, objects}) =>
		objects
			.map(({address}) => address)
			.filter(address =>
				running.has(hook)
					? !hook.deletePolicies.includes('hook-succeeded')
					: getKnownResource(facts.live.get(address)) !== null,
			),
	);
	return remaining.length === 0 || isAlreadyUninstalled(facts)
		? []
		: [
				`${remaining.length === 1 ? 'One hook resource remains' : `${remaining.length} hook resources remain`}: ` +
					`${formatTruncatedList([...new Set(remaining)])}.`,
			];
};

const describeSkippedHooks = (facts: UninstallFacts): readonly string[] => {
	const names = facts.hooks.filter(({hook}) => isUninstallHook(hook)).map(({hook}) => `${hook.kind}/${hook.name}`);
	return facts.policy.noHooks.value && names.length > 0 && !isAlreadyUninstalled(facts)
		? [
				`Skipped hooks: ${formatTruncatedList([...new Set(names)])}. ` +
					`Any backup or cleanup that ${names.length === 1 ? 'it performs' : 'they perform'} will not ` +
					'happen.',
			]
		: [];
};

function buildUninstallNotes(facts: UninstallFacts, objects: readonly PlannedObject[]): readonly string[] {
	const {history, crds, policy, keepHistory} = facts;
	const {deployed} = history.helmView;
	const last = history.revisions.find(({revision}) => revision === history.helmView.last);
	const annotated = selectDeleted(objects).flatMap(({address, live}) => (hasLiveKeepPolicy(live) ? [address] : []));
	const unreadable = history.revisions.flatMap(({record}) =>
		record.decoded?.ok === false ? [record.object.name] : [],
	);
	const leavesOrphans =
		last !== undefined && deployed !== null && deployed !== last.revision && last.status !== 'uninstalling';
	return compact([
		leavesOrphans &&
			`Helm deletes the resources of revision ${last.revision}, the latest (${last.status ?? 'no status'}). ` +
				`Resources that are only in deployed revision ${deployed} are orphaned.`,
		crds.length > 0 &&
			`CRDs from the chart's crds/ directory remain, with all their custom resources: ${formatTruncatedList(crds)}.`,
		annotated.length > 0 &&
			`An uninstall ignores helm.sh/resource-policy=keep on live resources, so ${formatTruncatedList(annotated)} will still be deleted.`,
		...describeHandledFinalizers(facts, objects),
		...describeRemainingHooks(facts),
		...describeSkippedHooks(facts),
		policy.wait.value !== 'hookOnly' &&
			'Helm waits until all resources are deleted. On timeout it fails but still deletes the release records.',
		...buildPolicyNotes('uninstall', facts),
		unreadable.length > 0 &&
			!keepHistory &&
			`Helm cannot read ${formatTruncatedList(unreadable)} and leaves ${unreadable.length === 1 ? 'it' : 'them'} behind. ` +
				`The release name stays in use until ${unreadable.length === 1 ? 'it is' : 'they are'} deleted.`,
		...buildClientDeadNotes(facts),
		...buildClusterIdentityNotes(facts),
		...buildResumeNotes(facts.owners),
	]);
}

const describeUninstallEffect = (
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
	hookCount: number,
): string => {
	const deletedCount = selectDeleted(objects).length;
	const recordCount = facts.history.revisions.filter(({record}) => record.decoded?.ok !== false).length;
	return joinWithAnd(
		compact([
			!isAlreadyUninstalled(facts) &&
				(deletedCount === 0 ? 'deletes no resources' : `deletes ${formatCount(deletedCount, 'resource')}`),
			hookCount > 0 && `runs ${formatCount(hookCount, 'hook')}`,
			facts.keepHistory
				? `marks revision ${getLastRevision(facts.history)?.revision ?? '?'} uninstalled`
				: `deletes ${recordCount === 1 ? 'the release record' : `all ${recordCount} release records`}`,
		]),
	);
};

const describeUninstallRecovery = ({keepHistory, history}: UninstallFacts): string => {
	const to = history.helmView.last ?? '?';
	return keepHistory
		? `roll back to revision ${to} to recreate the resources; data in deleted PVCs is not recovered`
		: `restore the release records with the undo action, then roll back to revision ${to} to recreate the ` +
				'resources; data in deleted PVCs is not recovered';
};

/**
 * Helm waits for deletion only on request, because on timeout it fails but still deletes the release records (verified
 * on Helm 3.22.0 and 4.3.1). The final step checks the resources instead.
 */
const buildUninstallSteps = (
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
	hookCount: number,
): readonly PlanStep[] => {
	const {release, keepHistory} = facts;
	const deletedCount = selectDeleted(objects).length;
	const records = keepHistory ? 'the latest revision is uninstalled' : 'the release records are deleted';
	const resources = deletedCount === 1 ? 'the resource is' : `all ${deletedCount} resources are`;
	return buildHelmSteps(
		facts,
		{
			title: `${isAlreadyUninstalled(facts) ? 'delete the release records of' : 'uninstall'} ${release.name}`,
			buildCommand: target => buildHelmUninstallCommand({...target, keepHistory}),
			effect: `Helm ${describeUninstallEffect(facts, objects, hookCount)}`,
			reverse: describeUninstallRecovery(facts),
		},
		`check that ${records}${deletedCount === 0 ? '' : ` and ${resources} gone`}`,
	);
};

export const buildUninstallPlan = (facts: UninstallFacts): UninstallPlan => {
	const {history, policy, keepHistory} = facts;
	const objects = planUninstallResources(facts);
	const consequences = predictUninstallConsequences(facts, objects);
	const hooks = listUninstallHooks(facts);
	const plan = buildBasePlan('uninstall', facts, {
		from: history.helmView.last,
		blockers: uninstallChecks.flatMap(check => check(facts, objects)),
		steps: buildUninstallSteps(facts, objects, hooks.length),
		objects,
		consequences,
		hooks,
		prunes: keepHistory
			? []
			: history.revisions
					.filter(({record}) => record.decoded?.ok !== false)
					.map(({record, revision, status}) => ({name: record.object.name, revision, status})),
		notes: buildUninstallNotes(facts, objects),
		standardNotes: [describeHistoryRetention(facts)],
	});
	return {...plan, to: null, policy, keepHistory};
};
