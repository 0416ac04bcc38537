import type {SafeText} from '../../core/text/shown.ts';

/**
 * Converts a timestamp to RFC 3339 in UTC. Returns null if it is missing, invalid or Go's zero time.
 * The fraction is copied as text: Helm writes up to nine digits, in the client's time zone (verified on 3.22.0 and
 * 4.3.1), and `Date` keeps only three.
 */
export const toUtcTimestamp = (text: string | null): SafeText | null => {
	const {moment: dateTime, fraction = '', zone} = /^(?<moment>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?<fraction>\.\d{1,9})?(?<zone>Z|[+\-]\d\d:\d\d)$/v.exec(text ?? '')?.groups ?? {};

	if (dateTime === undefined || zone === undefined || dateTime.startsWith('0001-')) {
		return null;
	}

	const milliseconds = Date.parse(`${dateTime}${zone}`);
	return Number.isNaN(milliseconds) ? null : `${new Date(milliseconds).toISOString().slice(0, -'.000Z'.length)}${fraction}Z` as SafeText;
};
