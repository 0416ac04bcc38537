import {describe, expect, it} from 'vitest';
import {takeLastLinesByBytes} from '../../source/shared/format.ts';

describe('takeLastLinesByBytes', () => {
	it.each([
		[['a', 'b', 'c'], 5, ['a', 'b', 'c']],
		[['a', 'b', 'c'], 4, ['b', 'c']],
		[['a', 'b', 'c'], 1, ['c']],
		[['the last line'], 4, ['line']],
		[['a', '\u{E9}\u{E9}'], 2, ['\u{E9}']],
		[['a'], 0, []],
		[[], 10, []],
	])('limits %j to %i bytes as %j', (lines, bytes, end) => {
		expect(takeLastLinesByBytes(lines, bytes)).toEqual(end);
	});
});
