import {expect, it} from 'vitest';
import {findRenamedSettings, findRenames} from '../../source/manifest/renames.ts';
import type {Mapping} from '../../source/shared/json.ts';

const resource = (kind: string, name: string, rest: Mapping = {}) => ({
	document: {kind, name, value: {kind, metadata: {name}, ...rest}},
});

type Resource = ReturnType<typeof resource>;

const config = (name: string, data: Mapping): Resource => resource('ConfigMap', name, {data});

const service = (name: string, port: number, app = name): Resource =>
	resource('Service', name, {spec: {selector: {app}, ports: [{name: `tcp-${port}`, port, targetPort: port}]}});

const pair = (removed: readonly Resource[], added: readonly Resource[]): readonly string[] =>
	findRenames(removed, added).map(({before, after}) => `${before.document.name} ${after.document.name}`);

it.each([
	['a new hash', config('web-5f7c', {a: '1'}), config('web-9a1b', {b: '2'})],
	['a first hash', config('web', {a: '1'}), config('web-9a1b', {b: '2'})],
	[
		'a suffix and their keys',
		config('raft-id', {'raft-cluster-id': 'x7f'}),
		config('raft', {'cluster-id': 'x7f', node: 'a'}),
	],
	['a prefix', service('web', 80), service('shop-web', 80)],
	['another name with the same content', service('web', 80), service('storefront', 80)],
	['a prefix, without content', resource('ServiceAccount', 'web'), resource('ServiceAccount', 'shop-web')],
])('pairs resources that differ by %s', (_, before, after) => {
	expect(findRenames([before], [after])).toEqual([{before, after}]);
});

it.each([
	['kind', config('web', {a: '1'}), resource('Secret', 'web', {data: {a: '1'}})],
	['content, despite a shared prefix', config('web-config', {a: '1'}), config('web-scripts', {b: '2'})],
	[
		'kind and claims',
		resource('StatefulSet', 'db', {spec: {volumeClaimTemplates: [{}]}}),
		resource('Deployment', 'db'),
	],
	['port', service('web', 80), service('web-metrics', 9090, 'web')],
	['name, without content', resource('ServiceAccount', 'web'), resource('ServiceAccount', 'backup')],
])('does not pair resources that differ in %s', (_, before, after) => {
	expect(findRenames([before], [after])).toEqual([]);
});

it('gives each resource its best match, once', () => {
	const removed = [config('api-1a2b', {a: '1'}), config('web-1a2b', {a: '1'}), config('old', {a: '1'})];
	const added = [config('web-3c4d', {a: '1'}), config('api-3c4d', {a: '1'})];
	expect(pair(removed, added)).toEqual(['api-1a2b api-3c4d', 'web-1a2b web-3c4d']);
});

it.each([
	['Deployment', 'server', 'backup', 1],
	['StatefulSet', 'server', 'backup', 1],
	['Deployment', 'server', 'reports', 0],
])('pairs a rewritten workload with %s/%s, which selects %s, %i times', (kind, name, app, count) => {
	const spec = (label: string, args: readonly string[]): Mapping => ({
		spec: {selector: {matchLabels: {app: label}}, template: {spec: {containers: [{name: 'main', args}]}}},
	});
	expect(
		pair(
			[resource('Deployment', 'shop', spec('backup', ['a', 'b']))],
			[resource(kind, name, spec(app, ['c', 'd']))],
		),
	).toHaveLength(count);
});

it.each([
	['LOGIN_CACHE', 'local', 'LG_CACHE', 'local', 1],
	['LOGIN_TLS_ENABLED', 'true', 'LG_TLS_ENABLED', 'true', 1],
	['ownerName', 'ops', 'owner.name', 'ops', 1],
	['LOGIN_CACHE', 'local', 'LG_CACHE', 'shared', 0],
	['APP_TLS_ENABLED', 'true', 'APP_CACHE_ENABLED', 'true', 0],
	['USER', 'admin', 'REALM', 'admin', 0],
])('pairs the setting %s=%s with %s=%s %i times', (...[name, value, newName, newValue, count]) => {
	expect(findRenamedSettings([{name, value}], [{name: newName, value: newValue}])).toHaveLength(count);
});
