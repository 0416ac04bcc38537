import {describe, expect, it} from 'vitest';
import {createLookup} from '../../source/consequences/lookup.ts';
import {predictConsequences} from '../../source/consequences/predict.ts';
import type {ResourceChange} from '../../source/consequences/types.ts';
import {formatResourceAddress} from '../../source/manifest/address.ts';
import type {ApiObject} from '../../source/shared/json.ts';

const account = {apiVersion: 'v1', kind: 'ServiceAccount', metadata: {name: 'app', namespace: 'shop', uid: 'app'}};
const agent = {apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: {name: 'agent', namespace: 'shop', uid: 'agent'}};
const restart = (serviceAccountName: string): ResourceChange => ({
	before: agent,
	after: {...agent, spec: {template: {spec: {serviceAccountName, containers: [{name: 'agent'}]}}}},
	restarts: true,
});
const token = (name: string, uid = name) => ({
	apiVersion: 'v1',
	kind: 'Secret',
	type: 'kubernetes.io/service-account-token',
	metadata: {
		name: `${name}-token`,
		namespace: 'shop',
		annotations: {'kubernetes.io/service-account.name': name, 'kubernetes.io/service-account.uid': uid},
	},
	data: {token: btoa('signed')},
});
const pod = (spec = {}, phase = 'Running') => ({
	apiVersion: 'v1',
	kind: 'Pod',
	metadata: {
		name: 'agent-x',
		namespace: 'shop',
		ownerReferences: [{apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'agent', uid: 'agent', controller: true}],
	},
	spec: {
		serviceAccountName: 'app',
		nodeName: 'node',
		volumes: [{name: 'api', projected: {sources: [{serviceAccountToken: {path: 'token'}}]}}],
		...spec,
	},
	status: {phase},
});
const remove = (before: ApiObject): ResourceChange => ({before, after: null});
const recreate = (before: ApiObject): ResourceChange => ({before, after: before, isRecreated: true});
const predict = (changes: readonly ResourceChange[], objects: readonly ApiObject[]) =>
	predictConsequences(changes, query => createLookup(objects)(query) ?? []);
const listImpacts = (changes: readonly ResourceChange[], objects: readonly ApiObject[] = []) =>
	predict(changes, objects).flatMap(({kind, impact}) => (kind === 'credentials' ? [impact] : []));

describe('ServiceAccounts', () => {
	it.each([remove, recreate])('deletes only the token Secrets of the account (%#)', change => {
		expect(
			predict([change(account)], [token('app'), token('other')]).filter(({isDirect}) => !isDirect),
		).toContainEqual(
			expect.objectContaining({
				resource: {apiVersion: 'v1', kind: 'Secret', namespace: 'shop', name: 'app-token'},
				isDeleted: true,
				live: token('app'),
			}),
		);
		expect(
			predict([change(account)], [token('app', 'earlier'), token('other')]).map(({resource}) =>
				formatResourceAddress(resource),
			),
		).not.toContainEqual(expect.stringMatching(/^Secret/v));
	});

	it.each<[string, ResourceChange[], ApiObject, string[]]>([
		['a deletion', [remove(account)], pod(), ['outage']],
		['a recreation', [recreate(account)], pod(), ['outage']],
		['a recreation that arrives as a deletion', [{...recreate(account), after: null}], pod(), ['outage']],
		['an update', [{before: account, after: account}], pod(), []],
		['a deletion with a pod that has no token', [remove(account)], pod({volumes: []}), ['outage']],
		['a recreation with a pod that has no token', [recreate(account)], pod({volumes: []}), []],
		['a pod of another account', [remove(account)], pod({serviceAccountName: 'other'}), []],
		['a finished pod', [remove(account)], pod({}, 'Succeeded'), []],
		['a workload that is deleted too', [remove(account), remove(agent)], pod(), []],
		['orphaned pods', [remove(account), {...remove(agent), orphans: true}], pod(), ['outage']],
		['a workload that restarts', [recreate(account), restart('app')], pod(), []],
		['a workload that moves to another account', [remove(account), restart('other')], pod(), []],
		['a rollout that needs the deleted account', [remove(account), restart('app')], pod(), ['outage']],
	])('predicts %s', (_, changes, running, impacts) => {
		expect(listImpacts(changes, [running])).toEqual(impacts);
	});

	it('leaves out the pods that go with an indirect owner', () => {
		const owner = {apiVersion: 'example.test/v1', kind: 'Agent', name: 'main', uid: 'main'};
		const resource = {
			apiVersion: owner.apiVersion,
			kind: owner.kind,
			metadata: {name: 'main', namespace: 'shop', uid: 'main'},
		};
		const owned = {...agent, metadata: {...agent.metadata, ownerReferences: [owner]}};
		expect(listImpacts([remove(account), remove(resource)], [pod(), owned, resource])).toEqual([]);
	});

	it('says when pods and Secrets cannot be listed', () => {
		expect(predictConsequences([remove(account)])).toMatchObject([{kind: 'credentials', impact: 'unknown'}]);
	});
});

it.each<[string, ResourceChange[], string[]]>([
	['deleted', [remove(token('app'))], ['outage']],
	['recreated', [recreate(token('app'))], ['note']],
	['recreated with its account', [recreate(token('app')), recreate(account)], ['outage']],
])('predicts a token Secret that is %s', (_, changes, impacts) => {
	expect(listImpacts(changes)).toEqual(impacts);
});
