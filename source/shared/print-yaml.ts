import {stringify, type ScalarTag, type Tags} from 'yaml';
import {resolvePlainScalar} from './go-yaml/resolve.ts';
import type {JsonValue} from './json.ts';

/** Booleans and nulls in any case, bare exponents, YAML 1.2 octals and the merge key. */
const reservedScalarPattern = /^(?:y|yes|true|on|n|no|false|off|null|e[\d_]+|[+-]?0o[0-7]+|<<)$/iu;
const documentMarkerPattern = /^(?:---|\.{3})/u;

/** Characters that some parsers reject or treat as line breaks. */
const unprintablePattern =
	/[^\t\n\u{20}-\u{7E}\u{A0}-\u{2027}\u{202A}-\u{D7FF}\u{E000}-\u{FEFE}\u{FF00}-\u{FFFD}\u{10000}-\u{10FFFF}]/gu;

/**
 * Helm rejects a block scalar that starts with a tab, and one cannot hold only whitespace or end in a blank line. For
 * the last, `yaml` falls back to a quoted string over several lines, which it escapes incorrectly.
 */
const unsafeBlockPattern = /^\n*\t.*\n|^\n+\t|^\n* [\t\n ]*$|\n[\t ]+$/u;

const quote = (text: string): string =>
	JSON.stringify(text).replaceAll(
		unprintablePattern,
		character => String.raw`\u${character.codePointAt(0)!.toString(16).padStart(4, '0')}`,
	);

const needsQuotes = (text: string): boolean =>
	text.search(unprintablePattern) !== -1 ||
	unsafeBlockPattern.test(text) ||
	(!text.includes('\n') &&
		(reservedScalarPattern.test(text) ||
			documentMarkerPattern.test(text) ||
			resolvePlainScalar(text).type !== 'string'));

/** Quotes the strings that `yaml` would leave plain although Helm or a YAML 1.2 parser reads them differently. */
const quotedStringTag: ScalarTag = {
	tag: 'tag:yaml.org,2002:str',
	default: true,
	// Tags with a `test` take precedence, and this one must win over the merge tag.
	test: reservedScalarPattern,
	identify: value => typeof value === 'string' && needsQuotes(value),
	resolve: text => text,
	stringify: ({value}) => quote(value as string),
};

const customTags = (tags: Tags): Tags => [quotedStringTag, ...tags];

/** Prints YAML that Helm, kubectl and YAML 1.2 parsers all read back as the same value, without folding or aliases. */
export const printYaml = (value: JsonValue): string =>
	stringify(value, {version: '1.1', customTags, lineWidth: 0, aliasDuplicateObjects: false});

/** Prints a mapping key on one line. */
export const printKey = (key: string): string => (key.includes('\n') ? quote(key) : printYaml(key).slice(0, -1));

/** Prints a scalar or an empty collection as it appears after a key. Continuation lines are indented by two spaces. */
export const printValueLines = (value: JsonValue): readonly string[] =>
	printYaml({k: value}).slice('k: '.length, -1).split('\n');
