import {joinWithAnd} from '../../shared/format.ts';
import {filterOwnedElsewhere, type ObjectOwner, type OwnedObject, type PendingDeletion} from '../ownership/owner.ts';
import type {Evidence, Facts, Finding, Option} from '../types.ts';
import {describeTermination} from './cluster/conditions.ts';
import {createEvidence} from './evidence.ts';

const maxListedTerminatingResources = 4;

/** A resource that is being deleted, found through the manifest or its Helm ownership metadata. */
type TerminatingResource = Pick<OwnedObject, 'address' | 'kind' | 'name'> & {readonly deletion: PendingDeletion};

/** Returns the release's terminating resources. Empty if live resources were not read. */
export const findTerminatingResources = ({
	ownership,
	leftovers: remains,
}: Pick<Facts, 'ownership' | 'leftovers'>): readonly TerminatingResource[] =>
	[...(ownership.known ? ownership.value : []), ...(remains.known ? remains.value : [])].flatMap(
		({address, kind, name, deletion}) => (deletion === null ? [] : [{address, kind, name, deletion}]),
	);

export const listUniqueFinalizers = (objects: readonly TerminatingResource[]): readonly string[] => [
	...new Set(objects.flatMap(({deletion}) => deletion.finalizers)),
];

export const describeFinalizerWait = (finalizerNames: string): string =>
	`a running controller for ${finalizerNames}, which removes the finalizer after cleanup`;

export const buildTerminatingEvidence = (facts: Pick<Facts, 'ownership' | 'leftovers'>): readonly Evidence[] => {
	const objects = findTerminatingResources(facts);
	return [
		...objects
			.slice(0, maxListedTerminatingResources)
			.map(({address, kind, name, deletion}): Evidence =>
				createEvidence(`${kind}/${name} is ${describeTermination(deletion)}`, address),
			),
		...(objects.length > maxListedTerminatingResources
			? [
					createEvidence(
						`${objects.length - maxListedTerminatingResources} more resources are being deleted`,
						'live resources',
					),
				]
			: []),
	];
};

/** Returns the manifest resources that another release or a controller now owns. Empty if ownership was not read. */
export const getForeignOwnedResources = ({ownership}: Pick<Facts, 'ownership'>): readonly OwnedObject[] =>
	ownership.known ? filterOwnedElsewhere(ownership.value) : [];

const getForeignOwnedInRevision = (facts: Pick<Facts, 'ownership'>, revision: number | null): readonly OwnedObject[] =>
	revision === null ? [] : getForeignOwnedResources(facts).filter(({revisions}) => revisions.includes(revision));

/** Examples: `release shop/other`, `Deployment/web`. */
export const formatResourceOwner = (owner: ObjectOwner): string =>
	owner.kind === 'other-release'
		? `release ${owner.namespace}/${owner.name}`
		: owner.kind === 'controller'
			? owner.by
			: 'nobody';

/** Names up to three resources: `ConfigMap/a, Secret/b, Service/c and 4 more`. */
export const formatResourceList = (objects: ReadonlyArray<Pick<OwnedObject, 'kind' | 'name'>>): string => {
	const named = objects.slice(0, 3).map(({kind, name}) => `${kind}/${name}`);
	return joinWithAnd(objects.length > 3 ? [...named, `${objects.length - 3} more`] : named);
};

const findForeignWrites = (option: Option, facts: Facts): readonly OwnedObject[] => {
	switch (option.id) {
		case 'rollback': {
			return getForeignOwnedInRevision(facts, option.revision);
		}

		case 'upgrade':
		case 'uninstall': {
			return getForeignOwnedInRevision(facts, facts.history.believed.last);
		}

		default: {
			return [];
		}
	}
};

const addOwnershipWarning = (option: Option, foreignOwned: readonly OwnedObject[]): Option => {
	const objects = formatResourceList(foreignOwned);
	const ownerLabel = formatResourceOwner(foreignOwned[0]!.owner);
	switch (option.id) {
		case 'rollback': {
			return {
				...option,
				risk: 'high',
				effect: `${option.effect} Helm silently takes over ${objects} from ${ownerLabel} and overwrites the content.`,
			};
		}

		case 'uninstall': {
			return {
				...option,
				effect: `${option.effect} Helm before 4.3 also deletes ${objects}, which ${ownerLabel} uses.`,
			};
		}

		default: {
			return {
				...option,
				command: null,
				needs: `a chart without ${objects}, which ${ownerLabel} now owns; then helm-triage upgrade with --chart`,
			};
		}
	}
};

/**
 * Adds a warning to each option that would write a resource owned elsewhere.
 *
 * A rollback silently takes ownership of everything in its target manifest, and an upgrade of everything that is also
 * in the deployed manifest (verified on Helm 3.22.0 and 4.3.1). If such a rollback or uninstall was recommended,
 * marking the revision failed is recommended instead, when available.
 */
export const guardForeignOwnedResources = (finding: Finding, facts: Facts): Finding => {
	if (finding.row === 'stolen-object' || getForeignOwnedResources(facts).length === 0) {
		return finding;
	}

	const options = finding.options.map(option => {
		const foreignOwned = findForeignWrites(option, facts);
		return foreignOwned.length === 0 ? option : addOwnershipWarning(option, foreignOwned);
	});
	const chosen = options.find(({id}) => id === finding.recommended);
	const isUnsafe =
		chosen !== undefined &&
		(chosen.id === 'rollback' || chosen.id === 'uninstall') &&
		findForeignWrites(chosen, facts).length > 0;
	return {
		...finding,
		options,
		recommended: isUnsafe ? (options.find(({id}) => id === 'mark-failed')?.id ?? null) : finding.recommended,
	};
};
