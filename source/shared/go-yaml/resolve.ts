/** Resolves scalar types like goyaml.v2, which Helm uses through sigs.k8s.io/yaml. */
import {Buffer} from 'node:buffer';

const base64Pattern = /^(?:[\d+/A-Za-z]{4})*(?:[\d+/A-Za-z]{2}==|[\d+/A-Za-z]{3}=)?$/u;

/** Returns the byte length of the UTF-8 character at the offset, or 0 if it is invalid. */
const getUtf8Length = (bytes: Buffer, offset: number): number => {
	const first = bytes[offset]!;
	const length = [0x80, 0xe0, 0xf0].filter(threshold => first >= threshold).length + 1;
	return bytes.toString('utf8', offset, offset + length).includes('\u{FFFD}') &&
		!bytes.subarray(offset, offset + 3).equals(Buffer.from('\u{FFFD}'))
		? 0
		: length;
};

/** Like Go's JSON encoder, replaces each invalid UTF-8 byte with one U+FFFD. */
const decodeUtf8LikeGo = (bytes: Buffer): string => {
	const decoded = bytes.toString('utf8');
	if (!decoded.includes('\u{FFFD}')) {
		return decoded;
	}

	let text = '';
	for (let offset = 0; offset < bytes.length;) {
		const length = getUtf8Length(bytes, offset);
		text += length === 0 ? '\u{FFFD}' : bytes.toString('utf8', offset, offset + length);
		offset += Math.max(length, 1);
	}

	return text;
};

/** Decodes a `!!binary` scalar to a string, as Helm does. Line breaks are allowed. Returns null for invalid base64. */
const decodeBinaryScalar = (text: string): string | null => {
	const joined = text.replaceAll(/[\n\r]/gu, '');
	return base64Pattern.test(joined) ? decodeUtf8LikeGo(Buffer.from(joined, 'base64')) : null;
};

const integerFormats: ReadonlyArray<{readonly form: RegExp; readonly prefix: string}> = [
	{form: /^(?<sign>[+-]?)(?<digits>0|[1-9]\d*)$/u, prefix: ''},
	{form: /^(?<sign>[+-]?)0x(?<digits>\p{ASCII_Hex_Digit}+)$/iu, prefix: '0x'},
	{form: /^(?<sign>[+-]?)0o?(?<digits>[0-7]+)$/iu, prefix: '0o'},
	{form: /^(?<sign>[+-]?)0b(?<digits>[01]+)$/iu, prefix: '0b'},
	// Go's integer parser rejects a sign after the prefix, but Helm's YAML parser accepts it.
	{form: /^0b(?<sign>[+-])(?<digits>[01]+)$/u, prefix: '0b'},
];

const minInt64 = -(2n ** 63n);
const maxInt64 = 2n ** 63n - 1n;
const maxUint64 = 2n ** 64n - 1n;

/**
 * Parses like Go's `strconv.ParseInt` with base 0: decimal, `0x`, `0o`, `0b`, and octal with a leading zero.
 * Underscores must already be removed.
 * Returns null if the text is not an integer or overflows uint64 (int64 if it has a sign).
 */
const parseGoInteger = (text: string): bigint | null => {
	for (const {form: pattern, prefix} of integerFormats) {
		const groups = pattern.exec(text)?.groups;
		if (groups !== undefined) {
			const {sign, digits} = groups;
			const magnitude = BigInt(prefix + digits);
			const value = sign === '-' ? -magnitude : magnitude;
			return value >= minInt64 && value <= (sign === '' ? maxUint64 : maxInt64) ? value : null;
		}
	}

	return null;
};

/** `big` is an integer above int64, which is not allowed as a mapping key. */
export type ScalarType = 'string' | 'integer' | 'big' | 'float' | 'boolean' | 'null';

/** `digits` is set only for an integer that a JavaScript number may round, and holds its exact value. */
type ResolvedScalar = {
	readonly type: ScalarType;
	readonly value: string | number | boolean | null;
	readonly digits: string | null;
};

const createScalar = (
	type: ScalarType,
	value: ResolvedScalar['value'],
	digits: string | null = null,
): ResolvedScalar => ({type, value, digits});

