import {describe, expect, it} from 'vitest';
import {workload} from '../../support/builders/manifests.ts';
import {diagnose, listCodes, run} from './situation.ts';

const live = run(workload());
const patch = 'cannot patch "web" with kind Deployment:';
const denial = 'admission webhook "policy.test" denied the request: owner label required';
const failWith = (error: string) => [
	{status: 'deployed'},
	{status: 'failed', description: `Upgrade "web" failed: ${error}`},
];

describe('API rejections', () => {
	it.each([
		[
			'object-invalid',
			'Deployment.apps "web" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0',
		],
		['immutable-field', 'Deployment.apps "web" is invalid: spec.selector: Invalid value: {}: field is immutable'],
		['apply-conflict', 'Apply failed with 1 conflict: conflict with "kubectl" using apps/v1: .spec.replicas'],
		[
			'forbidden',
			'deployments.apps "web" is forbidden: User "ci" cannot patch resource "deployments" in API group "apps" in the namespace "shop"',
		],
		[
			'quota-exceeded',
			'deployments.apps "web" is forbidden: exceeded quota: team, requested: count/deployments.apps=1',
		],
		['admission-denied', denial],
		[
			'webhook-unavailable',
			'Internal error occurred: failed calling webhook "policy.test": no endpoints available for service "policy"',
		],
		[
			'namespace-terminating',
			'deployments.apps "web" is forbidden: unable to create new content in namespace shop because it is being terminated',
		],
	])('reports %s with its resource until an upgrade succeeds', async (code, error) => {
		const revisions = failWith(`${patch} ${error}`);
		const {findings} = await diagnose({live, revisions});
		expect(findings[0]?.cause).toMatchObject({
			code,
			resource: {kind: 'Deployment', namespace: 'shop', name: 'web'},
		});
		expect(await listCodes({live, revisions: [{}, revisions[1]!, {}]})).toEqual([]);
	});

	it("keeps the server's reason, and names the release if the error names no resource", async () => {
		const {findings} = await diagnose({live, revisions: failWith(`failed to create resource: ${denial}`)});
		expect(findings[0]?.cause?.reason).toContain('owner label required');
		expect(findings[0]?.cause?.resource).toEqual({kind: 'Release', namespace: 'shop', name: 'web'});
	});
});
