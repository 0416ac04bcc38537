import type {Confidence} from '../../explain/confidence.ts';
import {deployedRevision, lastRevision} from '../../ledger/believed.ts';
import {revisionsInWords} from '../../ledger/words.ts';
import type {ObjectOwner, OwnedObject} from '../../ownership/types.ts';
import {notSeen, seenAt} from '../evidence.ts';
import {adoptOption, adoptWords, repairOption, upgradeOption} from '../options.ts';
import {objectsInWords, ownerName, takenOf} from '../taken.ts';
import type {Evidence, Facts, Finding, Option, OptionId, Row} from '../types.ts';

const most = 4;

const listed = (owner: Extract<ObjectOwner, {readonly kind: 'other-release'}>): Evidence => {
	const {lists, namespace, name} = owner;
	const release = `${namespace}/${name}`;
	switch (lists) {
		case 'yes': {
			return seenAt(`the latest revision of release ${release} includes it`, `records of ${release}`);
		}

		case 'no': {
			return seenAt(`the latest revision of release ${release} does not include it: only the ownership metadata remains`, `records of ${release}`);
		}

		case 'no-release': {
			return seenAt(`release ${release} has no records: it was uninstalled or stores them elsewhere`, `records of ${release}`);
		}

		case 'unknown': {
			return notSeen(`whether release ${release} includes it: its latest record was not read`, `records of ${release}`);
		}
	}
};

const keptWords = ({keep}: OwnedObject): string => {
	const stored = keep.stored ? 'the stored keep policy protects it from an uninstall' : 'no stored keep policy protects it from an uninstall';
	return `${stored}, and ${keep.live === true ? 'the' : 'no'} live keep policy protects it from deletion by an upgrade or rollback`;
};

const ofObject = (object: OwnedObject): readonly Evidence[] => {
	const {kind, name, address, owner, revisions} = object;
	return [
		seenAt(owner.kind === 'controller' ? `${kind}/${name} is owned by ${owner.by} and will be deleted with it` : `${kind}/${name} has ownership metadata for ${ownerName(owner)}`, address),
		...(owner.kind === 'other-release' ? [listed(owner)] : []),
		{
			what: `included in ${revisionsInWords(revisions)} of this release; ${keptWords(object)}`, where: `record ${revisions[0]}`, seen: true, revision: revisions[0] ?? null,
		},
	];
};

/**
 * On uninstall, Helm 3.22.0 deletes a resource that another release owns, while Helm 4.3.1 skips it (verified on both).
 */
const ofHelm = ({helm}: Facts): readonly Evidence[] => {
	if (!helm.known) {
		return [];
	}

	const {version, major, minor} = helm.value;
	return [seenAt(major > 4 || (major === 4 && minor >= 3) ? `Helm ${version} skips another release's resources on uninstall, but upgrades and rollbacks in every version take them over` : `Helm ${version} does not check ownership before it deletes a resource`, 'installed Helm')];
};

const protect = (facts: Facts, taken: readonly OwnedObject[], objects: string): Option => {
	const last = lastRevision(facts.history);
	const open = taken.filter(({keep, revisions}) => !keep.stored && last !== null && revisions.includes(last.revision ?? -1));
	const isKept = taken.every(({keep}) => keep.live === true);
	return repairOption(facts, {
		fix: 'keep',
		more: open.map(({address}) => `--object=${address}`),
		title: 'Add a keep policy to the stored manifest',
		effect: `Uninstalling this release then keeps ${objects}, with any Helm version. Live resources do not change.${isKept ? '' : ' To prevent deletion by an upgrade or rollback, also annotate the live resource with exactly helm.sh/resource-policy: keep.'}`,
		revision: last?.revision ?? null,
		needs: open.length === 0 ? 'the exact annotation helm.sh/resource-policy: keep on the live resource; the stored manifest already has it' : null,
	});
};

/**
 * Describes how to set the keep policy on live resources: through the owning release, or manually for a controller's.
 */
const keepLive = (facts: Facts, taken: readonly OwnedObject[]): string => {
	const [first] = taken;
	return first?.owner.kind === 'other-release'
		? `\`${adoptWords(facts, first.owner, [...taken.map(({address}) => address), '--keep'])}\``
		: 'the exact annotation helm.sh/resource-policy: keep on the live resource';
};

const giveUp = (facts: Facts, taken: readonly OwnedObject[], objects: string, whose: string): Option => ({
	...upgradeOption(`Removes ${objects} from this release. The live keep policy prevents deletion, and ${whose} remains the owner.`),
	title: 'Remove the resource from this chart',
	needs: `${taken.every(({keep}) => keep.live === true) ? '' : `first ${keepLive(facts, taken)}; then `}your chart and values without ${objects}. Otherwise an upgrade takes ownership back`,
});

