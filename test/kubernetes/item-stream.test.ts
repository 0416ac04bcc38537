import fc from 'fast-check';
import {expect, it} from 'vitest';
import {createItemStream} from '../../source/kubernetes/list.ts';

const head = {kind: 'StatefulSetList', apiVersion: 'apps/v1', metadata: {resourceVersion: '7'}};

it('returns every item, however the text is split and whatever the items contain', () => {
	const lookAlikes = fc.constantFrom<unknown>('},{"metadata":{', [{metadata: {}}, {metadata: {}}]);
	const lists = fc.array(fc.record({metadata: fc.jsonValue({maxDepth: 1}), spec: lookAlikes}));
	fc.assert(
		fc.property(lists, fc.integer({min: 1, max: 300}), fc.nat(1), (items, size, indent) => {
			const text = JSON.stringify({...head, items}, null, indent);
			const stream = createItemStream(item => item);
			for (let start = 0; start < text.length; start += size) {
				stream.push(text.slice(start, start + size));
			}

			const rest = JSON.parse(stream.rest()) as {items: unknown[]};
			expect({...rest, items: [...stream.items, ...rest.items]}).toEqual(JSON.parse(text));
		}),
		{seed: 1},
	);
});

it('parses items before the list has ended', () => {
	const stream = createItemStream(item => item);
	stream.push(JSON.stringify({...head, items: [{metadata: 1}, {metadata: 2}]}).slice(0, -3));
	expect(stream.items).toEqual([{metadata: 1}]);
});
