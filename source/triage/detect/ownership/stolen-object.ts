import type {Confidence} from '../../../explain/types.ts';
import {getDeployedRevision, getLastRevision} from '../../../release/history/revisions.ts';
import {formatRevisionList} from '../../../shared/format.ts';
import {reportState} from '../../causes/cause.ts';
import {formatResourceList, formatResourceOwner, getForeignOwnedResources} from '../foreign-resources.ts';
import {createEvidence, createUncheckedEvidence} from '../../causes/evidence.ts';
import {buildAdoptOption, buildRepairOption, buildUpgradeOption, formatKeepSuggestion} from '../../options/options.ts';
import {isOwnerGone, type ObjectOwner, type OwnedObject} from '../../owners.ts';
import type {Evidence, Facts, Option, OptionId} from '../../types.ts';
import type {Detector} from '../../causes/types.ts';

const maxListedForeignResources = 4;

const buildOtherReleaseEvidence = ({
	lists,
	namespace,
	name,
}: Extract<ObjectOwner, {kind: 'other-release'}>): Evidence => {
	const release = `${namespace}/${name}`;
	const observations = {
		yes: `the latest revision of release ${release} includes it`,
		no: `the latest revision of release ${release} does not include it: only the ownership metadata remains`,
		'no-release': `release ${release} has no records: it was uninstalled or stores them elsewhere`,
		uninstalled: `release ${release} was uninstalled`,
		unknown: `whether release ${release} includes it: its latest record was not read`,
	};
	return (lists === 'unknown' ? createUncheckedEvidence : createEvidence)(
		observations[lists],
		`records of ${release}`,
	);
};

const describeKeepPolicy = ({keep}: OwnedObject): string => {
	const stored = keep.stored
		? 'the stored keep policy protects it from an uninstall'
		: 'no stored keep policy protects it from an uninstall';
	return `${stored}, and ${keep.live === true ? 'the' : 'no'} live keep policy protects it from deletion by an upgrade or rollback`;
};

const buildForeignOwnerEvidence = (object: OwnedObject, isInTitle: boolean): readonly Evidence[] => {
	const {kind, name, address, owner, revisions} = object;
	return [
		{
			...createEvidence(
				owner.kind === 'controller'
					? `${kind}/${name} is owned by ${owner.by} and will be deleted with it`
					: `${kind}/${name} has ownership metadata for ${formatResourceOwner(owner)}`,
				address,
			),
			...(isInTitle && owner.kind !== 'controller' && {brief: null}),
		},
		...(owner.kind === 'other-release' ? [buildOtherReleaseEvidence(owner)] : []),
		{
			what: `included in ${formatRevisionList(revisions)} of this release; ${describeKeepPolicy(object)}`,
			where: `revision ${revisions[0]}`,
			seen: true,
			revision: revisions[0] ?? null,
		},
	];
};

/**
 * On uninstall, Helm 3.22.0 deletes a resource that another release owns, while Helm 4.3.1 skips it (verified on both).
 */
const buildHelmVersionEvidence = ({helm}: Facts): readonly Evidence[] => {
	if (!helm.known) {
		return [];
	}

	const {version, major, minor} = helm.value;
	return [
		createEvidence(
			major > 4 || (major === 4 && minor >= 3)
				? `Helm ${version} skips another release's resources on uninstall, but upgrades and rollbacks in ` +
						'every version take them over'
				: `Helm ${version} does not check ownership before it deletes a resource`,
			'installed Helm',
		),
	];
};

const buildKeepPolicyOption = (facts: Facts, foreignOwned: readonly OwnedObject[], objects: string): Option => {
	const last = getLastRevision(facts.history);
	const unprotected = foreignOwned.filter(
		({keep, revisions}) => !keep.stored && last !== null && revisions.includes(last.revision ?? -1),
	);
	const isKept = foreignOwned.every(({keep}) => keep.live === true);
	return buildRepairOption(facts, {
		fix: 'keep',
		choice: {objects: unprotected.map(({address}) => address)},
		title: 'Add a keep policy to the stored manifest',
		effect:
			`Uninstalling this release then keeps ${objects}, with any Helm version. ` +
			'Live resources do not change.' +
			(isKept
				? ''
				: ' To prevent deletion by an upgrade or rollback, also annotate the live resource with exactly ' +
					'helm.sh/resource-policy: keep.'),
		revision: last?.revision ?? null,
		needs:
			unprotected.length === 0
				? 'the exact annotation helm.sh/resource-policy: keep on the live resource; the stored manifest already has it'
				: null,
	});
};

/**
 * Describes how to set the keep policy on live resources: through the owning release, or manually for a controller's.
 */
const describeLiveKeepStep = (facts: Facts, foreignOwned: readonly OwnedObject[]): string => {
	const [first] = foreignOwned;
	return first?.owner.kind === 'other-release'
		? `\`${formatKeepSuggestion(
				facts,
				first.owner,
				foreignOwned.map(({address}) => address),
			)}\``
		: 'the exact annotation helm.sh/resource-policy: keep on the live resource';
};

