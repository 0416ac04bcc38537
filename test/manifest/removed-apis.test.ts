import {describe, expect, it} from 'vitest';
import {findReplacementApi, isRemovedBuiltInApi} from '../../source/manifest/removed-apis.ts';

const served = (...names: readonly string[]) =>
	names.map(name => {
		const [apiVersion = '', kind = ''] = name.split(' ');
		return {apiVersion, kind};
	});

const findReplacement = (name: string, ...names: readonly string[]): string | null => {
	const found = findReplacementApi(served(name)[0]!, served(...names));
	return found === null ? null : `${found.apiVersion} ${found.kind}`;
};

describe('findReplacementApi', () => {
	it.each([
		['extensions/v1beta1 Deployment', 'apps/v1 Deployment'],
		['apps/v1beta2 StatefulSet', 'apps/v1 StatefulSet'],
		['policy/v1beta1 PodDisruptionBudget', 'policy/v1 PodDisruptionBudget'],
		['autoscaling/v2beta1 HorizontalPodAutoscaler', 'autoscaling/v2 HorizontalPodAutoscaler'],
		['batch/v2alpha1 CronJob', 'batch/v1 CronJob'],
		['rbac.authorization.k8s.io/v1alpha1 ClusterRoleBinding', 'rbac.authorization.k8s.io/v1 ClusterRoleBinding'],
	])('replaces %s with %s', (removed, successor) => {
		expect(findReplacement(removed, successor)).toBe(successor);
		expect(isRemovedBuiltInApi(served(removed)[0]!)).toBe(true);
	});

	it('skips replacement versions that were also removed', () => {
		expect(findReplacement('extensions/v1beta1 Ingress', 'networking.k8s.io/v1 Ingress')).toBe(
			'networking.k8s.io/v1 Ingress',
		);
		expect(
			findReplacement(
				'extensions/v1beta1 Ingress',
				'networking.k8s.io/v1beta1 Ingress',
				'networking.k8s.io/v1 Ingress',
			),
		).toBe('networking.k8s.io/v1beta1 Ingress');
		expect(
			findReplacement(
				'flowcontrol.apiserver.k8s.io/v1beta1 FlowSchema',
				'flowcontrol.apiserver.k8s.io/v1 FlowSchema',
			),
		).toBe('flowcontrol.apiserver.k8s.io/v1 FlowSchema');
	});

	it('returns null when no replacement exists or is served', () => {
		expect(findReplacement('policy/v1beta1 PodSecurityPolicy', 'policy/v1 PodDisruptionBudget')).toBe(null);
		expect(findReplacement('extensions/v1beta1 PodSecurityPolicy', 'policy/v1 PodDisruptionBudget')).toBe(null);
		expect(findReplacement('extensions/v1beta1 Deployment')).toBe(null);
	});

	it('selects the highest served version of a custom resource', () => {
		expect(
			findReplacement(
				'shop.example.test/v1alpha1 Widget',
				'shop.example.test/v1beta2 Widget',
				'shop.example.test/v1 Widget',
				'shop.example.test/v2alpha1 Widget',
				'other.example.test/v3 Widget',
			),
		).toBe('shop.example.test/v1 Widget');
		expect(
			findReplacement(
				'shop.example.test/v1alpha1 Widget',
				'shop.example.test/v1beta1 Widget',
				'shop.example.test/v1beta10 Widget',
				'shop.example.test/odd Widget',
			),
		).toBe('shop.example.test/v1beta10 Widget');
		expect(findReplacement('shop.example.test/v1 Widget', 'shop.example.test/v2 Gadget')).toBe(null);
		expect(isRemovedBuiltInApi({apiVersion: 'shop.example.test/v1', kind: 'Widget'})).toBe(false);
	});
});
