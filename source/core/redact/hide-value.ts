import {keptField} from './kept-names.ts';
import {fingerprintPattern, isKeyName, isNumber, isObjectName, isPlainLink, isPort, isReference, isWordy} from './plain-values.ts';
import type {NameClass} from './secret-names.ts';

const fingerprints = new RegExp(fingerprintPattern.source, 'gv');

/** Embedded files, such as the value of `session.json`, are redacted line by line. */
const isFile = (text: string): boolean => text.includes('\n') || /^[<\[\{]/v.test(text);

/**
 * Whether the sensitivity of its key requires masking the entire value. Resource names stay readable, except under a
 * password key.
 */
export const isHidden = (found: NameClass, value: string, isKept: (name: string) => boolean): boolean => {
	const text = value.trim();
	if (found === 'none' || isReference(text)) {
		return false;
	}

	switch (found) {
		case 'secret': {
			return true;
		}

		case 'ambiguous': {
			return !isKept(text);
		}

		case 'reference': {
			return !isObjectName(text);
		}

		case 'key-name': {
			return !isKeyName(text) && !isKept(text) && !isKept(keptField('key', text));
		}

		case 'weak': {
			return !isNumber(text) && !isWordy(text.replaceAll(fingerprints, 'x')) && !isKept(text) && !isFile(text) && !isPlainLink(text);
		}

		case 'connection': {
			return !/[\/:=]/v.test(text) && !isWordy(text) && !isPort(text);
		}
	}
};
