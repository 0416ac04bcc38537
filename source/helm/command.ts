import {compact} from '../shared/compact.ts';
import {formatGoDuration} from '../shared/time.ts';
import {defaultPolicyValues, type PolicyValues} from './options.ts';
import type {HelmBinary} from './types.ts';

const releaseNamePattern = /^[0-9a-z](?:[-0-9a-z]*[0-9a-z])?(?:\.[0-9a-z](?:[-0-9a-z]*[0-9a-z])?)*$/u;

/**
 * Applies Helm's release name rules (`pkg/chartutil/validate_name.go`). Checked before running any command, so that a
 * name read from the cluster cannot be parsed as a flag.
 */
export const isValidReleaseName = (name: string): boolean => name.length <= 53 && releaseNamePattern.test(name);

/** Namespace names are DNS labels. */
export const isValidNamespaceName = (name: string): boolean => /^[0-9a-z](?:[-0-9a-z]{0,61}[0-9a-z])?$/u.test(name);

export const hasControlCharacters = (text: string): boolean => /\p{Control}/u.test(text);

const shellSafePattern = /^[\w%+,\-./:@]+$/u;

const quoteShellArgument = (text: string): string =>
	shellSafePattern.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;

/**
 * Formats arguments as one POSIX shell line, quoting only where needed. In `--name=value`, only the value is quoted.
 * Throws on control characters, because callers must validate names first.
 */
export const quoteCommand = (command: readonly string[]): string =>
	command
		.map(argument => {
			if (hasControlCharacters(argument)) {
				throw new TypeError('A command cannot contain control characters');
			}

			const value = /^(?<name>--[a-z][-a-z]*=)(?<value>.*)$/u.exec(argument)?.groups;
			return value === undefined
				? quoteShellArgument(argument)
				: value['name']! + (value['value'] === '' ? '' : quoteShellArgument(value['value']!));
		})
		.join(' ');

export type CommandTarget = {
	/** Null if Helm was not found. The command then uses `helm` with flags that both Helm 3 and 4 accept. */
	readonly helm: HelmBinary | null;
	readonly release: string;
	readonly namespace: string;
	/** Null for in-cluster connections. */
	readonly context: string | null;
	/** Helm's global connection flags. Context and namespace flags are dropped in favor of the fields above. */
	readonly flags: readonly string[];
};

/**
 * Returns the reason these names cannot be used in a command, or null if they are valid.
 * Names from a cluster or file are untrusted. Valid release and namespace names contain nothing that a shell or flag
 * parser could misread. A context name can be any single line.
 */
export const validateCommandTarget = ({
	release,
	namespace,
	context,
}: Pick<CommandTarget, 'release' | 'namespace' | 'context'>): string | null => {
	if (!isValidReleaseName(release)) {
		return 'the release name is not valid for Helm';
	}

	if (!isValidNamespaceName(namespace)) {
		return 'the namespace name is invalid';
	}

	return context !== null && (context === '' || hasControlCharacters(context))
		? 'the context name is empty or contains control characters'
		: null;
};

/** Uses the `--name=value` form so that a value read from the cluster can never be parsed as a flag. */
const buildBaseHelmCommand = (
	{helm, release, namespace, context, flags}: CommandTarget,
	subcommand: string,
	argument: readonly string[],
): string[] => [
	helm?.path ?? 'helm',
	subcommand,
	release,
	...argument,
	...(context === null ? [] : [`--kube-context=${context}`]),
	`--namespace=${namespace}`,
	...flags.filter(flag => !flag.startsWith('--kube-context=') && !flag.startsWith('--namespace=')),
];

export const buildTimeoutFlag = ({timeout}: Pick<PolicyValues, 'timeout'>): string =>
	`--timeout=${formatGoDuration(timeout)}`;

/**
 * Only Helm 4 accepts a strategy name. Both versions accept a bare `--wait`, so it is used if Helm was not found
 * (verified on 3.22.0 and 4.3.1). Both wait only for hooks by default.
 */
export const buildWaitFlags = (
	helm: HelmBinary | null,
	policy: Pick<PolicyValues, 'wait' | 'waitForJobs'> & Partial<PolicyValues>,
): readonly string[] => {
	const {wait, waitForJobs, timeout, readinessTimeout} = {...defaultPolicyValues, ...policy};
	if (wait === 'hookOnly') {
		return [];
	}

	const strategy = wait === 'ordered' && helm?.orderedWait !== true ? 'watcher' : wait;
	return compact([
		isHelmAtLeast(helm, 4, 0) ? `--wait=${strategy}` : '--wait',
		strategy === 'ordered' &&
			helm?.readinessTimeout === true &&
			`--readiness-timeout=${formatGoDuration(Math.min(readinessTimeout, timeout))}`,
		waitForJobs && '--wait-for-jobs',
	]);
};

