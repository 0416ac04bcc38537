import type {UnlockStrategy} from '../../helm/command.ts';
import type {Session} from '../../session/types.ts';
import {defineChoiceFlag} from '../../shared/flags.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {ok, type Result} from '../../shared/result.ts';
import {checkCompletion, findRecordRemovalBlocker} from '../../triage/queries.ts';
import type {Facts} from '../../triage/types.ts';
import type {Action} from '../action.ts';
import {createWriteExecutor} from '../execute/writes.ts';
import {collectFactsForPlan, openPlanningSession} from '../plan/facts.ts';
import type {PlanTarget} from '../plan/types.ts';
import type {RollbackRequest} from '../rollback/action.ts';
import {planWrites} from '../writes/collect.ts';
import {buildUnlockPlan, findRecordToUnlock, type UnlockPlan} from './plan.ts';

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
	{namespace, name, strategy, acknowledge}: PlanTarget & Pick<UnlockRequest, 'strategy'>,
	signal: AbortSignal,
): AsyncTask<UnlockPlan> {
	const read = yield* collectFactsForPlan(openPlanningSession(session), {namespace, name}, signal);
	if (!read.ok) {
		return read;
	}

	const {facts, history} = read.value;
	const {lock, owners, gitops, clientDead} = facts;
	const known = {lock, owners, gitops, clientDead, strategy, against: findUnlockObjection(facts, strategy)};
	return planWrites(session, {history, acknowledge}, context => buildUnlockPlan({...context, ...known}), signal);
}

export const executeUnlock = createWriteExecutor(planUnlock);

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
		done: `Unlocked ${name}: ${unlockStrategyLabels[strategy]}`,
	}),
	describePlan: ({from}) => ({
		title: `Unlock revision${from === null ? '' : ` ${from}`}`,
		confirm: 'update the records',
	}),
};
