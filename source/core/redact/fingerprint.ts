import {createHmac} from 'node:crypto';

/** Lengths in hex digits. The longer ones are used only to resolve a collision. */
const fingerprintDigitCounts = [4, 6, 8, 16] as const;

/** The session's HMAC key, or a function that creates it on first use. */
export type FingerprintKey = Uint8Array | (() => Uint8Array);

/**
 * Creates a function that fingerprints secrets with HMAC-SHA256, truncated to four hex digits.
 * A fingerprint cannot be brute-forced without the key and does not reveal the secret's length. A collision adds
 * digits, so equal fingerprints mean equal values.
 */
export const createFingerprinter = (key: FingerprintKey, onNew?: (secret: string) => void): ((secret: string) => string) => {
	const cache = new Map<string, string>();
	const digestsByPrefix = new Map<string, string>();
	return secret => {
		const cached = cache.get(secret);
		if (cached !== undefined) {
			return cached;
		}

		const digest = createHmac('sha256', typeof key === 'function' ? key() : key).update(secret, 'utf8').digest('hex');
		const length = fingerprintDigitCounts.find(count => (digestsByPrefix.get(digest.slice(0, count)) ?? digest) === digest) ?? digest.length;
		const digits = digest.slice(0, length);
		digestsByPrefix.set(digits, digest);
		if (cache.size > 20_000) {
			cache.clear();
		}

		const fingerprint = `⟨#${digits}⟩`;
		cache.set(secret, fingerprint);
		onNew?.(secret);
		return fingerprint;
	};
};
