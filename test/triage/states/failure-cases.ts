/** Test cases for rules based on the description of a failed revision. */
import type {Facts, Finding} from '../../../source/triage/types.ts';
import {buildFacts} from '../../support/builders/facts.ts';
import {buildHistory} from '../../support/builders/record.ts';

type Case = {
	readonly fires: ReadonlyArray<readonly [string, Facts, Partial<Finding>]>;
	readonly quiet: ReadonlyArray<readonly [string, Facts]>;
};

const failed = (message: string, status = 'failed'): Facts =>
	buildFacts(buildHistory({revision: 1}, {revision: 2, status, description: `Upgrade "web" failed: ${message}`}));

const errorsByRule: Readonly<Record<string, readonly [why: string, title: string]>> = {
	'hook-leftover': [
		'pre-upgrade hooks failed: warning: Hook pre-upgrade web/templates/h.yaml failed: 1 error occurred:\n\t* jobs.batch "web-migrate" already exists\n\n',
		'Upgrade to revision 2 failed: Job web-migrate is left over from an earlier run.',
	],
	'hook-failed': [
		'pre-upgrade hooks failed: 1 error occurred:\n\t* job web-migrate failed: BackoffLimitExceeded\n\n',
		'Upgrade to revision 2 failed: Job web-migrate did not succeed.',
	],
	'immutable-field': [
		'cannot patch "web" with kind Deployment: Deployment.apps "web" is invalid: spec.selector: Invalid value: {}: field is immutable',
		'Upgrade to revision 2 failed: spec.selector of Deployment web is immutable.',
	],
	'apply-conflict': [
		'conflict occurred while applying object shop/web apps/v1, Kind=Deployment: Apply failed with 1 conflict: conflict with "kubectl" with subresource "scale" using apps/v1: .spec.replicas',
		'Upgrade to revision 2 failed: field manager conflict on Deployment web.',
	],
	'ownership-refused': [
		'Unable to continue with update: Service "web" in namespace "shop" exists and cannot be imported into the current release: invalid ownership metadata; label validation error: missing key "app.kubernetes.io/managed-by"',
		'Upgrade to revision 2 failed: Service web exists outside this release.',
	],
	'cluster-blocks': [
		'failed to create resource: configmaps "web" is forbidden: exceeded quota: small, requested: configmaps=1, used: configmaps=2, limited: configmaps=2',
		'Upgrade to revision 2 failed: the namespace quota is exhausted.',
	],
	forbidden: [
		'cannot patch "web" with kind Deployment: deployments.apps "web" is forbidden: User "ci" cannot patch resource "deployments" in API group "apps" in the namespace "shop"',
		'Upgrade to revision 2 failed: missing RBAC permission for Deployment web.',
	],
	'object-invalid': [
		'failed to create resource: Service "web" is invalid: spec.ports[1].name: Duplicate value: "http"',
		'Upgrade to revision 2 failed: Service web is invalid: spec.ports[1].name: Duplicate value: "http".',
	],
};

export const failureCases: Readonly<Record<string, Case>> = Object.fromEntries(
	Object.entries(errorsByRule).map(([ruleId, [message, title]]) => [
		ruleId,
		{
			fires: [
				[
					'a matching failure description',
					failed(message),
					{
						severity: 'warning',
						title,
						recommended:
							ruleId === 'ownership-refused' ? null : ruleId === 'apply-conflict' ? 'fix' : 'upgrade',
					},
				],
			],
			quiet: [
				['a matching description on a deployed revision', failed(message, 'deployed')],
				['an unrecognized failure', failed('x')],
				[
					'a failure followed by a successful revision',
					buildFacts(
						buildHistory(
							{revision: 1, status: 'failed', description: `Upgrade "web" failed: ${message}`},
							{revision: 2},
						),
					),
				],
			],
		} satisfies Case,
	]),
);
