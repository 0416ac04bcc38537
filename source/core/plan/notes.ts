import {helmManager} from '../drift/fields/ours.ts';
import {printPath} from '../drift/path.ts';
import type {ManifestChanges} from '../manifest/compare-manifests.ts';
import {policyNotes} from '../policy/notes.ts';
import {counted} from '../text/plural.ts';
import {methodOf, revisionOf, type RollbackFacts} from './facts.ts';
import {ranHooks} from './hooks.ts';
import {prunedRecords} from './rehearsal/prunes.ts';
import {clientDeadNotes, clusterNotes, resumeNotes} from './shared-notes.ts';
import type {PlannedImage, PlannedObject} from './types.ts';

const list = (items: readonly string[]): string => items.length <= 3 ? items.join(', ') : `${items.slice(0, 3).join(', ')} and ${items.length - 3} more`;

const ranSince = ({history, to}: RollbackFacts): string[] => history.revisions
	.filter(({revision}) => revision !== null && revision > to)
	.flatMap(({revision, record}) => ranHooks(record.decoded?.release ?? null).map(words => `${words} in revision ${revision}`));

/**
 * Describes the apply method and whether it differs from the latest revision's. See `getUpgradeServerSideValue` and
 * `performRollback` in Helm 4.3.1; verified on Helm 3 and 4.
 */
const methodNote = (facts: RollbackFacts): string => {
	const {history, to} = facts;
	const method = methodOf(facts);
	const last = revisionOf(history, history.believed.last)?.applyMethod ?? null;
	const effect = method === 'ssa'
		? 'Helm uses server-side apply and fails with a conflict if another field manager has changed a manifest field'
		: 'Helm uses client-side apply and reverts outside changes to manifest fields; for custom resources it sends only the differences between the two revisions';
	const before = last === 'ssa' ? 'ssa' : 'csa';
	return before === method || last === null
		? `${effect}.`
		: `${effect}. The latest revision was applied ${before === 'ssa' ? 'server-side' : 'client-side'}; this rollback and the next upgrade use the apply method of revision ${to}.`;
};

/** Reports fields that will still differ from the target after a successful rollback. */
const survivors = (objects: readonly PlannedObject[], to: number): readonly string[] => {
	const left = objects.flatMap(({address, fields}) => fields.filter(({outcome}) => outcome === 'survives').map(({path}) => `${printPath(path)} of ${address}`));
	return left.length === 0 ? [] : [`${left.length === 1 ? 'One field' : `${left.length} fields`} will still differ from revision ${to} after Helm succeeds: ${list(left)}.`];
};

/** Changes by other field managers may have been deliberate, and the rollback leaves no trace of them. */
const overwritten = (objects: readonly PlannedObject[]): readonly string[] => {
	const fields = objects.flatMap(({address, fields: all}) => all
		.filter(({outcome, taken, owner}) => outcome === 'restored' && !taken && owner !== null && owner.manager !== helmManager && owner.words?.startsWith('perhaps ') !== true)
		.map(({path, owner}) => `${printPath(path)} of ${address} (${owner!.words ?? owner!.manager ?? 'unknown manager'})`));
	return fields.length === 0 ? [] : [`${fields.length === 1 ? 'One field' : `${fields.length} fields`} set outside Helm will be overwritten: ${list(fields)}.`];
};

const takings = (objects: readonly PlannedObject[]): readonly string[] => {
	const taken = objects.flatMap(({address, fields}) => fields.filter(field => field.taken).map(({path, owner}) => `${printPath(path)} of ${address} from ${owner?.words ?? owner?.manager ?? 'another field manager'}`));
	return taken.length === 0 ? [] : [`--force-conflicts takes ownership of ${counted(taken.length, 'field')}: ${taken.join('; ')}.`];
};

