/** Gets an upgrade past an immutable field by deleting the resource, where that loses no data. */
import {isDeepStrictEqual} from 'node:util';
import {getName, listAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import type {Revision} from '../../../release/history/types.ts';
import {buildFix, formatKubectlTarget, formatNames, formatResource, toReference} from '../../causes/cause.ts';
import {getForeignOwnedResources} from '../foreign-resources.ts';
import {listManifestResources, listReleaseResources, type ReleaseResource} from '../../resources/lookup.ts';
import {isRollback} from '../../revisions.ts';
import type {Facts, Option, ResourceReference} from '../../types.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';

type Deletion = Pick<Option, 'risk' | 'effect'> & {readonly shouldOrphan?: true};

const downtime: Deletion = {risk: 'high', effect: 'The pods are down until the upgrade recreates them.'};
const revocation: Deletion = {risk: 'medium', effect: 'The permissions are revoked until the upgrade.'};
const storagePause: Deletion = {risk: 'medium', effect: 'Existing volumes are kept. New ones wait for the upgrade.'};

const deletions: Readonly<Record<string, Deletion>> = {
	Deployment: downtime,
	DaemonSet: downtime,
	RoleBinding: revocation,
	ClusterRoleBinding: revocation,
	StorageClass: storagePause,
	CSIDriver: storagePause,
	Job: {risk: 'medium', effect: 'Its pods and logs are deleted, and the upgrade runs the Job again.'},
	Service: {risk: 'high', effect: 'The Service is unreachable until the upgrade, and gets new addresses.'},
	ConfigMap: {risk: 'medium', effect: 'Pods that use it cannot start until the upgrade.'},
	PriorityClass: {risk: 'medium', effect: 'Pods that use it cannot be created until the upgrade.'},
};

function planDeletion({kind, live, desired}: ReleaseResource): Deletion | undefined {
	if (kind !== 'StatefulSet') {
		return deletions[kind];
	}

	// Pods would start without their data if a claim template is renamed or removed.
	const claims = new Set(listAt(desired, 'spec.volumeClaimTemplates').map(item => getName(item)));
	if (listAt(live, 'spec.volumeClaimTemplates').some(item => !claims.has(getName(item)))) {
		return undefined;
	}

	if (isDeepStrictEqual(objectAt(live, 'spec.selector'), objectAt(desired, 'spec.selector'))) {
		return {
			risk: 'medium',
			effect: 'The pods keep running and the new StatefulSet adopts them. Existing PVCs keep their size and class.',
			shouldOrphan: true,
		};
	}

	return textAt(live, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete' ? undefined : downtime;
}

/** Offers the deletion of the rejected resources, or the upgrade once they are gone. */
export function offerRecreation(facts: Facts, failed: Revision): Option | null {
	const errors = (failed.description ?? '')
		.split(/ && |\n(?=server-side apply)/u)
		.filter(text => /immutable|updates to .+ forbidden|(?:cannot|may not)(?: be)? change/u.test(text));
	const isRejected = ({kind, name}: ResourceReference): boolean =>
		errors.some(text =>
			text.matchAll(/(\w+)[\w.]* "([^"]+)" is invalid/gu).some(match => match[1] === kind && match[2] === name),
		);
	if (isRollback(failed) || getForeignOwnedResources(facts).length > 0) {
		return null;
	}

	const rejected = listManifestResources(facts).filter(item => isRejected(item));
	if (rejected.length > 0 && rejected.every(({state}) => state === 'missing')) {
		return offerUpgrade(facts, {effect: `Recreates ${formatNames(rejected.map(item => formatResource(item)))}.`});
	}

	// Deleting some resources is only harmful if another one still blocks the upgrade.
	const remaining = listReleaseResources(facts).filter(item => isRejected(item));
	const plans = remaining.map(item => planDeletion(item));
	const [plan] = plans;
	if (plan === undefined || plans.includes(undefined)) {
		return null;
	}

	const {namespace} = remaining[0]!;
	const targets = remaining.filter(
		(item, index) => item.namespace === namespace && plans[index]!.effect === plan.effect,
	);
	const names = formatNames(targets.map(item => formatResource(item)));
	const flags = plan.shouldOrphan ? ['--cascade=orphan'] : [];
	return {
		...buildFix(
			`Delete ${names}${plan.shouldOrphan ? ' but not the pods' : ''}, then ` +
				(targets.length < remaining.length ? 'run triage again' : 'repeat the upgrade'),
			buildKubectlCommand(
				facts,
				['delete', ...targets.map(item => formatKubectlTarget(item)), ...flags],
				namespace,
			),
			plan.effect,
			'A rollback recreates the earlier version.',
		),
		risk: plan.risk,
		disrupts: targets.map(item => ({...toReference(item), how: plan.shouldOrphan ? 'orphan' : 'delete'})),
		unblocksUpgrade: remaining.map(({address}) => address),
	};
}
