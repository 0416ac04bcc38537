const secondsPerUnit: Readonly<Record<string, number>> = {
	h: 3600, m: 60, s: 1, ms: 0.001,
};

/** Matches one amount and its unit. The sticky flag keeps parsing linear. */
const durationPartPattern = /(?<amount>\d+(?:\.\d+)?)(?<unit>h|ms|[ms])/vy;

/** The limit of Go's 64-bit nanosecond duration, about 292 years. */
const maxGoDurationSeconds = 9_223_372_036;

/**
 * Parses a Go duration such as `15m`, `1h30m` or `1.5h` into seconds. As in Go, only `0` may omit the unit. Returns
 * null if the duration is invalid, negative or too large for Helm.
 */
export const parseDuration = (text: string): number | null => {
	if (text === '0') {
		return 0;
	}

	let seconds = 0;
	let position = 0;

	while (position < text.length) {
		durationPartPattern.lastIndex = position;
		const {amount, unit} = durationPartPattern.exec(text)?.groups ?? {};

		if (amount === undefined || unit === undefined) {
			return null;
		}

		seconds += Number(amount) * (secondsPerUnit[unit] ?? NaN);
		position = durationPartPattern.lastIndex;
	}

	return position === 0 || seconds > maxGoDurationSeconds ? null : seconds;
};
