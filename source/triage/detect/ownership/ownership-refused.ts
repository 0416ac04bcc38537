import {parseReportedOwner} from '../../../explain/causes.ts';
import {formatResourceAddress, type ResourceAddress} from '../../../manifest/address.ts';
import {getTargetNamespace} from '../../../release/history/identity.ts';
import {createEvidence} from '../../causes/evidence.ts';
import {createFailureCause, findOperationFailure, type FailureDetails} from '../operations/failure.ts';
import {formatResourceOwner} from '../foreign-resources.ts';
import {buildAdoptOption, buildUpgradeOption} from '../../options/options.ts';
import {offerUpgrade, whyUnrecordedChart} from '../../options/upgrade-options.ts';
import {isOwnerGone, type ObjectOwner, type OwnedObject} from '../../owners.ts';
import type {Facts, Option} from '../../types.ts';
import type {Detector} from '../../causes/types.ts';

/** The owner according to the metadata listed in Helm's error (verified on Helm 3.22.0 and 4.3.1). */
function getReportedOwner({release}: Facts, text: string): ObjectOwner {
	const {name, namespace} = parseReportedOwner(text);
	if (name !== undefined || namespace !== undefined) {
		return {
			kind: 'other-release',
			name: name ?? release.name,
			namespace: namespace ?? getTargetNamespace(release) ?? 'default',
			lists: 'unknown',
		};
	}

	const isUnmarked = text.includes('missing key "meta.helm.sh/release-name"') && !text.includes('current value is');
	return isUnmarked ? {kind: 'nobody'} : {kind: 'unknown', verb: null};
}

const offerRename = (object: string, effect: string): Option => ({
	...buildUpgradeOption(effect),
	title: `Rename or disable ${object} in this release`,
	needs: ['a chart or values that rename or omit it; then run the failed command again'],
});

const buildAdoptConflictOption = (facts: Facts, object: string, address: ResourceAddress | null): Option =>
	buildAdoptOption(facts, {
		objects: address === null ? [] : [address],
		title: `Adopt ${object}`,
		effect:
			"Adds only Helm's ownership label and two annotations. " +
			'The plan shows the current owner and blocks resources created by a controller. ' +
			'Afterward, upgrades overwrite the resource and an uninstall deletes it, unless the chart keeps it.',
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
	uninstalled: 'which was uninstalled',
	unknown: 'whose latest record was not read',
};

const describeLiveOwner = (owner: ObjectOwner): string => {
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

type OwnerAdvice = Partial<FailureDetails> & Pick<FailureDetails, 'problem' | 'meaning'>;

/** Adoption is never offered for a resource that has an owner. */
function adviseOnOwner(facts: Facts, address: ResourceAddress | null, owner: ObjectOwner): OwnerAdvice {
	const object = address === null ? 'a resource' : `${address.kind} ${address.name}`;
	const adoption = {
		first: [buildAdoptConflictOption(facts, object, address), ...offerAdoptingUpgrade(facts, object, address)],
		needs: 'the resource adopted',
		recommended: 'adopt',
	} as const;
	const problem = `${object} exists outside this release`;
	switch (owner.kind) {
		case 'nobody': {
			const meaning = explainFormerHook(facts, address) ?? 'The resource has no Helm ownership metadata.';
			return {...adoption, problem, meaning};
		}

		case 'other-release': {
			if (isOwnerGone({owner})) {
				return {
					...adoption,
					problem: `${object} was left by ${formatResourceOwner(owner)}, ${otherReleaseClauses[owner.lists]}`,
					meaning:
						'Helm refuses it until its ownership metadata names this release, and reports only the first such resource.',
				};
			}

			return {
				problem: `${object} belongs to ${formatResourceOwner(owner)}`,
				meaning: `Its ownership metadata names that release, ${otherReleaseClauses[owner.lists]}. The adopt action lists the steps to move it.`,
				upgrade: offerRename(
					object,
					'The other release keeps its resource. If you meant that release, correct the name or --namespace.',
				),
				recommended: owner.lists === 'yes' ? 'upgrade' : null,
			};
		}

		case 'controller': {
			return {
				problem,
				meaning: `${owner.by} manages the resource and would conflict with a chart that also includes it.`,
				upgrade: offerRename(object, `${owner.by} keeps its resource.`),
			};
		}

		case 'this-release':
		case 'absent': {
			return {
				problem: `${object} already existed`,
				meaning: `The resource was read again: ${describeLiveOwner(owner)}.`,
				needs: 'a chart that renders the resource only once',
				recommended: 'upgrade',
			};
		}

		case 'unknown': {
			return {
				problem,
				meaning: 'Helm does not adopt a resource whose ownership metadata is missing or names another release.',
			};
		}
	}
}

export const detectOwnershipConflict: Detector = facts => {
	const failure = findOperationFailure(facts, 'ownership-refused');
	if (failure === null) {
		return [];
	}

	const live = findConflictingResource(facts, failure.parsed.object);
	const isRead = live !== null && live.owner.kind !== 'unknown';
	const owner = isRead ? live.owner : getReportedOwner(facts, failure.parsed.text);
	return [
		createFailureCause(facts, failure, {
			needs: 'the resource adopted if it has no owner, and otherwise renamed or omitted',
			effect: 'Helm creates or adopts the resource and continues.',
			notChecked: 'the owners of the live resource, and whether another release includes it',
			liveEvidence: isRead ? [createEvidence(`live resource: ${describeLiveOwner(owner)}`, live.address)] : [],
			recommended: null,
			avoid: [
				...(owner.kind === 'controller'
					? [`Do not adopt the resource: ${owner.by} manages it and will revert your changes.`]
					: []),
				'Do not add --take-ownership to a pipeline: it silently takes resources from other releases.',
				'Do not delete and recreate a resource that stores data or serves traffic.',
			],
			...adviseOnOwner(facts, failure.parsed.object, owner),
		}),
	];
};