const scalarKeywords: ReadonlyMap<string, ResolvedScalar> = new Map([
	...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map(
		keyword => [keyword, createScalar('boolean', true)] as const,
	),
	...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(
		keyword => [keyword, createScalar('boolean', false)] as const,
	),
	...['', '~', 'null', 'Null', 'NULL'].map(keyword => [keyword, createScalar('null', null)] as const),
	...['.nan', '.NaN', '.NAN'].map(keyword => [keyword, createScalar('float', NaN)] as const),
	...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map(
		keyword => [keyword, createScalar('float', Infinity)] as const,
	),
	...['-.inf', '-.Inf', '-.INF'].map(keyword => [keyword, createScalar('float', -Infinity)] as const),
]);

const floatPattern = /^[+-]?(?:\.\d+|\d+(?:\.\d*)?)(?:e[+-]?\d+)?$/iu;

/** Also returns null on overflow: Go's parser rejects the number, so it stays a string. */
const parseFloatScalar = (text: string): ResolvedScalar | null => {
	const value = floatPattern.test(text) ? Number(text) : NaN;
	return Number.isFinite(value) ? createScalar('float', value) : null;
};

const maxSafeInteger = BigInt(Number.MAX_SAFE_INTEGER);

const parseNumberScalar = (text: string): ResolvedScalar | null => {
	if (/^(?:0|-?[1-9]\d{0,14})$/u.test(text)) {
		return createScalar('integer', Number(text));
	}

	const integer = parseGoInteger(text);
	if (integer === null) {
		return parseFloatScalar(text);
	}

	const value = Number(integer);
	// Kubernetes stores integers above int64 as floats, with the same loss of precision.
	return integer > maxInt64
		? createScalar('big', value)
		: createScalar(
				'integer',
				value,
				integer > maxSafeInteger || integer < -maxSafeInteger ? String(integer) : null,
			);
};

/** Resolves the type of an unquoted, untagged scalar. */
export const resolvePlainScalar = (text: string): ResolvedScalar => {
	const keyword = scalarKeywords.get(text);
	if (keyword !== undefined) {
		return keyword;
	}

	const first = text.charAt(0);
	const number =
		first === '.'
			? parseFloatScalar(text.replaceAll(/(?<=\d)_(?=\d)/gu, ''))
			: /[\d+-]/u.test(first)
				? parseNumberScalar(text.replaceAll('_', ''))
				: null;
	return number ?? createScalar('string', text);
};

const coreTagPrefix = 'tag:yaml.org,2002:';

const timestampPattern =
	/^\d{4}-\d{1,2}-\d{1,2}(?:[Tt]\d{1,2}:\d{1,2}:\d{1,2}(?:[,.]\d+)?(?:Z|[+-]\d\d:\d\d)| \d{1,2}:\d{1,2}:\d{1,2}(?:[,.]\d+)?)?$/u;

const allowedTypesByTag: Readonly<Record<string, readonly ScalarType[]>> = {
	bool: ['boolean'],
	int: ['integer', 'big'],
	float: ['float', 'integer'],
	null: ['null'],
};

/**
 * A tagged scalar is resolved like a plain one, even if quoted, and must then match its tag. Unknown tags produce a
 * string.
 * Returns null on a mismatch, which Helm rejects.
 */
export const resolveTaggedScalar = (tag: string, text: string): ResolvedScalar | null => {
	const name = tag.startsWith(coreTagPrefix) ? tag.slice(coreTagPrefix.length) : '';
	if (name === 'binary') {
		const decoded = decodeBinaryScalar(text);
		return decoded === null ? null : createScalar('string', decoded);
	}

	if (name === 'timestamp') {
		return timestampPattern.test(text) ? createScalar('string', text) : null;
	}

	const types = Object.hasOwn(allowedTypesByTag, name) ? allowedTypesByTag[name]! : null;
	if (types === null) {
		return createScalar('string', text);
	}

	const resolved = resolvePlainScalar(text);
	return types.includes(resolved.type) ? (name === 'float' ? {...resolved, type: 'float'} : resolved) : null;
};
