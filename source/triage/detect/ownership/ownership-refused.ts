import {formatResourceAddress, type ResourceAddress} from '../../../manifest/address.ts';
import {createEvidence} from '../../causes/evidence.ts';
import {
	createFailureCause,
	findOperationFailure,
	formatResourceForTitle,
	type FailureDetails,
} from '../operations/failure.ts';
import {formatResourceOwner} from '../foreign-resources.ts';
import {buildAdoptOption, buildUpgradeOption} from '../../options/options.ts';
import {offerUpgrade, whyUnrecordedChart} from '../../options/upgrade-options.ts';
import type {ObjectOwner, OwnedObject} from '../../owners.ts';
import type {Facts, Option} from '../../types.ts';
import type {Detector} from '../../causes/types.ts';

/** The owner according to the metadata listed in Helm's error (verified on Helm 3.22.0 and 4.3.1). */
type ReportedOwner = 'another' | 'nobody' | 'unknown';

const parseReportedOwner = (text: string): ReportedOwner => {
	if (/release-name" must equal|current value is/u.test(text)) {
		return 'another';
	}

	return text.includes('missing key "meta.helm.sh/release-name"') ? 'nobody' : 'unknown';
};

const owningReleasePattern = /release-name" must equal "[^"]*": current value is "(?<name>[^"]+)"/u;

const owningNamespacePattern = /release-namespace" must equal "[^"]*": current value is "(?<name>[^"]+)"/u;

/** Two installations of a chart collide on its cluster-scoped resources. */
const describeSecondInstallation = (object: string): Partial<FailureDetails> => ({
	recommended: 'upgrade',
	upgrade: {
		...buildUpgradeOption('The other release keeps its resource. If you meant that release, correct --namespace.'),
		title: `Rename or disable ${object} in this release`,
		needs: [
			'another release name, a fullnameOverride or a value that disables it; then run the failed command again',
		],
	},
});

const buildAdoptConflictOption = (facts: Facts, object: string, address: ResourceAddress | null): Option =>
	buildAdoptOption(facts, {
		objects: address === null ? [] : [address],
		title: `Adopt ${object}`,
		effect:
			"Adds only Helm's ownership label and two annotations. " +
			'The plan shows the current owner and blocks resources created by a controller. ' +
			'Afterward, upgrades overwrite the resource and an uninstall deletes it.',
		needs: address === null ? 'the name of the resource, which the error does not include' : null,
	});

const offerAdoptingUpgrade = (facts: Facts, object: string, address: ResourceAddress | null): readonly Option[] =>
	address === null || facts.history.revisions.length === 0
		? []
		: [
				{
					...offerUpgrade(facts, {
						title: `Adopt ${object} and upgrade, in one plan`,
						effect: 'The plan shows what the chart changes in the resource, and names any other that must be adopted.',
						adopt: formatResourceAddress(address),
						whyChart: whyUnrecordedChart,
					}),
					id: 'fix',
				},
			];

const ownershipExplanations: Readonly<Record<ReportedOwner, string>> = {
	another: "The resource has another release's ownership metadata. Adopting it would take it from that release.",
	nobody: 'The resource has no Helm ownership metadata: a user, script, controller or hook created it.',
	unknown: 'Helm does not adopt a resource whose ownership metadata is missing or names another release.',
};

/** Helm gives hooks no ownership metadata, so it rejects one that has become a regular resource. */
function explainFormerHook({history}: Facts, address: ResourceAddress | null): string | null {
	const source = history.revisions.find(({record}) =>
		record.decoded?.release?.hooks.some(hook => hook.kind === address?.kind && hook.name === address.name),
	);
	return source === undefined
		? null
		: `The resource is a hook in revision ${source.revision} and a regular resource in the new chart. ` +
				'Helm gives hooks no ownership metadata.';
}

/** Finds the conflicting live resource, if ownership was read. */
const findConflictingResource = ({ownership}: Facts, address: ResourceAddress | null): OwnedObject | null =>
	ownership.known && address !== null
		? (ownership.value.find(object => object.address === formatResourceAddress(address)) ?? null)
		: null;

