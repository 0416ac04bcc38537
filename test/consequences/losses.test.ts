import {describe, expect, it} from 'vitest';
import {
	toConsequenceBlockers,
	toConsequenceNotes,
	toConsequenceWarnings,
} from '../../source/actions/plan/consequences.ts';
import {createLookup} from '../../source/consequences/lookup.ts';
import {predictConsequences} from '../../source/consequences/predict.ts';
import type {ResourceChange} from '../../source/consequences/types.ts';
import type {ApiObject} from '../../source/shared/json.ts';
import {wording} from '../support/wording.ts';

const define = (
	apiVersion: string,
	kind: string,
	name: string,
	...[rest = {}, metadata = {}]: [ApiObject?, object?]
) => ({
	apiVersion,
	kind,
	metadata: {name, namespace: 'shop' as string | undefined, uid: `${kind} ${name}`, ...metadata},
	...rest,
});
const ownedBy = ({apiVersion, kind, metadata: {name, uid}}: ReturnType<typeof define>) => ({
	ownerReferences: [{apiVersion, kind, name, uid}],
});
const remove = (before: ApiObject): ResourceChange => ({before, after: null});
const predict = (change: ResourceChange, ...objects: ApiObject[]) =>
	predictConsequences([change], query => createLookup(objects)(query) ?? []);
const listBlockers = (change: ResourceChange, ...objects: ApiObject[]) =>
	toConsequenceBlockers(predict(change, ...objects)).map(({code, object}) => `${code} ${object}`);
const listKinds = (change: ResourceChange, ...objects: ApiObject[]) =>
	predict(change, ...objects).map(({kind}) => kind);
const clusterScoped = {namespace: undefined};

describe('owners', () => {
	it.each([
		define('rbac.authorization.k8s.io/v1', 'ClusterRole', 'owner', {}, clusterScoped),
		define('v1', 'ConfigMap', 'owner'),
		define('v1', 'Pod', 'owner'),
	])('follows a $kind to a claim', owner => {
		const claim = define('v1', 'PersistentVolumeClaim', 'data', {}, ownedBy(owner));
		expect(listBlockers(remove(owner), claim)).toEqual(['loses-claim PersistentVolumeClaim/shop/data']);
	});

	it('follows a cluster-scoped owner to a namespace and the claims in it', () => {
		const tenant = define('example.test/v1', 'Tenant', 'team', {}, clusterScoped);
		const namespace = define('v1', 'Namespace', 'shop', {}, {...clusterScoped, ...ownedBy(tenant)});
		expect(listBlockers(remove(tenant), namespace, define('v1', 'PersistentVolumeClaim', 'data'))).toEqual([
			'loses-namespace Namespace/shop',
			'loses-claim PersistentVolumeClaim/shop/data',
		]);
	});

	it('names the keys of a dependent Secret', () => {
		const owner = define('apps/v1', 'Deployment', 'web');
		const secret = define('v1', 'Secret', 'keys', {data: {key: btoa('x'), empty: ''}}, ownedBy(owner));
		expect(predict(remove(owner), secret)).toMatchObject([{impact: 'data-loss', keys: ['key'], live: secret}]);
	});
});

it('tells binary values apart', () => {
	const secret = (key: string) => define('v1', 'Secret', 'keys', {data: {key}});
	expect(listKinds({before: secret('/w=='), after: secret('/g==')})).toEqual(['values']);
});

