import type {SafeText} from '../shared/safe-text.ts';

/**
 * Splits text into lines that no CI system reads as a command. GitHub Actions reads `::name::` at the start of a line.
 * It also reads `##[name]` anywhere in one, as Azure Pipelines and TeamCity do with `##vso[` and `##teamcity[`.
 */
export const toCiLogLines = (text: SafeText): readonly SafeText[] =>
	text
		.replaceAll(/#(?=#\w*\[)|(?<!\w):(?=:\s*[a-z])/giu, '$& ')
		.replaceAll(/(?:section_(?:start|end)|travis_(?:fold|time))(?=:)/gu, '$& ')
		.split(/[\n\r\u{85}\u{2028}\u{2029}]/u) as SafeText[];
