import type {JsonValue} from '../shared/json.ts';

const decimalSuffixExponents: Readonly<Record<string, number>> = {
	n: -9,
	u: -6,
	m: -3,
	'': 0,
	k: 3,
	M: 6,
	G: 9,
	T: 12,
	P: 15,
	E: 18,
};

const binarySuffixExponents: Readonly<Record<string, bigint>> = {Ki: 10n, Mi: 20n, Gi: 30n, Ti: 40n, Pi: 50n, Ei: 60n};

const quantityPattern = /^([+-]?)(\d*)(?:\.(\d*))?(?:([EGKMPT]i)|([EGMPTkmnu])|[Ee]([+-]?\d+))?$/u;

// These limits exceed any realistic quantity and bound the cost of the BigInt arithmetic.
const maxQuantityLength = 64;
const maxQuantityExponent = 60;

/** Kubernetes rounds excess precision away from zero. */
const divideAwayFromZero = (value: bigint, divisor: bigint): bigint => {
	const remainder = value % divisor;
	return value / divisor + (remainder === 0n ? 0n : value < 0n ? -1n : 1n);
};

const scaleByPowerOfTen = (value: bigint, exponent: number): bigint =>
	exponent < 0 ? divideAwayFromZero(value, 10n ** BigInt(-exponent)) : value * 10n ** BigInt(exponent);

/**
 * Parses a Kubernetes quantity into exact nano-units, so `1000m` equals `1` and `1G` equals `1e9`. Numbers are accepted
 * because charts write `cpu: 0.5`.
 * Finer precision is rounded up, as in `resource.ParseQuantity`. Returns null for invalid input, more than 64
 * characters or an exponent beyond 60.
 */
export const parseQuantity = (value: JsonValue): bigint | null => {
	const text = typeof value === 'number' ? String(value) : value;
	const match = typeof text === 'string' && text.length <= maxQuantityLength ? quantityPattern.exec(text) : null;
	const [, sign = '', whole = '', fraction = '', binarySuffix, suffix = '', exponent = '0'] = match ?? [];
	const digits = `${whole}${fraction}`;
	if (digits === '' || Math.abs(Number(exponent)) > maxQuantityExponent) {
		return null;
	}

	const number =
		BigInt(digits) *
		(sign === '-' ? -1n : 1n) *
		(binarySuffix === undefined ? 1n : 2n ** binarySuffixExponents[binarySuffix]!);
	return scaleByPowerOfTen(number, 9 + decimalSuffixExponents[suffix]! + Number(exponent) - fraction.length);
};

/** Returns false if either value is not a valid quantity. */
export const isSameQuantity = (a: JsonValue, b: JsonValue): boolean => {
	const quantity = parseQuantity(a);
	return quantity !== null && quantity === parseQuantity(b);
};

/**
 * Rounds nano-units up to a multiple of 1m, as the API server does for requests and limits (`SetDefaults_ResourceList`
 * in Kubernetes 1.37.2).
 */
export const roundUpToMilli = (quantity: bigint): bigint => divideAwayFromZero(quantity, 1_000_000n) * 1_000_000n;
