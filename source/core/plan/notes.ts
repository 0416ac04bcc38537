import {helmManager} from '../drift/fields/ours.ts';
import {formatFieldPath} from '../drift/path.ts';
import type {ManifestChanges} from '../manifest/compare-manifests.ts';
import {buildPolicyNotes} from '../policy/notes.ts';
import {formatCount} from '../text/plural.ts';
import {getRollbackApplyMethod, findStoredRevision, type RollbackFacts} from './facts.ts';
import {listStartedHooks} from './hooks.ts';
import {predictPrunedRecords} from './rehearsal/prunes.ts';
import {buildClientDeadNotes, buildClusterIdentityNotes, buildResumeNotes} from './shared-notes.ts';
import type {PlannedImage, PlannedObject} from './types.ts';

const formatTruncatedList = (items: readonly string[]): string => items.length <= 3 ? items.join(', ') : `${items.slice(0, 3).join(', ')} and ${items.length - 3} more`;

const listHooksSinceTarget = ({history, to}: RollbackFacts): string[] => history.revisions
	.filter(({revision}) => revision !== null && revision > to)
	.flatMap(({revision, record}) => listStartedHooks(record.decoded?.release ?? null).map(label => `${label} in revision ${revision}`));

/**
 * Describes the apply method and whether it differs from the latest revision's. See `getUpgradeServerSideValue` and
 * `performRollback` in Helm 4.3.1; verified on Helm 3 and 4.
 */
const describeApplyMethod = (facts: RollbackFacts): string => {
	const {history, to} = facts;
	const method = getRollbackApplyMethod(facts);
	const last = findStoredRevision(history, history.believed.last)?.applyMethod ?? null;
	const effect = method === 'ssa'
		? 'Helm uses server-side apply and fails with a conflict if another field manager has changed a manifest field'
		: 'Helm uses client-side apply and reverts outside changes to manifest fields; for custom resources it sends only the differences between the two revisions';
	const before = last === 'ssa' ? 'ssa' : 'csa';
	return before === method || last === null
		? `${effect}.`
		: `${effect}. The latest revision was applied ${before === 'ssa' ? 'server-side' : 'client-side'}; this rollback and the next upgrade use the apply method of revision ${to}.`;
};

/** Reports fields that will still differ from the target after a successful rollback. */
const describeUnrestoredFields = (objects: readonly PlannedObject[], to: number): readonly string[] => {
	const unrestored = objects.flatMap(({address, fields}) => fields.filter(({outcome}) => outcome === 'survives').map(({path}) => `${formatFieldPath(path)} of ${address}`));
	return unrestored.length === 0 ? [] : [`${unrestored.length === 1 ? 'One field' : `${unrestored.length} fields`} will still differ from revision ${to} after Helm succeeds: ${formatTruncatedList(unrestored)}.`];
};

/** Changes by other field managers may have been deliberate, and the rollback leaves no trace of them. */
const describeOverwrittenFields = (objects: readonly PlannedObject[]): readonly string[] => {
	const fields = objects.flatMap(({address, fields: all}) => all
		.filter(({outcome, taken: forcedFields, owner}) => outcome === 'restored' && !forcedFields && owner !== null && owner.manager !== helmManager && owner.label?.startsWith('perhaps ') !== true)
		.map(({path, owner}) => `${formatFieldPath(path)} of ${address} (${owner!.label ?? owner!.manager ?? 'unknown manager'})`));
	return fields.length === 0 ? [] : [`${fields.length === 1 ? 'One field' : `${fields.length} fields`} set outside Helm will be overwritten: ${formatTruncatedList(fields)}.`];
};

const describeForcedFields = (objects: readonly PlannedObject[]): readonly string[] => {
	const forcedFields = objects.flatMap(({address, fields}) => fields.filter(field => field.taken).map(({path, owner}) => `${formatFieldPath(path)} of ${address} from ${owner?.label ?? owner?.manager ?? 'another field manager'}`));
	return forcedFields.length === 0 ? [] : [`--force-conflicts takes ownership of ${formatCount(forcedFields.length, 'field')}: ${forcedFields.join('; ')}.`];
};

