/** The options for resources without a release record, which Helm cannot change. */
import {isDeepStrictEqual} from 'node:util';
import {findSyncAt, formatSync, type SourceChange, type Sync} from '../../gitops/syncs.ts';
import {quoteCommand} from '../../helm/command.ts';
import {objectAt, textAt, listAt} from '../../kubernetes/fields.ts';
import {parseTimestamp} from '../../shared/time.ts';
import {buildFix, formatResource} from '../causes/cause.ts';
import type {Cause} from '../causes/types.ts';
import {getTimeline} from '../evidence/timeline.ts';
import {getSyncs} from '../facts/gitops.ts';
import {isSameResource} from '../facts/workloads.ts';
import {addWarning} from '../options/options.ts';
import {isInManifest} from '../resources/lookup.ts';
import type {Advice, Facts, Option, Change} from '../types.ts';

type Revert = Pick<Option, 'title' | 'effect'>;

function describeSourceRevert({before, after}: SourceChange): Revert {
	const {targetRevision: oldTarget, ...oldSettings} = before.spec;
	const {targetRevision: newTarget, ...newSettings} = after.spec;
	const revisions = `${before.revision} → ${after.revision}`;
	if (!isDeepStrictEqual(oldSettings, newSettings)) {
		const fields = Object.keys({...oldSettings, ...newSettings}).filter(
			key => !isDeepStrictEqual(oldSettings[key], newSettings[key]),
		);
		const also = before.revision === after.revision ? '' : `, and its revision ${revisions}`;
		return {
			title: "Revert the change to the Application's source",
			effect: `The sync changed ${fields.join(', ')} in the source${also}.`,
		};
	}

	const repository = textAt(after.spec, 'repoURL') ?? 'the repository';
	const chart = textAt(after.spec, 'chart');
	if (chart !== null || oldTarget !== newTarget) {
		return {
			title: `Set the Application's targetRevision back to ${chart === null ? (textAt(before.spec, 'targetRevision') ?? 'HEAD') : before.revision}`,
			effect: `The sync changed ${chart ?? repository} ${revisions}.`,
		};
	}

	// Argo CD records only the newest commit of a sync.
	const log = quoteCommand(['git', 'log', `${before.revision}..${after.revision}`]);
	return {
		title: `Revert the change in Git: commit ${after.revision}, was ${before.revision}`,
		effect: `In ${repository}, ${log} lists the commits that this sync deployed.`,
	};
}

function describeSyncRevert(sync: Sync): Revert | undefined {
	const reverts = sync.changes.map(change => describeSourceRevert(change));
	return reverts.length > 1
		? {title: `Revert the sources of ${formatSync(sync)}`, effect: reverts.map(({effect}) => effect).join(' ')}
		: reverts[0];
}

/** Another application may have written the resource while this one synced. */
const isSynced = ({gitops}: Facts, {manager, resource}: Change): boolean =>
	manager?.startsWith('argocd-') === true &&
	listAt(gitops?.argo?.application?.live, 'status.resources').some(
		({kind, namespace, name}) =>
			kind === resource.kind && namespace === resource.namespace && name === resource.name,
	);

function offerRevert(facts: Facts, change: Change): Option | null {
	const time = parseTimestamp(change.time) ?? 0;
	const rollout = getTimeline(facts)
		.filter(entry => entry.source === 'rollout')
		.find(
			entry =>
				entry.time === time &&
				isSameResource(entry.resource, change.resource) &&
				isInManifest(facts, entry.resource),
		);
	const sync = isSynced(facts, change) ? findSyncAt(getSyncs(facts), time) : rollout?.sync;
	const ofSync = sync && describeSyncRevert(sync);
	if (ofSync === undefined && rollout === undefined) {
		return null;
	}

	const {title, effect} = ofSync ?? {
		title: `Revert the last rollout of ${formatResource(change.resource)}`,
		effect: 'Undo the change with the tool that made it. No commit is known for it.',
	};
	const option: Option = {
		...buildFix(title, {command: null, needs: []}, effect, 'Make the change again.'),
		id: 'upgrade',
		isGuess: change.confidence === 'cannot-tell',
	};
	const hook = listAt(facts.gitops?.argo?.application?.live, 'status.operationState.syncResult.resources').find(
		entry => entry['kind'] === 'Job' && 'hookType' in entry,
	);
	return hook === undefined
		? option
		: addWarning(option, `A revert does not undo what hook Job/${textAt(hook, 'name')} did.`);
}

/** Actions on another release, such as a failed database, still apply. */
const needsNoRecord = ({id, request}: Option): boolean =>
	request === undefined ? id !== 'upgrade' && id !== 'rollback' : request.release !== undefined;

export function adviseWithoutRecords(facts: Facts, cause: Cause, advice: Advice): Advice {
	const selfHeals = objectAt(facts.gitops?.argo?.application?.live, 'spec.syncPolicy.automated')['selfHeal'] === true;
	const kept = advice.options
		.filter(option => needsNoRecord(option))
		.map(option =>
			selfHeals && option.id === 'fix' && option.command !== null
				? addWarning(option, 'Self-heal is on, so Argo CD reverts edits to the fields that it sets.')
				: option,
		);
	const canRevert = cause.severity !== 'info' && cause.upstream === undefined && cause.survivesRollback === undefined;
	const [change] = cause.changes ?? [];
	const revert = canRevert && change !== undefined ? offerRevert(facts, change) : null;
	const fix = kept.find(({id}) => id === advice.recommended);
	const best = cause.prefersFix === true || revert?.isGuess === true ? (fix ?? revert) : (revert ?? fix);
	return {options: revert === null ? kept : [revert, ...kept], recommended: best?.id ?? null, avoid: []};
}
