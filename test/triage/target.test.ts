import {describe, expect, it} from 'vitest';
import {findRoutes, isNamedAfter, parseHost} from '../../source/triage/target/match.ts';

describe('isNamedAfter', () => {
	const long = 'monitoring-kube-prometheus-stack-kube-state-metrics';
	it.each([
		['api-7d9c5b6f4-x2k4b', 'Deployment', 'api', true],
		['api-worker-7d9c5b6f4-x2k4b', 'Deployment', 'api', false],
		['api-worker-x2k4b', 'Deployment', 'api', false],
		[`${long}-7d9c5bx2k4b`, 'Deployment', long, true],
		[`${long}-7d9c5bx2k4b`, 'Deployment', 'monitoring', false],
		['db-10', 'StatefulSet', 'db', true],
		['db-read-0', 'StatefulSet', 'db', false],
		['agent-x2k4b', 'DaemonSet', 'agent', true],
		['agent-proxy', 'DaemonSet', 'agent', false],
		['shard-3-x2k4b', 'Job', 'shard', true],
		['backup-29301840-x2k4b', 'CronJob', 'backup', true],
	])('pod %s of %s %s: %s', (pod, kind, name, expected) => {
		expect(isNamedAfter({kind: 'Pod', name: pod}, {kind, name})).toBe(expected);
	});
});

describe('findRoutes', () => {
	const ingress = (host: string, path: string, name: string) => ({
		apiVersion: 'networking.k8s.io/v1',
		kind: 'Ingress',
		spec: {rules: [{host, http: {paths: [{path, backend: {service: {name}}}]}}]},
	});
	const objects = [
		ingress('shop.example.test', '/', 'web'),
		ingress('shop.example.test', '/api(/|$)(.*)', 'api'),
		{
			apiVersion: 'networking.istio.io/v1',
			kind: 'VirtualService',
			spec: {
				hosts: ['*.mesh.test', 'cart.shop.svc.cluster.local'],
				http: [
					{match: [{uri: {prefix: '/cart'}}], route: [{destination: {host: 'cart.shop.svc.cluster.local'}}]},
					{route: [{destination: {host: 'home'}}]},
				],
			},
		},
		{
			apiVersion: 'route.openshift.io/v1',
			kind: 'Route',
			spec: {subdomain: 'crm', to: {kind: 'Service', name: 'crm'}},
			status: {ingress: [{host: 'crm.apps.test'}]},
		},
		ingress('*.example.test', '/', 'fallback'),
		{
			apiVersion: 'gateway.networking.k8s.io/v1',
			kind: 'HTTPRoute',
			spec: {
				hostnames: ['pay.example.test'],
				rules: [
					{matches: [{path: {value: '/'}}], backendRefs: [{name: 'pay-canary', weight: 0}, {name: 'pay'}]},
				],
			},
		},
	];
	it.each([
		['shop.example.test', ['web', 'api']],
		['https://Shop.example.test:8443/api/orders?id=1', ['api']],
		['shop.example.test/apiary', ['web']],
		['blog.example.test', ['fallback']],
		['a.b.mesh.test/cart/1', ['cart']],
		['a.mesh.test/about', ['home']],
		['cart.shop.svc.cluster.local', []],
		['crm.apps.test', ['crm']],
		['a.b.example.test', []],
		['pay.example.test:443', ['pay']],
	])('routes %s to %j', (text, services) => {
		expect(findRoutes(objects, parseHost(text)!).map(({service}) => service?.name)).toEqual(services);
	});
});
