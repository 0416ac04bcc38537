import {describe, expect, it} from 'vitest';
import {compareYaml} from './comparison.ts';

const secret = (content: string): string => `{apiVersion: v1, kind: Secret, metadata: {name: app}, ${content}}`;

describe.each(['data: {a: ""}', 'data: {a: null}', 'stringData: {a: ""}', 'stringData: {a: null}'])(
	'a Secret stored with %s',
	stored => {
		it.each(['""', 'null'])('has no drift when the live value is %s', live => {
			expect(compareYaml(secret(stored), secret(`data: {a: ${live}}`))).toMatchObject({changes: [], extras: []});
		});

		it('reports a value that was filled in', () => {
			const {changes, extras} = compareYaml(secret(stored), secret('data: {a: eA==}'));
			expect([...changes, ...extras]).toEqual([expect.stringContaining('data.a')]);
		});
	},
);

it.each([
	['data: {a: eA==}', 'data: {a: null}'],
	['data: {a: ""}', 'data: {b: ""}'],
])('reports drift from %s to %s', (stored, live) => {
	expect(compareYaml(secret(stored), secret(live)).changes).toContainEqual(expect.stringContaining('data.a'));
});
