import {buildAdoptCommand, quoteCommand, validateTriageCommandTarget} from '../../command/command.ts';
import type {AdoptFacts, AdoptTarget, OtherRelease} from './types.ts';

/** Falls back to a short form if a name cannot be used safely in a command. */
const formatAdoptCommand = (release: string, namespace: string, extraArguments: readonly string[], connectionFlags: readonly string[]): string => {
	const location = {release, namespace, connectionFlags};
	return `\`${validateTriageCommandTarget(location) === null ? quoteCommand(buildAdoptCommand({...location, more: extraArguments})) : `helm-triage adopt ${extraArguments.join(' ')}`}\``;
};

/**
 * Describes how to move a resource from another release without deleting it. `helm.sh/resource-policy: keep` on the
 * live resource protects it when an upgrade drops it from the chart (verified on Helm 3.22.0 and 4.3.1). Ownership
 * changes only after that upgrade.
 */
export const describeOwnershipTransfer = ({history: {release}, cluster, connectionFlags}: Pick<AdoptFacts, 'history' | 'cluster' | 'connectionFlags'>, address: string, other: Pick<OtherRelease, 'namespace' | 'name' | 'lists'>): string => {
	const currentOwner = `${other.namespace}/${other.name}`;
	const steps = [
		...other.lists === false
			? []
			: [
				`${formatAdoptCommand(other.name, other.namespace, [address, '--keep'], connectionFlags)} sets helm.sh/resource-policy: keep on the live resource`,
				`upgrade ${currentOwner} with a chart that omits it, and Helm leaves it in place`,
			],
		`${formatAdoptCommand(other.name, other.namespace, [address, '--let-go'], connectionFlags)} removes its ownership metadata`,
		`${formatAdoptCommand(release.name, release.namespace ?? cluster.namespace, [address], connectionFlags)} adopts it`,
		`upgrade ${release.name} with a chart that includes it`,
	];
	return `To move ${address} from ${currentOwner}: ${steps.map((step, index) => `(${index + 1}) ${step}`).join('; ')}.`;
};

/**
 * Returns the release named by the ownership annotations if it may still be installed, otherwise the first release
 * whose manifest lists the resource.
 */
export const findConflictingRelease = ({marked: annotatedRelease, listedBy}: AdoptTarget): Pick<OtherRelease, 'namespace' | 'name' | 'lists'> | null => {
	if (annotatedRelease !== null && (annotatedRelease.state === 'live' || annotatedRelease.state === 'unknown')) {
		return annotatedRelease;
	}

	const [first] = listedBy;
	const [namespace = '', name = ''] = first?.split('/') ?? [];
	return first === undefined ? null : {namespace, name, lists: true};
};
