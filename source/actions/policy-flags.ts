import {optionalChoice, valued, yes, type Flag, type FlagValues} from '../core/command/flags.ts';
import {builtInOf, flagNames, settingsOf, waitStrategies, type PolicyFlags, type PolicyName} from '../core/policy/policy.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';

type Operation = 'rollback' | 'uninstall';

const flagOf: {readonly [Name in keyof Required<PolicyFlags>]: (operation: Operation) => Flag} = {
	timeout: () => valued('timeout DURATION', 'duration', 'Helm\'s timeout for each wait and hook (default: config file, then 5m)'),
	wait: operation => optionalChoice('wait', waitStrategies, 'watcher', `Helm 4 wait strategy, translated for Helm 3; --wait alone means watcher (default: config file, then ${builtInOf[operation].wait})`),
	waitForJobs: () => yes('wait-for-jobs', 'also wait for Jobs; requires --wait=watcher or --wait=legacy'),
	noHooks: () => yes('no-hooks', 'do not run the chart\'s hooks'),
	historyMax: () => valued('history-max NUMBER', 'text', 'maximum revisions to keep; 0 keeps all (default: config file, then 0)'),
	cleanupOnFail: () => yes('cleanup-on-fail', 'delete newly created resources if an apply fails, but not on a timeout'),
	forceConflicts: () => yes('force-conflicts', 'take over conflicting fields in Helm 4 server-side apply; the plan lists them'),
};

/**
 * Returns the Helm flags for an operation. Explicit flags override the config file, and the plan shows the source of
 * each setting.
 */
export const policyFlagsFor = (operation: Operation): readonly Flag[] => settingsOf[operation].map(name => flagOf[name](operation));

const readHistoryMax = (text: string): Result<number> => /^\d{1,6}$/v.test(text)
	? ok(Number(text))
	: fail('usage', `--history-max: "${text}" is not a valid number of revisions.`, 'Pass the number of revisions to keep, or 0 to keep all.');

/**
 * Parses the flags from `getPolicyFlags`, omitting those that were not passed. Returns a `usage` error for an invalid
 * number, or for `--wait-for-jobs` with `hookOnly`, which Helm silently ignores.
 */
export const readPolicyFor = (operation: Operation, flags: FlagValues): Result<PolicyFlags> => {
	const own: readonly PolicyName[] = settingsOf[operation];
	const isGiven = (name: keyof typeof flagNames): boolean => own.includes(name) && flags.given(flagNames[name].slice(2));
	const isYes = (name: keyof typeof flagNames): boolean => flags.yes(flagNames[name].slice(2));
	const historyMax = isGiven('historyMax') ? readHistoryMax(flags.text('history-max')!) : null;
	if (historyMax !== null && !historyMax.ok) {
		return historyMax;
	}

	const wait = waitStrategies.find(strategy => strategy === flags.text('wait'));
	if (wait === 'hookOnly' && isGiven('waitForJobs') && isYes('waitForJobs')) {
		return fail('usage', '--wait-for-jobs requires --wait=watcher or --wait=legacy.', 'With --wait=hookOnly, Helm silently ignores it.');
	}

	return ok({
		...isGiven('timeout') && {timeout: flags.number('timeout')!},
		...wait !== undefined && {wait},
		...isGiven('waitForJobs') && {waitForJobs: isYes('waitForJobs')},
		...isGiven('noHooks') && {noHooks: isYes('noHooks')},
		...historyMax !== null && {historyMax: historyMax.value},
		...isGiven('cleanupOnFail') && {cleanupOnFail: isYes('cleanupOnFail')},
		...isGiven('forceConflicts') && {forceConflicts: isYes('forceConflicts')},
	});
};
