import {
	policyDefaultsByOperation,
	policyFlagNames,
	settingsByOperation,
	type PolicyFlags,
	type PolicyOperation,
	type PolicySettingName,
} from '../config/policy.ts';
import {failureActions, waitStrategies} from '../helm/options.ts';
import {
	defineBooleanFlag,
	defineChoiceFlag,
	defineOptionalChoiceFlag,
	defineValueFlag,
	type Flag,
	type FlagValues,
} from '../shared/flags.ts';
import {fail, ok, type Result} from '../shared/result.ts';

const policyFlagBuilders: {readonly [Name in keyof Required<PolicyFlags>]: (operation: PolicyOperation) => Flag} = {
	timeout: () =>
		defineValueFlag(
			'timeout DURATION',
			'duration',
			"Helm's timeout for each wait and hook (default: config file, then 5m)",
		),
	wait: operation =>
		defineOptionalChoiceFlag(
			'wait',
			waitStrategies,
			'watcher',
			'Helm 4 wait strategy, translated for Helm 3; --wait alone means watcher (default: ' +
				`config file, then ${policyDefaultsByOperation[operation].wait})`,
		),
	readinessTimeout: () =>
		defineValueFlag(
			'readiness-timeout DURATION',
			'duration',
			'timeout for each batch of --wait=ordered (default: 1m)',
		),
	waitForJobs: () =>
		defineBooleanFlag('wait-for-jobs', 'also wait for Jobs; requires --wait=watcher or --wait=legacy'),
	noHooks: () => defineBooleanFlag('no-hooks', "do not run the chart's hooks"),
	historyMax: () =>
		defineValueFlag(
			'history-max NUMBER',
			'text',
			'maximum revisions to keep; 0 keeps all (default: config file, then 0)',
		),
	cleanupOnFail: operation =>
		defineBooleanFlag(
			'cleanup-on-fail',
			`delete newly created resources if ${operation === 'rollback' ? 'an apply fails, but not on a timeout' : 'the upgrade fails'}`,
		),
	onFailure: () =>
		defineChoiceFlag(
			'on-failure',
			failureActions,
			'roll back a failed upgrade, or uninstall a failed install (default: config file, then keep)',
		),
	skipCrds: () => defineBooleanFlag('skip-crds', "with --install, do not create the CRDs in the chart's crds/"),
	forceConflicts: () =>
		defineBooleanFlag(
			'force-conflicts',
			'take over conflicting fields in Helm 4 server-side apply; the plan lists them',
		),
};

/**
 * Returns the Helm flags for an operation. Explicit flags override the config file, and the plan shows the source of
 * each setting.
 */
export const definePolicyFlags = (operation: PolicyOperation): readonly Flag[] =>
	settingsByOperation[operation].map(name => policyFlagBuilders[name](operation));

const switches = ['waitForJobs', 'noHooks', 'cleanupOnFail', 'forceConflicts', 'skipCrds'] as const;

/**
 * Parses the flags from `definePolicyFlags`, omitting those that were not passed. Returns a `usage` error for an invalid
 * number, or for `--wait-for-jobs` with `hookOnly`, which Helm silently ignores.
 */
export const parsePolicyFlags = (operation: PolicyOperation, flags: FlagValues): Result<PolicyFlags> => {
	const supportedSettings: readonly PolicySettingName[] = settingsByOperation[operation];
	const isGiven = (name: keyof typeof policyFlagNames): boolean =>
		supportedSettings.includes(name) && flags.given(policyFlagNames[name].slice(2));
	const isEnabled = (name: keyof typeof policyFlagNames): boolean => flags.isSet(policyFlagNames[name].slice(2));
	const historyMax = isGiven('historyMax') ? flags.text('history-max') : null;
	if (historyMax !== null && !/^\d{1,6}$/u.test(historyMax)) {
		return fail(
			'usage',
			`--history-max: "${historyMax}" is not a valid number of revisions.`,
			'Pass the number of revisions to keep, or 0 to keep all.',
		);
	}

	const wait = waitStrategies.find(strategy => strategy === flags.text('wait'));
	if (wait === 'hookOnly' && isGiven('waitForJobs') && isEnabled('waitForJobs')) {
		return fail(
			'usage',
			'--wait-for-jobs requires --wait=watcher or --wait=legacy.',
			'With --wait=hookOnly, Helm silently ignores it.',
		);
	}

	const onFailure = failureActions.find(action => isGiven('onFailure') && action === flags.text('on-failure'));
	return ok({
		...(isGiven('timeout') && {timeout: flags.number('timeout')!}),
		...(wait !== undefined && {wait}),
		...(isGiven('readinessTimeout') && {readinessTimeout: flags.number('readiness-timeout')!}),
		...(historyMax !== null && {historyMax: Number(historyMax)}),
		...Object.fromEntries(switches.filter(name => isGiven(name)).map(name => [name, isEnabled(name)])),
		...(onFailure !== undefined && {onFailure}),
	});
};
