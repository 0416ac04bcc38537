import type {Confidence} from '../explain/confidence.ts';
import {deployedRevision} from '../ledger/believed.ts';
import {supersededByPending} from '../ledger/superseded-by-pending.ts';
import type {Lock, Revision} from '../ledger/types.ts';
import {clientEvidence} from './client-evidence.ts';
import {deployedNow, inRecord, seenAt, statusFor, writtenBy} from './evidence.ts';
import {hookNames, startedHooks} from './hooks.ts';
import {hookEvidence, liveEvidence} from './live-evidence.ts';
import {signsOf} from './lock-facts.ts';
import type {Evidence, Facts} from './types.ts';

/**
 * A stale lock is `certain` if the user passed `--client-dead` or the client's pod has terminated. Age and inactivity
 * only make it `likely`.
 */
export const lockConfidence = (lock: Lock, facts: Facts): Confidence => lock.verdict === 'cannot-tell' ? 'cannot-tell' : (facts.clientDead === null && signsOf(facts).ended === null ? 'likely' : 'certain');

/** Matches the lock reasons that explain an inconclusive verdict. */
const undecided = /^(?:Some live resources could not|All resources of revision |The lock's age is unknown )/v;

/** Matches the inconclusive reasons that concern live resources rather than the lock's age. */
const undecidedByWork = /^(?:Some live resources could not|All resources of revision )/v;

/** Whether the lock is old enough to be stale, but unknown live state prevents a verdict. */
export const isUndecidedByWork = ({verdict, reasons}: Lock): boolean => verdict === 'cannot-tell' && reasons.some(reason => undecidedByWork.test(reason));

/** Builds the evidence shared by all lock findings: age, deployed revision, hooks, live state and client activity. */
export const lockEvidence = (facts: Facts, lock: Lock, pending: Revision): readonly Evidence[] => {
	const hooks = startedHooks(facts.history, pending, ['pre-install', 'post-install', 'pre-upgrade', 'post-upgrade', 'pre-rollback', 'post-rollback']);
	const superseded = supersededByPending(facts.history, pending);
	return [
		statusFor(pending, facts),
		...(facts.clientDead === null ? [] : [seenAt(`the Helm client is no longer running: ${facts.clientDead}`, 'stated by you')]),
		...lock.reasons.filter(reason => reason.startsWith('Helm does not read') || undecided.test(reason)).map(what => inRecord(null, what)),
		deployedNow(deployedRevision(facts.history)),
		...(superseded === null ? [] : [inRecord(superseded, `superseded after revision ${pending.revision} was created, which Helm does only once everything is applied and ready`)]),
		...(hooks.length === 0 ? [] : [inRecord(pending, `hooks started with no recorded completion: ${hookNames(hooks)}`)]),
		...writtenBy(pending),
		...liveEvidence(facts),
		...hookEvidence(facts, pending),
		...clientEvidence(facts, pending),
	];
};
