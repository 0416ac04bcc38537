import {expect, it} from 'vitest';
import {findClosestTests} from '../scripts/closest-tests.ts';

const existing = new Set(['test/actions', 'test/actions/rollback', 'test/actions/recheck.test.ts']);

it.each([
	['the mirrored folder', ['source/actions/rollback/plan.ts'], ['test/actions/rollback/']],
	['the nearest parent that has tests', ['source/actions/new/deep/plan.ts'], ['test/actions/']],
	['a changed test', ['test/actions/recheck.test.ts'], ['test/actions/recheck.test.ts']],
	['the folder of a test helper', ['test/actions/rollback/setup.ts'], ['test/actions/rollback/']],
	['each folder once', ['source/actions/a.ts', 'source/actions/b.ts'], ['test/actions/']],
	['nothing for a deleted test', ['test/actions/deleted.test.ts'], []],
	['nothing for files without a test folder', ['readme.md', 'source/cli.ts', 'source/new/file.ts'], []],
])('npm run check selects %s', (_, files, expected) => {
	expect(findClosestTests(files, file => existing.has(file))).toEqual(expected);
});
