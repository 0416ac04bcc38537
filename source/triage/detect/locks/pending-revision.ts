import {getLastRevision} from '../../../release/history/revisions.ts';
import {getRemovedApisForRevision} from '../../../release/history/rollback-target.ts';
import type {Revision} from '../../../release/history/types.ts';
import {buildMarkDeployedOption} from '../../options/options.ts';
import {toDecodedRevision} from '../../revisions.ts';
import type {Facts, Option, Risk} from '../../types.ts';
import {formatNames} from '../../causes/cause.ts';
import {findStartedHooks, formatHookNames, getPendingOperation, getPostHookStatus} from '../../facts/hook-runs.ts';
import {getMatchScore} from '../live-state.ts';

/**
 * Whether a pending revision can be marked deployed. `against` means that evidence rules it out, and `unproven` that it
 * could not be checked.
 */
type CompletionCheck =
	| {readonly canComplete: 'yes'}
	| {readonly canComplete: 'unproven' | 'against'; readonly why: string};

/**
 * Checks that a pending revision is fully applied and ready, its post hooks finished, and its APIs are still served.
 */
export const checkCompletion = (facts: Facts, pending: Revision): CompletionCheck => {
	const score = getMatchScore(facts, pending.revision);
	const hooks = getPostHookStatus(facts.history, pending, facts.health.known ? facts.health.value.hooks : []);
	const [removed] = getRemovedApisForRevision(facts, pending.revision);
	if (removed !== undefined) {
		return {canComplete: 'against', why: `the cluster no longer serves ${removed.apiVersion} ${removed.kind}`};
	}

	if (score?.whole === 'no') {
		return {
			canComplete: 'against',
			why:
				`revision ${pending.revision} is not fully applied and ready: ` +
				`${score.equal} of ${score.objects} resources match, ${score.ready} ready`,
		};
	}

	if (score !== null && hooks === 'open') {
		return {canComplete: 'against', why: `a post hook of revision ${pending.revision} did not finish`};
	}

	if (score?.whole === 'yes') {
		return hooks === 'unknown'
			? {
					canComplete: 'unproven',
					why: 'proof that its post hooks finished, which the release record does not show',
				}
			: {canComplete: 'yes'};
	}

	return {
		canComplete: 'unproven',
		why:
			`proof that revision ${pending.revision} is fully applied and ready; ` +
			(score === null ? 'its resources were not checked' : 'some resources could not be read'),
	};
};

/**
 * Offers to mark a pending revision deployed, unless evidence rules that out. If it could not be checked, the option
 * names the missing proof.
 */
export const offerMarkDeployed = (facts: Facts, pending: Revision, previous: number | null): readonly Option[] => {
	const completion = checkCompletion(facts, pending);
	return completion.canComplete === 'against'
		? []
		: [
				buildMarkDeployedOption(facts, {
					revision: pending.revision,
					previous,
					needs: completion.canComplete === 'yes' ? null : completion.why,
				}),
			];
};

/** Finds the revision that Helm continues from once `record` is removed. */
const findPreviousReadableRevision = ({history}: Facts, record: Revision): Revision | null =>
	history.revisions
		.filter(
			({revision, record: {decoded}}) =>
				decoded?.ok === true && revision !== null && revision < (record.revision ?? Infinity),
		)
		.toSorted((a, b) => b.revision! - a.revision!)[0] ?? null;

/**
 * Explains why a record must not be removed, or returns null if removal is safe.
 *
 * An undecodable record can always be removed, because Helm ignores it. A readable record can be removed only if none
 * of it was applied: the cluster must match the previous revision, and no resource that it adds may exist.
 */
export const findRecordRemovalBlocker = (facts: Facts, record: Revision): string | null => {
	if (record.record.decoded?.ok !== true) {
		return null;
	}

	if (record.revision !== facts.history.helmView.last || getLastRevision(facts.history) === null) {
		return 'Only the latest record or an undecodable one can be removed: older records are the release history.';
	}

	const base = findPreviousReadableRevision(facts, record);
	const score = base === null ? null : getMatchScore(facts, base.revision);
	if (!facts.drift.known || base === null || score === null) {
		return (
			`Cannot determine whether revision ${record.revision} was partly applied: ` +
			`${base === null ? 'there is no older revision to compare with' : 'live resources were not read'}.`
		);
	}

	if (score.unknown > 0) {
		return `Cannot determine whether revision ${record.revision} was partly applied: ${score.unknown} of the resources could not be read.`;
	}

	const matchingBase = new Set(score.equalTo);
	const changed = facts.drift.value.report.objects.filter(
		({address, state}) => !['missing', 'waiting', 'unlisted'].includes(state) && !matchingBase.has(address),
	);
	const differences =
		changed.length === 0
			? `${score.objects - score.equal} of ${score.objects} resources differ from revision ${base.revision}`
			: formatNames(changed.map(({address}) => address));
	return score.equal === score.objects && changed.length === 0
		? null
		: `Revision ${record.revision} may have been partly applied: ${differences}. ` +
				'Without its record, Helm would lose track of those changes.';
};

/** The risk of rolling back a locked release, with the most important warning. */
type RollbackRisk = {readonly risk: Risk; readonly warning: string | null};

const warnAboutPendingHooks = (facts: Facts, pending: Revision): string | null => {
	if (toDecodedRevision(pending) === null) {
		return `The record body of revision ${pending.revision} was not read, so it is unknown which hooks ran.`;
	}

	const operation = getPendingOperation(pending);
	const hooks = findStartedHooks(facts.history, pending, [`pre-${operation}`, `post-${operation}`]);
	return hooks.length === 0
		? null
		: `${formatHookNames(hooks)} may have run for revision ${pending.revision}: ` +
				`a rollback does not undo ${hooks.length === 1 ? 'its' : 'their'} effects.`;
};

/**
 * Helm builds the latest and the target manifest first. If either uses a removed API, the rollback leaves another
 * pending revision (verified on Helm 3.22.0 and 4.3.1).
 */
const warnAboutRemovedApis = (facts: Facts, pending: Revision, to: number): string | null => {
	const [removed] = [...getRemovedApisForRevision(facts, pending.revision), ...getRemovedApisForRevision(facts, to)];
	return removed === undefined
		? null
		: `The cluster no longer serves ${removed.apiVersion} ${removed.kind}, which revision ` +
				`${removed.revisions.includes(to) ? to : pending.revision} uses: a rollback would stay pending.`;
};

/** Assesses a rollback from a pending revision. The risk is low unless the collected facts produce a warning. */
export const assessRollbackRisk = (facts: Facts, pending: Revision, to: number): RollbackRisk => {
	if (pending.status !== 'pending-rollback' && getMatchScore(facts, pending.revision)?.whole === 'yes') {
		return {
			risk: 'high',
			warning: `Revision ${pending.revision} is fully applied and ready: a rollback would revert it.`,
		};
	}

	const warning = warnAboutRemovedApis(facts, pending, to) ?? warnAboutPendingHooks(facts, pending);
	return warning === null ? {risk: 'low', warning: null} : {risk: 'high', warning};
};
