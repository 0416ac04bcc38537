import {joinAnd} from '../../ledger/words.ts';
import {isKeptLive} from '../../object/resource-policy.ts';
import {clientDeadNotes, clusterNotes, resumeNotes} from '../shared-notes.ts';
import {getsKeep} from './changes.ts';
import {inTheWay, keepWay} from './keep-way.ts';
import {holdersLeft} from './managers.ts';
import type {AdoptFacts, AdoptObject} from './types.ts';

type Decided = {readonly object: AdoptObject; readonly address: string; readonly isWritten: boolean};

const many = (objects: readonly Decided[]): string => objects.length <= 3 ? joinAnd(objects.map(({address}) => address)) : `${objects.slice(0, 3).map(({address}) => address).join(', ')} and ${objects.length - 3} more`;

/** Warns that Helm can delete a resource once it is adopted. */
const ofDeletion = (facts: AdoptFacts, written: readonly Decided[]): readonly string[] => {
	const {history: {release}} = facts;
	const kept = written.filter(({object}) => getsKeep(object, facts) || isKeptLive(object.live));
	const free = written.filter(one => !kept.includes(one));
	return [
		...free.length === 0 ? [] : [`Once a revision of ${release.name} lists ${many(free)}, Helm deletes ${free.length === 1 ? 'it' : 'them'} on uninstall, or on a rollback or upgrade to a manifest without ${free.length === 1 ? 'it' : 'them'}.`],
		...kept.length === 0 ? [] : [`helm.sh/resource-policy: keep on a live resource applies to upgrades and rollbacks. An uninstall deletes ${many(kept)} unless the stored manifest also has the annotation. Add it to the chart, or run \`helm-triage repair ${release.name} --fix keep\` once a revision lists ${kept.length === 1 ? 'it' : 'them'}.`],
	];
};

const ofContent = ({history: {release}}: AdoptFacts, written: readonly Decided[]): readonly string[] => {
	const held = written.map(({object, address}) => ({address, holders: holdersLeft(object.live)})).filter(({holders}) => holders.length > 0);
	return [
		`Only metadata changes now. The next upgrade of ${release.name} that includes ${written.length === 1 ? 'the resource' : 'these resources'} applies the chart's content.`,
		...held.map(({address, holders}) => `${joinAnd(holders)} ${holders.length === 1 ? 'owns' : 'own'} fields of ${address}. If the chart changes them, Helm 4 fails with a conflict unless you pass --force-conflicts.`),
	];
};

/** A deleted or uninstalled release can be restored and reclaim its resources. */
const ofFormer = (written: readonly Decided[]): readonly string[] => written.flatMap(({object: {marked}, address}) => marked?.state === 'uninstalled'
	? [`${address} belonged to release ${marked.namespace}/${marked.name}, which was uninstalled with --keep-history. Rolling back that release would reclaim it.`]
	: (marked?.state === 'none' ? [`${address} has the ownership metadata of release ${marked.namespace}/${marked.name}, which has no release records.`] : []));

const ofLetting = ({history: {release}, keep}: AdoptFacts, written: readonly Decided[]): readonly string[] => [
	`${release.name} will no longer own ${many(written)}. An upgrade that includes ${written.length === 1 ? 'it' : 'them'} fails with "invalid ownership metadata" unless the deployed revision already lists ${written.length === 1 ? 'it' : 'them'}.`,
	...keep ? ['helm.sh/resource-policy: keep stays on the resource but has no effect while no release owns it.'] : [],
];

/** Returns informational notes, which never block the plan. */
export const adoptNotes = (facts: AdoptFacts, decided: readonly Decided[]): readonly string[] => {
	const written = decided.filter(({isWritten}) => isWritten);
	const taken = written.filter(({object}) => object.owner.kind !== 'this-release');
	const foreign = facts.direction === 'adopt'
		? decided.flatMap(({object, address}) => {
			const other = object.found === 'one' ? inTheWay(object) : null;
			return other === null || object.owner.kind === 'controller' ? [] : [keepWay(facts, address, other)];
		})
		: [];
	return [
		...clientDeadNotes(facts),
		...foreign,
		...written.length === 0 ? [] : (facts.direction === 'adopt' ? [...ofDeletion(facts, written), ...taken.length === 0 ? [] : ofContent(facts, taken), ...ofFormer(taken)] : ofLetting(facts, written)),
		...facts.remarks,
		...resumeNotes(facts.owners),
		...clusterNotes(facts),
	];
};