const describeUnusedImages = (images: readonly PlannedImage[]): readonly string[] => {
	const unusedImages = images.filter(({seen}) => seen === 'nowhere').map(({image}) => image);
	return unusedImages.length === 0 ? [] : [`No pod or ReplicaSet in this namespace uses ${formatTruncatedList(unusedImages)}. Check that ${unusedImages.length === 1 ? 'it' : 'they'} can still be pulled.`];
};

const describePrunedRevisions = ({history, policy, to}: RollbackFacts): readonly string[] => {
	const pruned = predictPrunedRecords(history, policy.historyMax.value);
	return pruned.length === 0 ? [] : [`--history-max=${policy.historyMax.value} deletes ${pruned.length === 1 ? 'revision' : 'revisions'} ${formatTruncatedList(pruned.map(({revision}) => String(revision ?? '?')))}${pruned.some(({revision}) => revision === to) ? ', including the rollback target,' : ''} before anything is applied.`];
};

const describeSkippedDryRuns = ({dryRunResult: dryRunResults}: RollbackFacts): readonly string[] => {
	const why = dryRunResults.entries().flatMap(([address, answer]) => answer.kind === 'not-tried' ? [`${address} (${answer.why})`] : []).toArray();
	return why.length === 0 ? [] : [`Checked against built-in rules only, without a server-side dry run: ${formatTruncatedList(why)}.`];
};

const describeOfflineLimits = (live: RollbackFacts['live']): string => live.values().some(({known}) => known)
	? 'Not checked without a cluster connection: removed APIs.'
	: 'Not checked without a cluster connection or live resources: removed APIs, resource ownership, field conflicts, immutable fields and helm.sh/resource-policy.';

type RollbackPreview = {readonly changes: ManifestChanges; readonly objects: readonly PlannedObject[]; readonly images: readonly PlannedImage[]};

/** Returns informational notes, which never block the plan. */
export const buildRollbackNotes = (facts: RollbackFacts, {changes, objects, images}: RollbackPreview): readonly string[] => {
	const {history, lock, served, live, to} = facts;
	const skipped = history.revisions.filter(({record}) => record.decoded !== null && !record.decoded.ok);
	const deployed = history.anomalies.find(({code}) => code === 'several-deployed');
	const last = findStoredRevision(history, history.believed.last);
	const startedHooks = listHooksSinceTarget(facts);
	const generated = facts.target.filter(({name, generateName}) => name === null && generateName !== null);
	const {recommendation} = facts;
	return [
		...recommendation === null ? [] : [`Revision ${to} was chosen: ${recommendation.why}.${recommendation.passedOver.length === 0 ? '' : ` Skipped: ${recommendation.passedOver.slice(0, 5).map(({revision, why}) => `revision ${revision} (${why})`).join(', ')}${recommendation.passedOver.length > 5 ? ' and older ones' : ''}.`}`],
		...buildClientDeadNotes(facts),
		...lock !== null && lock.revision === history.believed.last ? [`Revision ${lock.revision} keeps its status permanently; the new revision clears the lock.`] : [],
		...startedHooks.length === 0 ? [] : [`Hooks that may have run since revision ${to}: ${formatTruncatedList(startedHooks)}. A rollback does not revert their effects.`],
		...deployed === undefined ? [] : [`Revisions ${deployed.revisions.join(' and ')} are both marked deployed; Helm marks all of them superseded.`],
		...last?.status === 'uninstalled' ? [`Revision ${last.revision} was uninstalled, so all resources of revision ${to} will be recreated.`] : [],
		...skipped.length === 0 ? [] : [`Helm skips ${skipped.length === 1 ? 'a release record' : `${skipped.length} release records`} that it cannot read: ${formatTruncatedList(skipped.map(({record}) => record.object.name))}.`],
		...generated.length === 0 ? [] : [`${generated.length === 1 ? 'One resource uses' : `${generated.length} resources use`} generateName and will be created again on every rollback.`],
		...changes.same.length + changes.changed.length === 0 ? [] : [describeApplyMethod(facts)],
		...describeUnrestoredFields(objects, to),
		...describeOverwrittenFields(objects),
		...describeForcedFields(objects),
		...describeUnusedImages(images),
		...describePrunedRevisions(facts),
		...buildPolicyNotes('rollback', facts),
		...describeSkippedDryRuns(facts),
		...buildResumeNotes(facts.owners),
		...buildClusterIdentityNotes(facts),
		...served.known ? [] : [describeOfflineLimits(live)],
	];
};
