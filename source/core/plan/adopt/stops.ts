import {managedByLabel} from '../../drift/desired.ts';
import {marksOf} from '../../drift/marks.ts';
import {joinAnd} from '../../ledger/words.ts';
import {isApiObject, objectAt, textAt, textsAt} from '../../object/api-value.ts';
import {parseRecordName} from '../../object/record-name.ts';
import {isKeptLive} from '../../object/resource-policy.ts';
import {leavingOf} from '../../ownership/owner-of.ts';
import {preciousKinds} from '../../runbook/precious.ts';
import type {Stop, StopCode} from '../stops/stop.ts';
import {inTheWay} from './keep-way.ts';
import type {AdoptFacts, AdoptObject} from './types.ts';

type Said = readonly Stop[];

/** Returns the address of a resolved resource, otherwise the text the user entered. */
export const calledAs = ({name, text}: AdoptObject, address: string | null): string => name === null ? text : address ?? text;

const stop = (code: StopCode, message: string, object: string): Said => [{code, message, object}];

const notFound = ({text, found, candidates, verb}: AdoptObject, called: string): Said => {
	switch (found) {
		case 'no-kind': {
			return stop('kind-not-served', `"${text}" does not match any kind that the cluster serves. Use the form Deployment.apps/NAME or Deployment.apps/NAMESPACE/NAME.`, text);
		}

		case 'several': {
			return stop('object-ambiguous', `More than one resource matches: ${joinAnd(candidates)}. Include the API group in the name.`, text);
		}

		case 'none': {
			return stop('object-missing', 'The resource does not exist. Helm creates missing resources itself, with ownership metadata.', called);
		}

		case 'unread': {
			return stop('may-not-read', verb === null ? 'The resource could not be read, so its owner is unknown.' : `You cannot read this resource (missing permission: ${verb}), so its owner is unknown.`, called);
		}

		case 'one': {
			return [];
		}
	}
};

const metadataOf = (object: AdoptObject): Readonly<Record<string, unknown>> => isApiObject(object.live) ? objectAt(object.live, 'metadata') : {};

/** Release records must not be adopted, because an uninstall would delete the storage it reads from. */
const isRecord = ({live, name}: AdoptObject): boolean => isApiObject(live)
	&& (textAt(live, 'type') === 'helm.sh/release.v1' || (parseRecordName(name?.name ?? '') !== null && textsAt(objectAt(live, 'metadata'), 'labels')['owner'] === 'helm'));

const unfit = (object: AdoptObject, called: string): Said => {
	const leaving = leavingOf(object.live);
	if (leaving !== null) {
		return stop('object-leaving', `The resource has been terminating since ${leaving.since}${leaving.finalizers.length === 0 ? '' : `, waiting for ${joinAnd(leaving.finalizers)}`}.`, called);
	}

	if (isRecord(object)) {
		return stop('not-adoptable', 'This is a Helm release record, which cannot be adopted.', called);
	}

	return Object.hasOwn(textsAt(metadataOf(object), 'annotations'), 'helm.sh/hook')
		? stop('not-adoptable', 'This is a hook resource. Helm recreates hooks on each run, and no release owns them.', called)
		: [];
};

/** Blocks adoption if another installed release owns the resource or lists it in its manifest. */
const ofRelease = (object: AdoptObject, called: string): Said => {
	const other = inTheWay(object);
	if (other === null) {
		return [];
	}

	const whose = `${other.namespace}/${other.name}`;
	const isMarked = object.marked !== null && whose === `${object.marked.namespace}/${object.marked.name}`;
	const what = isMarked && object.marked.state === 'unknown'
		? `The resource has the ownership metadata of release ${whose}, whose records could not be read. Assume it is in use.`
		: (isMarked
			? `The resource belongs to release ${whose}${other.lists === true ? ', whose manifest lists it' : ', according to its ownership metadata'}.`
			: `The manifest of release ${whose} lists this resource, regardless of its ownership metadata.`);
	return stop('owned-by-release', `${what} Releases that share a resource overwrite each other on every upgrade. See the notes for how to move it.`, called);
};

