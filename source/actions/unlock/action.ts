import type {UnlockStrategy} from '../../helm/command.ts';
import type {ReleaseQuery} from '../../session/find-release.ts';
import {identifyCluster} from '../../session/identity.ts';
import type {Session} from '../../session/types.ts';
import {defineChoiceFlag} from '../../shared/flags.ts';
import {createProgressStep, forwardProgress, type AsyncTask} from '../../shared/progress.ts';
import {ok, type Result} from '../../shared/result.ts';
import {collectReleaseFacts} from '../../triage/collect/facts.ts';
import {checkCompletion, findRecordRemovalBlocker} from '../../triage/detect/locks/pending-revision.ts';
import type {Facts} from '../../triage/types.ts';
import type {Action} from '../action.ts';
import {getAcknowledgedCodes, type Plan} from '../plan/types.ts';
import {finishPlanning} from '../preflight/collect.ts';
import {addPermissionBlockers} from '../preflight/permissions.ts';
import type {RollbackRequest} from '../rollback/action.ts';
import {createPatchWriteSource} from '../writes/apply.ts';
import {executeWrites} from '../writes/execute.ts';
import type {WriteOutcome} from '../writes/outcome.ts';
import {buildUnlockPlan, findRecordToUnlock, type UnlockFacts, type UnlockPlan} from './plan.ts';

type UnlockInput = ReleaseQuery & {
	readonly strategy: UnlockStrategy;
	/** Blocker codes that the user acknowledged. */
	readonly acknowledge: readonly string[];
};

/**
 * Returns why an unlock strategy is unsafe, or null. Marking the revision failed is always allowed because it leaves
 * running workloads as they are.
 */
const findUnlockObjection = (facts: Facts, strategy: UnlockStrategy): string | null => {
	const record = findRecordToUnlock(facts.history, strategy);
	if (record === null || strategy === 'failed') {
		return null;
	}

	if (strategy === 'aside') {
		return findRecordRemovalBlocker(facts, record);
	}

	const completion = checkCompletion(facts, record);
	return completion.canComplete === 'yes'
		? null
		: `Cannot mark revision ${record.revision} deployed: ` +
				`${completion.canComplete === 'against' ? completion.why : `it needs ${completion.why}`}.`;
};

/** Plans an unlock that edits only release records. Makes no changes. */
export async function* planUnlock(
	session: Session,
	{namespace, name, strategy, acknowledge}: UnlockInput,
	signal: AbortSignal,
): AsyncTask<UnlockPlan> {
	const read = yield* forwardProgress(collectReleaseFacts(session, {namespace, name, live: true}, signal));
	if (!read.ok) {
		return read;
	}

	const {facts, history} = read.value;
	yield createProgressStep('identifying the cluster');
	const cluster = await identifyCluster(session, history.release.namespace ?? session.location.namespace, signal);
	if (!cluster.ok) {
		return cluster;
	}

	const {backend, readOnly, clientDead, config} = session;
	const unlockFacts: UnlockFacts = {
		history,
		lock: facts.lock,
		clientDead,
		owners: facts.owners,
		cluster: cluster.value,
		strategy,
		against: findUnlockObjection(facts, strategy),
		protection: config.protection,
		acknowledge,
		denied: [],
		backend,
		readOnly,
	};
	return finishPlanning(
		await addPermissionBlockers(
			session,
			buildUnlockPlan(unlockFacts),
			denied => buildUnlockPlan({...unlockFacts, denied}),
			signal,
		),
		signal,
	);
}

type UnlockExecution = {readonly plan: Plan; readonly strategy: UnlockStrategy};

export async function* executeUnlock(
	session: Session,
	{plan, strategy}: UnlockExecution,
	signal: AbortSignal,
): AsyncTask<WriteOutcome> {
	const {
		release: {namespace, name},
	} = plan;
	const acknowledge = getAcknowledgedCodes(plan);
	return yield* executeWrites(
		session,
		{
			plan,
			replan: replanSignal => planUnlock(session, {namespace, name, strategy, acknowledge}, replanSignal),
			source: createPatchWriteSource(session.maxDecodedBytes),
		},
		signal,
	);
}

type UnlockRequest = {readonly kind: 'unlock'; readonly strategy: UnlockStrategy};

export const unlockStrategies = ['rollback', 'failed', 'deployed', 'aside'] as const;

const unlockStrategyLabels: Readonly<Record<UnlockStrategy, string>> = {
	failed: 'mark failed',
	deployed: 'mark deployed',
	aside: 'remove record',
};

export const unlock: Action<UnlockRequest> = {
	name: 'unlock',
	summary: 'Unlock a release that is stuck in a pending state',
	usage: ['unlock NAME', 'unlock NAMESPACE/NAME --to failed'],
	examples: ['unlock shop/web', 'unlock shop/web --to failed'],
	notes: [
		'Without --to, shows which client may hold the lock and what each strategy does, and changes nothing.',
		'`--to rollback` runs Helm to roll back to the last successful revision. ' +
			'`--to failed` marks the pending revision failed. ' +
			'`--to deployed` marks it deployed and the previous one superseded. `--to aside` deletes its record. ' +
			'These three change only release records, body and labels together, after a backup and only if nothing ' +
			'has changed since planning.',
		'Every strategy is blocked while the Helm client that locked the release may still be running. ' +
			'Pass --client-dead REASON to confirm that it has stopped.',
		'After a lock is cleared, the records are watched for a late write by the old client. ' +
			'--watch-for DURATION sets how long; --watch-for 0 skips it.',
	],
	flags: [
		{
			...defineChoiceFlag('to', unlockStrategies, 'unlock strategy: rollback, failed, deployed or aside'),
			value: 'STRATEGY',
		},
	],
	key: {
		key: 'U',
		label: 'plan an unlock without running Helm',
		hint: 'unlock',
		opens: {kind: 'suggestion', unavailable: 'unlocking without Helm is not recommended for this release'},
	},
	parse({flags}): Result<UnlockRequest | RollbackRequest | null> {
		const strategy = unlockStrategies.find(strategy => strategy === flags.text('to'));
		return strategy === undefined
			? ok(null)
			: ok(strategy === 'rollback' ? {kind: 'rollback', to: null} : {kind: 'unlock', strategy});
	},
	plan: planUnlock,
	execute: executeUnlock,
	describe: ({strategy}, {name}) => ({
		label: unlockStrategyLabels[strategy],
		running: `Unlocking ${name}: ${unlockStrategyLabels[strategy]}`,
		notStarted: `The unlock of ${name} was not started`,
		failed: `The unlock of ${name} did not complete as planned`,
		done: `Unlocked ${name}: ${unlockStrategyLabels[strategy]}`,
	}),
	describePlan: ({from}) => ({
		title: `Unlock revision${from === null ? '' : ` ${from}`}`,
		confirm: 'update the records',
	}),
};
