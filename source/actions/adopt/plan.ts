import {findFieldOwner} from '../../drift/managed-fields/managers.ts';
import {readManagedFields} from '../../drift/managed-fields/parse.ts';
import type {ObjectPatch} from '../../kubernetes/object-patch.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {hasLiveKeepPolicy} from '../../manifest/objects.ts';
import {formatReleaseAddress} from '../../release/address.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getLastRevision} from '../../release/history/revisions.ts';
import {createFieldChange} from '../../shared/diff/change.ts';
import {compact} from '../../shared/compact.ts';
import {joinWithAnd} from '../../shared/format.ts';
import {splitJsonPointer} from '../../shared/json-patch.ts';
import {
	buildClientDeadNotes,
	buildClusterIdentityNotes,
	buildResumeNotes,
	createBackupStep,
	createCheckStep,
	createPlannedResource,
	summarizeLiveResource,
	toPlannedField,
} from '../plan/build.ts';
import {keepLast} from '../plan/context.ts';
import type {PlannedField, PlannedObject, PlanStep} from '../plan/types.ts';
import {acknowledgeableBlockerCodes, type Blocker} from '../plan/blocker.ts';
import {checkActiveLock, checkManagedByOtherTool} from '../preflight/environment.ts';
import {buildWritePlan, createWriteStep} from '../plan/writes.ts';
import {buildAdoptPatch, listRemainingManagers, shouldAddKeepPolicy} from './changes.ts';
import {
	describeOwnershipTransfer,
	findAdoptPlanBlockers,
	findConflictingRelease,
	findOwnershipChangeBlockers,
} from './preflight.ts';
import type {AdoptFacts, AdoptPlan, AdoptTarget} from './types.ts';

type AdoptDecision = {
	readonly object: AdoptTarget;
	readonly address: string;
	readonly patch: ObjectPatch | null;
	readonly blockers: readonly Blocker[];
};

const formatAddressList = (objects: readonly AdoptDecision[]): string =>
	joinWithAnd(
		objects.map(({address}) => address),
		3,
	);

/** Warns that Helm can delete a resource once it is adopted. */
const describeDeletionRisk = (facts: AdoptFacts, written: readonly AdoptDecision[]): readonly string[] => {
	const {release} = facts.history;
	const kept = written.filter(({object}) => shouldAddKeepPolicy(object, facts) || hasLiveKeepPolicy(object.live));
	const unprotected = written.filter(candidate => !kept.includes(candidate));
	return compact([
		unprotected.length > 0 &&
			`Once a revision of ${release.name} lists ${formatAddressList(unprotected)}, Helm deletes ` +
				`${unprotected.length === 1 ? 'it' : 'them'} on uninstall, or on a rollback or upgrade to ` +
				`a manifest without ${unprotected.length === 1 ? 'it' : 'them'}.`,
		kept.length > 0 &&
			'helm.sh/resource-policy: keep on a live resource applies to upgrades and rollbacks. ' +
				`An uninstall deletes ${formatAddressList(kept)} unless the stored manifest also has the ` +
				`annotation. Add it to the chart, or run \`helm-triage repair ${release.name} --fix keep\` ` +
				`once a revision lists ${kept.length === 1 ? 'it' : 'them'}.`,
	]);
};

const describeNextUpgrade = (
	{history: {release}}: AdoptFacts,
	written: readonly AdoptDecision[],
): readonly string[] => {
	const withOtherManagers = written
		.map(({object, address}) => ({address, holders: listRemainingManagers(object.live)}))
		.filter(({holders: managers}) => managers.length > 0);
	return [
		`Only metadata changes now. The next upgrade of ${release.name} that includes ` +
			`${written.length === 1 ? 'the resource' : 'these resources'} applies the chart's content.`,
		...withOtherManagers.map(
			({address, holders: managers}) =>
				`${joinWithAnd(managers)} ${managers.length === 1 ? 'owns' : 'own'} fields of ${address}. ` +
				'If the chart changes them, Helm 4 fails with a conflict unless you pass --force-conflicts.',
		),
	];
};

