import type {Confidence} from '../explain/confidence.ts';
import {getDeployedRevision} from '../ledger/believed.ts';
import {findRevisionSupersededByPending} from '../ledger/superseded-by-pending.ts';
import type {Lock, Revision} from '../ledger/types.ts';
import {buildClientEvidence} from './client-evidence.ts';
import {buildDeployedEvidence, createRecordEvidence, createEvidence, buildStatusAgeEvidence, buildWriterEvidence} from './evidence.ts';
import {formatHookNames, findStartedHooks} from './hooks.ts';
import {buildHookEvidence, buildLiveEvidence} from './live-evidence.ts';
import {getLockActivity} from './lock-facts.ts';
import type {Evidence, Facts} from './types.ts';

/**
 * A stale lock is `certain` if the user passed `--client-dead` or the client's pod has terminated. Age and inactivity
 * only make it `likely`.
 */
export const getLockConfidence = (lock: Lock, facts: Facts): Confidence => lock.verdict === 'cannot-tell' ? 'cannot-tell' : (facts.clientDead === null && getLockActivity(facts).ended === null ? 'likely' : 'certain');

/** Matches the lock reasons that explain an inconclusive verdict. */
const inconclusiveReasonPattern = /^(?:Some live resources could not|All resources of revision |The lock's age is unknown )/v;

/** Matches the inconclusive reasons that concern live resources rather than the lock's age. */
const unknownLiveStatePattern = /^(?:Some live resources could not|All resources of revision )/v;

/** Whether the lock is old enough to be stale, but unknown live state prevents a verdict. */
export const isLiveStateInconclusive = ({verdict, reasons}: Lock): boolean => verdict === 'cannot-tell' && reasons.some(reason => unknownLiveStatePattern.test(reason));

/** Builds the evidence shared by all lock findings: age, deployed revision, hooks, live state and client activity. */
export const buildLockEvidence = (facts: Facts, lock: Lock, pending: Revision): readonly Evidence[] => {
	const hooks = findStartedHooks(facts.history, pending, ['pre-install', 'post-install', 'pre-upgrade', 'post-upgrade', 'pre-rollback', 'post-rollback']);
	const superseded = findRevisionSupersededByPending(facts.history, pending);
	return [
		buildStatusAgeEvidence(pending, facts),
		...(facts.clientDead === null ? [] : [createEvidence(`the Helm client is no longer running: ${facts.clientDead}`, 'stated by you')]),
		...lock.reasons.filter(reason => reason.startsWith('Helm does not read') || inconclusiveReasonPattern.test(reason)).map(what => createRecordEvidence(null, what)),
		buildDeployedEvidence(getDeployedRevision(facts.history)),
		...(superseded === null ? [] : [createRecordEvidence(superseded, `superseded after revision ${pending.revision} was created, which Helm does only once everything is applied and ready`)]),
		...(hooks.length === 0 ? [] : [createRecordEvidence(pending, `hooks started with no recorded completion: ${formatHookNames(hooks)}`)]),
		...buildWriterEvidence(pending),
		...buildLiveEvidence(facts),
		...buildHookEvidence(facts, pending),
		...buildClientEvidence(facts, pending),
	];
};
