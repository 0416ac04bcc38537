import path from 'node:path';
import {parseArgs} from 'node:util';
import type {SessionOptions} from '../shared/session-options.ts';

/** Reads the cluster and namespace from a Helm or helmfile command line, so that they need not be given twice. */
export function readHelmTarget([program = '', ...args]: readonly string[]): Pick<
	SessionOptions,
	'context' | 'kubeconfig' | 'namespace'
> {
	const {values} = parseArgs({
		args: path.basename(program).startsWith('helm') ? args : [],
		strict: false,
		options: {
			'kube-context': {type: 'string'},
			kubeconfig: {type: 'string'},
			namespace: {type: 'string', short: 'n'},
		},
	});
	const read = (value: unknown): string | null =>
		typeof value === 'string' && value !== '' ? value.replace(/^=/u, '') : null;
	return {
		context: read(values['kube-context']),
		kubeconfig: read(values.kubeconfig),
		namespace: read(values.namespace),
	};
}