const otherReleaseClauses: Readonly<Record<Extract<ObjectOwner, {readonly kind: 'other-release'}>['lists'], string>> = {
	yes: 'whose latest revision includes it',
	no: 'whose latest revision does not include it',
	'no-release': 'which has no release records',
	unknown: 'whose latest record was not read',
};

const describeLiveOwner = ({owner}: OwnedObject): string => {
	switch (owner.kind) {
		case 'other-release': {
			return `it has ownership metadata for ${formatResourceOwner(owner)}, ${otherReleaseClauses[owner.lists]}`;
		}

		case 'controller': {
			return owner.reference ? `${owner.by} owns and updates it` : `${owner.by} manages it`;
		}

		case 'this-release': {
			return 'it now belongs to this release';
		}

		case 'nobody': {
			return 'it has no Helm ownership metadata, owner reference or managing tool';
		}

		case 'absent': {
			return 'it no longer exists';
		}

		case 'unknown': {
			return 'its owner was not checked';
		}
	}
};

/** Adoption is never offered for a resource that has an owner. */
const describeLiveConflict = (live: OwnedObject, reported: ReportedOwner): Partial<FailureDetails> => {
	const {owner, address} = live;
	const isUnknown = owner.kind === 'unknown';
	return {
		liveEvidence: [{...createEvidence(`live resource: ${describeLiveOwner(live)}`, address), seen: !isUnknown}],
		...(reported === 'nobody' && owner.kind !== 'nobody' && !isUnknown && {first: [], recommended: null}),
		...((owner.kind === 'this-release' || owner.kind === 'absent') && {recommended: 'upgrade'}),
		...(owner.kind === 'controller' && {
			meaning: `${owner.by} created the resource and would conflict with a chart that also includes it.`,
		}),
	};
};

export const detectOwnershipConflict: Detector = facts => {
	const failure = findOperationFailure(facts, 'ownership-refused');
	if (failure === null) {
		return [];
	}

	const object = formatResourceForTitle(failure.parsed.object, 'a resource');
	const reportedOwner = parseReportedOwner(failure.parsed.text);
	const name = owningReleasePattern.exec(failure.parsed.text)?.groups?.['name'];
	const namespace = owningNamespacePattern.exec(failure.parsed.text)?.groups?.['name'];
	const owner = namespace === undefined ? name : `${namespace}/${name ?? facts.release.name}`;
	const live = findConflictingResource(facts, failure.parsed.object);
	return [
		createFailureCause(facts, failure, {
			problem: `${object} ${owner === undefined ? 'exists outside this release' : `belongs to release ${owner}`}`,
			meaning:
				(reportedOwner === 'nobody' ? explainFormerHook(facts, failure.parsed.object) : null) ??
				ownershipExplanations[reportedOwner],
			needs:
				'the ownership resolved: adopt an unowned resource (the adopt action, or Helm with --take-ownership once), ' +
				'rename or move one from another release (the adopt action lists the steps), or omit one that a ' +
				'controller owns',
			effect: 'Helm creates or adopts the resource and continues.',
			notChecked: 'the owners of the live resource, and whether another release includes it',
			first:
				reportedOwner === 'nobody'
					? [
							buildAdoptConflictOption(facts, object, failure.parsed.object),
							...offerAdoptingUpgrade(facts, object, failure.parsed.object),
						]
					: [],
			recommended: reportedOwner === 'nobody' ? 'adopt' : null,
			avoid: [
				...(live?.owner.kind === 'controller'
					? [`Do not adopt the resource: ${live.owner.by} manages it and will revert your changes.`]
					: []),
				'Do not add --take-ownership to a pipeline: it silently takes resources from other releases.',
				'Do not delete and recreate a resource that stores data or serves traffic.',
			],
			...(namespace !== undefined && describeSecondInstallation(object)),
			...(live !== null && describeLiveConflict(live, reportedOwner)),
		}),
	];
};