const buildApplyFlags = (helm: HelmBinary | null, policy: PolicyValues): readonly string[] => [
	...buildWaitFlags(helm, policy),
	buildTimeoutFlag(policy),
	...(policy.noHooks ? ['--no-hooks'] : []),
	...(policy.cleanupOnFail ? ['--cleanup-on-fail'] : []),
	...(policy.forceConflicts ? ['--force-conflicts'] : []),
];

type HelmRollbackOptions = CommandTarget & {
	readonly to: number;
	/** Defaults to the built-in settings. */
	readonly policy?: PolicyValues;
};

/**
 * Builds the `helm rollback` arguments for the detected Helm version, starting with the executable.
 * `--history-max` is always set because Helm prunes to ten revisions by default, which can delete the next rollback
 * target (verified on 3.22.0 and 4.3.1). The revision is always explicit because Helm otherwise picks the previous one,
 * whatever its status.
 */
export const buildHelmRollbackCommand = ({policy = defaultPolicyValues, ...target}: HelmRollbackOptions): string[] => [
	...buildBaseHelmCommand(target, 'rollback', [String(target.to)]),
	`--history-max=${policy.historyMax}`,
	...buildApplyFlags(target.helm, policy),
];

/** These stand for temporary files, whose names must not affect the plan digest. The runner replaces them. */
export const chartPlaceholder = 'CHART';
export const valuesPlaceholder = '--values=VALUES';

export const isHelmAtLeast = (helm: HelmBinary | null, major: number, minor: number): boolean =>
	helm !== null && (helm.major === major ? helm.minor >= minor : helm.major > major);

export const canSkipSchemaValidation = (helm: HelmBinary | null): boolean => isHelmAtLeast(helm, 3, 16);

type HelmUpgradeOptions = CommandTarget & {readonly operation: 'upgrade' | 'install'; readonly policy: PolicyValues};

/** Never uses `--atomic`, which would remove the failed pods before we read them. Notes often contain passwords. */
export const buildHelmUpgradeCommand = ({operation, policy, ...target}: HelmUpgradeOptions): string[] => [
	...buildBaseHelmCommand(target, operation, [chartPlaceholder]),
	valuesPlaceholder,
	...(operation === 'upgrade' ? [`--history-max=${policy.historyMax}`] : []),
	...buildApplyFlags(target.helm, policy),
	...(policy.skipCrds ? ['--skip-crds'] : []),
	...(isHelmAtLeast(target.helm, 3, 16) ? ['--hide-notes'] : []),
];

type HelmUninstallOptions = CommandTarget & {
	readonly policy: Pick<PolicyValues, 'timeout' | 'wait' | 'noHooks'>;
	readonly keepHistory: boolean;
};

/**
 * Does not wait by default: if the wait times out, Helm deletes the release records and leaves the resources behind
 * (verified on Helm 3 and 4).
 */
export const buildHelmUninstallCommand = ({policy, keepHistory, ...target}: HelmUninstallOptions): string[] => [
	...buildBaseHelmCommand(target, 'uninstall', []),
	...(policy.noHooks ? ['--no-hooks'] : []),
	...(keepHistory ? ['--keep-history'] : []),
	...buildWaitFlags(target.helm, {...policy, waitForJobs: false}),
	buildTimeoutFlag(policy),
];

export type TriageCommandTarget = Pick<CommandTarget, 'release' | 'namespace'> & {
	/** Flags that select the cluster or input files, excluding the namespace. */
	readonly connectionFlags: readonly string[];
};

/** Returns the reason these names cannot be used in a `helm-triage` command, or null if they are valid. */
export const validateTriageCommandTarget = ({
	release,
	namespace,
	connectionFlags,
}: TriageCommandTarget): string | null =>
	validateCommandTarget({release, namespace, context: null}) ??
	(connectionFlags.some(flag => hasControlCharacters(flag)) ? 'a connection flag contains control characters' : null);

type ActionCommand = TriageCommandTarget & {readonly more: readonly string[]};

export const buildActionCommand = (
	action: string,
	{release, namespace, more, connectionFlags}: ActionCommand,
): string[] => ['helm-triage', action, release, ...more, ...connectionFlags, `--namespace=${namespace}`];

/** The values accepted by `repair --fix CODE`. Scripts rely on them. */
export const fixCodes = [
	'labels', // Reconcile a record's labels and body
	'deployed', // Resolve multiple deployed revisions
	'apis', // Map API versions that the cluster no longer serves in a stored manifest
	'keep', // Add the keep resource policy to the stored manifest
	'aside', // Back up and delete a corrupted or copied record
	'hook-jobs', // Delete leftover hook Jobs
	'finalizer', // Remove a finalizer from a terminating resource
	'prune', // Delete old revisions
	'drift', // Revert manual edits of live resources
] as const;

export type FixCode = (typeof fixCodes)[number];

/** Unlock strategies that only change release records. `aside` backs up and deletes the pending record. */
export type UnlockStrategy = 'failed' | 'deployed' | 'aside';
