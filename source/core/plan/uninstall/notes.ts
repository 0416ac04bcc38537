import {joinWithAnd} from '../../ledger/words.ts';
import {buildPolicyNotes} from '../../policy/notes.ts';
import {formatCount} from '../../text/plural.ts';
import {buildClientDeadNotes, buildClusterIdentityNotes, buildResumeNotes} from '../shared-notes.ts';
import type {PlannedObject} from '../types.ts';
import {isAlreadyUninstalled, type UninstallFacts} from './facts.ts';
import {isUninstallHook, resolveHookResources, listUninstallHooks} from './hooks.ts';
import {describeHandledFinalizers} from './stops/finalizers.ts';

const formatTruncatedList = (items: readonly string[]): string => items.length <= 4 ? joinWithAnd(items) : `${items.slice(0, 4).join(', ')} and ${items.length - 4} more`;

/** Explains how to recover the release, which depends on `--keep-history`. */
const describeHistoryRetention = (facts: UninstallFacts): string => {
	if (isAlreadyUninstalled(facts)) {
		return 'The release is already uninstalled. Only its records are deleted; no resources are deleted and no hooks run.';
	}

	const {keepHistory, history} = facts;
	const last = history.believed.last ?? '?';
	return keepHistory
		? `--keep-history keeps the release records and marks revision ${last} uninstalled. Rolling back to it recreates the resources. Until then, the name stays in use and upgrades fail.`
		: 'The release records are backed up and deleted, which frees the release name. helm-triage undo restores them unless the name has been reused. Pass --keep-history to keep them.';
};

/** Hook resources are not part of the manifest, so only their delete policies remove them. */
const describeRemainingHooks = (facts: UninstallFacts): readonly string[] => {
	const running = new Set(listUninstallHooks(facts).map(({hook}) => hook));
	const remaining = resolveHookResources(facts).flatMap(({hook, objects}) => objects.map(({address}) => address).filter(address => {
		if (running.has(hook)) {
			return !hook.deletePolicies.includes('hook-succeeded');
		}

		const found = facts.live.get(address);
		return found?.known === true && found.value !== null;
	}));
	return remaining.length === 0 || isAlreadyUninstalled(facts) ? [] : [`${remaining.length === 1 ? 'One hook resource remains' : `${remaining.length} hook resources remain`}: ${formatTruncatedList([...new Set(remaining)])}.`];
};

const describeSkippedHooks = (facts: UninstallFacts): readonly string[] => {
	const names = resolveHookResources(facts).filter(({hook}) => isUninstallHook(hook)).map(({hook}) => `${hook.kind}/${hook.name}`);
	return facts.policy.noHooks.value && names.length > 0 && !isAlreadyUninstalled(facts) ? [`Skipped by --no-hooks: ${formatTruncatedList([...new Set(names)])}. Any backup or cleanup that ${names.length === 1 ? 'it performs' : 'they perform'} will not happen.`] : [];
};

const describeRemainingCrds = ({crds}: UninstallFacts): readonly string[] => crds.length === 0 ? [] : [`CRDs from the chart's crds/ directory remain, with all their custom resources: ${formatTruncatedList(crds)}.`];

const describeRemainingPvcs = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly string[] => {
	const deletedAddresses = new Set(objects.filter(({change}) => change === 'delete').map(({address}) => address));
	const statefulSets = objects.filter(({kind, change}) => kind === 'StatefulSet' && change === 'delete');
	if (!facts.statefulSetPvcs.known) {
		return statefulSets.length === 0 ? [] : [`Could not list the PVCs created by ${formatTruncatedList(statefulSets.map(({address}) => address))}. They are retained by default.`];
	}

	const remaining = facts.statefulSetPvcs.value.filter(({deleted, statefulSet}) => !deleted && deletedAddresses.has(statefulSet)).map(({address}) => address);
	return remaining.length === 0 ? [] : [`${formatCount(remaining.length, 'PVC')} from StatefulSet volumeClaimTemplates ${remaining.length === 1 ? 'remains with its' : 'remain with their'} data: ${formatTruncatedList(remaining)}.`];
};

const describeIgnoredKeepPolicy = (objects: readonly PlannedObject[], isKept: (object: PlannedObject) => boolean): readonly string[] => {
	const annotatedAddresses = objects.filter(object => object.change === 'delete' && isKept(object)).map(({address}) => address);
	return annotatedAddresses.length === 0 ? [] : [`An uninstall ignores helm.sh/resource-policy=keep on live resources, so ${formatTruncatedList(annotatedAddresses)} will still be deleted.`];
};

const describeUnreadableRecords = ({history, keepHistory}: UninstallFacts): readonly string[] => {
	const recordNames = history.revisions.filter(({record}) => record.decoded?.ok === false).map(({record}) => record.object.name);
	return recordNames.length === 0 || keepHistory ? [] : [`Helm cannot read ${formatTruncatedList(recordNames)} and leaves ${recordNames.length === 1 ? 'it' : 'them'} behind. The release name stays in use until ${recordNames.length === 1 ? 'it is' : 'they are'} deleted.`];
};

const describeWaitBehavior = ({policy}: UninstallFacts): readonly string[] => policy.wait.value === 'hookOnly'
	? []
	: ['Helm waits until all resources are deleted. On timeout it fails but still deletes the release records.'];

const describeOrphanedResources = ({history}: UninstallFacts): readonly string[] => {
	const last = history.revisions.find(({revision}) => revision === history.believed.last);
	const {deployed} = history.believed;
	return last !== undefined && deployed !== null && deployed !== last.revision && last.status !== 'uninstalling'
		? [`Helm deletes the resources of revision ${last.revision}, the latest (${last.status ?? 'no status'}). Resources that are only in deployed revision ${deployed} are orphaned.`]
		: [];
};

export const buildUninstallNotes = (facts: UninstallFacts, objects: readonly PlannedObject[], isKept: (object: PlannedObject) => boolean): readonly string[] => [
	describeHistoryRetention(facts),
	...describeOrphanedResources(facts),
	...describeRemainingCrds(facts),
	...describeRemainingPvcs(facts, objects),
	...describeIgnoredKeepPolicy(objects, isKept),
	...describeHandledFinalizers(facts, objects),
	...describeRemainingHooks(facts),
	...describeSkippedHooks(facts),
	...describeWaitBehavior(facts),
	...buildPolicyNotes('uninstall', {...facts, release: facts.history.release}),
	...describeUnreadableRecords(facts),
	...buildClientDeadNotes(facts),
	...buildClusterIdentityNotes(facts),
	...buildResumeNotes(facts.owners),
];
