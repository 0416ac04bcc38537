import {formatAllowlistField} from './kept-names.ts';
import {fingerprintPattern, looksLikeKeyName, isNumericText, looksLikeResourceName, isPlainLink, isPortNumber, isPlaceholderOrReference, hasOnlyPlainWords} from './plain-values.ts';
import type {KeySensitivity} from './secret-names.ts';

const embeddedFingerprintsPattern = new RegExp(fingerprintPattern.source, 'gv');

/** Embedded files, such as the value of `session.json`, are redacted line by line. */
const isEmbeddedFile = (text: string): boolean => text.includes('\n') || /^[<\[\{]/v.test(text);

/**
 * Whether the sensitivity of its key requires masking the entire value. Resource names stay readable, except under a
 * password key.
 */
export const shouldMaskValue = (sensitivity: KeySensitivity, value: string, isAllowlisted: (name: string) => boolean): boolean => {
	const text = value.trim();
	if (sensitivity === 'none' || isPlaceholderOrReference(text)) {
		return false;
	}

	switch (sensitivity) {
		case 'secret': {
			return true;
		}

		case 'ambiguous': {
			return !isAllowlisted(text);
		}

		case 'reference': {
			return !looksLikeResourceName(text);
		}

		case 'key-name': {
			return !looksLikeKeyName(text) && !isAllowlisted(text) && !isAllowlisted(formatAllowlistField('key', text));
		}

		case 'weak': {
			return !isNumericText(text) && !hasOnlyPlainWords(text.replaceAll(embeddedFingerprintsPattern, 'x')) && !isAllowlisted(text) && !isEmbeddedFile(text) && !isPlainLink(text);
		}

		case 'connection': {
			return !/[\/:=]/v.test(text) && !hasOnlyPlainWords(text) && !isPortNumber(text);
		}
	}
};