const imageNote = (images: readonly PlannedImage[]): readonly string[] => {
	const nowhere = images.filter(({seen}) => seen === 'nowhere').map(({image}) => image);
	return nowhere.length === 0 ? [] : [`No pod or ReplicaSet in this namespace uses ${list(nowhere)}. Check that ${nowhere.length === 1 ? 'it' : 'they'} can still be pulled.`];
};

const pruneNote = ({history, policy, to}: RollbackFacts): readonly string[] => {
	const pruned = prunedRecords(history, policy.historyMax.value);
	return pruned.length === 0 ? [] : [`--history-max=${policy.historyMax.value} deletes ${pruned.length === 1 ? 'revision' : 'revisions'} ${list(pruned.map(({revision}) => String(revision ?? '?')))}${pruned.some(({revision}) => revision === to) ? ', including the rollback target,' : ''} before anything is applied.`];
};

const notTried = ({tried}: RollbackFacts): readonly string[] => {
	const why = tried.entries().flatMap(([address, answer]) => answer.kind === 'not-tried' ? [`${address} (${answer.why})`] : []).toArray();
	return why.length === 0 ? [] : [`Checked against built-in rules only, without a server-side dry run: ${list(why)}.`];
};

const unchecked = (live: RollbackFacts['live']): string => live.values().some(({known}) => known)
	? 'Not checked without a cluster connection: removed APIs.'
	: 'Not checked without a cluster connection or live resources: removed APIs, resource ownership, field conflicts, immutable fields and helm.sh/resource-policy.';

type Noted = {readonly changes: ManifestChanges; readonly objects: readonly PlannedObject[]; readonly images: readonly PlannedImage[]};

/** Returns informational notes, which never block the plan. */
export const planNotes = (facts: RollbackFacts, {changes, objects, images}: Noted): readonly string[] => {
	const {history, lock, served, live, to} = facts;
	const skipped = history.revisions.filter(({record}) => record.decoded !== null && !record.decoded.ok);
	const deployed = history.anomalies.find(({code}) => code === 'several-deployed');
	const last = revisionOf(history, history.believed.last);
	const ran = ranSince(facts);
	const generated = facts.target.filter(({name, generateName}) => name === null && generateName !== null);
	const {recommendation} = facts;
	return [
		...recommendation === null ? [] : [`Revision ${to} was chosen: ${recommendation.why}.${recommendation.passedOver.length === 0 ? '' : ` Skipped: ${recommendation.passedOver.slice(0, 5).map(({revision, why}) => `revision ${revision} (${why})`).join(', ')}${recommendation.passedOver.length > 5 ? ' and older ones' : ''}.`}`],
		...clientDeadNotes(facts),
		...lock !== null && lock.revision === history.believed.last ? [`Revision ${lock.revision} keeps its status permanently; the new revision clears the lock.`] : [],
		...ran.length === 0 ? [] : [`Hooks that may have run since revision ${to}: ${list(ran)}. A rollback does not revert their effects.`],
		...deployed === undefined ? [] : [`Revisions ${deployed.revisions.join(' and ')} are both marked deployed; Helm marks all of them superseded.`],
		...last?.status === 'uninstalled' ? [`Revision ${last.revision} was uninstalled, so all resources of revision ${to} will be recreated.`] : [],
		...skipped.length === 0 ? [] : [`Helm skips ${skipped.length === 1 ? 'a release record' : `${skipped.length} release records`} that it cannot read: ${list(skipped.map(({record}) => record.object.name))}.`],
		...generated.length === 0 ? [] : [`${generated.length === 1 ? 'One resource uses' : `${generated.length} resources use`} generateName and will be created again on every rollback.`],
		...changes.same.length + changes.changed.length === 0 ? [] : [methodNote(facts)],
		...survivors(objects, to),
		...overwritten(objects),
		...takings(objects),
		...imageNote(images),
		...pruneNote(facts),
		...policyNotes('rollback', facts),
		...notTried(facts),
		...resumeNotes(facts.owners),
		...clusterNotes(facts),
		...served.known ? [] : [unchecked(live)],
	];
};
