import {describe, expect, it} from 'vitest';
import {createDecodeError, decodeErrorCodes} from '../../../source/release/record/decode-errors.ts';
import {wording} from '../../support/wording.ts';

describe.each(decodeErrorCodes)('decode error %s', code => {
	it('has a well-formed message and hint', () => {
		const error = createDecodeError(code);
		expect(error).toMatchObject({code, offset: null});
		expect(error.message).toMatch(/^[A-Z][^:]+\.$/v);
		expect(error.hint).toMatch(/^[A-Z`].+\.$/v);
		expect(`${error.message} ${error.hint}`).not.toMatch(/!|please|sorry/iv);
	});
});

it('includes custom details in the message and hint', () => {
	expect(
		createDecodeError('bad-base64', {
			offset: 7,
			detail: 'byte 7',
			lead: 'Quoted.',
			layer: 'outer-base64',
			helm: 'refuses',
			hint: 'Do this.',
		}),
	).toEqual({
		code: 'bad-base64',
		message: wording('base64'),
		layer: 'outer-base64',
		offset: 7,
		helm: 'refuses',
		hint: wording(),
	});
});
