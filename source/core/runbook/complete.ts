import type {Revision} from '../ledger/types.ts';
import {getRemovedApisForRevision} from './gone-apis.ts';
import {getPostHookStatus} from './live-hooks.ts';
import {getMatchScore} from './live-whole.ts';
import {buildMarkDeployedOption} from './options.ts';
import type {Facts, Option} from './types.ts';

/**
 * Whether a pending revision can be marked deployed. `against` means that evidence rules it out, and `unproven` that it
 * could not be checked.
 */
type CompletionCheck = {readonly canComplete: 'yes'} | {readonly canComplete: 'unproven' | 'against'; readonly why: string};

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
		return {canComplete: 'against', why: `revision ${pending.revision} is not fully applied and ready: ${score.equal} of ${score.objects} resources match, ${score.ready} ready`};
	}

	if (score !== null && hooks === 'open') {
		return {canComplete: 'against', why: `a post hook of revision ${pending.revision} did not finish`};
	}

	if (score?.whole === 'yes') {
		return hooks === 'unknown' ? {canComplete: 'unproven', why: 'proof that its post hooks finished, which the release record does not show'} : {canComplete: 'yes'};
	}

	return {canComplete: 'unproven', why: `proof that revision ${pending.revision} is fully applied and ready; ${score === null ? 'its resources were not checked' : 'some resources could not be read'}`};
};

/**
 * Offers to mark a pending revision deployed, unless evidence rules that out. If it could not be checked, the option
 * names the missing proof.
 */
export const offerMarkDeployed = (facts: Facts, pending: Revision, previous: number | null): readonly Option[] => {
	const completion = checkCompletion(facts, pending);
	return completion.canComplete === 'against' ? [] : [buildMarkDeployedOption(facts, {revision: pending.revision, previous, needs: completion.canComplete === 'yes' ? null : completion.why})];
};
