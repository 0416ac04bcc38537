import {expect, it} from 'vitest';
import {formatActionScope, parseActionScope, type ActionScope} from '../../source/audit/scope.ts';

it.each<[string, ActionScope]>([
	['from 4', {from: 4, to: null, acknowledged: []}],
	['from unknown to 1', {from: null, to: 1, acknowledged: []}],
	[
		'from 4 to 2; acknowledged loses-values, gitops-owned',
		{from: 4, to: 2, acknowledged: ['loses-values', 'gitops-owned']},
	],
])('writes and reads the stored form "%s"', (stored, scope) => {
	expect(formatActionScope(scope)).toBe(stored);
	expect(parseActionScope(stored)).toEqual(scope);
});

it.each([null, '', 'shop/web, shop/api'])('finds no scope in %j', reason => {
	expect(parseActionScope(reason)).toBeNull();
});
