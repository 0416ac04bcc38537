import {filterOwnedElsewhere, type ObjectOwner, type OwnedObject, type TerminatingResource} from '../owners.ts';
import type {Evidence, Facts} from '../types.ts';
import {formatNames, formatResource} from '../causes/cause.ts';
import {describeTermination} from './cluster/conditions.ts';
import {createEvidence, limitEvidence} from '../causes/evidence.ts';

const maxListedTerminatingResources = 4;

/** Returns the release's terminating resources. Empty if live resources were not read. */
export const findTerminatingResources = ({
	ownership,
	leftovers: remains,
}: Pick<Facts, 'ownership' | 'leftovers'>): readonly TerminatingResource[] =>
	[...(ownership.known ? ownership.value : []), ...(remains.known ? remains.value : [])]
		.flatMap(({address, kind, name, deletion}) => (deletion === null ? [] : [{address, kind, name, deletion}]))
		.filter(({address}, index, all) => all.findIndex(other => other.address === address) === index);

export const listUniqueFinalizers = (objects: readonly TerminatingResource[]): readonly string[] => [
	...new Set(objects.flatMap(({deletion}) => deletion.finalizers)),
];

export const finalizerWarning =
	'Do not remove finalizers while their controller can be restored: its cleanup would be skipped.';

export const describeFinalizerWait = (finalizerNames: string): string =>
	`a running controller for ${finalizerNames}, which removes the finalizer after cleanup`;

export const buildTerminatingEvidence = (resources: readonly TerminatingResource[]): readonly Evidence[] =>
	limitEvidence(
		resources.map(({address, kind, name, deletion}) =>
			createEvidence(`${kind}/${name} is ${describeTermination(deletion)}`, address),
		),
		maxListedTerminatingResources,
		'resources are being deleted',
	);

/** Returns the manifest resources that another release or a controller now owns. Empty if ownership was not read. */
export const getForeignOwnedResources = ({ownership}: Pick<Facts, 'ownership'>): readonly OwnedObject[] =>
	ownership.known ? filterOwnedElsewhere(ownership.value) : [];

/** Examples: `release shop/other`, `Deployment/web`. */
export const formatResourceOwner = (owner: ObjectOwner): string =>
	owner.kind === 'other-release'
		? `release ${owner.namespace}/${owner.name}`
		: owner.kind === 'controller'
			? owner.by
			: 'nobody';

/** Names up to three resources: `ConfigMap/a, Secret/b, Service/c and 4 more`. */
export const formatResourceList = (objects: ReadonlyArray<Pick<OwnedObject, 'kind' | 'name'>>): string =>
	formatNames(objects.map(object => formatResource(object)));
