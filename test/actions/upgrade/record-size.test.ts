import {createHash} from 'node:crypto';
import {expect, it} from 'vitest';
import {checkRecordSize} from '../../../source/actions/upgrade/record-size.ts';
import {wording} from '../../support/wording.ts';
import {buildRelease} from '../../values/release.ts';

const withIncompressibleFile = (outputLength: number) =>
	buildRelease({template: createHash('shake256', {outputLength}).digest('binary')});

it('blocks a record over the limit, unless it is stored in SQL', () => {
	const release = withIncompressibleFile(900_000);
	expect(checkRecordSize(release, 'secret').blockers).toEqual([
		{code: 'record-too-large', message: wording('templates/all.yaml')},
	]);
	expect(checkRecordSize(release, 'sql').blockers).toEqual([]);
});

it('only warns about a record that may just fit', () => {
	expect(checkRecordSize(withIncompressibleFile(782_000), 'secret')).toEqual({blockers: [], warnings: [wording()]});
});

it('measures the compressed size', () => {
	expect(checkRecordSize(buildRelease({template: 'a'.repeat(2_000_000)}), 'secret')).toEqual({
		blockers: [],
		warnings: [],
	});
});
