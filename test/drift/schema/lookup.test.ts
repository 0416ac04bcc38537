import {describe, expect, it} from 'vitest';
import {findGoType, findSchemaNode, hasSchemaField, readShapes} from '../../../source/drift/schema/lookup.ts';

describe('findSchemaNode', () => {
	it('resolves paths through structs, lists and maps', () => {
		expect(
			findSchemaNode('apps', 'Deployment', [
				'spec',
				'template',
				'spec',
				'containers',
				'[]',
				'resources',
				'limits',
				'cpu',
			]),
		).toEqual({
			part: 'entry',
			type: 'ResourceRequirements',
			field: 'limits',
			shape: {pointer: false, value: {form: 'quantity'}},
		});
		expect(findSchemaNode('', 'Service', ['spec', 'ports', '[]'])).toEqual({
			part: 'item',
			type: 'ServiceSpec',
			field: 'ports',
			shape: {pointer: false, value: {form: 'struct', type: 'ServicePort'}},
		});
		expect(findSchemaNode('', 'ConfigMap', ['data', 'a.b'])).toEqual({
			part: 'entry',
			type: 'ConfigMap',
			field: 'data',
			shape: {pointer: false, value: {form: 'scalar'}},
		});
	});

	it('resolves nested CRD schemas', () => {
		const schema = ['spec', 'versions', '[]', 'schema', 'openAPIV3Schema'];
		expect(
			findSchemaNode('apiextensions.k8s.io', 'CustomResourceDefinition', [
				...schema,
				'properties',
				'spec',
				'items',
				'required',
			]),
		).toMatchObject({type: 'JSONSchemaProps', field: 'required'});
	});

	it('resolves only the metadata of a custom resource', () => {
		expect(findSchemaNode('example.com', 'Widget', ['metadata', 'labels', 'a'])).toMatchObject({
			part: 'entry',
			type: 'ObjectMeta',
			field: 'labels',
		});
		expect(findSchemaNode('example.com', 'Widget', ['spec'])).toBeNull();
		expect(findSchemaNode('example.com', 'Deployment', ['spec', 'replicas'])).toBeNull();
	});

	it('returns null for an empty path, a child of a scalar and a key on a list', () => {
		expect(findSchemaNode('apps', 'Deployment', [])).toBeNull();
		expect(findSchemaNode('apps', 'Deployment', ['spec', 'replicas', 'a'])).toBeNull();
		expect(findSchemaNode('apps', 'Deployment', ['spec', 'template', 'spec', 'containers', 'a'])).toBeNull();
		expect(findSchemaNode('apps', 'ControllerRevision', ['data', 'spec'])).toBeNull();
	});

	it('treats an unknown field as a scalar', () => {
		expect(findSchemaNode('apps', 'Deployment', ['spec', 'novelty'])).toEqual({
			part: 'field',
			type: 'DeploymentSpec',
			field: 'novelty',
			shape: {pointer: true, value: {form: 'scalar'}},
		});
		expect(hasSchemaField('DeploymentSpec', 'novelty')).toBe(false);
		expect(hasSchemaField('DeploymentSpec', 'constructor')).toBe(false);
	});

	it('distinguishes types with the same name in different API groups', () => {
		expect(findSchemaNode('', 'Endpoints', ['subsets', '[]', 'ports', '[]', 'name'])).toMatchObject({
			type: 'EndpointPort',
			shape: {pointer: false},
		});
		expect(findSchemaNode('discovery.k8s.io', 'EndpointSlice', ['ports', '[]', 'name'])).toMatchObject({
			type: 'EndpointPort@discovery',
			shape: {pointer: true},
		});
		expect(findSchemaNode('resource.k8s.io', 'ResourceClaim', ['spec', 'devices'])).toMatchObject({
			type: 'ResourceClaimSpec',
		});
	});
});

describe('findGoType', () => {
	it('looks up a type by group and kind', () => {
		expect(findGoType('apps', 'Deployment')).toBe('Deployment');
		expect(findGoType('', 'Deployment')).toBeNull();
		expect(findGoType('example.com', 'Service')).toBeNull();
	});
});

describe('readShapes', () => {
	it('parses every field type notation', () => {
		const shapes = readShapes(
			'A a~ b* c.C d*D e[] f[]F g{} h{}:bytes i:quantity j*:quantity k:intOrString\nC x-y~ $ref*',
		);
		expect(shapes.keys().toArray()).toEqual(['A', 'C']);
		expect(Object.fromEntries(shapes.get('A')!)).toEqual({
			a: {pointer: false, value: {form: 'scalar'}},
			b: {pointer: true, value: {form: 'scalar'}},
			c: {pointer: false, value: {form: 'struct', type: 'C'}},
			d: {pointer: true, value: {form: 'struct', type: 'D'}},
			e: {pointer: false, value: {form: 'list', of: {form: 'scalar'}}},
			f: {pointer: false, value: {form: 'list', of: {form: 'struct', type: 'F'}}},
			g: {pointer: false, value: {form: 'map', of: {form: 'scalar'}}},
			h: {pointer: false, value: {form: 'map', of: {form: 'bytes'}}},
			i: {pointer: false, value: {form: 'quantity'}},
			j: {pointer: true, value: {form: 'quantity'}},
			k: {pointer: false, value: {form: 'intOrString'}},
		});
		expect(shapes.get('C')!.keys().toArray()).toEqual(['x-y', '$ref']);
	});
});
