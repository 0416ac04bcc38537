import {findSecrets, type RedactionState} from './find-spans.ts';
import {hasStructuredSensitiveKey} from './names-structure.ts';

const secretResourcePattern = /kind["']?\s{0,8}:\s{0,8}["']?Secret\b|stringData/v;

/**
 * Whether the text must be parsed for redaction, because it contains a Secret, a secret value or a sensitive key with a
 * nested value.
 * Parsing is the slow step, and most documents in a manifest do not need it.
 */
export function needsStructuredRedaction(text: string, state: RedactionState): boolean {
	return secretResourcePattern.test(text) || hasStructuredSensitiveKey(text) || findSecrets(text, state).length > 0;
}
