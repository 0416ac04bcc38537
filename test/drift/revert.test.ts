import {describe, expect, it} from 'vitest';
import {compareObjects} from '../../source/drift/compare.ts';
import {readManagedFields} from '../../source/drift/managed-fields/parse.ts';
import {builtInNormalizers} from '../../source/drift/normalize/registry.ts';
import {emptyDriftClusterContext} from '../../source/drift/normalizer.ts';
import {revertEdits} from '../../source/drift/revert.ts';
import type {ObjectDrift} from '../../source/drift/types.ts';
import type {JsonValue, Mapping} from '../../source/shared/json.ts';

const buildDeployment = (container: Mapping, pod: Mapping = {}, spec: Mapping = {}, metadata: Mapping = {}) => ({
	apiVersion: 'apps/v1',
	kind: 'Deployment',
	metadata: {name: 'web', ...metadata},
	spec: {...spec, template: {spec: {containers: [{name: 'web', image: 'web:1', ...container}], ...pod}}},
});

/** Metadata in which `manager` owns these fields of the container. */
const ownedBy = (manager: string, fields: Mapping) => ({
	managedFields: [
		{manager: 'helm', operation: 'Apply', container: {'f:name': {}, 'f:image': {}}},
		{manager, operation: 'Update', container: fields},
	].map(({container, ...entry}) => ({
		...entry,
		fieldsV1: {'f:spec': {'f:template': {'f:spec': {'f:containers': {'k:{"name":"web"}': container}}}}},
	})),
});

function revertSpec(desired: JsonValue, live: JsonValue) {
	const comparison = compareObjects({
		desired,
		live,
		managers: readManagedFields(live),
		normalizers: builtInNormalizers,
		clusterContext: emptyDriftClusterContext,
	});
	const resource = {...comparison, live, document: {value: desired}} as unknown as ObjectDrift;
	return (revertEdits(resource, desired) as Mapping)['spec'];
}

const toEnv = (...names: string[]) => ({env: names.map(name => ({name, value: name}))});
const tolerate = (...keys: string[]) => ({tolerations: keys.map(key => ({key, operator: 'Exists'}))});

describe('revertEdits', () => {
	it.each([
		[['a', 'x', 'b', 'c']],
		[['b', 'c']],
		[['c', 'b', 'a']],
		[['x', 'a', 'c', 'y']],
		[['a', 'a', 'b', 'c']],
		[[]],
	])('restores lists without keys from %j', edited => {
		const desired = buildDeployment({args: ['a', 'b', 'c']}, tolerate('a', 'b', 'c'));
		expect(revertSpec(desired, buildDeployment({args: edited}, tolerate(...edited)))).toEqual(desired.spec);
	});

	it.each([[['c', 'a']], [['b']], [['c', 'c', 'a', 'b']]])('restores the order of a keyed list from %j', edited => {
		const desired = buildDeployment(toEnv('a', 'b', 'c'));
		expect(revertSpec(desired, buildDeployment(toEnv(...edited)))).toEqual(desired.spec);
	});

	it('removes the alternative that a person put in place of a probe handler', () => {
		const desired = buildDeployment({readinessProbe: {httpGet: {port: 80}}});
		const owned = ownedBy('kubectl-patch', {'f:readinessProbe': {'f:exec': {'.': {}, 'f:command': {}}}});
		const live = buildDeployment({readinessProbe: {exec: {command: ['true']}}}, {}, {}, owned);
		expect(revertSpec(desired, live)).toEqual(desired.spec);
	});

	it('removes an added probe together with its defaults', () => {
		const desired = buildDeployment({});
		const owned = ownedBy('kubectl-edit', {'f:readinessProbe': {'f:exec': {'f:command': {}}}});
		const live = buildDeployment({readinessProbe: {exec: {command: ['true']}, timeoutSeconds: 1}}, {}, {}, owned);
		expect(revertSpec(desired, live)).toEqual(desired.spec);
	});

	it('removes the defaults of another strategy', () => {
		const desired = buildDeployment({}, {}, {strategy: {type: 'Recreate'}});
		const strategy = {type: 'RollingUpdate', rollingUpdate: {maxSurge: '25%', maxUnavailable: '25%'}};
		expect(revertSpec(desired, buildDeployment({}, {}, {strategy}))).toEqual(desired.spec);
	});

	it('keeps defaults, and the items that a controller added', () => {
		const owned = ownedBy('injector', {'f:env': {'k:{"name":"x"}': {'.': {}, 'f:name': {}, 'f:value': {}}}});
		const defaults = {dnsPolicy: 'ClusterFirst'};
		expect(
			revertSpec(buildDeployment(toEnv('a', 'b')), buildDeployment(toEnv('b', 'x'), defaults, {}, owned)),
		).toEqual(buildDeployment(toEnv('a', 'b', 'x'), defaults).spec);
	});
});
