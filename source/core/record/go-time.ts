const goTimePattern = /^(?<year>\d{4})-(?<month>\d{2})-(?<day>\d{2})T(?<hour>\d{1,2}):(?<minute>\d{2}):(?<second>\d{2})(?:[,.]\d+)?(?:Z|[+\-](?<zoneHour>\d{2}):(?<zoneMinute>\d{2}))$/v;

const getDaysInMonth = (year: number, month: number): number => {
	const isLeap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
	return month === 2 ? (isLeap ? 29 : 28) : ([4, 6, 9, 11].includes(month) ? 30 : 31);
};

/**
 * Checks whether Go's `time.Time` accepts the text as RFC 3339; an invalid time makes a record undecodable. Go requires
 * a zone and a valid date, but allows a one-digit hour, a comma before the fraction and a 24-hour offset.
 */
export const isGoTime = (text: string): boolean => {
	const groups = goTimePattern.exec(text)?.groups;
	if (groups === undefined) {
		return false;
	}

	const getPart = (name: string): number => Number(groups[name] ?? 0);
	const month = getPart('month');
	const day = getPart('day');
	return month >= 1 && month <= 12 && day >= 1 && day <= getDaysInMonth(getPart('year'), month)
		&& getPart('hour') < 24 && getPart('minute') < 60 && getPart('second') < 60
		&& getPart('zoneHour') <= 24 && getPart('zoneMinute') <= 60;
};
