import {defineBooleanFlag, defineChoiceFlag, defineValueFlag, type FlagValues} from '../../shared/flags.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {SessionOptions} from '../../shared/session-options.ts';
import type {Flag} from '../command.ts';

/** Flags that every command accepts, before or after its name. Names follow kubectl; aliases follow Helm. */
export const globalFlags: readonly Flag[] = [
	defineValueFlag('namespace NAME', 'text', 'Namespace of the release', 'n'),
	defineBooleanFlag('all-namespaces', 'Use all namespaces that you can read', 'A'),
	{...defineValueFlag('context NAME', 'text', 'Kubeconfig context to use'), aliases: ['kube-context']},
	defineValueFlag('kubeconfig FILE', 'text', 'Path to the kubeconfig file'),
	{...defineValueFlag('as USER', 'text', 'User or service account to impersonate'), aliases: ['kube-as-user']},
	{...defineValueFlag('as-group GROUP', 'list', 'Group to impersonate; can be repeated'), aliases: ['kube-as-group']},
	defineValueFlag(
		'request-timeout DURATION',
		'duration',
		'Time to wait for data from the API server; 0 means no limit (default 60s)',
	),
	{
		...defineChoiceFlag(
			'driver',
			['secret', 'secrets', 'configmap', 'configmaps', 'sql'],
			'Helm storage driver: secret, configmap or sql (default $HELM_DRIVER, or secret)',
		),
		value: 'KIND',
	},
	defineBooleanFlag('demo', 'Use the built-in, in-memory demo cluster'),
	defineValueFlag(
		'from PATH',
		'text',
		'Read release records from a file or directory instead of a cluster; - is standard input',
	),
	defineBooleanFlag('read-only', 'Reject any action that changes the cluster'),
	defineValueFlag('config FILE', 'text', 'Config file (default $XDG_CONFIG_HOME/helm-triage/config.yaml)'),
	defineValueFlag('trace FILE', 'text', 'Log requests and responses to a file, redacted'),
	defineValueFlag('helm FILE', 'text', 'Helm binary (default $HELM_BIN, or helm on PATH)'),
	defineValueFlag(
		'stale-after DURATION',
		'duration',
		'Minimum age at which a lock can be considered stale without other evidence (default 15m)',
	),
	defineValueFlag(
		'watch-for DURATION',
		'duration',
		'Time to watch: a lock before diagnosis (default 20s in the UI, otherwise off), and after an action the ' +
			'records (60s) and the recovery (up to 2m); 0 skips it',
	),
	defineValueFlag(
		'client-dead REASON',
		'text',
		'Declare that the Helm process holding the lock has stopped, and how you know',
	),
	defineValueFlag('max-decoded SIZE', 'size', 'Size limit for one decompressed release record (default 64MiB)'),
	defineBooleanFlag('no-color', 'Disable colored output, like NO_COLOR'),
	defineBooleanFlag('version', 'Print the version'),
	defineBooleanFlag('help', 'Show help', 'h'),
];

/** The `-o` flag. Every command that prints JSON can also print YAML. */
export const createOutputFlag = (outputs: readonly string[]): Flag => {
	const formats = outputs.includes('json') && !outputs.includes('yaml') ? [...outputs, 'yaml'] : outputs;
	return {
		...defineChoiceFlag('output', formats, `Output format: ${formats.join(', ')} (default ${formats[0]!})`, 'o'),
		value: 'FORMAT',
	};
};

const sessionDefaults = {requestTimeout: 60, staleAfter: 15 * 60, maxDecodedBytes: 64 * 1024 * 1024};

/**
 * Converts the global flags to session options, passing the environment through unchanged. Returns a `usage` error for
 * conflicting flags.
 */
export const parseSessionOptions = (
	flags: FlagValues,
	environment: Readonly<Record<string, string | undefined>>,
): Result<SessionOptions> => {
	const backendFlags = [
		...(flags.isSet('demo') ? ['--demo'] : []),
		...(flags.given('from') ? ['--from'] : []),
		...(['context', 'kubeconfig'].some(name => flags.given(name)) ? ['--context or --kubeconfig'] : []),
	];

	if (backendFlags.length > 1) {
		return fail(
			'usage',
			`${backendFlags.join(' and ')} cannot be used together.`,
			'Choose one source of releases.',
		);
	}

	if ((flags.given('as') || flags.given('as-group')) && (flags.isSet('demo') || flags.given('from'))) {
		return fail(
			'usage',
			`--as and --as-group cannot be used with ${backendFlags[0]!}.`,
			'Impersonation requires a real cluster.',
		);
	}

	if (flags.given('namespace') && flags.isSet('all-namespaces')) {
		return fail('usage', '--namespace and --all-namespaces cannot be used together.', 'Remove one of the flags.');
	}

	return ok({
		demo: flags.isSet('demo'),
		from: flags.text('from'),
		kubeconfig: flags.text('kubeconfig'),
		context: flags.text('context'),
		asUser: flags.text('as'),
		asGroups: flags.list('as-group'),
		namespace: flags.text('namespace'),
		allNamespaces: flags.isSet('all-namespaces'),
		driver: flags.text('driver'),
		readOnly: flags.isSet('read-only'),
		requestTimeout: (flags.number('request-timeout') ?? sessionDefaults.requestTimeout) * 1000,
		config: flags.text('config'),
		trace: flags.text('trace'),
		helm: flags.text('helm'),
		staleAfter: flags.number('stale-after') ?? sessionDefaults.staleAfter,
		watchFor: flags.number('watch-for'),
		clientDead: flags.text('client-dead'),
		maxDecodedBytes: flags.number('max-decoded') ?? sessionDefaults.maxDecodedBytes,
		environment,
	});
};