/** A deleted or uninstalled release can be restored and reclaim its resources. */
const describeFormerOwners = (written: readonly AdoptDecision[]): readonly string[] =>
	written.flatMap(({object: {marked: annotatedRelease}, address}) =>
		annotatedRelease?.state === 'uninstalled'
			? [
					`${address} belonged to release ${annotatedRelease.namespace}/${annotatedRelease.name}, ` +
						'which was uninstalled with --keep-history. Rolling back that release would reclaim it.',
				]
			: annotatedRelease?.state === 'none'
				? [
						`${address} has the ownership metadata of release ` +
							`${annotatedRelease.namespace}/${annotatedRelease.name}, which has no release records.`,
					]
				: [],
	);

const describeDetachEffects = (
	{history: {release}, keep}: AdoptFacts,
	written: readonly AdoptDecision[],
): readonly string[] =>
	compact([
		`${release.name} will no longer own ${formatAddressList(written)}. ` +
			`An upgrade that includes ${written.length === 1 ? 'it' : 'them'} fails with "invalid ownership metadata" ` +
			`unless the deployed revision already lists ${written.length === 1 ? 'it' : 'them'}.`,
		keep && 'helm.sh/resource-policy: keep stays on the resource but has no effect while no release owns it.',
	]);

/** Returns informational notes, which never block the plan. */
const buildAdoptNotes = (facts: AdoptFacts, candidates: readonly AdoptDecision[]): readonly string[] => {
	const written = candidates.filter(({patch}) => patch !== null);
	const newlyAdopted = written.filter(({object}) => object.owner.kind !== 'this-release');
	const transferNotes =
		facts.direction === 'adopt'
			? candidates.flatMap(({object, address}) => {
					const other = object.found === 'one' ? findConflictingRelease(object) : null;
					return other === null || object.owner.kind === 'controller'
						? []
						: [describeOwnershipTransfer(facts, address, other)];
				})
			: [];
	return [
		...buildClientDeadNotes(facts),
		...transferNotes,
		...(written.length === 0
			? []
			: facts.direction === 'adopt'
				? [
						...describeDeletionRisk(facts, written),
						...(newlyAdopted.length === 0 ? [] : describeNextUpgrade(facts, newlyAdopted)),
						...describeFormerOwners(newlyAdopted),
					]
				: describeDetachEffects(facts, written)),
		...facts.remarks,
		...buildResumeNotes(facts.owners),
		...buildClusterIdentityNotes(facts),
	];
};

const listPatchedFields = ({live}: AdoptTarget, patch: ObjectPatch): readonly PlannedField[] => {
	const entries = readManagedFields(live);
	return patch.changes.map(({pointer, from, to}) => {
		const path = splitJsonPointer(pointer);
		return toPlannedField(
			createFieldChange(path, from, to),
			'',
			from === null ? null : findFieldOwner(entries, path),
		);
	});
};

const describeOwnership = ({owner, marked: annotatedRelease, listedBy, listedHere}: AdoptTarget): string => {
	const listed =
		listedHere.length === 0
			? ''
			: `; ${listedHere.length === 1 ? 'revision' : 'revisions'} ${listedHere.join(' and ')} of this ` +
				`release ${listedHere.length === 1 ? 'lists' : 'list'} it`;
	switch (owner.kind) {
		case 'this-release': {
			return `it has the ownership metadata of this release${listed}`;
		}

		case 'other-release': {
			const states = {
				live: '',
				uninstalled: ', which was uninstalled with --keep-history',
				none: ', which has no release records',
				unknown: ', whose release records were not read',
			} as const;
			return (
				`it has the ownership metadata of release ${owner.namespace}/${owner.name}` +
				`${annotatedRelease === null ? '' : states[annotatedRelease.state]}${listed}`
			);
		}

		case 'controller': {
			return owner.reference ? `${owner.by} owns it` : `${owner.by} manages it`;
		}

		case 'nobody': {
			return `${listedBy.length === 0 ? 'it has no owner' : `release ${listedBy.map(release => formatReleaseAddress(release)).join(' and ')} lists it`}${listed}`;
		}

		case 'absent': {
			return 'it does not exist';
		}

		case 'unknown': {
			return 'its owner was not checked';
		}
	}
};

const findFatalBlocker = (blockers: readonly Blocker[]): Blocker | undefined =>
	blockers.find(({code}) => !acknowledgeableBlockerCodes.has(code));