describe('outages', () => {
	const deployment = (replicas: number) =>
		define('apps/v1', 'Deployment', 'web', {spec: {replicas}, status: {readyReplicas: replicas}});
	const service = (spec: ApiObject) =>
		define('v1', 'Service', 'edge', {spec, status: {loadBalancer: {ingress: [{ip: '203.0.113.7'}]}}});
	const balancer = service({type: 'LoadBalancer'});

	it.each<[string, ResourceChange, string[]]>([
		['scaling to zero', {before: deployment(2), after: deployment(0)}, ['scale-to-zero']],
		['scaling down', {before: deployment(2), after: deployment(1)}, []],
		['deleting a serving workload', remove(deployment(2)), ['serving-workload']],
		['deleting an idle workload', remove(deployment(0)), []],
		['orphaning pods', {...remove(deployment(2)), orphans: true}, []],
		['deleting a load balancer', remove(balancer), ['address']],
		['changing its type', {before: balancer, after: service({type: 'ClusterIP'})}, ['address']],
		[
			'requesting another address',
			{before: balancer, after: service({type: 'LoadBalancer', loadBalancerIP: '203.0.113.8'})},
			['address'],
		],
		['keeping it', {before: balancer, after: balancer}, []],
	])('predicts %s without blocking it', (_, change, kinds) => {
		expect(listKinds(change)).toEqual(kinds);
		expect(listBlockers(change)).toEqual([]);
	});

	const database = (image: string, readOnly = false) =>
		define('apps/v1', 'Deployment', 'db', {
			spec: {
				template: {
					spec: {
						containers: [{name: 'db', image, volumeMounts: [{name: 'files', readOnly}]}],
						volumes: [{name: 'files', persistentVolumeClaim: {claimName: 'data'}}],
					},
				},
			},
		});

	it('ignores the major version on a claim that is only now created', () => {
		const claim = {before: null, after: define('v1', 'PersistentVolumeClaim', 'data')};
		expect(
			predictConsequences([{before: database('postgres:16'), after: database('postgres:15')}, claim], () => []),
		).toEqual([]);
	});

	it.each([
		['postgres:16', 'postgres:15', ['downgrade']],
		['localhost:5000/mongo:7.0.2-jammy', 'mirror.test/mongo:6.0.9@sha256:ab', ['downgrade']],
		['app:v10.1', 'app:v9.8', ['downgrade']],
		['app:2025.1.0', 'app:2024.12.1', ['downgrade']],
		['postgres:16.4', 'postgres:16.1', []],
		['postgres:15', 'postgres:16', ['major-upgrade']],
		['app:9f31c2a', 'app:1b7e0d4', []],
		['app:1042', 'app:1041', []],
		['mysql:8', 'redis:7', []],
		['app:2024.12.1', 'app:2025.1.0', []],
	])('compares the major versions of %s and %s on a claim', (from, to, kinds) => {
		expect(listKinds({before: database(from), after: database(to)})).toEqual(kinds);
		expect(listKinds({before: database(from, true), after: database(to, true)})).toEqual([]);
	});

	it('follows a claim to a renamed workload, and names the replacement', () => {
		const before = {...database('postgres:16'), status: {readyReplicas: 1}};
		const after = {...database('postgres:17'), metadata: {name: 'shop-db', namespace: 'shop'}};
		expect(predictConsequences([remove(before), {before: null, after}], () => [])).toMatchObject([
			{kind: 'major-upgrade', message: wording('16 → 17')},
			{kind: 'serving-workload', message: wording('Deployment/shop-db')},
		]);
	});
});

describe('false alarms', () => {
	it('does not block on a claim that has no volume', () => {
		expect(
			listBlockers(remove(define('v1', 'PersistentVolumeClaim', 'data', {status: {phase: 'Pending'}}))),
		).toEqual([]);
	});

	it.each([
		['does not exist', null, 0],
		['is bound to another claim', {uid: 'other'}, 0],
		['is free', {}, 0],
		['is being bound to it', {uid: 'PersistentVolumeClaim data'}, 1],
	])('checks a Pending claim that names a volume which %s', (_, claimRef, count) => {
		const claim = define('v1', 'PersistentVolumeClaim', 'data', {
			spec: {volumeName: 'pv'},
			status: {phase: 'Pending'},
		});
		const volumes =
			claimRef === null ? [] : [define('v1', 'PersistentVolume', 'pv', {spec: {claimRef}}, clusterScoped)];
		expect(listBlockers(remove(claim), ...volumes)).toHaveLength(count);
	});

	it.each(['Pending', 'Bound', 'Lost'])('blocks on a %s claim whose volume cannot be read', phase => {
		const claim = define('v1', 'PersistentVolumeClaim', 'data', {spec: {volumeName: 'pv'}, status: {phase}});
		expect(predictConsequences([remove(claim)])).toMatchObject([{kind: 'claim', impact: 'data-loss'}]);
	});

	it('blocks on a CRD only while it has custom resources', () => {
		const spec = {group: 'example.test', names: {kind: 'Widget'}, versions: [{name: 'v1', served: true}]};
		const crd = define(
			'apiextensions.k8s.io/v1',
			'CustomResourceDefinition',
			'widgets.example.test',
			{spec},
			clusterScoped,
		);
		expect(listBlockers(remove(crd))).toEqual([]);
		expect(listBlockers(remove(crd), define('example.test/v1', 'Widget', 'one'))).toHaveLength(1);
	});

	it('lists an emptyDir with the notes', () => {
		const consequences = predict(
			remove(define('v1', 'Pod', 'web', {spec: {volumes: [{name: 'tmp', emptyDir: {}}]}})),
		);
		expect(toConsequenceWarnings(consequences)).toEqual([]);
		expect(toConsequenceNotes(consequences)).toMatchInlineSnapshot(`
			[
			  "Pod/web loses the contents of emptyDir volume tmp.",
			]
		`);
	});
});
