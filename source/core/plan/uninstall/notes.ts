import {joinAnd} from '../../ledger/words.ts';
import {policyNotes} from '../../policy/notes.ts';
import {counted} from '../../text/plural.ts';
import {clientDeadNotes, clusterNotes, resumeNotes} from '../shared-notes.ts';
import type {PlannedObject} from '../types.ts';
import {onlyRecordsLeft, type UninstallFacts} from './facts.ts';
import {isUninstallHook, placedHooks, runningHooks} from './hooks.ts';
import {handledNotes} from './stops/finalizers.ts';

const list = (items: readonly string[]): string => items.length <= 4 ? joinAnd(items) : `${items.slice(0, 4).join(', ')} and ${items.length - 4} more`;

/** Explains how to recover the release, which depends on `--keep-history`. */
const historyNote = (facts: UninstallFacts): string => {
	if (onlyRecordsLeft(facts)) {
		return 'The release is already uninstalled. Only its records are deleted; no resources are deleted and no hooks run.';
	}

	const {keepHistory, history} = facts;
	const last = history.believed.last ?? '?';
	return keepHistory
		? `--keep-history keeps the release records and marks revision ${last} uninstalled. Rolling back to it recreates the resources. Until then, the name stays in use and upgrades fail.`
		: 'The release records are backed up and deleted, which frees the release name. helm-triage undo restores them unless the name has been reused. Pass --keep-history to keep them.';
};

/** Hook resources are not part of the manifest, so only their delete policies remove them. */
const hookNote = (facts: UninstallFacts): readonly string[] => {
	const running = new Set(runningHooks(facts).map(({hook}) => hook));
	const stays = placedHooks(facts).flatMap(({hook, objects}) => objects.map(({address}) => address).filter(address => {
		if (running.has(hook)) {
			return !hook.deletePolicies.includes('hook-succeeded');
		}

		const found = facts.live.get(address);
		return found?.known === true && found.value !== null;
	}));
	return stays.length === 0 || onlyRecordsLeft(facts) ? [] : [`${stays.length === 1 ? 'One hook resource remains' : `${stays.length} hook resources remain`}: ${list([...new Set(stays)])}.`];
};

const skippedHooks = (facts: UninstallFacts): readonly string[] => {
	const names = placedHooks(facts).filter(({hook}) => isUninstallHook(hook)).map(({hook}) => `${hook.kind}/${hook.name}`);
	return facts.policy.noHooks.value && names.length > 0 && !onlyRecordsLeft(facts) ? [`Skipped by --no-hooks: ${list([...new Set(names)])}. Any backup or cleanup that ${names.length === 1 ? 'it performs' : 'they perform'} will not happen.`] : [];
};

const crdNote = ({crds}: UninstallFacts): readonly string[] => crds.length === 0 ? [] : [`CRDs from the chart's crds/ directory remain, with all their custom resources: ${list(crds)}.`];

const claimNote = (facts: UninstallFacts, objects: readonly PlannedObject[]): readonly string[] => {
	const going = new Set(objects.filter(({change}) => change === 'delete').map(({address}) => address));
	const makers = objects.filter(({kind, change}) => kind === 'StatefulSet' && change === 'delete');
	if (!facts.madeClaims.known) {
		return makers.length === 0 ? [] : [`Could not list the PVCs created by ${list(makers.map(({address}) => address))}. They are retained by default.`];
	}

	const stays = facts.madeClaims.value.filter(({deleted, maker}) => !deleted && going.has(maker)).map(({address}) => address);
	return stays.length === 0 ? [] : [`${counted(stays.length, 'PVC')} from StatefulSet volumeClaimTemplates ${stays.length === 1 ? 'remains with its' : 'remain with their'} data: ${list(stays)}.`];
};

const liveKeepNote = (objects: readonly PlannedObject[], isKept: (object: PlannedObject) => boolean): readonly string[] => {
	const deceived = objects.filter(object => object.change === 'delete' && isKept(object)).map(({address}) => address);
	return deceived.length === 0 ? [] : [`An uninstall ignores helm.sh/resource-policy=keep on live resources, so ${list(deceived)} will still be deleted.`];
};

const unreadableRecords = ({history, keepHistory}: UninstallFacts): readonly string[] => {
	const left = history.revisions.filter(({record}) => record.decoded?.ok === false).map(({record}) => record.object.name);
	return left.length === 0 || keepHistory ? [] : [`Helm cannot read ${list(left)} and leaves ${left.length === 1 ? 'it' : 'them'} behind. The release name stays in use until ${left.length === 1 ? 'it is' : 'they are'} deleted.`];
};

const waitNote = ({policy}: UninstallFacts): readonly string[] => policy.wait.value === 'hookOnly'
	? []
	: ['Helm waits until all resources are deleted. On timeout it fails but still deletes the release records.'];

const neverDeployed = ({history}: UninstallFacts): readonly string[] => {
	const last = history.revisions.find(({revision}) => revision === history.believed.last);
	const {deployed} = history.believed;
	return last !== undefined && deployed !== null && deployed !== last.revision && last.status !== 'uninstalling'
		? [`Helm deletes the resources of revision ${last.revision}, the latest (${last.status ?? 'no status'}). Resources that are only in deployed revision ${deployed} are orphaned.`]
		: [];
};

export const uninstallNotes = (facts: UninstallFacts, objects: readonly PlannedObject[], isKept: (object: PlannedObject) => boolean): readonly string[] => [
	historyNote(facts),
	...neverDeployed(facts),
	...crdNote(facts),
	...claimNote(facts, objects),
	...liveKeepNote(objects, isKept),
	...handledNotes(facts, objects),
	...hookNote(facts),
	...skippedHooks(facts),
	...waitNote(facts),
	...policyNotes('uninstall', {...facts, release: facts.history.release}),
	...unreadableRecords(facts),
	...clientDeadNotes(facts),
	...clusterNotes(facts),
	...resumeNotes(facts.owners),
];
