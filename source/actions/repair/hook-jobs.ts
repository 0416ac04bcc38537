import {readHelmOwnership} from '../../drift/desired.ts';
import {getAnnotations} from '../../kubernetes/fields.ts';
import {findConditionWithStatus} from '../../kubernetes/object-fields.ts';
import type {ObjectName} from '../../kubernetes/resource-name.ts';
import {formatResourceAddress} from '../../manifest/address.ts';
import {splitManifest} from '../../manifest/split.ts';
import {getTargetNamespace} from '../../release/history/identity.ts';
import {getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import type {History} from '../../release/history/types.ts';
import {compact} from '../../shared/compact.ts';
import {joinWithAnd} from '../../shared/format.ts';
import type {JsonValue} from '../../shared/json.ts';
import {getPendingDeletion} from '../../triage/owners.ts';
import {createRepairSuggestion} from '../../triage/repairs.ts';
import type {Facts} from '../../triage/types.ts';
import type {PlanStep} from '../plan/types.ts';
import {type Blocker, createBlocker} from '../plan/blocker.ts';
import {buildResourceDeletion, createWriteStep, pinResource} from '../plan/writes.ts';
import {createBlockedRepair, type Fix, type RepairFacts, type RepairTarget, blockRepair} from './types.ts';

/** Returns null if the Job has not finished. */
const getJobResult = (live: JsonValue): 'succeeded' | 'failed' | null => {
	if (findConditionWithStatus(live, 'Complete', 'True') !== null) {
		return 'succeeded';
	}

	return findConditionWithStatus(live, 'Failed', 'True') === null ? null : 'failed';
};

/** Hook Jobs have the hook annotation but no release name, so ownership has to be inferred from the stored hooks. */
const hasHookAnnotation = (live: JsonValue): boolean => Object.hasOwn(getAnnotations(live), 'helm.sh/hook');

const checkJobDeletable = (job: RepairTarget, {history}: RepairFacts): readonly Blocker[] => {
	const {address, live, logs} = job;
	const owner = readHelmOwnership(live);
	const belongsToOtherRelease =
		owner.release !== null &&
		(owner.release !== history.release.name ||
			(owner.namespace ?? getTargetNamespace(history.release)) !== getTargetNamespace(history.release));
	if (!hasHookAnnotation(live) || belongsToOtherRelease) {
		return [
			createBlocker(
				'not-repairable',
				hasHookAnnotation(live)
					? `The Job belongs to release ${owner.namespace ?? ''}/${owner.release}.`
					: 'The Job has no helm.sh/hook annotation, so it is not a Helm hook.',
				address,
			),
		];
	}

	if (getJobResult(live) === null) {
		return [
			createBlocker('job-running', 'The Job has not finished. Deleting it would interrupt its work.', address),
		];
	}

	return logs === 'unreadable'
		? [
				createBlocker(
					'log-unread',
					'The logs cannot be read, so they cannot be saved before the Job and its pods are deleted.',
					address,
				),
			]
		: [];
};

const buildJobDeletionSteps = ({address, live, name}: RepairTarget): readonly PlanStep[] => {
	const target = pinResource(name, live);
	return target === null
		? []
		: [
				createWriteStep(buildResourceDeletion(target, 'Background'), {
					title: `delete ${address}, which ${getJobResult(live) ?? 'ended'}`,
					effect: 'saves the logs, then deletes the Job and its pods; the next hook run recreates the Job',
					precondition:
						'the Job still has the planned UID and resourceVersion; otherwise the API server rejects the deletion',
					reverse: 'none; the next hook run recreates the Job; the backup has a copy and its logs',
				}),
			];
};

/** Returns the Jobs given with `--object`, otherwise all finished hook Jobs. */
const selectJobsToDelete = ({live, choice}: RepairFacts): readonly RepairTarget[] =>
	live.filter(
		job =>
			getPendingDeletion(job.live) === null &&
			(choice.objects.length > 0 || (getJobResult(job.live) !== null && hasHookAnnotation(job.live))),
	);

const describeLeftoverJobs = ({health}: Facts): readonly string[] =>
	health.known
		? health.value.hooks
				.filter(({kind, outcome}) => kind === 'Job' && (outcome === 'succeeded' || outcome === 'failed'))
				.map(({name, outcome}) => `Hook Job ${name} of the latest revision ${outcome} and still exists`)
		: [];

/** Deletes finished Jobs that hooks left behind. */
export const hookJobsFix: Fix = {
	offers(facts) {
		const evidence = describeLeftoverJobs(facts);
		return evidence.length === 0
			? []
			: [
					createRepairSuggestion(facts, {
						fix: 'hook-jobs',
						title: 'Delete leftover hook Jobs',
						risk: 'medium',
						evidence,
						effect:
							'Saves the logs, then deletes the finished Jobs and their pods. ' +
							'Hooks without the before-hook-creation delete policy can then run again.',
						needs: null,
					}),
				];
	},
	plan(repair) {
		const jobs = selectJobsToDelete(repair);
		const readBlockers = repair.readErrors.map(message => createBlocker('object-unread', message));
		if (jobs.length === 0) {
			const {objects} = repair.choice;
			const message =
				objects.length === 0
					? 'This release has no finished hook Jobs.'
					: `${joinWithAnd(objects)}: Job not found.`;
			return readBlockers.length > 0
				? createBlockedRepair(...readBlockers)
				: blockRepair('nothing-to-repair', message);
		}

		return {
			from: null,
			writes: jobs.flatMap(job => buildJobDeletionSteps(job)),
			blockers: [...readBlockers, ...jobs.flatMap(job => checkJobDeletable(job, repair))],
			notes: compact([
				...jobs.filter(({logs}) => logs === 'none').map(({address}) => `${address} no longer has logs.`),
				repair.facts.lock !== null &&
					'Hook results show how far the pending operation got. Unlock the release before deleting this evidence.',
			]),
			check: `check that ${joinWithAnd(jobs.map(({address}) => address))} ${jobs.length === 1 ? 'is' : 'are'} deleted`,
		};
	},
};

/** A hook manifest shared by several revisions counts once. */
const maxParsedHookManifests = 500;

/** Returns the hook Jobs defined in any readable revision, keyed by address. */
export const findStoredHookJobs = (history: History): ReadonlyMap<string, ObjectName> => {
	const namespace = getTargetNamespace(history.release) ?? '';
	const manifests = new Set(
		getRevisionsVisibleToHelm(history).flatMap(
			({record}) => record.decoded?.release?.hooks.map(({manifest}) => manifest) ?? [],
		),
	);
	return new Map(
		manifests
			.values()
			.take(maxParsedHookManifests)
			.flatMap(text => splitManifest(text))
			.filter(({kind, name}) => kind === 'Job' && name !== null)
			.map((document): ObjectName => ({
				apiVersion: document.apiVersion ?? 'batch/v1',
				kind: 'Job',
				namespace: document.namespace ?? namespace,
				name: document.name!,
			}))
			.map(job => [formatResourceAddress(job), job]),
	);
};