/**
 * A resource can be reclaimed directly only if its owning release no longer exists. Otherwise the owner must give it
 * up.
 */
const takeBack = (facts: Facts, taken: readonly OwnedObject[], objects: string): Option => adoptOption(facts, {
	objects: taken.map(({address}) => address),
	title: 'Reclaim the resource',
	risk: 'high',
	effect: 'This release owns the resource again, and the next upgrade overwrites it.',
	needs: taken.every(({owner}) => owner.kind === 'other-release' && owner.lists === 'no-release')
		? null
		: (taken.some(({owner}) => owner.kind === 'controller')
			? `${objects} removed from the owning controller, which Helm cannot do`
			: `confirmation that nothing else uses ${objects}, and the current owner to give it up: \`helm-triage adopt ${facts.release.name} ${taken[0]!.address}\` lists the steps and is blocked until then`),
});

const sure = (taken: readonly OwnedObject[]): Confidence => {
	const lists = taken.map(({owner}) => owner.kind === 'other-release' ? owner.lists : 'yes');
	return lists.every(word => word === 'unknown') ? 'cannot-tell' : (lists.some(word => word === 'yes' || word === 'no') ? 'certain' : 'likely');
};

const meaningOf = (confidence: Confidence, whose: string): string => confidence === 'cannot-tell'
	? `It is unknown whether ${whose} still uses the resource. Assume that it does until you have checked its latest revision.`
	: 'Uninstalling this release can delete the resource. Any upgrade or rollback that includes it silently takes it back and overwrites it.';

const judge = (facts: Facts): Finding | null => {
	const last = lastRevision(facts.history);
	const now = new Set([last?.revision, deployedRevision(facts.history)?.revision]);
	const taken = takenOf(facts).filter(({revisions}) => revisions.some(revision => now.has(revision)));
	const [first] = taken;
	if (last === null || first === undefined || last.status === 'uninstalled') {
		return null;
	}

	const objects = objectsInWords(taken);
	const whose = ownerName(first.owner);
	const confidence = sure(taken);
	const isKept = taken.every(({keep}) => keep.live === true);
	const isSafe = isKept && taken.every(({keep}) => keep.stored);
	const recommended: OptionId | null = confidence === 'cannot-tell' || isSafe ? null : 'repair';
	return {
		row: 'stolen-object',
		severity: isSafe ? 'warning' : 'critical',
		confidence,
		title: taken.length === 1 ? `${first.kind}/${first.name} now belongs to ${whose}, but is still in this release.` : `${taken.length} resources now have another owner, but are still in this release.`,
		meaning: meaningOf(confidence, whose),
		evidence: [
			...taken.slice(0, most).flatMap(object => ofObject(object)),
			...(taken.length > most ? [seenAt(`${taken.length - most} more resources have another owner`, 'live resources')] : []),
			...ofHelm(facts),
		],
		options: [
			...(isSafe ? [] : [protect(facts, taken, objects)]),
			giveUp(facts, taken, objects, whose),
			takeBack(facts, taken, objects),
		],
		recommended,
		avoid: [
			`Do not uninstall this release: Helm before 4.3 deletes ${objects} regardless of ownership.`,
			`Do not upgrade or roll back while the manifest includes ${objects}: Helm silently takes ownership from ${whose}.`,
			...(first.owner.kind === 'controller' ? [`Do not edit ${objects} manually: ${whose} will overwrite your changes.`] : []),
		],
	};
};

export const stolenObject: Row = {
	id: 'stolen-object',
	title: 'Resource owned by another release',
	severity: 'critical',
	words: {
		meaning: 'A resource in this release\'s manifest now belongs to another release or a controller, typically after a chart split, --take-ownership or a manual edit. Two releases that include the same resource take it from each other on every upgrade.',
		impact: 'Before Helm 4.3, uninstalling this release deletes the resource that the other one uses. An upgrade or rollback that includes the resource silently overwrites its content and ownership metadata.',
		evidence: 'Check the live resource\'s ownership label and annotations, whether the other release\'s latest revision includes it, and the Helm version. Uninstall reads the keep policy from the stored manifest; upgrade and rollback read it from the live resource.',
		safe: 'Do not upgrade or roll back while the manifest includes the resource. To stop either from deleting it, annotate the live resource with exactly helm.sh/resource-policy: keep. To protect it from an uninstall, add that policy to the stored manifest with helm-triage repair, or use Helm 4.3 or later. Then remove it from one of the charts.',
		dangerous: 'Uninstalling the old release after a chart split. Upgrading the two releases alternately.',
		sources: ['helm/helm issues 31333, 32218, 12683 and 10983', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
