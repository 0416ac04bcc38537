const integerFormats: ReadonlyArray<{readonly form: RegExp; readonly prefix: string}> = [
	{form: /^(?<sign>[+\-]?)(?<digits>0|[1-9]\d*)$/v, prefix: ''},
	{form: /^(?<sign>[+\-]?)0x(?<digits>\p{ASCII_Hex_Digit}+)$/iv, prefix: '0x'},
	{form: /^(?<sign>[+\-]?)0o?(?<digits>[0-7]+)$/iv, prefix: '0o'},
	{form: /^(?<sign>[+\-]?)0b(?<digits>[01]+)$/iv, prefix: '0b'},
	// Go's integer parser rejects a sign after the prefix, but Helm's YAML parser accepts it.
	{form: /^0b(?<sign>[+\-])(?<digits>[01]+)$/v, prefix: '0b'},
];

const minInt64 = -(2n ** 63n);
const maxInt64 = (2n ** 63n) - 1n;
const maxUint64 = (2n ** 64n) - 1n;

/**
 * Parses like Go's `strconv.ParseInt` with base 0: decimal, `0x`, `0o`, `0b`, and octal with a leading zero.
 * Underscores must already be removed.
 * Returns null if the text is not an integer or overflows uint64 (int64 if it has a sign).
 */
export const parseGoInteger = (text: string): bigint | null => {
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
