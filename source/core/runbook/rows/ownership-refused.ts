import type {ObjectOwner, OwnedObject} from '../../ownership/types.ts';
import {adoptOption} from '../options.ts';
import {refusalFinding, refusalOf, shortName, whatFailed} from '../refusal.ts';
import {ownerName} from '../taken.ts';
import type {Facts, Finding, Option, Row} from '../types.ts';

/** The owner according to the metadata listed in Helm's error (verified on Helm 3.22.0 and 4.3.1). */
type Whose = 'another' | 'nobody' | 'unknown';

const whoseOf = (text: string): Whose => {
	if (/release-name" must equal|current value is/v.test(text)) {
		return 'another';
	}

	return text.includes('missing key "meta.helm.sh/release-name"') ? 'nobody' : 'unknown';
};

const other = /release-name" must equal "[^"]*": current value is "(?<name>[^"]+)"/v;

const adopt = (facts: Facts, object: string, address: string | null): Option => adoptOption(facts, {
	objects: address === null ? [] : [address],
	title: `Adopt ${object}`,
	effect: 'Adds only Helm\'s ownership label and two annotations. The plan shows the current owner and blocks resources created by a controller. Afterward, upgrades overwrite the resource and an uninstall deletes it.',
	needs: address === null ? 'the name of the resource, which the error does not include' : null,
});

const meanings: Readonly<Record<Whose, string>> = {
	another: 'The resource has another release\'s ownership metadata. Adopting it would take it from that release.',
	nobody: 'The resource has no Helm ownership metadata: a user, script or controller created it.',
	unknown: 'Helm does not adopt a resource whose ownership metadata is missing or names another release.',
};

/** Finds the conflicting live resource, if ownership was read. */
const liveOf = ({ownership}: Facts, address: string | null): OwnedObject | null => ownership.known ? ownership.value.find(object => object.address === address) ?? null : null;

const lists: Readonly<Record<Extract<ObjectOwner, {readonly kind: 'other-release'}>['lists'], string>> = {
	yes: 'whose latest revision includes it',
	no: 'whose latest revision does not include it',
	'no-release': 'which has no release records',
	unknown: 'whose latest record was not read',
};

const ownerWords = ({owner}: OwnedObject): string => {
	switch (owner.kind) {
		case 'other-release': {
			return `it has ownership metadata for ${ownerName(owner)}, ${lists[owner.lists]}`;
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

/** Refines the finding with the live resource's owner. Adoption is never offered for a controller's resource. */
const withLive = (finding: Finding, live: OwnedObject): Finding => {
	const {owner, address} = live;
	const evidence = [...finding.evidence.filter(({seen}) => seen), {
		what: `live resource: ${ownerWords(live)}`, where: address, seen: owner.kind !== 'unknown', revision: null,
	}];
	const mayAdopt = owner.kind === 'nobody' || owner.kind === 'unknown';
	return {
		...finding,
		meaning: owner.kind === 'controller' ? `${owner.by} created the resource and would conflict with a chart that also includes it.` : finding.meaning,
		evidence,
		options: finding.options.filter(({id}) => id !== 'adopt' || mayAdopt),
		recommended: owner.kind === 'this-release' || owner.kind === 'absent' ? 'upgrade' : (finding.recommended === 'adopt' && !mayAdopt ? null : finding.recommended),
		avoid: owner.kind === 'controller' ? [`Do not adopt the resource: ${owner.by} manages it and will revert your changes.`, ...finding.avoid] : finding.avoid,
	};
};

const judge = (facts: Facts): Finding | null => {
	const refusal = refusalOf(facts, 'ownership-refused');
	if (refusal === null) {
		return null;
	}

	const what = whatFailed(refusal);
	const object = shortName(refusal.said.object, 'a resource');
	const whose = whoseOf(refusal.said.text);
	const name = other.exec(refusal.said.text)?.groups?.['name'];
	const found = refusalFinding(facts, refusal, {
		title: `${what} failed: ${object} ${whose === 'another' && name !== undefined && name.length < 30 ? `belongs to release ${name}` : 'exists outside this release'}.`,
		meaning: meanings[whose],
		needs: 'the ownership resolved: adopt an unowned resource (helm-triage adopt, or --take-ownership once), rename or move one from another release (helm-triage adopt lists the steps), or omit one that a controller owns',
		effect: 'Helm creates or adopts the resource and continues.',
		unseen: 'the owners of the live resource, and whether another release includes it',
		first: whose === 'nobody' ? [adopt(facts, object, refusal.said.object)] : [],
		recommended: whose === 'nobody' ? 'adopt' : null,
		avoid: [
			'Do not add --take-ownership to a pipeline: it silently takes resources from other releases.',
			'Do not delete and recreate a resource that stores data or serves traffic.',
		],
	});
	const live = liveOf(facts, refusal.said.object);
	return live === null ? found : withLive(found, live);
};

export const ownershipRefused: Row = {
	id: 'ownership-refused',
	title: 'Resource ownership conflict',
	severity: 'warning',
	words: {
		meaning: 'A resource in the chart already exists, and its Helm ownership metadata is missing or names another release.',
		impact: 'Helm rejects the operation or fails at this resource.',
		evidence: 'Check the live resource\'s managed-by label, meta.helm.sh annotations, field managers and owner references, and whether the other release still includes it.',
		safe: 'If the resource has no owner, adopt it. If another release owns it, rename it, or set the keep policy in that release and move it. If a controller owns it, omit it from the chart.',
		dangerous: 'Leaving --take-ownership on permanently. Deleting a PVC, Service or CRD to recreate it.',
		sources: ['helm/helm issues 9125, 2730 and 31333', 'helm/helm pull request 13439', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
