import {expect, it} from 'vitest';
import type {SafeText} from '../../source/shared/safe-text.ts';
import {toCiLogLines} from '../../source/watch/ci-log.ts';
import {adoptHelmFlags} from '../../source/watch/helm-flags.ts';

it.each([
	'::error::x',
	'  ::add-mask::x',
	'a\r::set-output name=a::b',
	'a\u{2028}::stop-commands::t',
	'log: ##[group]x',
	'###vso[task.complete]',
	"##teamcity[buildStop comment='x']",
	'section_start:1:x',
])('neutralizes the CI command in %j', text => {
	expect(toCiLogLines(text as SafeText).join('\n')).not.toMatch(/^\s*::|##\w*\[|section_start:/mv);
});

it.each(['dial tcp [::1]:5432', 'std::io::Error', '## Heading'])('leaves %j alone', text => {
	expect(toCiLogLines(text as SafeText)).toEqual([text]);
});

const own = {context: null, kubeconfig: null, namespace: null, environment: {HELM_KUBETOKEN: 'own'}};

it.each([
	['helm upgrade --install api . -n shop --kube-context=eu', {namespace: 'shop', context: 'eu', kubeconfig: null}],
	['/bin/helmfile --kubeconfig k -n=shop apply', {namespace: 'shop', context: null, kubeconfig: 'k'}],
	['helm upgrade -nshop', {namespace: 'shop'}],
	['helm upgrade -n', {namespace: null}],
	['make -n deploy', {namespace: null}],
	[
		'helm upgrade --kube-apiserver https://eu.test --kube-token=abc --kube-insecure-skip-tls-verify api .',
		{
			environment: {
				HELM_KUBEAPISERVER: 'https://eu.test',
				HELM_KUBETOKEN: 'abc',
				HELM_KUBEINSECURE_SKIP_TLS_VERIFY: 'true',
			},
		},
	],
	[
		'helm upgrade --kube-as-user ci --kube-as-group a --kube-as-group=b --kube-ca-file ca.pem',
		{asGroups: ['a', 'b'], environment: {HELM_KUBEASUSER: 'ci', HELM_KUBECAFILE: 'ca.pem', HELM_KUBETOKEN: 'own'}},
	],
])('reads the target of "%s"', (command, target) => {
	expect(adoptHelmFlags(own, command.split(' '))).toMatchObject(target);
});
