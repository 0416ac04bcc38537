import {managedByLabel, readHelmOwnership} from '../../drift/desired.ts';
import {buildActionCommand, quoteCommand, validateTriageCommandTarget} from '../../helm/command.ts';
import {getLabels, getAnnotations} from '../../kubernetes/fields.ts';
import {dataLossKinds, hasLiveKeepPolicy} from '../../manifest/objects.ts';
import {parseRecordName} from '../../release/record/storage-object.ts';
import {compact} from '../../shared/compact.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {getStringField, isApiObject} from '../../shared/json.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import type {Blocker, BlockerCode} from '../plan/blocker.ts';
import type {AdoptFacts, AdoptTarget, OtherRelease} from './types.ts';

/** Falls back to a short form if a name cannot be used safely in a command. */
const formatAdoptCommand = (
	release: string,
	namespace: string,
	extraArguments: readonly string[],
	connectionFlags: readonly string[],
): string => {
	const location = {release, namespace, connectionFlags};
	return `\`${validateTriageCommandTarget(location) === null ? quoteCommand(buildActionCommand('adopt', {...location, more: extraArguments})) : `helm-triage adopt ${extraArguments.join(' ')}`}\``;
};

/**
 * Describes how to move a resource from another release without deleting it. `helm.sh/resource-policy: keep` on the
 * live resource protects it when an upgrade drops it from the chart (verified on Helm 3.22.0 and 4.3.1). Ownership
 * changes only after that upgrade.
 */
