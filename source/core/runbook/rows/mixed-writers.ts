import {lastRevision} from '../../ledger/believed.ts';
import type {Revision} from '../../ledger/types.ts';
import {joinAnd} from '../../ledger/words.ts';
import {ownerNames} from '../../ownership/owner-words.ts';
import {counted} from '../../text/plural.ts';
import {span} from '../../text/times.ts';
import {described, inRecord, notSeen, seenAt} from '../evidence.ts';
import {upgradeOption} from '../options.ts';
import {refusalFinding, refusalOf, whatFailed, type Refusal, type Told as RefusalTold} from '../refusal.ts';
import {helm3Over, pairOf, patchedOver} from '../two-writers.ts';
import type {Evidence, Facts, Finding, Row} from '../types.ts';

type Told = Pick<Finding, 'title' | 'meaning' | 'evidence' | 'confidence'>;

const most = 3;

/**
 * Matches errors about incompatible flags or flags of another Helm version. This rule's other errors concern resources.
 */
const ofFlags = /server-?side|force|unknown (?:shorthand )?flag|none of the others|invalid (?:argument|wait input)|apply method/iv;

const toldOf = (refusal: Refusal): RefusalTold => {
	const what = whatFailed(refusal);
	return ofFlags.test(refusal.said.text)
		? {
			title: `${what} failed: its flags conflict or do not suit this Helm version.`,
			meaning: 'Nothing was applied. Helm 4 detects some flag conflicts only after it creates the revision, and a dry run detects none.',
			needs: 'flags that match your Helm version: only --force-conflicts with server-side apply, only --force-replace with client-side apply, and neither on Helm 3',
			effect: 'The upgrade succeeds without the conflicting flags. The failed revision is harmless but stores the requested apply method, so set --server-side explicitly once.',
			unseen: 'the command line that was used',
			noWayBack: true,
			avoid: [
				'Do not add another force flag: --force-replace replaces whole resources, and --force-conflicts overwrites fields of other field managers.',
				'Do not alternate between Helm 3 and Helm 4 on one release.',
			],
		}
		: {
			title: `${what} failed: a resource was modified concurrently.`,
			meaning: 'Another client changed or deleted the resource before Helm could write it.',
			needs: 'the other writer identified, and finished or paused',
			effect: 'The same upgrade succeeds once there are no concurrent writes.',
			unseen: 'which other clients write these resources',
			avoid: ['Do not force the upgrade: the other writer will change the resource again.', 'Do not keep retrying until you have identified the other writer.'],
		};
};

const byOwners = ({owners}: Facts, last: Revision): Told | null => owners.length === 0
	? null
	: {
		title: `${owners.length > 2 ? `${owners.length} tools` : joinAnd(owners.map(({tool}) => ownerNames[tool]))} ${owners.length === 1 ? 'manages' : 'manage'} this release: manual changes will be reverted.`,
		meaning: 'Changes made with the Helm CLI are reverted or replaced by a new revision. Make the change in the tool\'s source configuration.',
		confidence: 'certain',
		evidence: [inRecord(last, `deployed: ${described(last)}`), notSeen('whether the managing tool is paused', 'not read')],
	};

const byPair = (facts: Facts, last: Revision): Told | null => {
	const pair = pairOf(facts);
	return pair === null
		? null
		: {
			title: pair.first.length + pair.second.length < 45 ? `Two programs write this release: ${pair.first} and ${pair.second}, ${span(pair.seconds, 'sentence')} apart.` : `Two programs write this release, ${span(pair.seconds, 'sentence')} apart.`,
			meaning: 'Each applies its own values and flags, overwriting the other\'s changes.',
			confidence: 'certain',
			evidence: [inRecord(pair.revision, `last modified by ${pair.second}, after ${pair.first}`), inRecord(last, `deployed: ${described(last)}`), notSeen('who runs the two programs', 'ask the pipeline owners')],
		};
};

