import {marksOf} from '../../../drift/marks.ts';
import {conditionWith} from '../../../health/read.ts';
import {joinAnd} from '../../../ledger/words.ts';
import {isApiObject} from '../../../object/api-value.ts';
import {liveObjectOf} from '../../../object/live-object.ts';
import {leavingOf} from '../../../ownership/owner-of.ts';
import type {JsonValue} from '../../../record/types.ts';
import type {Facts} from '../../../runbook/types.ts';
import type {Stop} from '../../stops/stop.ts';
import type {PlanStep} from '../../types.ts';
import {deletionOf, heldObject} from '../../writes/object-patch.ts';
import {writeStep} from '../../writes/write-step.ts';
import {offerOf} from '../offer.ts';
import type {Fix, FoundObject, RepairFacts} from '../types.ts';
import {stop, unplanned} from '../words.ts';

/** Returns null if the Job has not finished. */
const endOf = (live: JsonValue): 'succeeded' | 'failed' | null => {
	if (!isApiObject(live)) {
		return null;
	}

	return conditionWith(live, 'Complete', 'True') === null ? (conditionWith(live, 'Failed', 'True') === null ? null : 'failed') : 'succeeded';
};

/** Hook Jobs have the hook annotation but no release name, so ownership has to be inferred from the stored hooks. */
const isHook = (live: JsonValue): boolean => Object.hasOwn(liveObjectOf(live)?.annotations ?? {}, 'helm.sh/hook');

const against = (found: FoundObject, {history}: RepairFacts): readonly Stop[] => {
	const {address, live, logs} = found;
	const owner = marksOf(live);
	const isOther = owner.release !== null && (owner.release !== history.release.name || (owner.namespace ?? history.release.namespace) !== history.release.namespace);
	if (!isHook(live) || isOther) {
		return [stop('not-repairable', isHook(live) ? `The Job belongs to release ${owner.namespace ?? ''}/${owner.release}.` : 'The Job has no helm.sh/hook annotation, so it is not a Helm hook.', address)];
	}

	if (endOf(live) === null) {
		return [stop('job-running', 'The Job has not finished. Deleting it would interrupt its work.', address)];
	}

	return logs === 'unreadable'
		? [stop('log-unread', 'The logs cannot be read, so they cannot be saved before the Job and its pods are deleted.', address)]
		: [];
};

const stepOf = ({address, live, name}: FoundObject): readonly PlanStep[] => {
	const target = heldObject(name, live);
	return target === null
		? []
		: [writeStep(deletionOf(target, 'Background'), {
			title: `delete ${address}, which ${endOf(live) ?? 'ended'}`,
			effect: 'saves the logs, then deletes the Job and its pods; the next hook run recreates the Job',
			precondition: 'the Job still has the planned UID and resourceVersion; otherwise the API server rejects the deletion',
			reverse: 'none: the next hook run recreates the Job; the backup has a copy and its logs',
		})];
};

/** Returns the Jobs given with `--object`, otherwise all finished hook Jobs. */
const meant = ({live, choice}: RepairFacts): readonly FoundObject[] => live
	.filter(found => leavingOf(found.live) === null && (choice.objects.length > 0 || (endOf(found.live) !== null && isHook(found.live))));

const leftOver = ({health}: Facts): readonly string[] => health.known
	? health.value.hooks.filter(({kind, outcome}) => kind === 'Job' && (outcome === 'succeeded' || outcome === 'failed')).map(({name, outcome}) => `Hook Job ${name} of the latest revision ${outcome} and still exists`)
	: [];

/** Deletes finished Jobs that hooks left behind. */
export const hookJobs: Fix = {
	code: 'hook-jobs',
	offers(facts) {
		const left = leftOver(facts);
		return left.length === 0
			? []
			: [offerOf(facts, {
				fix: 'hook-jobs',
				title: 'Delete leftover hook Jobs',
				risk: 'medium',
				evidence: left,
				effect: 'Saves the logs, then deletes the finished Jobs and their pods. Hooks without the before-hook-creation delete policy can then run again.',
				needs: null,
			})];
	},
	plan(repair) {
		const jobs = meant(repair);
		const unknown = repair.unread.map(message => stop('object-unread', message));
		if (jobs.length === 0) {
			return unplanned(...unknown, ...unknown.length > 0 ? [] : [stop('nothing-to-repair', repair.choice.objects.length === 0 ? 'This release has no finished hook Jobs.' : `${joinAnd(repair.choice.objects)}: Job not found.`)]);
		}

		return {
			from: null,
			writes: jobs.flatMap(job => stepOf(job)),
			stops: [...unknown, ...jobs.flatMap(job => against(job, repair))],
			notes: [
				...jobs.filter(({logs}) => logs === 'none').map(({address}) => `${address} no longer has logs.`),
				...repair.facts.lock === null ? [] : ['Hook results show how far the pending operation got. Unlock the release before deleting this evidence.'],
			],
			check: `check that ${joinAnd(jobs.map(({address}) => address))} ${jobs.length === 1 ? 'is' : 'are'} deleted`,
		};
	},
};
