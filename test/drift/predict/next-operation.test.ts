import {describe, expect, it} from 'vitest';
import {isInHelmScheme, predictApplyMethods} from '../../../source/drift/predict/apply-method.ts';
import {wording} from '../../support/wording.ts';
import {buildApplyContext, formatOutcomes, predictAt, withFieldOwners, type Fields} from './context.ts';

const configMap = (data: Fields, metadata: Fields = {}): Fields => ({
	apiVersion: 'v1',
	kind: 'ConfigMap',
	metadata,
	data,
});
const ownershipMetadata = (release: string): Fields => ({
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
	annotations: {'meta.helm.sh/release-name': release, 'meta.helm.sh/release-namespace': 'payments'},
});
const kubectlOwner = [['kubectl-create', 'Update', {'f:data': {'f:a': {}}}]] as const;

describe.each(['csa', 'ssa'] as const)('apply method %s', method => {
	it('recreates a missing resource that is in the manifest', () => {
		const missing = buildApplyContext(configMap({a: '1'}), null, {method});
		expect(predictAt(missing).upgrade).toEqual({outcome: 'restored', reason: wording()});
		expect(formatOutcomes(predictAt(missing))).toBe('restored restored');
		expect(predictAt(buildApplyContext(configMap({a: '1'}), null, {method, target: null})).rollback).toEqual({
			outcome: 'survives',
			reason: wording('revision 3'),
		});
	});

	it('keeps a resource that is in neither manifest', () => {
		const orphaned = buildApplyContext(null, withFieldOwners(configMap({a: '1'}), kubectlOwner), {method});
		expect(predictAt(orphaned).upgrade).toEqual({outcome: 'survives', reason: wording()});
		expect(formatOutcomes(predictAt(orphaned))).toBe('survives survives');
	});

	it('applies to an orphaned resource that is in the rollback target', () => {
		const orphaned = buildApplyContext(null, withFieldOwners(configMap({a: '9'}), kubectlOwner), {
			method,
			target: configMap({a: '1'}),
		});
		expect(predictAt(orphaned).rollback).toEqual(
			method === 'csa'
				? {outcome: 'restored', reason: wording('revision 3')}
				: {outcome: 'fails', reason: wording('data.a')},
		);
	});

	it('deletes a resource absent from the target unless its resource policy is exactly "keep"', () => {
		const predictRollback = (policy: string | null) =>
			predictAt(
				buildApplyContext(
					configMap({a: '1'}),
					withFieldOwners(
						configMap({a: '9'}, policy === null ? {} : {annotations: {'helm.sh/resource-policy': policy}}),
						kubectlOwner,
					),
					{method, target: null},
				),
				'data',
				'a',
			).rollback;
		expect(predictRollback(null)).toEqual({outcome: 'restored', reason: wording('revision 3')});
		expect(predictRollback('keep').outcome).toBe('survives');
		expect(predictRollback(' keep').outcome).toBe('restored');
	});

	it('fails an upgrade but not a rollback when another release owns a new resource', () => {
		const stored = configMap({a: '1'}, ownershipMetadata('api'));
		const foreign = buildApplyContext(
			stored,
			withFieldOwners(configMap({a: '2'}, ownershipMetadata('other')), [
				['helm', 'Apply', {'f:data': {'f:a': {}}}],
			]),
			{method, previous: null},
		);
		expect(predictAt(foreign, 'data', 'a').upgrade).toEqual({outcome: 'fails', reason: wording()});
		expect(predictAt(foreign, 'data', 'a').rollback.outcome).toBe('restored');
		const listed = buildApplyContext(
			stored,
			withFieldOwners(configMap({a: '2'}, ownershipMetadata('other')), [
				['helm', 'Apply', {'f:data': {'f:a': {}}}],
			]),
			{method, previous: configMap({a: '1'})},
		);
		expect(predictAt(listed, 'metadata', 'annotations', 'meta.helm.sh/release-name').upgrade.outcome).toBe(
			'restored',
		);
	});
});

describe('predictApplyMethods', () => {
	it.each<[string, Parameters<typeof predictApplyMethods>[0], string, string]>([
		['Helm 3, always client-side', {major: 3, last: 'ssa', deployed: 'ssa', target: 'ssa'}, 'csa', 'csa'],
		['Helm 4 with server-side revisions', {major: 4, last: 'ssa', deployed: 'ssa', target: 'ssa'}, 'ssa', 'ssa'],
		['Helm 4 with Helm 3 revisions', {major: 4, last: null, deployed: null, target: null}, 'csa', 'csa'],
		[
			'Helm 4 when the latest revision and the rollback target differ',
			{major: 4, last: 'csa', deployed: 'ssa', target: 'ssa'},
			'csa',
			'ssa',
		],
		[
			'Helm 4 with an unrecognized apply method',
			{major: 4, last: 'SSA', deployed: null, target: 'ssa'},
			'csa',
			'ssa',
		],
		[
			'client-side revisions without a Helm binary',
			{major: null, last: null, deployed: null, target: 'csa'},
			'csa',
			'csa',
		],
		[
			'server-side revisions without a Helm binary',
			{major: null, last: 'ssa', deployed: 'ssa', target: null},
			'null',
			'csa',
		],
	])('predicts the apply methods for %s', (_what, facts, upgrade, rollback) => {
		const planned = predictApplyMethods(facts);
		expect([String(planned.upgrade.method), String(planned.rollback.method)]).toEqual([upgrade, rollback]);
	});

	it('migrates field ownership on every rollback and on an upgrade from a client-side revision', () => {
		const migrates = (deployed: string | null) =>
			predictApplyMethods({major: 4, last: 'ssa', deployed, target: 'ssa'});
		expect(
			[migrates('ssa'), migrates('csa'), migrates(null)].map(({upgrade, rollback}) => [
				upgrade.migrates,
				rollback.migrates,
			]),
		).toEqual([
			[false, true],
			[true, true],
			[true, true],
		]);
	});
});

describe('isInHelmScheme', () => {
	it.each([
		['v1', 'ConfigMap', true],
		['apps/v1', 'Deployment', true],
		['autoscaling/v2', 'HorizontalPodAutoscaler', true],
		['autoscaling/v2beta2', 'HorizontalPodAutoscaler', false],
		['autoscaling.k8s.io/v1', 'VerticalPodAutoscaler', false],
		['apiextensions.k8s.io/v1', 'CustomResourceDefinition', true],
		['apiextensions.k8s.io/v1beta1', 'CustomResourceDefinition', false],
		['apiregistration.k8s.io/v1', 'APIService', false],
		['gateway.networking.k8s.io/v1', 'Gateway', false],
		['policy/v1beta1', 'PodSecurityPolicy', false],
		['policy/v1', 'PodDisruptionBudget', true],
		['constructor/v1', 'Odd', false],
		['v2', 'ConfigMap', false],
		['', '', false],
	])('checks whether %s %s is built into Helm: %s', (apiVersion, kind, expected) => {
		expect(isInHelmScheme(apiVersion, kind)).toBe(expected);
	});
});