const ofController = ({owner}: AdoptObject, called: string): Said => owner.kind === 'controller'
	? stop('owned-by-controller', owner.reference
		? `${owner.by} owns this resource (ownerReferences), so it controls its content and deletion and would conflict with Helm. Remove the resource from the chart.`
		: `${owner.by} manages this resource and would revert Helm's changes. Remove it there first, or remove it from the chart.`, called)
	: [];

const ofLabel = ({live, owner}: AdoptObject, called: string): Said => {
	const {managedBy} = marksOf(live);
	return managedBy !== null && managedBy !== 'Helm' && owner.kind === 'nobody'
		? stop('managed-elsewhere', `The ${managedByLabel} label is ${managedBy}, and adoption changes it to Helm. Make sure that ${managedBy} no longer manages this resource.`, called)
		: [];
};

const keepNeeded = ({live, name}: AdoptObject, keep: boolean, called: string): Said => preciousKinds.has(name?.kind ?? '') && !keep && !isKeptLive(live)
	? stop('keep-needed', `Deleting a ${name!.kind} also deletes its contents. To adopt it, pass --keep, which sets helm.sh/resource-policy: keep.`, called)
	: [];

const againstAdopting = (object: AdoptObject, {keep}: AdoptFacts, called: string): Said => {
	const first = [...notFound(object, called), ...unfit(object, called)];
	return first.length > 0
		? first
		: [
			...ofController(object, called),
			...ofRelease(object, called),
			...ofLabel(object, called),
			...object.owner.kind === 'this-release' ? [] : keepNeeded(object, keep, called),
		];
};

const listedWords = (revisions: readonly number[]): string => `${revisions.length === 1 ? 'Revision' : 'Revisions'} ${joinAnd(revisions.map(String))} of this release ${revisions.length === 1 ? 'lists' : 'list'} the resource.`;

/**
 * An upgrade ignores the ownership metadata of a resource that the stored manifest still lists. It restores the
 * metadata, or deletes the resource if the chart dropped it (verified on Helm 3 and 4).
 */
const againstLetting = (object: AdoptObject, {keep, history: {release}}: AdoptFacts, called: string): Said => {
	const first = notFound(object, called);
	if (first.length > 0) {
		return first;
	}

	if (object.owner.kind === 'other-release') {
		return stop('not-ours', `The resource belongs to release ${object.owner.namespace}/${object.owner.name}, not to ${release.name}.`, called);
	}

	if (object.listedHere.length === 0) {
		return [];
	}

	const isKept = keep || isKeptLive(object.live);
	return stop('still-listed', `${listedWords(object.listedHere)} An upgrade that includes it restores the ownership metadata; one that omits it ${isKept ? 'leaves it because of the keep policy' : 'still deletes it'}. Before Helm 4.3, an uninstall deletes it regardless of ownership. First ${isKept ? '' : 'protect it with --keep, then '}remove it from the chart and upgrade.`, called);
};

export const againstObject = (object: AdoptObject, facts: AdoptFacts, called: string): Said => facts.direction === 'adopt' ? againstAdopting(object, facts, called) : againstLetting(object, facts, called);

/** Returns blockers that apply to the plan as a whole. */
export const againstAll = ({history, direction, cluster, unlooked}: AdoptFacts, writes: number, refused: number): Said => [
	...history.revisions.length > 0 ? [] : [{code: 'release-missing' as const, message: `Release ${history.release.name} does not exist in ${history.release.namespace ?? cluster.namespace}. ${direction === 'adopt' ? 'Continue only if you are about to install it with exactly this name and namespace: `helm install` then takes over the resources.' : 'Its ownership metadata can still be removed.'}`, object: null}],
	...direction === 'let-go' || unlooked.length === 0 || writes === 0 ? [] : [{code: 'listing-unknown' as const, message: `Some releases in ${joinAnd(unlooked)} could not be read. One of them may list a resource in this plan.`, object: null}],
	...writes === 0 && refused === 0 ? [{code: 'nothing-to-adopt' as const, message: direction === 'adopt' ? 'All specified resources already belong to this release.' : 'None of the specified resources belong to this release.', object: null}] : [],
];
