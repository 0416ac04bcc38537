import type {Redactor} from '../../../source/redact/types.ts';
import type {SafeText} from '../../../source/shared/safe-text.ts';

const noop = (): void => undefined;

/** Creates a redactor for a single secret, to check which output is redacted. */
export const plainRedactor = (secret: string): Redactor => ({
	learnRelease: noop,
	learnJson: noop,
	learn: noop,
	keep: noop,
	text: text => text.replaceAll(secret, '⟨#0001⟩') as SafeText,
	yaml: text => text.replaceAll(secret, '⟨#0001⟩'),
	json: value => value,
	fingerprint: () => '⟨#0001⟩',
	sync: {key: () => new Uint8Array(16), take: () => [], apply: () => undefined},
});
