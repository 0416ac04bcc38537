import {createHmac} from 'node:crypto';

/** Lengths in hex digits. The longer ones are used only to resolve a collision. */
const lengths = [4, 6, 8, 16] as const;

/** The session's HMAC key, or a function that creates it on first use. */
export type FingerprintKey = Uint8Array | (() => Uint8Array);

/**
 * Creates a function that fingerprints secrets with HMAC-SHA256, truncated to four hex digits.
 * A fingerprint cannot be brute-forced without the key and does not reveal the secret's length. A collision adds
 * digits, so equal fingerprints mean equal values.
 */
export const createFingerprints = (key: FingerprintKey, onNew?: (secret: string) => void): ((secret: string) => string) => {
	const known = new Map<string, string>();
	const owners = new Map<string, string>();
	return secret => {
		const before = known.get(secret);
		if (before !== undefined) {
			return before;
		}

		const digest = createHmac('sha256', typeof key === 'function' ? key() : key).update(secret, 'utf8').digest('hex');
		const length = lengths.find(count => (owners.get(digest.slice(0, count)) ?? digest) === digest) ?? digest.length;
		const digits = digest.slice(0, length);
		owners.set(digits, digest);
		if (known.size > 20_000) {
			known.clear();
		}

		const fingerprint = `⟨#${digits}⟩`;
		known.set(secret, fingerprint);
		onNew?.(secret);
		return fingerprint;
	};
};
