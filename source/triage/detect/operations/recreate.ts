/** Gets an upgrade past an immutable field by deleting the resource, where that loses no data. */
import {getLabels, getName, listAt, objectAt, textAt} from '../../../kubernetes/fields.ts';
import {labelSelectorMatches} from '../../../kubernetes/selectors.ts';
import {isRolloutKind} from '../../../kubernetes/workloads.ts';
import type {Revision} from '../../../release/history/types.ts';
import {buildFix, formatKubectlTarget, formatNames, formatResource, toReference} from '../../causes/cause.ts';
import {getForeignOwnedResources} from '../foreign-resources.ts';
import {listManifestResources, listReleaseResources, type ReleaseResource} from '../../resources/lookup.ts';
import {isRollback} from '../../revisions.ts';
import type {Facts, Option, ResourceReference} from '../../types.ts';
import {buildKubectlCommand} from '../../options/options.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';

type Deletion = Pick<Option, 'risk' | 'effect'> & {readonly shouldOrphan?: true};

const downtime: Deletion = {risk: 'high', effect: 'The pods are down until new ones are ready.'};
const revocation: Deletion = {risk: 'medium', effect: 'The permissions are briefly revoked.'};
const storagePause: Deletion = {risk: 'medium', effect: 'Existing volumes are not affected.'};

const deletions: Readonly<Record<string, Deletion>> = {
	RoleBinding: revocation,
	ClusterRoleBinding: revocation,
	StorageClass: storagePause,
	CSIDriver: storagePause,
	Job: {risk: 'medium', effect: 'Its pods and logs are deleted, and the upgrade runs the Job again.'},
	Service: {risk: 'high', effect: 'The Service is briefly unreachable, and gets new addresses.'},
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

	if (labelSelectorMatches(objectAt(desired, 'spec.selector'), getLabels(objectAt(live, 'spec.template')))) {
		const volumes = claims.size > 0 ? ' Existing PVCs keep their size and class.' : '';
		return {
			risk: 'medium',
			effect: `The pods keep running and the new ${kind} adopts them.${volumes}`,
			shouldOrphan: true,
		};
	}

	return textAt(live, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete' ? undefined : downtime;
}

/** Offers an upgrade that recreates the rejected resources, or a plain one if they are already gone. */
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
	const plans = remaining.flatMap(item => planDeletion(item) ?? []);
	if (plans.length === 0 || plans.length < remaining.length) {
		return null;
	}

	const names = formatNames(remaining.map(item => formatResource(item)));
	const effect = [...new Set(plans.map(plan => plan.effect))].join(' ');
	const shouldOrphan = plans.every(plan => plan.shouldOrphan);
	const targets = remaining.map(item => formatKubectlTarget(item));
	// Under Flux, the controller must run the upgrade.
	const option = facts.gitops?.flux
		? buildFix(
				`Delete ${names}${shouldOrphan ? ' but not the pods' : ''}, then reset the HelmRelease`,
				buildKubectlCommand(
					facts,
					['delete', ...targets, ...(shouldOrphan ? ['--cascade=orphan'] : [])],
					remaining[0]!.namespace,
				),
				`${effect} Run helm-triage flux ${facts.release.name} reset right afterward.`,
				'A rollback recreates the earlier version.',
			)
		: offerUpgrade(facts, {
				title: `Recreate ${names} and upgrade`,
				effect,
				flags: remaining.map(({kind, name}) => `--recreate=${kind.toLowerCase()}/${name}`),
			});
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
