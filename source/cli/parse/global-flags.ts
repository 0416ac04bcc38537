import {choice, valued, yes} from '../../core/command/flags.ts';
import type {Flag} from '../command.ts';

/** Flags that every command accepts, before or after its name. Names follow kubectl; aliases follow Helm. */
export const globalFlags: readonly Flag[] = [
	valued('namespace NAME', 'text', 'Namespace of the release', 'n'),
	yes('all-namespaces', 'Use all namespaces that you can read', 'A'),
	{...valued('context NAME', 'text', 'Kubeconfig context to use'), aliases: ['kube-context']},
	valued('kubeconfig FILE', 'text', 'Path to the kubeconfig file'),
	{...valued('as USER', 'text', 'User or service account to impersonate'), aliases: ['kube-as-user']},
	{...valued('as-group GROUP', 'list', 'Group to impersonate; can be repeated'), aliases: ['kube-as-group']},
	valued('request-timeout DURATION', 'duration', 'Time to wait for data from the API server; 0 means no limit (default 60s)'),
	{...choice('driver', ['secret', 'secrets', 'configmap', 'configmaps', 'sql'], 'Helm storage driver: secret, configmap or sql (default $HELM_DRIVER, or secret)'), value: 'KIND'},
	yes('demo', 'Use the built-in, in-memory demo cluster'),
	valued('from PATH', 'text', 'Read release records from a file or directory instead of a cluster; - is standard input'),
	yes('read-only', 'Reject any action that changes the cluster'),
	valued('config FILE', 'text', 'Config file (default $XDG_CONFIG_HOME/helm-triage/config.yaml)'),
	valued('trace FILE', 'text', 'Log requests and responses to a file, redacted'),
	valued('helm FILE', 'text', 'Helm binary (default $HELM_BIN, or helm on PATH)'),
	valued('stale-after DURATION', 'duration', 'Minimum age at which a lock can be considered stale without other evidence (default 15m)'),
	valued('watch-for DURATION', 'duration', 'Time to watch a locked release for Helm activity, before diagnosis (default 20s in the UI, otherwise off) and after an action (default 60s); 0 skips it'),
	valued('client-dead REASON', 'text', 'Declare that the Helm process holding the lock has stopped, and how you know'),
	valued('max-decoded SIZE', 'size', 'Size limit for one decompressed release record (default 64MiB)'),
	yes('no-color', 'Disable colored output, like NO_COLOR'),
	yes('version', 'Print the version'),
	yes('help', 'Show help', 'h'),
];

/** The `-o` flag. Every command that prints JSON can also print YAML. */
export const outputFlag = (outputs: readonly string[]): Flag => {
	const formats = outputs.includes('json') && !outputs.includes('yaml') ? [...outputs, 'yaml'] : outputs;
	return {...choice('output', formats, `Output format: ${formats.join(', ')} (default ${formats[0]!})`, 'o'), value: 'FORMAT'};
};
