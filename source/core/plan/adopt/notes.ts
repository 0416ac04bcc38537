import {joinWithAnd} from '../../ledger/words.ts';
import {hasLiveKeepPolicy} from '../../object/resource-policy.ts';
import {buildClientDeadNotes, buildClusterIdentityNotes, buildResumeNotes} from '../shared-notes.ts';
import {shouldAddKeepPolicy} from './changes.ts';
import {findConflictingRelease, describeOwnershipTransfer} from './keep-way.ts';
import {listRemainingManagers} from './managers.ts';
import type {AdoptFacts, AdoptTarget} from './types.ts';

type AdoptCandidate = {readonly object: AdoptTarget; readonly address: string; readonly isWritten: boolean};

const formatAddressList = (objects: readonly AdoptCandidate[]): string => objects.length <= 3 ? joinWithAnd(objects.map(({address}) => address)) : `${objects.slice(0, 3).map(({address}) => address).join(', ')} and ${objects.length - 3} more`;

/** Warns that Helm can delete a resource once it is adopted. */
const describeDeletionRisk = (facts: AdoptFacts, written: readonly AdoptCandidate[]): readonly string[] => {
	const {history: {release}} = facts;
	const kept = written.filter(({object}) => shouldAddKeepPolicy(object, facts) || hasLiveKeepPolicy(object.live));
	const unprotected = written.filter(candidate => !kept.includes(candidate));
	return [
		...unprotected.length === 0 ? [] : [`Once a revision of ${release.name} lists ${formatAddressList(unprotected)}, Helm deletes ${unprotected.length === 1 ? 'it' : 'them'} on uninstall, or on a rollback or upgrade to a manifest without ${unprotected.length === 1 ? 'it' : 'them'}.`],
		...kept.length === 0 ? [] : [`helm.sh/resource-policy: keep on a live resource applies to upgrades and rollbacks. An uninstall deletes ${formatAddressList(kept)} unless the stored manifest also has the annotation. Add it to the chart, or run \`helm-triage repair ${release.name} --fix keep\` once a revision lists ${kept.length === 1 ? 'it' : 'them'}.`],
	];
};

const describeNextUpgrade = ({history: {release}}: AdoptFacts, written: readonly AdoptCandidate[]): readonly string[] => {
	const withOtherManagers = written.map(({object, address}) => ({address, holders: listRemainingManagers(object.live)})).filter(({holders: managers}) => managers.length > 0);
	return [
		`Only metadata changes now. The next upgrade of ${release.name} that includes ${written.length === 1 ? 'the resource' : 'these resources'} applies the chart's content.`,
		...withOtherManagers.map(({address, holders: managers}) => `${joinWithAnd(managers)} ${managers.length === 1 ? 'owns' : 'own'} fields of ${address}. If the chart changes them, Helm 4 fails with a conflict unless you pass --force-conflicts.`),
	];
};

/** A deleted or uninstalled release can be restored and reclaim its resources. */
const describeFormerOwners = (written: readonly AdoptCandidate[]): readonly string[] => written.flatMap(({object: {marked: annotatedRelease}, address}) => annotatedRelease?.state === 'uninstalled'
	? [`${address} belonged to release ${annotatedRelease.namespace}/${annotatedRelease.name}, which was uninstalled with --keep-history. Rolling back that release would reclaim it.`]
	: (annotatedRelease?.state === 'none' ? [`${address} has the ownership metadata of release ${annotatedRelease.namespace}/${annotatedRelease.name}, which has no release records.`] : []));

const describeDetachEffects = ({history: {release}, keep}: AdoptFacts, written: readonly AdoptCandidate[]): readonly string[] => [
	`${release.name} will no longer own ${formatAddressList(written)}. An upgrade that includes ${written.length === 1 ? 'it' : 'them'} fails with "invalid ownership metadata" unless the deployed revision already lists ${written.length === 1 ? 'it' : 'them'}.`,
	...keep ? ['helm.sh/resource-policy: keep stays on the resource but has no effect while no release owns it.'] : [],
];

/** Returns informational notes, which never block the plan. */
export const buildAdoptNotes = (facts: AdoptFacts, candidates: readonly AdoptCandidate[]): readonly string[] => {
	const written = candidates.filter(({isWritten}) => isWritten);
	const newlyAdopted = written.filter(({object}) => object.owner.kind !== 'this-release');
	const transferNotes = facts.direction === 'adopt'
		? candidates.flatMap(({object, address}) => {
			const other = object.found === 'one' ? findConflictingRelease(object) : null;
			return other === null || object.owner.kind === 'controller' ? [] : [describeOwnershipTransfer(facts, address, other)];
		})
		: [];
	return [
		...buildClientDeadNotes(facts),
		...transferNotes,
		...written.length === 0 ? [] : (facts.direction === 'adopt' ? [...describeDeletionRisk(facts, written), ...newlyAdopted.length === 0 ? [] : describeNextUpgrade(facts, newlyAdopted), ...describeFormerOwners(newlyAdopted)] : describeDetachEffects(facts, written)),
		...facts.remarks,
		...buildResumeNotes(facts.owners),
		...buildClusterIdentityNotes(facts),
	];
};