export const describeOwnershipTransfer = (
	{history: {release}, cluster, connectionFlags}: Pick<AdoptFacts, 'history' | 'cluster' | 'connectionFlags'>,
	address: string,
	other: Pick<OtherRelease, 'namespace' | 'name' | 'lists'>,
): string => {
	const currentOwner = `${other.namespace}/${other.name}`;
	const steps = [
		...(other.lists === false
			? []
			: [
					`${formatAdoptCommand(other.name, other.namespace, [address, '--keep'], connectionFlags)} ` +
						'sets helm.sh/resource-policy: keep on the live resource',
					`upgrade ${currentOwner} with a chart that omits it, and Helm leaves it in place`,
				]),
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
export const findConflictingRelease = ({
	marked: annotatedRelease,
	listedBy,
}: AdoptTarget): Pick<OtherRelease, 'namespace' | 'name' | 'lists'> | null => {
	if (annotatedRelease !== null && (annotatedRelease.state === 'live' || annotatedRelease.state === 'unknown')) {
		return annotatedRelease;
	}

	const [first] = listedBy;
	return first === undefined ? null : {...first, lists: true};
};

const block = (code: BlockerCode, message: string): readonly Blocker[] => [{code, message}];

const checkResourceFound = ({text, found, candidates, verb}: AdoptTarget): readonly Blocker[] => {
	switch (found) {
		case 'no-kind': {
			return [
				{
					code: 'kind-not-served',
					message:
						`"${text}" does not match any kind that the cluster serves. ` +
						'Use the form Deployment.apps/NAME or Deployment.apps/NAMESPACE/NAME.',
					object: text,
				},
			];
		}

		case 'several': {
			return [
				{
					code: 'object-ambiguous',
					message: `More than one resource matches: ${joinWithAnd(candidates)}. Include the API group in the name.`,
					object: text,
				},
			];
		}

		case 'none': {
			return block(
				'object-missing',
				'The resource does not exist. Helm creates missing resources itself, with ownership metadata.',
			);
		}

		case 'unread': {
			return block(
				'may-not-read',
				verb === null
					? 'The resource could not be read, so its owner is unknown.'
					: `You cannot read this resource (missing permission: ${verb}), so its owner is unknown.`,
			);
		}

		case 'one': {
			return [];
		}
	}
};

/** Release records must not be adopted, because an uninstall would delete the storage it reads from. */
const isReleaseRecordResource = ({live, name}: AdoptTarget): boolean =>
	isApiObject(live) &&
	(getStringField(live, 'type') === 'helm.sh/release.v1' ||
		(parseRecordName(name?.name ?? '') !== null && getLabels(live)['owner'] === 'helm'));

/** A hook has no ownership metadata, so only the records show whose it was. */
const wasOwnHook = ({name}: AdoptTarget, {revisions}: AdoptFacts['history']): boolean =>
	revisions.some(({record}) =>
		record.decoded?.release?.hooks.some(hook => hook.kind === name?.kind && hook.name === name.name),
	);

const checkAdoptable = (object: AdoptTarget, history: AdoptFacts['history']): readonly Blocker[] => {
	const deletion = getPendingDeletion(object.live);
	if (deletion !== null) {
		return block(
			'object-leaving',
			`The resource has been terminating since ${deletion.since}` +
				`${deletion.finalizers.length === 0 ? '' : `, waiting for ${joinWithAnd(deletion.finalizers)}`}.`,
		);
	}

	if (isReleaseRecordResource(object)) {
		return block('not-adoptable', 'This is a Helm release record, which cannot be adopted.');
	}

	return Object.hasOwn(getAnnotations(object.live), 'helm.sh/hook') && !wasOwnHook(object, history)
		? block(
				'not-adoptable',
				'This is a hook resource, but not of this release. Helm recreates hooks on each run. If it is left over, delete it.',
			)
		: [];
};

/** Blocks adoption if another installed release owns the resource or lists it in its manifest. */
const checkReleaseOwner = (object: AdoptTarget): readonly Blocker[] => {
	const other = findConflictingRelease(object);
	if (other === null) {
		return [];
	}

	const otherRelease = `${other.namespace}/${other.name}`;
	const isAnnotatedOwner =
		object.marked !== null && otherRelease === `${object.marked.namespace}/${object.marked.name}`;
	const cause =
		isAnnotatedOwner && object.marked.state === 'unknown'
			? `The resource has the ownership metadata of release ${otherRelease}, whose records could not be read. Assume it is in use.`
			: isAnnotatedOwner
				? `The resource belongs to release ${otherRelease}` +
					`${other.lists === true ? ', whose manifest lists it' : ', according to its ownership metadata'}.`
				: `The manifest of release ${otherRelease} lists this resource, regardless of its ownership metadata.`;
	return block(
		'owned-by-release',
		`${cause} Releases that share a resource overwrite each other on every upgrade. See the notes for how to move it.`,
	);
};

const checkControllerOwner = ({owner}: AdoptTarget): readonly Blocker[] =>
	owner.kind === 'controller'
		? block(
				'owned-by-controller',
				owner.reference
					? `${owner.by} owns this resource (ownerReferences), so it controls its content and deletion ` +
							'and would conflict with Helm. Remove the resource from the chart.'
					: `${owner.by} manages this resource and would revert Helm's changes. ` +
							'Remove it there first, or remove it from the chart.',
			)
		: [];

const checkManagedByLabel = ({live, owner}: AdoptTarget): readonly Blocker[] => {
	const {managedBy} = readHelmOwnership(live);
	return managedBy !== null && managedBy !== 'Helm' && owner.kind === 'nobody'
		? block(
				'managed-elsewhere',
				`The ${managedByLabel} label is ${managedBy}, and adoption changes it to Helm. ` +
					`Make sure that ${managedBy} no longer manages this resource.`,
			)
		: [];
};

const checkKeepRequired = ({live, name}: AdoptTarget, keep: boolean): readonly Blocker[] =>
	dataLossKinds.has(name?.kind ?? '') && !keep && !hasLiveKeepPolicy(live)
		? block(
				'keep-needed',
				`Deleting a ${name!.kind} also deletes its contents. ` +
					'To adopt it, pass --keep, which sets helm.sh/resource-policy: keep.',
			)
		: [];

const findAdoptBlockers = (object: AdoptTarget, {keep, history}: AdoptFacts): readonly Blocker[] => {
	const fatalBlockers = [...checkResourceFound(object), ...checkAdoptable(object, history)];
	return fatalBlockers.length > 0
		? fatalBlockers
		: [
				...checkControllerOwner(object),
				...checkReleaseOwner(object),
				...checkManagedByLabel(object),
				...(object.owner.kind === 'this-release' ? [] : checkKeepRequired(object, keep)),
			];
};

const describeListingRevisions = (revisions: readonly number[]): string =>
	`${revisions.length === 1 ? 'Revision' : 'Revisions'} ${joinWithAnd(revisions.map(String))} of this ` +
	`release ${revisions.length === 1 ? 'lists' : 'list'} the resource.`;

/**
 * An upgrade ignores the ownership metadata of a resource that the stored manifest still lists. It restores the
 * metadata, or deletes the resource if the chart dropped it (verified on Helm 3 and 4).
 */
const findDetachBlockers = (object: AdoptTarget, {keep, history: {release}}: AdoptFacts): readonly Blocker[] => {
	const fatalBlockers = checkResourceFound(object);
	if (fatalBlockers.length > 0) {
		return fatalBlockers;
	}

	if (object.owner.kind === 'other-release') {
		return block(
			'not-ours',
			`The resource belongs to release ${object.owner.namespace}/${object.owner.name}, not to ${release.name}.`,
		);
	}

	if (object.listedHere.length === 0) {
		return [];
	}

	const isKept = keep || hasLiveKeepPolicy(object.live);
	return block(
		'still-listed',
		`${describeListingRevisions(object.listedHere)} An upgrade that includes it restores the ownership ` +
			`metadata; one that omits it ${isKept ? 'leaves it because of the keep policy' : 'still deletes it'}. ` +
			'Before Helm 4.3, an uninstall deletes it regardless of ownership. ' +
			`First ${isKept ? '' : 'protect it with --keep, then '}remove it from the chart and upgrade.`,
	);
};

export const findOwnershipChangeBlockers = (
	object: AdoptTarget,
	facts: AdoptFacts,
	address: string,
): readonly Blocker[] =>
	(facts.direction === 'adopt' ? findAdoptBlockers : findDetachBlockers)(object, facts).map(blocker => ({
		object: address,
		...blocker,
	}));

export const findAdoptPlanBlockers = (
	{history, direction, cluster, uncheckedNamespaces: unreadableNamespaces}: AdoptFacts,
	writeCount: number,
	blockedCount: number,
): readonly Blocker[] =>
	compact([
		history.revisions.length === 0 && {
			code: 'release-missing' as const,
			message:
				`Release ${history.release.name} does not exist in ` +
				`${history.release.namespace ?? cluster.namespace}. ` +
				(direction === 'adopt'
					? 'Continue only if you are about to install it with exactly this name and namespace: `helm install` then takes over the resources.'
					: 'Its ownership metadata can still be removed.'),
		},
		direction !== 'let-go' &&
			unreadableNamespaces.length > 0 &&
			writeCount > 0 && {
				code: 'listing-unknown' as const,
				message:
					`Some releases in ${joinWithAnd(unreadableNamespaces)} could not be read. ` +
					'One of them may list a resource in this plan.',
			},
		writeCount === 0 &&
			blockedCount === 0 && {
				code: 'nothing-to-adopt' as const,
				message:
					direction === 'adopt'
						? 'All specified resources already belong to this release.'
						: 'None of the specified resources belong to this release.',
			},
	]);
