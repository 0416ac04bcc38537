import {adoptCommand, quoteCommand, whyNoOwnCommand} from '../../command/command.ts';
import type {AdoptFacts, AdoptObject, OtherRelease} from './types.ts';

/** Falls back to a short form if a name cannot be used safely in a command. */
const command = (release: string, namespace: string, more: readonly string[], ownFlags: readonly string[]): string => {
	const place = {release, namespace, ownFlags};
	return `\`${whyNoOwnCommand(place) === null ? quoteCommand(adoptCommand({...place, more})) : `helm-triage adopt ${more.join(' ')}`}\``;
};

/**
 * Describes how to move a resource from another release without deleting it. `helm.sh/resource-policy: keep` on the
 * live resource protects it when an upgrade drops it from the chart (verified on Helm 3.22.0 and 4.3.1). Ownership
 * changes only after that upgrade.
 */
export const keepWay = ({history: {release}, cluster, ownFlags}: Pick<AdoptFacts, 'history' | 'cluster' | 'ownFlags'>, address: string, other: Pick<OtherRelease, 'namespace' | 'name' | 'lists'>): string => {
	const whose = `${other.namespace}/${other.name}`;
	const steps = [
		...other.lists === false
			? []
			: [
				`${command(other.name, other.namespace, [address, '--keep'], ownFlags)} sets helm.sh/resource-policy: keep on the live resource`,
				`upgrade ${whose} with a chart that omits it, and Helm leaves it in place`,
			],
		`${command(other.name, other.namespace, [address, '--let-go'], ownFlags)} removes its ownership metadata`,
		`${command(release.name, release.namespace ?? cluster.namespace, [address], ownFlags)} adopts it`,
		`upgrade ${release.name} with a chart that includes it`,
	];
	return `To move ${address} from ${whose}: ${steps.map((step, index) => `(${index + 1}) ${step}`).join('; ')}.`;
};

/**
 * Returns the release named by the ownership annotations if it may still be installed, otherwise the first release
 * whose manifest lists the resource.
 */
export const inTheWay = ({marked, listedBy}: AdoptObject): Pick<OtherRelease, 'namespace' | 'name' | 'lists'> | null => {
	if (marked !== null && (marked.state === 'live' || marked.state === 'unknown')) {
		return marked;
	}

	const [first] = listedBy;
	const [namespace = '', name = ''] = first?.split('/') ?? [];
	return first === undefined ? null : {namespace, name, lists: true};
};
