import type {Draft} from '../draft.ts';
import type {Anomaly} from '../types.ts';
import {capital, joinAnd, numbersOf, recordInWords, revisionsInWords} from '../words.ts';

/** The API server's limit on the data in one Secret or ConfigMap. It applies to the encoded payload. */
export const recordLimit = 1_048_576;

const shares = [0.9, 0.7];

const payloadOf = ({record}: Draft): number => record.decoded?.sizes.payload ?? 0;

/** Lists the three largest parts of a record as percentages of its JSON. */
const filledBy = ({record}: Draft): string => {
	const {parts = {}} = record.decoded?.sizes ?? {};
	const total = Object.values(parts).reduce((sum, bytes) => sum + bytes, 0);
	return joinAnd(Object.entries(parts)
		.filter(([, bytes]) => bytes > 0)
		.toSorted(([, a], [, b]) => b - a)
		.slice(0, 3)
		.map(([part, bytes]) => `${part} (${Math.round(100 * bytes / total)}%)`));
};

/**
 * Warns at 70% of the size limit, and more strongly at 90%.
 * Above the limit, an upgrade fails with `Too long: may not be more than 1048576 bytes` before its record is created
 * (verified on Helm 3 and 4). Pruning does not help, because the limit is per record.
 */
export const nearLimit = (drafts: readonly Draft[]): readonly Anomaly[] => {
	const found = drafts.filter(draft => payloadOf(draft) >= shares[1]! * recordLimit);
	const [biggest] = found.toSorted((a, b) => payloadOf(b) - payloadOf(a));
	if (biggest === undefined) {
		return [];
	}

	const share = Math.floor(100 * payloadOf(biggest) / recordLimit);
	const parts = filledBy(biggest);
	return [{
		code: 'size-near-limit',
		revisions: numbersOf(found),
		message: `${capital(revisionsInWords(numbersOf(found)))} ${found.length === 1 ? 'is' : 'are'} near the record size limit of ${recordLimit} bytes: ${recordInWords(biggest.revision, biggest.record.object.name)} uses ${share}%${share >= 100 * shares[0]! ? ', and the next one may not fit' : ''}.${parts === '' ? '' : ` Largest parts: ${parts}.`}`,
	}];
};
