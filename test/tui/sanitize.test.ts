import {describe, expect, it} from 'vitest';
import type {Redactor} from '../../source/redact/types.ts';
import type {SafeText} from '../../source/shared/safe-text.ts';
import {createModelSanitizer} from '../../source/tui/frame-model.ts';

const noop = (): void => {
	// This redactor has a fixed secret and learns nothing.
};

/** Creates a redactor that replaces every occurrence of one secret. */
const createSingleSecretRedactor = (secret: () => string): Redactor => ({
	learnRelease: noop,
	learnJson: noop,
	learn: noop,
	keep: noop,
	text: text => text.replaceAll(secret(), '⟨#3fa9⟩') as SafeText,
	yaml: text => text,
	json: value => value,
	fingerprint: () => '⟨#3fa9⟩',
	sync: {key: () => new Uint8Array(16), take: () => [], apply: () => undefined},
});

describe('createModelSanitizer', () => {
	it('redacts all text except kind, tone and glyph values', () => {
		const {model} = createModelSanitizer(createSingleSecretRedactor(() => 'attention'));
		expect(
			model({
				kind: 'attention',
				tone: 'attention',
				tones: ['attention'],
				glyph: 'attention',
				title: 'no attention here',
				count: 3,
				empty: null,
				rows: [{text: 'attention'}],
			}),
		).toEqual({
			kind: 'attention',
			tone: 'attention',
			tones: ['attention'],
			glyph: 'attention',
			title: 'no ⟨#3fa9⟩ here',
			count: 3,
			empty: null,
			rows: [{text: '⟨#3fa9⟩'}],
		});
	});

	it('replaces newlines with a visible marker', () => {
		expect(createModelSanitizer(createSingleSecretRedactor(() => 'none')).model({text: 'one\n\ntwo\n'})).toEqual({
			text: 'one ⏎ two',
		});
	});

	it('redacts a newly learned secret after its cache is cleared', () => {
		let secret = 'unknown yet';
		const sanitizer = createModelSanitizer(createSingleSecretRedactor(() => secret));
		expect(sanitizer.model(['hunter22'])).toEqual(['hunter22']);
		secret = 'hunter22';
		sanitizer.forget();
		expect(sanitizer.model(['hunter22'])).toEqual(['⟨#3fa9⟩']);
	});
});
