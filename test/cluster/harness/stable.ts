/** Makes recordings reproducible by shifting timestamps, numbering identifiers and replacing generated names. */
import {gunzipSync} from 'node:zlib';
import {encodeRelease} from '../../../source/release/record/encode.ts';

/** Every recording is shifted to end at this time. */
export const recordingEndTime = Date.parse('2026-11-02T03:14:09Z');

export type Stabilizer = {
	/** Normalizes any text, including resource and release JSON. */
	readonly text: (text: string) => string;
	/** Normalizes the contents of a record payload, if it can be decoded. */
	readonly payload: (payload: string) => string;
};

const timePattern = /\b(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(\.\d+)?Z/gv;
/** The time format of `helm list`. */
const displayPattern = /\b(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d)(\.\d+)? \+0000 UTC\b/gv;
const uidPattern = /\b[\da-f]{8}-[\da-f]{4}-[\da-f]{4}-[\da-f]{4}-[\da-f]{12}\b/gv;

/** `serverTime` is in milliseconds. `names` maps generated names to their replacements. */
export const createStabilizer = (serverTime: number, names: Readonly<Record<string, string>>): Stabilizer => {
	const shift = recordingEndTime - Math.floor(serverTime / 1000) * 1000;
	const uids = new Map<string, string>();
	const versions = new Map<string, string>();

	const shiftTime = (seconds: string): string =>
		new Date(Date.parse(`${seconds}Z`) + shift).toISOString().slice(0, 19);
	const assignId = (seen: Map<string, string>, value: string, name: (count: number) => string): string => {
		const known = seen.get(value) ?? name(seen.size + 1);
		seen.set(value, known);
		return known;
	};

	const text = (input: string): string => {
		let output = input
			.replaceAll(
				timePattern,
				(_match, seconds: string, fraction = '') => `${shiftTime(seconds)}${String(fraction)}Z`,
			)
			.replaceAll(
				displayPattern,
				(_match, day: string, clock: string, fraction = '') =>
					`${shiftTime(`${day}T${clock}`).replace('T', ' ')}${String(fraction)} +0000 UTC`,
			)
			.replaceAll(uidPattern, uid =>
				assignId(uids, uid, count => `00000000-0000-4000-8000-${String(count).padStart(12, '0')}`),
			)
			.replaceAll(
				/"(createdAt|modifiedAt)":"(\d+)"/gv,
				(_match, key: string, seconds: string) => `"${key}":"${Number(seconds) + shift / 1000}"`,
			)
			.replaceAll(
				/"resourceVersion":"(\d+)"/gv,
				(_match, value: string) =>
					`"resourceVersion":"${assignId(versions, value, count => String(1000 + count))}"`,
			);
		for (const [from, to] of Object.entries(names)) {
			output = output.replaceAll(from, () => to);
		}

		return output;
	};

	return {
		text,
		payload(payload) {
			try {
				const encoded = encodeRelease(text(gunzipSync(Buffer.from(payload, 'base64')).toString()));
				return encoded.ok ? encoded.payload : payload;
			} catch {
				// Deliberately corrupt records are left unchanged.
				return payload;
			}
		},
	};
};
