import type {Revision} from '../ledger/types.ts';
import {goneApis} from './gone-apis.ts';
import {postHooksOf} from './live-hooks.ts';
import {scoreOf} from './live-whole.ts';
import {completeOption} from './options.ts';
import type {Facts, Option} from './types.ts';

/**
 * Whether a pending revision can be marked deployed. `against` means that evidence rules it out, and `unproven` that it
 * could not be checked.
 */
type Completion = {readonly may: 'yes'} | {readonly may: 'unproven' | 'against'; readonly why: string};

/**
 * Checks that a pending revision is fully applied and ready, its post hooks finished, and its APIs are still served.
 */
export const completionOf = (facts: Facts, pending: Revision): Completion => {
	const score = scoreOf(facts, pending.revision);
	const hooks = postHooksOf(facts.history, pending, facts.health.known ? facts.health.value.hooks : []);
	const [gone] = goneApis(facts, pending.revision);
	if (gone !== undefined) {
		return {may: 'against', why: `the cluster no longer serves ${gone.apiVersion} ${gone.kind}`};
	}

	if (score?.whole === 'no') {
		return {may: 'against', why: `revision ${pending.revision} is not fully applied and ready: ${score.equal} of ${score.objects} resources match, ${score.ready} ready`};
	}

	if (score !== null && hooks === 'open') {
		return {may: 'against', why: `a post hook of revision ${pending.revision} did not finish`};
	}

	if (score?.whole === 'yes') {
		return hooks === 'unknown' ? {may: 'unproven', why: 'proof that its post hooks finished, which the release record does not show'} : {may: 'yes'};
	}

	return {may: 'unproven', why: `proof that revision ${pending.revision} is fully applied and ready; ${score === null ? 'its resources were not checked' : 'some resources could not be read'}`};
};

/**
 * Offers to mark a pending revision deployed, unless evidence rules that out. If it could not be checked, the option
 * names the missing proof.
 */
export const completeIfDone = (facts: Facts, pending: Revision, previous: number | null): readonly Option[] => {
	const completion = completionOf(facts, pending);
	return completion.may === 'against' ? [] : [completeOption(facts, {revision: pending.revision, previous, needs: completion.may === 'yes' ? null : completion.why})];
};