function buildAdoptedResource({object, address, patch, blockers}: AdoptDecision): PlannedObject {
	const {name, live, text} = object;
	const blocker = findFatalBlocker(blockers);
	return createPlannedResource(
		{apiVersion: '', kind: '', namespace: null, name: text, ...name, address},
		{
			change: blocker !== undefined || live === null ? 'unknown' : patch === null ? 'same' : 'patch',
			why: describeOwnership(object),
			fields: patch === null ? [] : listPatchedFields(object, patch),
			refusal: blocker === undefined ? null : {code: 'refused', message: blocker.message},
			...summarizeLiveResource(live, {namespace: ''}),
		},
	);
}

function decideAdoption(object: AdoptTarget, facts: AdoptFacts): AdoptDecision {
	const {release} = facts.history;
	const owner = {name: release.name, namespace: getTargetNamespace(release) ?? facts.cluster.namespace};
	const address = object.name === null ? object.text : formatResourceAddress(object.name);
	const blockers = findOwnershipChangeBlockers(object, facts, address);
	const patch = findFatalBlocker(blockers) === undefined ? buildAdoptPatch(object, facts, owner) : null;
	return {object, address, patch, blockers};
}

const buildAdoptStep = (
	{address, patch}: AdoptDecision & {readonly patch: ObjectPatch},
	{direction, history: {release}}: AdoptFacts,
): PlanStep => {
	const isAdopting = direction === 'adopt';
	const changesOwner = patch.changes.some(({pointer}) => pointer.includes('meta.helm.sh'));
	const removedManagers = [...new Set(patch.disowned.map(({manager}) => manager))];
	const [title, effect] = isAdopting
		? changesOwner
			? [`adopt ${address}`, `Helm treats it as owned by ${release.name}`]
			: [`update the metadata of ${address}`, 'sets its ownership label and resource policy']
		: [`detach ${address}`, `Helm no longer treats it as owned by ${release.name}`];
	const removal = `removes ${removedManagers.join(' and ')} from managedFields so that the next upgrade can change those fields`;
	return createWriteStep(patch, {
		title,
		effect: compact([effect, 'only metadata changes', removedManagers.length > 0 && removal]).join('; '),
		precondition:
			'the resource still has the planned UID and field values; otherwise the API server rejects the write',
		reverse: 'the undo action restores the old values unless a newer revision exists',
	});
};

/** Returns the backup, write and verification steps, or no steps if there is nothing to write. */
const buildAdoptSteps = (decisions: readonly AdoptDecision[], facts: AdoptFacts): readonly PlanStep[] => {
	const writes = decisions.flatMap(({patch, ...decision}) =>
		patch === null ? [] : [buildAdoptStep({...decision, patch}, facts)],
	);
	return writes.length === 0
		? []
		: [
				createBackupStep(
					`back up ${writes.length === 1 ? 'the resource' : `${writes.length} resources`} and the ` +
						`release records of ${facts.history.release.name}`,
					'saves a full copy of each to a file that only you can read',
				),
				...writes,
				{
					...createCheckStep('check that every resource was updated', 'all writes have completed'),
					effect: 'reads the resources again',
				},
			];
};

/**
 * Builds the plan that adds or removes Helm ownership metadata, listing each resource's owner and changed fields.
 * One ineligible resource blocks the whole plan, so the user never gets only part of what they previewed.
 */
export const buildAdoptPlan = (facts: AdoptFacts): AdoptPlan => {
	const unique = keepLast(facts.objects, ({name, text}) =>
		name === null ? `"${text}` : formatResourceAddress(name),
	);
	const decisions = unique.map(object => decideAdoption(object, facts));
	const blocked = decisions.filter(({patch, blockers}) => patch === null && blockers.length > 0);
	const blockers: readonly Blocker[] = [
		...findAdoptPlanBlockers(facts, decisions.filter(({patch}) => patch !== null).length, blocked.length),
		...checkActiveLock(facts),
		...checkManagedByOtherTool(facts),
		...decisions.flatMap(decision => decision.blockers),
	];
	return buildWritePlan(facts.direction, facts, {
		from: getLastRevision(facts.history)?.revision ?? null,
		steps: buildAdoptSteps(decisions, facts),
		blockers,
		notes: buildAdoptNotes(facts, decisions),
		objects: decisions.map(decision => buildAdoptedResource(decision)),
	});
};
