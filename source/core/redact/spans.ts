/** A range of text that contains a secret, in UTF-16 code units with `end` exclusive. `secret` is the decoded value. */
export type SecretSpan = {
	readonly start: number;
	readonly end: number;
	readonly secret: string;
};

/** Sorts spans and merges those that overlap. */
const mergeSecretSpans = (text: string, spans: readonly SecretSpan[]): SecretSpan[] => {
	if (spans.length < 2) {
		return [...spans];
	}

	const merged: SecretSpan[] = [];
	for (const span of spans.toSorted((a, b) => a.start === b.start ? b.end - a.end : a.start - b.start)) {
		const last = merged.at(-1);
		if (last === undefined || span.start >= last.end) {
			merged.push(span);
		} else if (span.end > last.end) {
			merged[merged.length - 1] = {start: last.start, end: span.end, secret: text.slice(last.start, span.end)};
		}
	}

	return merged;
};

/** Returns the fingerprint followed by a `⋮` on each further line, which preserves line numbers. */
export const formatMask = (hidden: string, fingerprint: string): string => {
	if (!hidden.includes('\n')) {
		return fingerprint;
	}

	const lines = hidden.split('\n').map((line, index) => {
		const end = line.endsWith('\r') ? '\r' : '';
		if (index === 0) {
			return fingerprint + end;
		}

		return line.trim() === '' ? end : `${/^\s*/v.exec(line)?.[0] ?? ''}⋮${end}`;
	});
	return lines.join('\n');
};

export const maskSpans = (text: string, spans: readonly SecretSpan[], getFingerprint: (secret: string) => string): string => {
	let masked = '';
	let from = 0;
	for (const {start, end, secret} of mergeSecretSpans(text, spans)) {
		masked += text.slice(from, start) + formatMask(text.slice(start, end), getFingerprint(secret));
		from = end;
	}

	return from === 0 ? text : masked + text.slice(from);
};
