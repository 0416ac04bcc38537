import {choice} from '../../core/command/flags.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {UnlockWay} from '../../core/command/unlock-way.ts';
import {executeUnlock} from '../../use-cases/execute-unlock.ts';
import {rehearseUnlock} from '../../use-cases/rehearse-unlock.ts';
import type {RollbackRequest} from '../rollback/action.ts';
import type {Action} from '../action.ts';

type UnlockRequest = {readonly kind: 'unlock'; readonly way: UnlockWay};

export const unlockStrategies = ['rollback', 'failed', 'deployed', 'aside'] as const;

const labels: Readonly<Record<UnlockWay, string>> = {failed: 'mark failed', deployed: 'complete', aside: 'set aside'};

export const unlock: Action<UnlockRequest> = {
	name: 'unlock',
	summary: 'Unlock a release that is stuck in a pending state',
	usage: ['unlock NAME', 'unlock NAMESPACE/NAME --to failed'],
	examples: ['unlock shop/web', 'unlock shop/web --to failed'],
	notes: [
		'Without --to it shows who may hold the lock and what each way out does, and changes nothing.',
		'`--to rollback` rolls back to the newest revision that completed, by Helm. `--to failed` marks the pending record failed, `--to deployed` marks it deployed and the one before superseded, `--to aside` takes it away: each changes records alone, body and label together, held to the state that was shown, after all records of the release were saved.',
		'A lock whose client may live stops every way; --client-dead REASON is your word that it does not. Afterwards the records are watched for a late write of that client.',
		'After a lock is cleared, the records are watched for a late write by the old client. --watch-for DURATION sets how long; --watch-for 0 skips it.',
	],
	flags: [{...choice('to', unlockStrategies, 'the way out: rollback, failed, deployed or aside'), value: 'WAY'}],
	key: {key: 'U', label: 'end the lock without Helm: show the plan', hint: 'unlock', opens: {kind: 'suggestion', unavailable: 'nothing speaks for ending a lock here without Helm'}},
	parse({flags}): Result<UnlockRequest | RollbackRequest | null> {
		const way = unlockStrategies.find(strategy => strategy === flags.text('to'));
		return way === undefined ? ok(null) : ok(way === 'rollback' ? {kind: 'rollback', to: null} : {kind: 'unlock', way});
	},
	plan: rehearseUnlock,
	execute: executeUnlock,
	describe: ({way}, {name}) => ({
		label: labels[way],
		running: `Ending the lock of ${name}: ${labels[way]}`,
		notStarted: `The lock of ${name} was not touched`,
		failed: `The lock of ${name} was not ended as planned`,
		done: `Ended the lock of ${name}: ${labels[way]}`,
	}),
	describePlan: ({from}) => ({title: `End the lock of revision${from === null ? '' : ` ${from}`}`, confirm: 'write the records'}),
};
