const bytesPerUnit: Readonly<Record<string, number>> = {
	'': 1,
	k: 1000,
	m: 1000 ** 2,
	g: 1000 ** 3,
	ki: 1024,
	mi: 1024 ** 2,
	gi: 1024 ** 3,
};

/** Parses a size such as `64MiB`, `64Mi`, `500k` or `67108864` into bytes. Returns null for zero or invalid input. */
export const parseSize = (text: string): number | null => {
	const {amount, unit = ''} = /^(?<amount>\d+)(?<unit>[gkm]i?)?b?$/iv.exec(text)?.groups ?? {};
	const bytes = Number(amount) * (bytesPerUnit[unit.toLowerCase()] ?? NaN);
	return Number.isSafeInteger(bytes) && bytes > 0 ? bytes : null;
};
