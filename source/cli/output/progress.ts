import {joinShown, words, type Shown} from '../../core/text/shown.ts';
import {headOf} from '../../core/text/width.ts';
import type {Host} from './host.ts';

/** A progress line on standard error. */
type Progress = {
	/** Updates the progress. Nothing is drawn for the first half second. */
	readonly say: (what: Shown, done: number, total: number | null) => void;
	/** Erases the line. Call this before writing other output, and when finished. */
	readonly clear: () => void;
};

/** Avoids flicker for operations that finish quickly. */
const patience = 500;

const erase = '\r\u{1B}[2K';

/** Prints nothing unless standard error is a terminal, so that logs stay clean. */
export const createProgress = (host: Host): Progress => {
	let isPatient = true;
	let isDrawn = false;
	let latest: Shown | null = null;
	let cancel: (() => void) | null = null;

	const draw = (): void => {
		if (latest === null) {
			return;
		}

		const room = Math.max(1, (host.stderr.columns() ?? 80) - 1);
		host.stderr.write(`${erase}${headOf(latest, room)}`);
		isDrawn = true;
	};

	return {
		say(what, done, total) {
			if (!host.stderr.isTerminal) {
				return;
			}

			latest = total === null ? what : joinShown([what, `${done} of ${total}` as Shown], words(' '));
			cancel ??= host.after(patience, () => {
				isPatient = false;
				draw();
			});

			if (!isPatient) {
				draw();
			}
		},
		clear() {
			cancel?.();
			cancel = null;
			isPatient = true;
			latest = null;

			if (!isDrawn) {
				return;
			}

			host.stderr.write(erase);
			isDrawn = false;
		},
	};
};