const patchEvidence = (addresses: readonly string[]): readonly Evidence[] => addresses.length === 0
	? []
	: [
		...addresses.slice(0, most).map(address => seenAt('Helm applied it server-side, then patched it client-side', address)),
		...(addresses.length > most
			? [seenAt(`and ${counted(addresses.length - most, 'more resource')}`, 'live resources')]
			: []),
	];

const byMethod = (facts: Facts, last: Revision): Told | null => {
	const over = helm3Over(facts);
	const patched = last.applyMethod === 'ssa' ? [] : patchedOver(facts);
	if (over === null && patched.length === 0) {
		return null;
	}

	const isHelm3 = last.applyMethod === null;
	return {
		title: isHelm3 ? `Helm 3 wrote revision ${last.revision} of a release previously applied by Helm 4.` : `Revision ${last.revision} used client-side apply after an earlier server-side apply.`,
		meaning: 'The record no longer specifies server-side apply, so Helm 4 will also patch client-side. It will not take field ownership from others or correct drift in custom resources.',
		confidence: over === null ? 'likely' : 'certain',
		evidence: [
			inRecord(last, isHelm3 ? 'no apply method: Helm 3 wrote it, as Helm 4 always stores one' : `apply method ${last.applyMethod ?? ''}`),
			...(over === null ? [] : [inRecord(over.older, `apply method ${over.older.applyMethod ?? ''}: Helm 4 wrote it`)]),
			...patchEvidence(patched),
			...(facts.drift.known ? [] : [notSeen('the field managers of the live resources', 'not read')]),
			notSeen('which Helm version each pipeline uses', 'ask the pipeline owners'),
		],
	};
};

const judge = (facts: Facts): Finding | null => {
	const refusal = refusalOf(facts, 'mixed-writers');
	if (refusal !== null) {
		return refusalFinding(facts, refusal, toldOf(refusal));
	}

	const last = lastRevision(facts.history);
	if (last?.status !== 'deployed') {
		return null;
	}

	const told = byOwners(facts, last) ?? byPair(facts, last) ?? byMethod(facts, last);
	return told === null
		? null
		: {
			row: 'mixed-writers',
			severity: 'warning',
			...told,
			options: [{
				...upgradeOption('Leaves one tool, Helm version and apply method. With Helm 4, one upgrade with --server-side=true switches the release to server-side apply.'),
				title: 'Choose one tool, then upgrade',
				needs: 'a single tool and Helm major version for the release; then your chart and values',
			}],
			recommended: null,
			avoid: [
				'Do not manually roll back a release that a controller manages: it reverts the rollback within minutes.',
				'Do not alternate between Helm 3 and Helm 4: each switch loses fields of the release record.',
				'Do not use --force-replace with server-side apply.',
			],
		};
};

export const mixedWriters: Row = {
	id: 'mixed-writers',
	title: 'Mixed tools or apply methods',
	severity: 'warning',
	words: {
		meaning: 'A controller or pipeline manages the release alongside the Helm CLI, Helm 3 and Helm 4 are both used on it, or flags of the two versions were mixed.',
		impact: 'The tools overwrite each other\'s changes. Helm 3 permanently drops the apply method from Helm 4 records. Conflicting flags are rejected only after a failed revision is created, and a dry run does not detect them.',
		evidence: 'Look for metadata from Flux, Argo CD, Terraform, Rancher, Fleet or similar tools on records and resources. Check which programs wrote the latest records and when, each revision\'s apply method, and resources with two helm entries in managedFields.',
		safe: 'Pause the managing tool, fix its source configuration, then resume it. Use one Helm major version per release. To switch to server-side apply, upgrade once with --server-side=true.',
		dangerous: 'Manually rolling back a release that a controller manages. Using --force-replace with server-side apply. Leaving --force-conflicts on permanently.',
		sources: ['kubermatic/kubermatic issue 16210', 'microsoft/Docker-Provider issue 1698', 'crossplane-contrib/provider-helm issue 403', 'helm/helm issue 31516', 'verified on Helm 3.22.0 and 4.3.1'],
	},
	judge,
};
