import {describe, expect, it} from 'vitest';
import {computeMatchScore} from '../../source/drift/match-score.ts';
import {buildObject} from '../support/builders/live.ts';

const score = (...states: readonly string[]) =>
	computeMatchScore(
		4,
		states.map((state, index) => buildObject(state, index)),
	);

describe('computeMatchScore', () => {
	it('counts only resources in the manifest', () => {
		expect(score('equal', 'equal failed', 'differs', 'foreign', 'missing', 'unknown', 'unlisted')).toEqual({
			revision: 4,
			objects: 6,
			equal: 2,
			differs: 2,
			missing: 1,
			unknown: 1,
			ready: 3,
			equalTo: ['Deployment.apps/shop/web-0', 'Deployment.apps/shop/web-1'],
			images: [],
			whole: 'no',
		});
	});

	it.each([
		[['equal', 'equal'], 'yes'],
		[['equal', 'unlisted'], 'yes'],
		[['equal', 'unknown'], 'unknown'],
		[['equal unknown'], 'unknown'],
		[['equal', 'differs', 'unknown'], 'no'],
		[['missing'], 'no'],
		[['foreign'], 'no'],
		[['equal progressing'], 'no'],
		[['equal failed', 'unknown'], 'no'],
		[[], 'no'],
		[['unlisted'], 'no'],
	] as const)('decides whether resources in states %j fully match the revision: %s', (states, whole) => {
		expect(score(...states).whole).toBe(whole);
	});
});