const buildRemoveFromChartOption = (
	facts: Facts,
	foreignOwned: readonly OwnedObject[],
	objects: string,
	ownerLabel: string,
): Option => ({
	...buildUpgradeOption(
		`Removes ${objects} from this release. The live keep policy prevents deletion, and ${ownerLabel} remains the owner.`,
	),
	title: 'Remove the resource from this chart',
	needs: [
		`${foreignOwned.every(({keep}) => keep.live === true) ? '' : `first ${describeLiveKeepStep(facts, foreignOwned)}; then `}your ` +
			`chart and values without ${objects}. Otherwise an upgrade takes ownership back`,
	],
});

/**
 * A resource can be reclaimed directly only if its owning release no longer exists. Otherwise the owner must give it
 * up.
 */
const buildReclaimOption = (facts: Facts, foreignOwned: readonly OwnedObject[], objects: string): Option =>
	buildAdoptOption(facts, {
		objects: foreignOwned,
		title: 'Reclaim the resource',
		risk: foreignOwned.every(isOwnerGone) ? 'medium' : 'high',
		effect: 'This release owns the resource again, and the next upgrade overwrites it.',
		needs: foreignOwned.every(isOwnerGone)
			? null
			: foreignOwned.some(({owner}) => owner.kind === 'controller')
				? `${objects} removed from the owning controller, which Helm cannot do`
				: `confirmation that nothing else uses ${objects}, and the current owner to give it up: ` +
					`\`helm-triage adopt ${facts.release.name} ${foreignOwned[0]!.address}\` lists the steps and ` +
					'is blocked until then',
	});

const getOwnershipConfidence = (foreignOwned: readonly OwnedObject[]): Confidence => {
	const lists = foreignOwned.map(({owner}) => (owner.kind === 'other-release' ? owner.lists : 'yes'));
	return lists.every(status => status === 'unknown')
		? 'cannot-tell'
		: lists.some(status => status === 'yes' || status === 'no')
			? 'certain'
			: 'likely';
};

/** Takes the prediction from the drift report, so that both agree. */
const describeNextUpgrade = ({drift}: Facts, foreignOwned: readonly OwnedObject[]): string =>
	drift.known &&
	drift.value.report.objects.some(
		({address, changes}) =>
			foreignOwned.some(object => object.address === address) &&
			changes.some(({next}) => next.upgrade.outcome === 'fails'),
	)
		? 'The next upgrade fails on its changed fields. With --force-conflicts, it overwrites the resource.'
		: 'Any upgrade or rollback that includes it silently takes it back and overwrites it.';

const describeForeignOwnerImpact = (confidence: Confidence, ownerLabel: string, nextUpgrade: string): string =>
	confidence === 'cannot-tell'
		? `It is unknown whether ${ownerLabel} still uses the resource. Assume that it does until you have checked its latest revision.`
		: `With Helm before 4.3, an uninstall can delete the resource. ${nextUpgrade}`;

export const detectStolenResources: Detector = facts => {
	const last = getLastRevision(facts.history);
	const currentRevisions = new Set([last?.revision, getDeployedRevision(facts.history)?.revision]);
	const foreignOwned = getForeignOwnedResources(facts).filter(({revisions}) =>
		revisions.some(revision => currentRevisions.has(revision)),
	);
	const [first] = foreignOwned;
	if (last === null || first === undefined || last.status === 'uninstalled') {
		return [];
	}

	const objects = formatResourceList(foreignOwned);
	const ownerLabel = formatResourceOwner(first.owner);
	const confidence = getOwnershipConfidence(foreignOwned);
	const isKept = foreignOwned.every(({keep}) => keep.live === true);
	const isSafe = isKept && foreignOwned.every(({keep}) => keep.stored);
	const protection: OptionId | null = confidence === 'cannot-tell' || isSafe ? null : 'repair';
	return reportState(facts, {
		rule: 'stolen-object',
		severity: isSafe ? 'warning' : 'critical',
		confidence,
		summary:
			foreignOwned.length === 1
				? `${first.kind}/${first.name} now belongs to ${ownerLabel}, but is still in this release`
				: `${foreignOwned.length} resources now have another owner, but are still in this release`,
		meaning: describeForeignOwnerImpact(confidence, ownerLabel, describeNextUpgrade(facts, foreignOwned)),
		evidence: [
			...foreignOwned
				.slice(0, maxListedForeignResources)
				.flatMap(object => buildForeignOwnerEvidence(object, foreignOwned.length === 1)),
			...(foreignOwned.length > maxListedForeignResources
				? [
						createEvidence(
							`${foreignOwned.length - maxListedForeignResources} more resources have another owner`,
							'live resources',
						),
					]
				: []),
			...buildHelmVersionEvidence(facts),
		],
		fixes: [
			...(isSafe ? [] : [buildKeepPolicyOption(facts, foreignOwned, objects)]),
			buildRemoveFromChartOption(facts, foreignOwned, objects, ownerLabel),
			buildReclaimOption(facts, foreignOwned, objects),
		],
		recommended: foreignOwned.every(isOwnerGone) ? 'adopt' : protection,
		avoid: [
			`Do not uninstall this release: Helm before 4.3 deletes ${objects} regardless of ownership.`,
			!foreignOwned.every(isOwnerGone) &&
				`Do not upgrade or roll back while the manifest includes ${objects}: Helm silently takes ownership from ${ownerLabel}.`,
			...(first.owner.kind === 'controller'
				? [`Do not edit ${objects} manually: ${ownerLabel} may overwrite your changes.`]
				: []),
		],
	});
};
