/** Reads a values file as the Helm in use does (`MergeValues` in Helm 3, `LoadValues` in Helm 4). */
import {parseHelmYaml} from '../shared/go-yaml/read.ts';
import {isMapping, type Mapping} from '../shared/json.ts';
import {fail, ok, type Result} from '../shared/result.ts';
import {mergeValues} from './paths.ts';

export type ValuesFile = {readonly values: Mapping; readonly warnings: readonly string[]};

const hasContent = (document: string): boolean => /^(?:---|(?!---|%|\.{3}))[\t ]*[^\s#]/mu.test(document);

/** Helm 3 reads only the first document, and Helm 4 merges all of them. */
export const parseValuesFile = (text: string, name: string, helmMajor: number): Result<ValuesFile> => {
	const failAt = (offset: number, message: string): Result<never> =>
		fail(
			'usage',
			`Cannot parse ${name}, line ${text.slice(0, offset).split('\n').length}: ${message}.`,
			'Correct the YAML.',
		);
	const documents = text.split(/(?<=\n)(?=---)/u);
	const readsAll = helmMajor >= 4;
	let values: Mapping = {};
	let start = 0;
	for (const document of readsAll ? documents : [text]) {
		if (readsAll && /^---[\t ]*[^\s#]/u.test(document)) {
			return failAt(start, 'Helm 4 allows only a comment after ---');
		}

		const parsed = parseHelmYaml(start === 0 ? document : document.replace(/^---/u, '   '));
		if (!parsed.ok) {
			return failAt(start + parsed.offset, parsed.message);
		}

		if (parsed.rounded.length > 0) {
			return failAt(start + parsed.rounded[0]!, 'this integer is too large to keep its digits; quote it');
		}

		if (parsed.value !== null && !isMapping(parsed.value)) {
			return fail('usage', `Cannot use ${name}: values must be a YAML mapping.`, 'Write lines of KEY: VALUE.');
		}

		values = mergeValues(values, parsed.value ?? {});
		start += document.length;
	}

	const first = documents.findIndex(document => document.startsWith('---') || hasContent(document));
	const skipsContent = !readsAll && documents.slice(first + 1).some(document => hasContent(document));
	return ok({
		values,
		warnings: skipsContent
			? [`Helm 3 reads only the first YAML document of ${name}, so the others are ignored.`]
			: [],
	});
};

const utf16ByteOrderMarks = new Map([
	['255,254', 'utf-16le'],
	['254,255', 'utf-16be'],
]);

/** Invalid bytes are never replaced, because that would deploy a corrupted value. Only Helm 3 supports UTF-16. */
export const decodeValuesFile = (bytes: Uint8Array, name: string, helmMajor: number): Result<ValuesFile> => {
	const encoding = helmMajor < 4 ? utf16ByteOrderMarks.get(bytes.subarray(0, 2).join(',')) : undefined;
	let text: string;
	try {
		text = new TextDecoder(encoding, {fatal: true}).decode(bytes);
	} catch {
		const line = new TextDecoder(encoding).decode(bytes).split('\u{FFFD}', 1)[0]!.split('\n').length;
		return fail(
			'usage',
			`Cannot read ${name}, line ${line}: it is not valid UTF-8 text.`,
			'Save the file as UTF-8, or convert it with `iconv -f ENCODING -t UTF-8`.',
		);
	}

	return parseValuesFile(text, name, helmMajor);
};
