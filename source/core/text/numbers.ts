import type {SafeText} from './shown.ts';

/**
 * Formats an integer as `1,048,576` in every locale. Avoids `Intl`, whose first use adds about half of Node's startup
 * time.
 */
export const formatInteger = (value: number): SafeText => {
	const digits = String(Math.abs(Math.round(value)));
	const groups: string[] = [];
	for (let end = digits.length; end > 0; end -= 3) {
		groups.unshift(digits.slice(Math.max(0, end - 3), end));
	}

	return `${value <= -0.5 ? '-' : ''}${groups.join(',')}` as SafeText;
};

const byteUnits = ['KiB', 'MiB', 'GiB', 'TiB'] as const;

/** Formats a size as `812 B`, `34.2 KiB` or `1.0 MiB`. The unit is chosen after rounding, to avoid `1024.0 KiB`. */
export const formatBytes = (count: number): SafeText => {
	if (count < 1024) {
		return `${count} B` as SafeText;
	}

	let value = count / 1024;
	let unit = 0;
	while (value >= 1023.95 && unit < byteUnits.length - 1) {
		value /= 1024;
		unit++;
	}

	return `${value.toFixed(1)} ${byteUnits[unit] ?? ''}` as SafeText;
};

/** Rounds down, so that an incomplete total is never shown as 100 percent. */
export const formatPercent = (part: number, total: number): SafeText => {
	const percentage = total === 0 ? 100 : (part / total) * 100;
	return `${Math.floor(Math.min(100, Math.max(0, percentage)))} %` as SafeText;
};
