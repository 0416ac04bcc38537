import type {Shown} from './shown.ts';

/**
 * Formats an integer as `1,048,576` in every locale. Avoids `Intl`, whose first use adds about half of Node's startup
 * time.
 */
export const thousands = (value: number): Shown => {
	const digits = String(Math.abs(Math.round(value)));
	const groups: string[] = [];
	for (let end = digits.length; end > 0; end -= 3) {
		groups.unshift(digits.slice(Math.max(0, end - 3), end));
	}

	return `${value <= -0.5 ? '-' : ''}${groups.join(',')}` as Shown;
};

const units = ['KiB', 'MiB', 'GiB', 'TiB'] as const;

/** Formats a size as `812 B`, `34.2 KiB` or `1.0 MiB`. The unit is chosen after rounding, to avoid `1024.0 KiB`. */
export const bytes = (count: number): Shown => {
	if (count < 1024) {
		return `${count} B` as Shown;
	}

	let value = count / 1024;
	let unit = 0;
	while (value >= 1023.95 && unit < units.length - 1) {
		value /= 1024;
		unit++;
	}

	return `${value.toFixed(1)} ${units[unit] ?? ''}` as Shown;
};

/** Rounds down, so that an incomplete total is never shown as 100 percent. */
export const percent = (part: number, whole: number): Shown => {
	const share = whole === 0 ? 100 : (part / whole) * 100;
	return `${Math.floor(Math.min(100, Math.max(0, share)))} %` as Shown;
};
