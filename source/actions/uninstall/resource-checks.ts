import {joinWithAnd} from '../../shared/format.ts';
import {quoteTriageCommand} from '../plan/commands.ts';
import {toConsequenceBlockers} from '../plan/consequences.ts';
import type {PlannedObject} from '../plan/types.ts';
import type {Blocker} from '../plan/blocker.ts';
import {isDenied} from '../plan/context.ts';
import {checkRecordPermission, selectDeleted, checkResourcesRead} from '../preflight/resources.ts';
import {listUninstallHooks, predictUninstallConsequences} from './objects.ts';
import {skipsUnownedResources, type UninstallFacts} from './types.ts';

export const suggestKeepPolicy = (facts: UninstallFacts): string =>
	`To keep it, add helm.sh/resource-policy: keep to the stored manifest with ${quoteTriageCommand(facts, 'repair')}; ` +
	'an uninstall ignores the live annotation.';

const describeReleasesIn = ({releasesIn, cluster}: UninstallFacts, namespace: string): string => {
	const others = releasesIn.get(namespace);
	const lost = [
		...(others?.map(name => `release ${name}`) ?? ['any other releases in it (they could not be listed)']),
		...(namespace === cluster.namespace ? ['the records of this release'] : []),
	];
	return lost.length === 0 ? '' : ` That includes ${joinWithAnd(lost)}.`;
};

export const checkUninstallDataLoss = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly Blocker[] =>
	toConsequenceBlockers(predictUninstallConsequences(facts, objects), ({code, message, object = null}, {name}) => {
		const releases = code === 'loses-namespace' ? describeReleasesIn(facts, name) : '';
		return {code, message: `${message}${releases} ${suggestKeepPolicy(facts)}`, object};
	});

/** Helm 4.3 reads each resource first and skips those it cannot read. Older versions delete by name. */
export function checkUninstallResourcesReadable(
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
): readonly Blocker[] {
	const addresses = selectDeleted(objects).map(({address}) => address);
	const impact = skipsUnownedResources(facts)
		? 'Helm uses your credentials, skips resources that it cannot read and still deletes the release records.'
		: 'Helm deletes it by name regardless of its owner.';
	return checkResourcesRead(facts, addresses, ({why, verb = 'read it'}) =>
		why === 'forbidden'
			? `You lack permission to ${verb}, so the resource's owner and finalizers are unknown. ${impact}`
			: `The resource could not be read, so its owner and finalizers are unknown. ${impact}`,
	);
}

const checkUninstallRecordPermissions = (facts: UninstallFacts): readonly Blocker[] =>
	facts.keepHistory
		? checkRecordPermission(
				facts,
				'update',
				'Helm would delete all resources, but the release would still appear installed.',
			)
		: checkRecordPermission(
				facts,
				'delete',
				'Helm would delete all resources, then fail and leave the release records behind.',
			);

/**
 * Reports permissions that are known to be missing. Helm would delete the other resources and then fail with `failed to
 * delete release` (verified on Helm 3.22.0 and 4.3.1).
 */
export const checkUninstallPermissions = (
	facts: UninstallFacts,
	objects: readonly PlannedObject[],
): readonly Blocker[] => {
	const manifestAddresses = new Set(objects.map(({address}) => address));
	return [
		...checkUninstallRecordPermissions(facts),
		...objects
			.filter(({change, address}) => change === 'delete' && isDenied(facts, 'delete', address))
			.map(({address}): Blocker => ({
				code: 'may-not-write',
				message:
					'You lack permission to delete this resource. ' +
					'Helm would delete the others, report only "failed to delete release" and leave the ' +
					'release uninstalling.',
				object: address,
			})),
		...facts.denied
			.filter(({address, verb}) => address !== null && verb === 'create' && !manifestAddresses.has(address))
			.map(({address}): Blocker => ({
				code: 'may-not-write',
				message: 'You lack permission to create this hook resource, so the uninstall would fail.',
				remedy: 'no-hooks',
				object: address,
			})),
	];
};

/** Hooks cannot be created in a terminating namespace, which fails the uninstall. */
export const checkTerminatingNamespace = (facts: UninstallFacts): readonly Blocker[] => {
	const deletion = facts.home.known ? (facts.home.value?.deletion ?? null) : null;
	return deletion !== null && listUninstallHooks(facts).length > 0
		? [
				{
					code: 'namespace-leaving',
					message:
						`Namespace ${facts.cluster.namespace} has been terminating since ${deletion.since}, so ` +
						'Helm cannot create the uninstall hooks and would fail.',
					remedy: 'no-hooks',
					object: `Namespace/${facts.cluster.namespace}`,
				},
			]
		: [];
};
