import {describe, expect, it} from 'vitest';
import {buildDesiredObject} from '../../source/drift/desired.ts';
import {yaml} from './comparison.ts';

const owner = {release: 'web', namespace: 'shop', namespaced: true};
const ownershipMetadata = {
	labels: {'app.kubernetes.io/managed-by': 'Helm'},
	annotations: {'meta.helm.sh/release-name': 'web', 'meta.helm.sh/release-namespace': 'shop'},
};

describe('buildDesiredObject', () => {
	it('adds ownership metadata and the release namespace', () => {
		expect(
			buildDesiredObject(yaml('{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: b}}'), owner),
		).toEqual({
			apiVersion: 'v1',
			kind: 'ConfigMap',
			metadata: {name: 'a', namespace: 'shop', ...ownershipMetadata},
			data: {a: 'b'},
		});
	});

	it('keeps chart labels and annotations but overrides ownership metadata', () => {
		expect(
			buildDesiredObject(
				yaml(
					'metadata: {labels: {app.kubernetes.io/managed-by: Tiller, a: b}, annotations: {meta.helm.sh/release-name: other, c: d}}',
				),
				owner,
			),
		).toEqual({
			metadata: {
				namespace: 'shop',
				labels: {...ownershipMetadata.labels, a: 'b'},
				annotations: {...ownershipMetadata.annotations, c: 'd'},
			},
		});
	});

	it('keeps a namespace set by the chart', () => {
		expect(buildDesiredObject(yaml('metadata: {namespace: other}'), owner)).toEqual({
			metadata: {namespace: 'other', ...ownershipMetadata},
		});
		expect(buildDesiredObject(yaml('metadata: {namespace: ""}'), owner)).toEqual({
			metadata: {namespace: 'shop', ...ownershipMetadata},
		});
	});

	it('drops the namespace of a cluster-scoped resource', () => {
		expect(
			buildDesiredObject(yaml('metadata: {name: a, namespace: other}'), {...owner, namespaced: false}),
		).toEqual({metadata: {name: 'a', ...ownershipMetadata}});
	});

	it('treats malformed labels, annotations and metadata as empty', () => {
		for (const text of ['metadata: {labels: null, annotations: []}', 'metadata: null', 'metadata: text', '{}']) {
			expect(buildDesiredObject(yaml(text), owner)).toEqual({
				metadata: {namespace: 'shop', ...ownershipMetadata},
			});
		}
	});

	it('returns non-mapping values unchanged', () => {
		expect([null, 'text', ['a']].map(value => buildDesiredObject(value, owner))).toEqual([null, 'text', ['a']]);
	});
});
