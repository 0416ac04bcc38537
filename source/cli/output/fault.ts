import type {DecodeError, HelmDecodeBehavior} from '../../core/record/types.ts';
import {safeText, safeLiteral, type SafeText} from '../../core/text/shown.ts';
import type {Output} from './output.ts';
import type {SafeJson} from './shown-json.ts';

const helmReactionMessages: Readonly<Record<HelmDecodeBehavior, SafeText>> = {
	skips: safeLiteral('Helm silently skips this record.'),
	panics: safeLiteral('Helm crashes on this record.'),
	refuses: safeLiteral('Helm rejects this record with an error.'),
	reads: safeLiteral('Helm can read this record.'),
};

export const describeHelmReaction = (error: DecodeError): SafeText => helmReactionMessages[error.helm];

export const serializeDecodeError = (error: DecodeError | null, {text}: Output): SafeJson => error === null
	? null
	: {
		code: safeLiteral(error.code),
		message: text(error.message),
		layer: safeLiteral(error.layer),
		offset: error.offset,
		hint: text(error.hint),
	};

/** Formats a decode error briefly enough for a table cell. */
export const formatDecodeErrorCell = ({code, layer, offset}: DecodeError): SafeText => offset === null
	? safeText`${safeLiteral(code)} in layer ${safeLiteral(layer)}`
	: safeText`${safeLiteral(code)} at byte ${offset} of layer ${safeLiteral(layer)}`;
