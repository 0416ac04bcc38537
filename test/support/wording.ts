import os from 'node:os';
import process from 'node:process';
import {onTestFinished} from 'vitest';

/** Parts of a text that differ between runs or machines. */
const volatileParts: ReadonlyArray<readonly [RegExp, string]> = [
	[new RegExp(RegExp.escape(`${process.cwd()}/`), 'gv'), '<project>/'],
	// /tmp/helm-triage-Xk3f9a
	[new RegExp(String.raw`${RegExp.escape(os.tmpdir())}/[\w\-]+-\w{6}\b`, 'gv'), '<tmp>'],
	// 127.0.0.1:41873
	[/127\.0\.0\.1:\d{4,5}/gv, '127.0.0.1:<port>'],
	// ⟨#9f2c⟩, the salted fingerprint of a secret
	[/⟨#\w+⟩/gv, '⟨#fingerprint⟩'],
];

const matchedTexts = new Set<string>();

function maskVolatileParts(text: string): string {
	let masked = text;
	for (const [pattern, placeholder] of volatileParts) {
		masked = masked.replaceAll(pattern, placeholder);
	}

	return masked;
}

function addToSnapshot(text: string): void {
	if (matchedTexts.size === 0) {
		onTestFinished(({expect, task}) => {
			const texts = [...matchedTexts].join('\n---\n');
			matchedTexts.clear();
			// A failed test has matched only some of its texts.
			if (task.result?.state !== 'fail') {
				expect(texts).toMatchSnapshot('wording');
			}
		});
	}

	matchedTexts.add(maskVolatileParts(text));
}

function toText(value: unknown): string {
	if (Array.isArray(value) && value.every(line => typeof line === 'string')) {
		return value.join('\n');
	}

	return typeof value === 'string' ? value : '';
}

/**
 * Matches a message, or a list of messages, that names all the given facts. The rest of the text is compared with the
 * test's snapshot, which `npm run renew` rewrites. The result is typed as a string to fit into tables of cases.
 */
export function wording(...facts: string[]): string {
	const matcher = {
		$$typeof: Symbol.for('jest.asymmetricMatcher'),
		asymmetricMatch(actual: unknown): boolean {
			const text = toText(actual);
			const isMatch = text !== '' && facts.every(fact => text.toLowerCase().includes(fact.toLowerCase()));
			if (isMatch) {
				addToSnapshot(text);
			}

			return isMatch;
		},
		toString: () => 'wording',
		toAsymmetricMatcher: () => `wording(${facts.join(', ')})`,
	};
	return matcher as unknown as string;
}
