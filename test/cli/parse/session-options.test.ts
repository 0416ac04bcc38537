import {describe, expect, it} from 'vitest';
import {parseFlags} from '../../../source/cli/parse/flags.ts';
import {globalFlags, parseSessionOptions} from '../../../source/cli/parse/global-flags.ts';
import {wording} from '../../support/wording.ts';

const parseOptions = (...tokens: string[]) => {
	const parsed = parseFlags(tokens, globalFlags, '');

	if (!parsed.ok) {
		throw new Error(parsed.problem.message);
	}

	return parseSessionOptions(parsed.value.flags, {HELM_DRIVER: 'configmap'});
};

describe('parseSessionOptions', () => {
	it('applies defaults when no flags are given', () => {
		expect(parseOptions()).toEqual({
			ok: true,
			value: {
				demo: false,
				from: null,
				kubeconfig: null,
				context: null,
				asUser: null,
				asGroups: [],
				namespace: null,
				allNamespaces: false,
				driver: null,
				readOnly: false,
				requestTimeout: 60_000,
				config: null,
				trace: null,
				helm: null,
				staleAfter: 900,
				watchFor: null,
				clientDead: null,
				maxDecodedBytes: 67_108_864,
				environment: {HELM_DRIVER: 'configmap'},
			},
		});
	});

	it.each([
		['--kubeconfig=k', {kubeconfig: 'k'}],
		['--context=c', {context: 'c'}],
		['--kube-context=c', {context: 'c'}],
		['--kube-context a --context b --kube-context c', {context: 'c'}],
		['--as jane --as-group dev --as-group=ops', {asUser: 'jane', asGroups: ['dev', 'ops']}],
		['--kube-as-user jane --kube-as-group dev --as-group ops', {asUser: 'jane', asGroups: ['dev', 'ops']}],
		['--request-timeout 0', {requestTimeout: 0}],
		['-n=x', {namespace: 'x'}],
		['-A', {allNamespaces: true}],
		['--driver=secrets', {driver: 'secrets'}],
		['--read-only', {readOnly: true}],
		['--request-timeout=30s', {requestTimeout: 30_000}],
		['--trace=t', {trace: 't'}],
		['--helm=h', {helm: 'h'}],
		['--stale-after=1h', {staleAfter: 3600}],
		['--client-dead=r', {clientDead: 'r'}],
		['--max-decoded=1k', {maxDecodedBytes: 1000}],
		['--demo', {demo: true}],
		['--from=-', {from: '-'}],
	])('accepts %s', (token, value) => {
		expect(parseOptions(...token.split(' '))).toMatchObject({ok: true, value});
	});

	it.each([
		[['--demo', '--from=x'], wording('--demo', '--from')],
		[['--from=x', '--context=c'], wording('--from', '--context', '--kubeconfig')],
		[['--demo', '--as=jane'], wording('--as-group', '--demo')],
		[['-n', 'x', '-A'], wording('--namespace', '--all-namespaces')],
	])('rejects %j', (tokens, message) => {
		expect(parseOptions(...tokens)).toMatchObject({ok: false, problem: {code: 'usage', message}});
	});
});
