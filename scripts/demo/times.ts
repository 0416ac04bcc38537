/** The fixed current time of the demo. */
export const demoNow = Date.parse('2026-11-02T03:14:09Z');

const millisecondsPerUnit: Readonly<Record<string, number>> = {
	s: 1000,
	m: 60_000,
	h: 3_600_000,
	d: 86_400_000,
	w: 604_800_000,
};

/** Parses a duration such as `41m`, `2d4h` or `5m12s`. */
export const parseDurationMs = (text: string): number => {
	let sum = 0;
	for (const {groups} of text.matchAll(/(?<!\d)(?<count>\d{1,9})(?<unit>[a-z])/gv)) {
		sum += Number(groups!['count']) * millisecondsPerUnit[groups!['unit']!]!;
	}

	return sum;
};

/** Returns the time that lies the given duration before `demoNow`. */
export const getTimeAgo = (text: string): number => demoNow - parseDurationMs(text);

/** The API server writes timestamps in UTC with whole seconds. */
export const formatServerTime = (milliseconds: number): string =>
	new Date(milliseconds).toISOString().replace(/\.\d+Z$/v, 'Z');

/** Go prints fractional seconds without trailing zeros. */
const trimTrailingZeros = (fraction: string): string =>
	fraction.endsWith('0') ? trimTrailingZeros(fraction.slice(0, -1)) : fraction;

/** The Helm client writes timestamps in its local time zone with nanoseconds. */
export const formatClientTime = (milliseconds: number, zoneHours = 0): string => {
	const fraction = trimTrailingZeros(String((milliseconds * 7919) % 1_000_000_000).padStart(9, '1'));
	const local = new Date(milliseconds + zoneHours * parseDurationMs('1h')).toISOString().slice(0, 19);
	const zone =
		zoneHours === 0 ? 'Z' : `${zoneHours < 0 ? '-' : '+'}${String(Math.abs(zoneHours)).padStart(2, '0')}:00`;
	return `${local}.${fraction}${zone}`;
};

/** Unix seconds, as in the labels `createdAt` and `modifiedAt`. */
export const formatUnixSeconds = (milliseconds: number): string => String(Math.floor(milliseconds / 1000));
