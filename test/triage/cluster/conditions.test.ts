import {describe, expect, it} from 'vitest';
import type {JsonValue} from '../../../source/shared/json.ts';
import {
	findExhaustedQuotas,
	findMatchingWebhooks,
	hasReadyEndpoint,
	parseNamespaceState,
	type AdmissionTarget,
} from '../../../source/triage/collect/cluster-conditions.ts';

type JsonFields = Readonly<Record<string, JsonValue>>;

const quota = (hard: JsonFields, used: JsonFields): JsonValue => ({metadata: {name: 'small'}, status: {hard, used}});

describe('findExhaustedQuotas', () => {
	it('compares usage and limits as Kubernetes quantities', () => {
		expect(
			findExhaustedQuotas([
				quota(
					{configmaps: '4', pods: '10', 'requests.cpu': '1'},
					{configmaps: '4', pods: '3', 'requests.cpu': '1000m'},
				),
			]),
		).toEqual([
			{quota: 'small', resource: 'configmaps', used: '4', hard: '4'},
			{quota: 'small', resource: 'requests.cpu', used: '1000m', hard: '1'},
		]);
	});

	it('reports usage above the limit and ignores missing or invalid quantities', () => {
		expect(findExhaustedQuotas([quota({pods: '2'}, {pods: '5'})])).toHaveLength(1);
		expect(
			findExhaustedQuotas([
				quota({pods: '2'}, {}),
				quota({pods: 'many'}, {pods: '1'}),
				{metadata: {name: 'new'}},
				null,
			]),
		).toEqual([]);
	});
});

describe('parseNamespaceState', () => {
	it('reads the deletion time, finalizers and conditions of a terminating namespace', () => {
		expect(
			parseNamespaceState({
				metadata: {name: 'shop', deletionTimestamp: '2026-11-30T02:00:00Z'},
				spec: {finalizers: ['kubernetes', 'example.test/guard']},
				status: {
					phase: 'Terminating',
					conditions: [
						{type: 'NamespaceContentRemaining', status: 'True', message: 'Some resources are remaining'},
						{
							type: 'NamespaceDeletionDiscoveryFailure',
							status: 'False',
							message: 'All resources discovered',
						},
					],
				},
			}),
		).toEqual({
			name: 'shop',
			phase: 'Terminating',
			deletion: {since: '2026-11-30T02:00:00Z', finalizers: ['example.test/guard']},
			conditions: [{type: 'NamespaceContentRemaining', message: 'Some resources are remaining'}],
		});
	});

	it('handles active and missing namespaces', () => {
		expect(
			parseNamespaceState({
				metadata: {name: 'shop'},
				spec: {finalizers: ['kubernetes']},
				status: {phase: 'Active'},
			}),
		).toEqual({name: 'shop', phase: 'Active', deletion: null, conditions: []});
		expect(parseNamespaceState(null)).toBe(null);
	});
});

const configMaps: AdmissionTarget = {
	apiVersion: 'v1',
	kind: 'ConfigMap',
	plural: 'configmaps',
	namespaced: true,
	labels: [{app: 'web'}],
};

const rule: JsonFields = {apiGroups: [''], apiVersions: ['v1'], operations: ['UPDATE'], resources: ['configmaps']};

const configuration = (webhook: JsonFields): JsonValue => ({
	apiVersion: 'admissionregistration.k8s.io/v1',
	kind: 'ValidatingWebhookConfiguration',
	metadata: {name: 'guard'},
	webhooks: [
		{
			name: 'guard.example.test',
			clientConfig: {service: {namespace: 'guards', name: 'guard'}},
			rules: [rule],
			...webhook,
		},
	],
});

const namespaceLabels: Readonly<Record<string, string>> = {team: 'shop'};

const countMatchingWebhooks = (
	webhook: JsonFields,
	labels: Readonly<Record<string, string>> | null = namespaceLabels,
): number => findMatchingWebhooks([configuration(webhook)], [configMaps], labels).length;

describe('required admission webhooks', () => {
	it('returns the Service and the matching kinds', () => {
		expect(findMatchingWebhooks([configuration({})], [configMaps], {})).toEqual([
			{
				configuration: 'ValidatingWebhookConfiguration/guard',
				webhook: 'guard.example.test',
				service: {namespace: 'guards', name: 'guard'},
				kinds: ['ConfigMap'],
			},
		]);
	});

	it.each<readonly [string, JsonFields]>([
		['wildcard rules', {rules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*']}]}],
		[
			'a subresource wildcard',
			{rules: [{apiGroups: ['*'], apiVersions: ['*'], operations: ['CREATE'], resources: ['*/*']}]},
		],
		['an equivalent API version', {rules: [{...rule, apiVersions: ['v9']}]}],
		['a matching namespaceSelector', {namespaceSelector: {matchLabels: {team: 'shop'}}}],
		[
			'a matching objectSelector',
			{objectSelector: {matchExpressions: [{key: 'app', operator: 'In', values: ['web']}]}},
		],
		['the Namespaced scope', {rules: [{...rule, scope: 'Namespaced'}]}],
	])('matches a webhook with %s', (_, webhook) => {
		expect(countMatchingWebhooks(webhook)).toBe(1);
	});

	it.each<readonly [string, JsonFields]>([
		['failurePolicy: Ignore', {failurePolicy: 'Ignore'}],
		['only DELETE operations', {rules: [{...rule, operations: ['DELETE']}]}],
		[
			'rules for other resources or subresources',
			{rules: [{...rule, resources: ['secrets', 'configmaps/status']}]},
		],
		['rules for another API group', {rules: [{...rule, apiGroups: ['apps']}]}],
		['an exact match on another version', {matchPolicy: 'Exact', rules: [{...rule, apiVersions: ['v9']}]}],
		['the Cluster scope', {rules: [{...rule, scope: 'Cluster'}]}],
		['a namespaceSelector that does not match', {namespaceSelector: {matchLabels: {team: 'other'}}}],
		['an objectSelector that does not match', {objectSelector: {matchLabels: {app: 'other'}}}],
		['a URL instead of a Service', {clientConfig: {url: 'https://guard.example.test'}}],
		['matchConditions', {matchConditions: [{name: 'a', expression: 'true'}]}],
	])('ignores a webhook with %s', (_, webhook) => {
		expect(countMatchingWebhooks(webhook)).toBe(0);
	});

	it('ignores a webhook with a namespaceSelector when the namespace labels are unknown', () => {
		expect(countMatchingWebhooks({namespaceSelector: {matchLabels: namespaceLabels}}, null)).toBe(0);
		expect(countMatchingWebhooks({}, null)).toBe(1);
	});

	it('treats a Service as available if an endpoint is ready or has no conditions', () => {
		expect(hasReadyEndpoint({endpoints: [{conditions: {ready: false}}, {conditions: {ready: true}}]})).toBe(true);
		expect(hasReadyEndpoint({endpoints: [{addresses: ['10.0.0.1']}]})).toBe(true);
		expect(hasReadyEndpoint({endpoints: [{conditions: {ready: false}}]})).toBe(false);
		expect(hasReadyEndpoint({})).toBe(false);
	});
});
