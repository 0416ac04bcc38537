import path from 'node:path';
import {parseArgs} from 'node:util';
import {fail, ok, type Result} from '../shared/result.ts';
import type {SessionOptions} from '../shared/session-options.ts';

/** Helm reads each of these settings from its flag or else its variable. Sessions read only the variables. */
const variablesByFlag = {
	'kube-apiserver': 'HELM_KUBEAPISERVER',
	'kube-token': 'HELM_KUBETOKEN',
	'kube-as-user': 'HELM_KUBEASUSER',
	'kube-ca-file': 'HELM_KUBECAFILE',
	'kube-tls-server-name': 'HELM_KUBETLS_SERVER_NAME',
	'kube-insecure-skip-tls-verify': 'HELM_KUBEINSECURE_SKIP_TLS_VERIFY',
};

const valueFlags = ['kubeconfig', 'kube-context', ...Object.keys(variablesByFlag)].filter(
	name => name !== 'kube-insecure-skip-tls-verify',
);

type Connection = Pick<SessionOptions, 'context' | 'kubeconfig' | 'namespace' | 'asGroups' | 'environment'>;

/**
 * Adds the cluster, identity and namespace of a Helm or helmfile command line to our own options, so that they need not
 * be given twice.
 */
export function adoptHelmFlags(own: Connection, [program = '', ...args]: readonly string[]): Connection {
	const {values} = parseArgs({
		args: path.basename(program).startsWith('helm') ? args : [],
		strict: false,
		options: {
			...Object.fromEntries(valueFlags.map(name => [name, {type: 'string'} as const])),
			'kube-as-group': {type: 'string', multiple: true},
			namespace: {type: 'string', short: 'n'},
		},
	});
	const flags: Readonly<Record<string, unknown>> = values;
	const read = (value: unknown): string | null =>
		typeof value === 'string' && value !== '' ? value.replace(/^=/u, '') : null;
	const variables = Object.entries(variablesByFlag)
		.filter(([flag]) => flag in flags)
		.map(([flag, variable]): [string, string] => [variable, String(flags[flag])]);
	const {asGroups = []} = own;
	return {
		context: own.context ?? read(flags['kube-context']),
		kubeconfig: own.kubeconfig ?? read(flags['kubeconfig']),
		namespace: own.namespace ?? read(values.namespace),
		asGroups: asGroups.length > 0 ? asGroups : (values['kube-as-group'] ?? []).flatMap(group => read(group) ?? []),
		environment: {...own.environment, ...Object.fromEntries(variables)},
	};
}

/**
 * Helm removes `--namespace` and the `--kube-*` flags from a plugin's arguments, even after `--`, and sets variables
 * instead. Only Helm reads those, so another program could deploy to the wrong cluster.
 */
export function checkPluginCommand(environment: Connection['environment'], [program]: readonly string[]): Result<null> {
	return environment['HELM_PLUGIN_NAME'] !== 'triage' ||
		program === undefined ||
		/^helm\d?(?:\.exe)?$/u.test(path.basename(program))
		? ok(null)
		: fail(
				'usage',
				`As a Helm plugin, watch cannot run ${program}: Helm removes flags such as --namespace and --kube-context from the command.`,
				'Run `helm-triage watch` instead of `helm triage watch`.',
			);
}
