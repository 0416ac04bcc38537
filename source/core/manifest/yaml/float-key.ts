/**
 * Helm formats a float mapping key with 32-bit precision (`strconv.FormatFloat(f, 'g', -1, 32)`), so `1e3` becomes
 * `1000` and `16777217.0` becomes `1.6777216e+07`.
 */
export const formatFloatKey = (value: number): string => {
	if (Number.isNaN(value)) {
		return '.nan';
	}

	const rounded = Math.fround(value);
	if (!Number.isFinite(rounded)) {
		return value < 0 ? '-.inf' : '.inf';
	}

	if (rounded === 0) {
		return Object.is(value, -0) || value < 0 ? '-0' : '0';
	}

	const [mantissa, power] = formatShortestFloat32(rounded).split('e') as [string, string];
	const exponent = Number(power);
	return exponent < -4 || exponent >= 6 ? formatScientific(mantissa, exponent) : formatDecimal(mantissa, exponent);
};

/** The shortest `d.ddde±x` form that round-trips as a 32-bit float. */
const formatShortestFloat32 = (value: number): string => {
	for (let digits = 0; digits < 9; digits++) {
		const text = value.toExponential(digits);
		if (Math.fround(Number(text)) === value) {
			return text;
		}
	}

	return value.toExponential(9);
};

const formatScientific = (mantissa: string, exponent: number): string => `${mantissa}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;

const formatDecimal = (mantissa: string, exponent: number): string => {
	const sign = mantissa.startsWith('-') ? '-' : '';
	const digits = mantissa.replaceAll(/[\-.]/gv, '');
	if (exponent < 0) {
		return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
	}

	const paddedDigits = digits.padEnd(exponent + 1, '0');
	const fraction = paddedDigits.slice(exponent + 1);
	return sign + paddedDigits.slice(0, exponent + 1) + (fraction === '' ? '' : `.${fraction}`);
};
