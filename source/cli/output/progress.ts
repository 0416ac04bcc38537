import {joinSafeText, safeLiteral, type SafeText} from '../../core/text/shown.ts';
import {takeLeadingColumns} from '../../core/text/width.ts';
import type {Host} from './host.ts';

/** A progress line on standard error. */
type ProgressLine = {
	/** Updates the progress. Nothing is drawn for the first half second. */
	readonly report: (label: SafeText, done: number, total: number | null) => void;
	/** Erases the line. Call this before writing other output, and when finished. */
	readonly clear: () => void;
};

/** Avoids flicker for operations that finish quickly. */
const progressDelayMs = 500;

const eraseLineSequence = '\r\u{1B}[2K';

/** Prints nothing unless standard error is a terminal, so that logs stay clean. */
export const createProgressLine = (host: Host): ProgressLine => {
	let isDelayed = true;
	let isDrawn = false;
	let latest: SafeText | null = null;
	let cancel: (() => void) | null = null;

	const draw = (): void => {
		if (latest === null) {
			return;
		}

		const maxWidth = Math.max(1, (host.stderr.columns() ?? 80) - 1);
		host.stderr.write(`${eraseLineSequence}${takeLeadingColumns(latest, maxWidth)}`);
		isDrawn = true;
	};

	return {
		report(label, done, total) {
			if (!host.stderr.isTerminal) {
				return;
			}

			latest = total === null ? label : joinSafeText([label, `${done} of ${total}` as SafeText], safeLiteral(' '));
			cancel ??= host.after(progressDelayMs, () => {
				isDelayed = false;
				draw();
			});

			if (!isDelayed) {
				draw();
			}
		},
		clear() {
			cancel?.();
			cancel = null;
			isDelayed = true;
			latest = null;

			if (!isDrawn) {
				return;
			}

			host.stderr.write(eraseLineSequence);
			isDrawn = false;
		},
	};
};
