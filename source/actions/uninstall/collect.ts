import type {PolicyFlags} from '../../config/policy.ts';
import {findTransitiveDependents} from '../../config/types.ts';
import {parseReleaseAddress} from '../../release/address.ts';
import {buildReleaseRow, groupRecordsByRelease} from '../../release/history/summaries.ts';
import {findRelease} from '../../session/find-release.ts';
import {withCachedPayload} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {createProgressStep, drainSteps, type AsyncTask, type ProgressStep} from '../../shared/progress.ts';
import {notRequested, ok, type Result} from '../../shared/result.ts';
import {collectFactsForPlan, openPlanningSession} from '../plan/facts.ts';
import type {PlanTarget} from '../plan/types.ts';
import {collectHelmContext, failWithoutRecords, finishPlanning} from '../preflight/collect.ts';
import {detectSequencing} from '../preflight/sequencing.ts';
import {planWrites} from '../writes/collect.ts';
import {buildUninstallPlan} from './plan.ts';
import {collectUninstallFacts} from './read-objects.ts';
import {buildCancelUninstallPlan} from './restore.ts';
import type {CancelUninstallPlan, DependentRelease, UninstallFacts, UninstallPlan} from './types.ts';

/**
 * Checks record metadata for which of these releases are installed. A failed lookup is included with `seen: false`.
 * Releases uninstalled with `--keep-history` are omitted.
 */
const findInstalledDependents = async (
	session: Session,
	releases: readonly string[],
	signal: AbortSignal,
): Promise<readonly DependentRelease[]> => {
	const dependents = await Promise.all(
		releases.map(async (release): Promise<DependentRelease | null> => {
			const found = await drainSteps(findRelease(session, parseReleaseAddress(release), signal));
			if (!found.ok) {
				return found.problem.code === 'not-found' ? null : {release, seen: false};
			}

			const [summary] = groupRecordsByRelease(
				found.value.objects.map(object => withCachedPayload(session, object)),
			).map(group => buildReleaseRow(group));
			return summary?.status === 'uninstalled' ? null : {release, seen: true};
		}),
	);
	return dependents.filter(dependent => dependent !== null);
};

export type UninstallInput = PlanTarget & {
	/** Keeps the release records and marks the latest one `uninstalled`. */
	readonly keepHistory: boolean;
	/** Releases uninstalled in the same group, as `NAMESPACE/NAME`. */
	readonly groupMembers?: readonly string[];

	/** Overrides for the default Helm flags. */
	readonly flags: PolicyFlags;
};

/** Reads the release's history, lock state and owners, and everything that an uninstall would affect. */
async function* readUninstallFacts(
	session: Session,
	input: UninstallInput,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<UninstallFacts>, void> {
	const {namespace, name, keepHistory, groupMembers: groupReleases = [], acknowledge, flags} = input;
	const cachedSession = openPlanningSession(session);
	const read = yield* collectFactsForPlan(cachedSession, {namespace, name, sampleLogs: false}, signal);
	if (!read.ok) {
		return read;
	}

	const {history, facts} = read.value;
	if (history.revisions.length === 0) {
		return failWithoutRecords(session, history, 'uninstall');
	}

	yield createProgressStep('identifying the cluster');
	const context = await collectHelmContext(
		cachedSession,
		read.value,
		{operation: 'uninstall', acknowledge, flags},
		signal,
	);
	if (!context.ok) {
		return context;
	}

	const dependentNames = findTransitiveDependents(
		`${context.value.cluster.namespace}/${history.release.name}`,
		session.config.dependencies,
	).difference(new Set(groupReleases));
	const dependents = await findInstalledDependents(session, [...dependentNames].toSorted(), signal);
	const home = facts.clusterContext.known ? facts.clusterContext.value.namespace : notRequested;
	return ok(yield* collectUninstallFacts(cachedSession, {...context.value, home, keepHistory, dependents}, signal));
}

/**
 * Predicts which resources an uninstall will delete, keep, delete by cascade or leave stuck. Makes no changes.
 * `helm uninstall --dry-run` is not used because it does not inspect live resources.
 * Errors: read errors, `not-found` if the release has no records, `interrupted`.
 */
export async function* planUninstall(
	session: Session,
	input: UninstallInput,
	signal: AbortSignal,
): AsyncTask<UninstallPlan> {
	const read = yield* readUninstallFacts(session, input, signal);
	return read.ok
		? finishPlanning(buildUninstallPlan(await detectSequencing(session, read.value, 'uninstall', signal)), signal)
		: read;
}

/**
 * Plans reverting an incomplete uninstall, which requires that all resources still exist. Makes no changes. Errors: see
 * `planUninstall`.
 */
export async function* planCancelUninstall(
	session: Session,
	input: PlanTarget,
	signal: AbortSignal,
): AsyncTask<CancelUninstallPlan> {
	const read = yield* readUninstallFacts(session, {...input, keepHistory: false, flags: {}}, signal);
	return read.ok ? planWrites(session, read.value, () => buildCancelUninstallPlan(read.value), signal) : read;
}
