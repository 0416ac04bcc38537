import type {HelmBinary} from '../core/helm/found.ts';
import {evaluateLock} from '../core/ledger/judge-lock.ts';
import {getLockPolicyTimeout} from '../core/policy/lock-timeout.ts';
import {resolveAllPolicies} from '../core/policy/policy-for.ts';
import {toKnown, notRequested, type MaybeKnown} from '../core/problem/known.ts';
import {checkFullyApplied} from '../core/runbook/live-whole.ts';
import {getLockActivity} from '../core/runbook/lock-facts.ts';
import {findExternalOwners} from '../core/runbook/owners.ts';
import type {Facts} from '../core/runbook/types.ts';
import type {Session} from '../ports/session.ts';
import {uncheckedClusterFacts, type RelatedClusterFacts} from './around/read-around.ts';
import {emptyLiveFacts, type LiveFacts} from './drift/live-facts.ts';
import type {LoadedHistory} from './load-history.ts';

type FactCollectionSession = Pick<Session, 'helm' | 'backend' | 'location' | 'connectionFlags' | 'staleAfter' | 'clientDead' | 'config'>;

const detectLocalHelm = async ({helm}: FactCollectionSession, signal: AbortSignal): Promise<MaybeKnown<HelmBinary>> => {
	if (helm === null) {
		return notRequested;
	}

	const found = await helm.find(signal);
	return found.ok ? toKnown(found.value) : {known: false, why: 'failed'};
};

/** Facts from a user-supplied log and from other releases with the same name. */
export type ExternalFacts = Pick<Facts, 'log' | 'elsewhere'>;

/** Evidence about whether the Helm client that holds the lock is still running. */
type LockClientFacts = Pick<Facts, 'samples' | 'runners' | 'localRun'>;

const emptyLockClientFacts: LockClientFacts = {samples: notRequested, runners: notRequested, localRun: notRequested};

const emptyExternalFacts: ExternalFacts = {log: notRequested, elsewhere: notRequested};

/** Facts that the caller has already collected. */
type CollectedFacts = {readonly live?: LiveFacts; readonly around?: RelatedClusterFacts; readonly leftovers?: Facts['leftovers']; readonly userInput?: ExternalFacts; readonly client?: LockClientFacts};

/**
 * Assembles the input to the runbook rules: history, live resources, lock state, owners, the local Helm version and log
 * findings.
 * Anything that was not collected is `not-asked`, so that rules do not mistake it for absent. `target` is null for a
 * dump, because there is no cluster to run commands against.
 */
export const gatherFacts = async (session: FactCollectionSession, loaded: LoadedHistory, signal: AbortSignal, collected: CollectedFacts = {}): Promise<Facts> => {
	const {live = emptyLiveFacts, around: contextFacts = uncheckedClusterFacts, leftovers: orphanedResources = notRequested, userInput: externalFacts = emptyExternalFacts, client = emptyLockClientFacts} = collected;
	const {gitOpsOwners: makers, ...otherContextFacts} = contextFacts;
	const {history, serverTime, serverTimeIsFloor} = loaded;
	const {backend, location, connectionFlags, staleAfter, clientDead, config} = session;
	const time = {now: serverTime, nowIsFloor: serverTimeIsFloor, staleAfter, clientDead};
	const owners = findExternalOwners(history, live.drift.known ? live.drift.value.report.objects.map(({live: object}) => object) : [], makers);
	const namespace = history.release.namespace ?? location.namespace;
	const policies = resolveAllPolicies({
		context: location.context, namespace, name: history.release.name, isOwned: owners.length > 0,
	}, config.policies);
	return Object.freeze({
		release: history.release,
		history,
		lock: evaluateLock(history, {
			...time, policyTimeout: getLockPolicyTimeout(policies, history), live: checkFullyApplied(history, {...live, apis: contextFacts.apis}), signs: getLockActivity({
				history, now: serverTime, ...live, ...client,
			}),
		}),
		...time,
		owners,
		helm: await detectLocalHelm(session, signal),
		...live,
		...otherContextFacts,
		leftovers: orphanedResources,
		...client,
		...externalFacts,
		policies,
		target: backend === 'folder' ? null : {context: location.context, namespace, flags: location.helmFlags},
		connectionFlags,
	});
};
