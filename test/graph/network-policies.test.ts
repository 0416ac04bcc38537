import {describe, expect, it} from 'vitest';
import {listDenyingPolicies, listPoliciesDenyingDns, type Connection} from '../../source/graph/network-policies.ts';
import type {ApiObject} from '../../source/shared/json.ts';

const pod = (app: string, namespace = 'shop', spec: object = {}): ApiObject => ({
	kind: 'Pod',
	metadata: {name: app, namespace, labels: {app}},
	spec: {containers: [{ports: [{name: 'http', containerPort: 8080}]}], ...spec},
});

const selecting = (app: string): object => ({podSelector: {matchLabels: {app}}});

const policy = (app: string, direction: 'Ingress' | 'Egress', ...rules: readonly object[]): ApiObject => ({
	apiVersion: 'networking.k8s.io/v1',
	kind: 'NetworkPolicy',
	metadata: {name: app, namespace: 'shop'},
	spec: {...selecting(app), policyTypes: [direction], [direction.toLowerCase()]: rules},
});

const isAllowed = (policies: readonly ApiObject[], connection: Partial<Connection> = {}): boolean =>
	listDenyingPolicies(policies, {
		client: pod('web'),
		server: pod('api'),
		ports: [{port: 80, targetPort: 'http'}],
		getNamespaceLabels: name => (name === 'unread' ? null : {team: name!}),
		...connection,
	}).length === 0;

describe('an ingress rule', () => {
	it.each([
		[{}, true],
		[{ports: [{port: 8080}]}, true],
		[{ports: [{port: 'http'}]}, true],
		[{ports: [{port: 8000, endPort: 9000}]}, true],
		[{ports: [{protocol: 'TCP'}]}, true],
		[{ports: [{port: 80}]}, false],
		[{ports: [{port: 8080, protocol: 'UDP'}]}, false],
		[{from: [selecting('web')]}, true],
		[{from: [selecting('other')]}, false],
		[{from: [selecting('other'), {podSelector: {}}]}, true],
		[{from: [selecting('web')], ports: [{port: 80}]}, false],
		[{from: [{ipBlock: {cidr: '10.0.0.0/8'}}]}, true],
	])('%j allows a client in its namespace: %s', (rule, expected) => {
		expect(isAllowed([policy('api', 'Ingress', rule)])).toBe(expected);
	});

	const fromTeam = {namespaceSelector: {matchLabels: {team: 'edge'}}};

	it.each([
		[selecting('web'), 'edge', false],
		[fromTeam, 'edge', true],
		[fromTeam, 'other', false],
		[fromTeam, 'unread', true],
		[{...fromTeam, ...selecting('other')}, 'edge', false],
	])('from %j allows a client in namespace %s: %s', (peer, namespace, expected) => {
		expect(isAllowed([policy('api', 'Ingress', {from: [peer]})], {client: pod('web', namespace)})).toBe(expected);
	});
});

it('isolates only the pods that a policy selects, in its direction', () => {
	expect(isAllowed([policy('api', 'Ingress')])).toBe(false);
	expect(isAllowed([policy('web', 'Egress')])).toBe(false);
	expect(isAllowed([policy('api', 'Egress'), policy('web', 'Ingress')])).toBe(true);
	expect(isAllowed([policy('api', 'Ingress')], {server: pod('api', 'other')})).toBe(true);
});

it('adds up the policies of one end, and needs both ends', () => {
	const ingress = [policy('api', 'Ingress'), policy('api', 'Ingress', {})];
	expect(isAllowed(ingress)).toBe(true);
	expect(isAllowed([...ingress, policy('web', 'Egress', {to: [selecting('db')]})])).toBe(false);
});

it("makes no claim about a pod on the host's network", () => {
	const policies = [policy('api', 'Ingress', {from: [selecting('other')]})];
	expect(isAllowed(policies, {client: pod('web', 'shop', {hostNetwork: true})})).toBe(true);
	expect(isAllowed(policies, {server: pod('api', 'shop', {hostNetwork: true})})).toBe(true);
});

it.each([
	[{port: 53, protocol: 'UDP'}, 0],
	[{port: 5353, protocol: 'UDP'}, 0],
	[{port: 'dns', protocol: 'UDP'}, 0],
	[{port: 53}, 1],
	[{port: 8080}, 1],
])('with egress to %j, finds %i policies that deny DNS', (port, count) => {
	expect(listPoliciesDenyingDns([policy('web', 'Egress', {ports: [port]})], pod('web'))).toHaveLength(count);
});
