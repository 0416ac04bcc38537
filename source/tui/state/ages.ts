import {formatShortDuration} from '../../shared/time.ts';

const secondsByUnit: Readonly<Record<string, number>> = {s: 1, min: 60, h: 3600, d: 86_400};

/** An age, a countdown, or the start of a range of ages. Other durations, such as a timeout, do not run. */
const agePattern =
	/(?<=\bpending(?:-\w+)? for |\bstale in )\d+ (?:s|min|h|d)\b|\b\d+ (?:s|min|h|d)(?= ago\b| to \d+ \w+ ago\b)/gu;

/** Updates the ages in a finding that was written `elapsedMs` ago, which is far cheaper than repeating the diagnosis. */
export const advanceAges = (text: string, elapsedMs: number): string =>
	text.replaceAll(agePattern, (age: string, offset: number) => {
		const [count, unit] = age.split(' ') as [string, string];
		const seconds = Number(count) * secondsByUnit[unit]!;
		// The text was rounded down, so a countdown loses a unit only when all of it has passed.
		const elapsed = text.endsWith('stale in ', offset)
			? -Math.floor(elapsedMs / 1000 / secondsByUnit[unit]!) * secondsByUnit[unit]!
			: elapsedMs / 1000;
		return formatShortDuration(seconds + elapsed, 'sentence');
	});
