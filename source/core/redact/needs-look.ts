import {findSecrets, type Knowledge} from './find-spans.ts';
import {namesStructure} from './names-structure.ts';

const secretObject = /kind["']?\s{0,8}:\s{0,8}["']?Secret\b|stringData/v;

/**
 * Whether the text must be parsed for redaction, because it contains a Secret, a secret value or a sensitive key with a
 * nested value.
 * Parsing is the slow step, and most documents in a manifest do not need it.
 */
export function needsLook(text: string, knowledge: Knowledge): boolean {
	return secretObject.test(text) || namesStructure(text) || findSecrets(text, knowledge).length > 0;
}
