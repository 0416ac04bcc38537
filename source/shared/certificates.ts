import {X509Certificate} from 'node:crypto';

/** Times are in milliseconds since the epoch. */
export type Validity = {readonly notBefore: number; readonly notAfter: number};

/** Matches `certificate(1767225600000-1798761600000)`, which a snapshot keeps in place of a certificate. */
const savedValidityPattern = /\bcertificate\((\d+)-(\d+)\)/u;

export const formatSavedValidity = ({notBefore, notAfter}: Validity): string => `certificate(${notBefore}-${notAfter})`;

/** Reads the dates of the first certificate in a PEM file. Returns null for any other text. */
export function readValidity(text: string): Validity | null {
	const [, from, to] = savedValidityPattern.exec(text) ?? [];
	if (from !== undefined) {
		return {notBefore: Number(from), notAfter: Number(to)};
	}

	if (!text.includes('-----BEGIN CERTIFICATE-----')) {
		return null;
	}

	try {
		const {validFrom, validTo} = new X509Certificate(text);
		return {notBefore: Date.parse(validFrom), notAfter: Date.parse(validTo)};
	} catch {
		return null;
	}
}
