/** Gets an upgrade or rollback past an immutable field by deleting the resource, where that loses no data. */
import {appliesTo} from '../../../graph/graph.ts';
import {getName, listAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {isRolloutKind} from '../../../kubernetes/workloads.ts';
import type {Revision} from '../../../release/history/types.ts';
import {capitalize} from '../../../shared/format.ts';
import {asMapping} from '../../../shared/json.ts';
import {buildFix, formatNames, formatResource, toReference} from '../../causes/cause.ts';
import type {ApplyOptions} from '../../request.ts';
import {getForeignOwnedResources} from '../foreign-resources.ts';
import {listManifestResources, listReleaseResources, listStored, type ReleaseResource} from '../../resources/lookup.ts';
import {findRollbackSource, findUndoneUpgrade, isRollback} from '../../revisions.ts';
import type {Facts, Option, ResourceReference} from '../../types.ts';
import {buildRollbackOption, buildTriageCommand} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';
import {parseRevisionError} from './failure.ts';

type Deletion = Pick<Option, 'risk' | 'effect'> & {readonly shouldOrphan?: true};

const downtime: Deletion = {risk: 'high', effect: 'The pods are down until new ones are ready.'};
const revocation: Deletion = {risk: 'medium', effect: 'The permissions are briefly revoked.'};
const storagePause: Deletion = {risk: 'medium', effect: 'Existing volumes are not affected.'};

const deletions: Readonly<Record<string, Deletion>> = {
	RoleBinding: revocation,
	ClusterRoleBinding: revocation,
	StorageClass: storagePause,
	CSIDriver: storagePause,
	Job: {risk: 'medium', effect: 'Its pods and logs are deleted, and Helm runs the Job again.'},
	Service: {risk: 'high', effect: 'The Service is briefly unreachable, and its addresses may change.'},
	ConfigMap: {risk: 'medium', effect: 'Running pods keep the old values until they are replaced.'},
	Secret: {risk: 'medium', effect: 'Running pods keep the old values until they are replaced.'},
	PriorityClass: {risk: 'medium', effect: 'Running pods keep their priority.'},
};

function planDeletion(resource: ReleaseResource): Deletion | undefined {
	const {kind, live, desired} = resource;
	if (!isRolloutKind(resource)) {
		return deletions[kind];
	}

	// Pods would start without their data if a claim template is renamed or removed.
	const claims = new Set(listAt(desired, 'spec.volumeClaimTemplates').map(item => getName(item)));
	if (listAt(live, 'spec.volumeClaimTemplates').some(item => !claims.has(getName(item)))) {
		return undefined;
	}

	if (appliesTo(desired, objectAt(live, 'spec.template'))) {
		const volumes =
			claims.size > 0
				? ' New volumeClaimTemplates apply only to new PVCs: existing ones keep their size and class.'
				: '';
		return {
			risk: 'medium',
			effect: `The new ${kind} adopts the pods, and replaces them if its pod template differs.${volumes}`,
			shouldOrphan: true,
		};
	}

	return textAt(live, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete' ? undefined : downtime;
}

/** Under Flux, the controller must run the upgrade. */
const offerThroughFlux = (facts: Facts, resources: readonly ResourceReference[], effect: string): Option =>
	buildFix(
		`Keep the change: have Flux recreate ${formatNames(resources.map(item => formatResource(item)))}`,
		buildTriageCommand(facts, {
			action: 'flux',
			operation: 'reset',
			recreate: resources.map(item => toReference(item)),
		}),
		`Suspends the HelmRelease for the deletion, then resumes and resets it. ${effect}`,
		'Revert the change in Git, and run the same command.',
	);

type Attempt = Pick<ApplyOptions, 'recreate' | 'acknowledge'> & {readonly effect: string};

const formatAttempt = ({recreate}: Attempt, action: string): string =>
	recreate ? `Recreate ${formatNames(recreate.map(item => formatResource(item)))} and ${action}` : capitalize(action);

const offerAsRollback = (facts: Facts, to: number, {effect, ...options}: Attempt, title: string): Option => ({
	...buildRollbackOption(facts, {to, warning: effect}),
	...buildTriageCommand(facts, {action: 'rollback', to, ...options}),
	id: 'fix',
	title,
});

/**
 * After a rollback, an upgrade would start from the old chart and values. Rolling back to the failed revision applies
 * its manifest instead, which is the same unless it has a hook that is yet to run.
 */
function offerAttemptAgain(facts: Facts, failed: Revision, attempt: Attempt): Option {
	if (isRollback(failed)) {
		const to = findRollbackSource(facts.history, failed) ?? failed.revision!;
		return offerAsRollback(facts, to, attempt, formatAttempt(attempt, `roll back to revision ${to}`));
	}

	const upgrade = {...attempt, title: formatAttempt(attempt, attempt.recreate ? 'upgrade' : 'upgrade again')};
	if (failed.revision === facts.history.helmView.last) {
		return offerUpgrade(facts, upgrade);
	}

	const hooks = failed.record.decoded?.release?.hooks ?? [];
	return hooks.some(({events}) => events.includes('post-upgrade'))
		? offerUpgrade(facts, {...upgrade, whyChart: 'the failed revision was rolled back (pass its values with -f)'})
		: offerAsRollback(
				facts,
				failed.revision!,
				attempt,
				formatAttempt(attempt, `apply revision ${failed.revision} again`),
			);
}

/** Offers to repeat the operation with the rejected resources recreated, or as it was if they are already gone. */
export function offerRecreation(facts: Facts, failed: Revision): Option | null {
	if (getForeignOwnedResources(facts).length > 0 || (isRollback(failed) && facts.gitops?.flux)) {
		return null;
	}

	// Nobody asked for an automatic rollback. The operation to finish is the upgrade before it.
	const undone = isRollback(failed) ? findUndoneUpgrade(facts.history) : null;
	return (undone && offerForRevision(facts, undone)) ?? offerForRevision(facts, failed);
}

function offerForRevision(facts: Facts, failed: Revision): Option | null {
	const errors = (failed.description ?? '')
		.split(/ && |\n(?=server-side apply)/u)
		.filter(text => /immutable|updates to .+ forbidden|(?:cannot|may not)(?: be)? change/u.test(text));
	// Server-side apply reports a conflict instead if another manager owns the immutable field.
	const parsed = parseRevisionError(failed);
	const named = parsed?.row === 'immutable-field' && !parsed.isBroad ? parsed.object : null;
	const isRejected = ({kind, name}: ResourceReference): boolean =>
		(named?.kind === kind && named.name === name) ||
		errors.some(text =>
			text.matchAll(/(\w+)[\w.]* "([^"]+)" is invalid/gu).some(match => match[1] === kind && match[2] === name),
		);
	const rejected = listManifestResources(facts).filter(item => isRejected(item));
	if (rejected.length > 0 && rejected.every(({state}) => state === 'missing')) {
		const effect = `Recreates ${formatNames(rejected.map(item => formatResource(item)))}.`;
		return facts.gitops?.flux
			? offerThroughFlux(facts, rejected, effect)
			: offerAttemptAgain(facts, failed, {effect});
	}

	// After a rollback, the latest revision is no longer the one that wants the change.
	const attempted = listStored(facts, failed);
	// Deleting some resources is only harmful if another one still blocks the upgrade.
	const remaining = listReleaseResources(facts)
		.filter(item => isRejected(item))
		.map(item => {
			const stored = attempted.find(({kind, name}) => kind === item.kind && name === item.name);
			return stored === undefined ? item : {...item, desired: asMapping(stored.document.value)};
		});
	const plans = remaining.flatMap(item => planDeletion(item) ?? []);
	if (plans.length === 0 || plans.length < remaining.length) {
		return null;
	}

	const effect = [...new Set(plans.map(plan => plan.effect))].join(' ');
	// An upgrade that needs the chart is not planned, so the outage that the effect states is acknowledged here.
	const acknowledge = plans.includes(downtime) ? ['reduces-availability'] : [];
	const option = facts.gitops?.flux
		? offerThroughFlux(facts, remaining, effect)
		: offerAttemptAgain(facts, failed, {effect, recreate: remaining.map(item => toReference(item)), acknowledge});
	return {
		...option,
		id: 'fix',
		risk: plans.some(({risk}) => risk === 'high') ? 'high' : 'medium',
		disrupts: remaining.map((item, index) => ({
			...toReference(item),
			how: plans[index]!.shouldOrphan ? 'orphan' : 'delete',
		})),
	};
}
