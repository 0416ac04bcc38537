import {X509Certificate} from 'node:crypto';

/** Times are in milliseconds since the epoch. */
export type Validity = {readonly notBefore: number; readonly notAfter: number};

/** Matches `certificate(1767225600000-1798761600000)`, which a snapshot keeps in place of a certificate. */
const savedValidityPattern = /\bcertificate\((\d{1,15})-(\d{1,15})\)/u;

export const formatSavedValidity = ({notBefore, notAfter}: Validity): string => `certificate(${notBefore}-${notAfter})`;

const noticeMs = 7 * 24 * 60 * 60_000;

/** Also true after the expiry. A short-lived certificate is always close to its end, and is renewed by a controller. */
export const isNearExpiry = ({notBefore, notAfter}: Validity, now: number): boolean =>
	notAfter - now < Math.min(noticeMs, (notAfter - notBefore) / 10);

const toValidity = ({validFrom, validTo}: X509Certificate): Validity => ({
	notBefore: Date.parse(validFrom),
	notAfter: Date.parse(validTo),
});

/**
 * Reads the dates of the first certificate in a PEM file. A bundle of CAs works while any is valid, so there it reads
 * the last to expire. Returns null for any other text.
 */
export function readValidity(text: string): Validity | null {
	const [, from, to] = savedValidityPattern.exec(text) ?? [];
	if (from !== undefined) {
		return {notBefore: Number(from), notAfter: Number(to)};
	}

	const [first, ...others] = text.match(/-{5}BEGIN CERTIFICATE-{5}[^-]+-{5}END CERTIFICATE-{5}/gu) ?? [];
	if (first === undefined) {
		return null;
	}

	try {
		const certificate = new X509Certificate(first);
		const bundled = certificate.ca ? others.map(pem => new X509Certificate(pem)) : [];
		return [certificate, ...bundled].map(item => toValidity(item)).toSorted((a, b) => b.notAfter - a.notAfter)[0]!;
	} catch {
		return null;
	}
}
