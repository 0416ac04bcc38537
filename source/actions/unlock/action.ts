import {defineChoiceFlag} from '../../core/command/flags.ts';
import type {UnlockStrategy} from '../../core/command/unlock-way.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import {executeUnlock} from '../../use-cases/execute-unlock.ts';
import {planUnlock} from '../../use-cases/rehearse-unlock.ts';
import type {Action} from '../action.ts';
import type {RollbackRequest} from '../rollback/action.ts';

type UnlockRequest = {readonly kind: 'unlock'; readonly strategy: UnlockStrategy};

export const unlockStrategies = ['rollback', 'failed', 'deployed', 'aside'] as const;

const unlockStrategyLabels: Readonly<Record<UnlockStrategy, string>> = {failed: 'mark failed', deployed: 'mark deployed', aside: 'remove record'};

export const unlock: Action<UnlockRequest> = {
	name: 'unlock',
	summary: 'Unlock a release that is stuck in a pending state',
	usage: ['unlock NAME', 'unlock NAMESPACE/NAME --to failed'],
	examples: ['unlock shop/web', 'unlock shop/web --to failed'],
	notes: [
		'Without --to, shows which client may hold the lock and what each strategy does, and changes nothing.',
		'`--to rollback` runs Helm to roll back to the last successful revision. `--to failed` marks the pending revision failed. `--to deployed` marks it deployed and the previous one superseded. `--to aside` deletes its record. These three change only release records, body and labels together, after a backup and only if nothing has changed since planning.',
		'Every strategy is blocked while the Helm client that locked the release may still be running. Pass --client-dead REASON to confirm that it has stopped.',
		'After a lock is cleared, the records are watched for a late write by the old client. --watch-for DURATION sets how long; --watch-for 0 skips it.',
	],
	flags: [{...defineChoiceFlag('to', unlockStrategies, 'unlock strategy: rollback, failed, deployed or aside'), value: 'STRATEGY'}],
	key: {key: 'U', label: 'plan an unlock without running Helm', hint: 'unlock', opens: {kind: 'suggestion', unavailable: 'unlocking without Helm is not recommended for this release'}},
	parse({flags}): Result<UnlockRequest | RollbackRequest | null> {
		const strategy = unlockStrategies.find(strategy => strategy === flags.text('to'));
		return strategy === undefined ? ok(null) : ok(strategy === 'rollback' ? {kind: 'rollback', to: null} : {kind: 'unlock', strategy});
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
	describePlan: ({from}) => ({title: `Unlock revision${from === null ? '' : ` ${from}`}`, confirm: 'update the records'}),
};
