import type {ReleaseReference} from '../../release/history/types.ts';
import type {DecodeError, HelmDecodeBehavior} from '../../release/record/types.ts';
import {joinSafeText, safeLiteral, safeText, type SafeText} from '../../shared/safe-text.ts';
import type {Output, SafeJson} from './output.ts';

const helmReactionMessages: Readonly<Record<HelmDecodeBehavior, SafeText>> = {
	skips: safeLiteral('Helm silently skips this record.'),
	panics: safeLiteral('Helm crashes on this record.'),
	refuses: safeLiteral('Helm rejects this record with an error.'),
	reads: safeLiteral('Helm can read this record.'),
};

export const describeHelmReaction = (error: DecodeError): SafeText => helmReactionMessages[error.helm];

export const serializeDecodeError = (error: DecodeError | null, {text}: Output): SafeJson =>
	error === null
		? null
		: {
				code: safeLiteral(error.code),
				message: text(error.message),
				layer: safeLiteral(error.layer),
				offset: error.offset,
				hint: text(error.hint),
			};

/** Formats a decode error briefly enough for a table cell. */
export const formatDecodeErrorCell = ({code, layer, offset}: DecodeError): SafeText =>
	offset === null
		? safeText`${safeLiteral(code)} in layer ${safeLiteral(layer)}`
		: safeText`${safeLiteral(code)} at byte ${offset} of layer ${safeLiteral(layer)}`;

export const serializeReleaseReference = (
	{namespace, name, revision, driver}: ReleaseReference,
	output: Output,
): SafeJson => ({namespace: output.name(namespace), name: output.name(name), revision, driver: safeLiteral(driver)});

/** Formats a release as `NAMESPACE/NAME`. */
export const formatReleaseReference = (
	{namespace, name}: {readonly namespace: string | null; readonly name: string},
	output: Output,
): SafeText =>
	namespace === null
		? output.name(name)
		: joinSafeText([output.name(namespace), output.name(name)], safeLiteral('/'));

/**
 * Converts a timestamp to RFC 3339 in UTC. Returns null if it is missing, invalid or Go's zero time.
 * The fraction is copied as text: Helm writes up to nine digits, in the client's time zone (verified on 3.22.0 and
 * 4.3.1), and `Date` keeps only three.
 */
export const toUtcTimestamp = (text: string | null): SafeText | null => {
	const {
		moment: dateTime,
		fraction = '',
		zone,
	} = /^(?<moment>\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?<fraction>\.\d{1,9})?(?<zone>Z|[+-]\d\d:\d\d)$/u.exec(text ?? '')
		?.groups ?? {};

	if (dateTime === undefined || zone === undefined || dateTime.startsWith('0001-')) {
		return null;
	}

	const milliseconds = Date.parse(`${dateTime}${zone}`);
	return Number.isNaN(milliseconds)
		? null
		: (`${new Date(milliseconds).toISOString().slice(0, -'.000Z'.length)}${fraction}Z` as SafeText);
};
