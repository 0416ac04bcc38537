import type {Draft} from './draft.ts';
import {millisecondsOf} from './times.ts';
import {lastHelmWrite} from './writers.ts';

/**
 * `helm test` updates the record after the revision has finished. Hook runs that predate the record are ignored,
 * because a rollback copies them from its target.
 */
const wasTested = ({record, created}: Draft): boolean => (record.decoded?.release?.hooks ?? []).some(({events, lastRun}) => {
	const started = millisecondsOf(lastRun.startedAt);
	return events.some(event => event === 'test' || event === 'test-success') && started !== null && (created === null || started >= created);
});

const whole = (milliseconds: number): number => Math.round(milliseconds / 1000);

/** Returns the time of the record's last write, unless a test, an unlock or a later operation made that write. */
const ownEnd = (draft: Draft, next: number | null): number | null => {
	const end = lastHelmWrite(draft.record.object);
	return end === null || draft.said.kind === 'unlocked-by-flux' || wasTested(draft) || (next !== null && end > next) ? null : end;
};

/**
 * A superseded record's last write was made by its successor. However, a successful operation supersedes the previous
 * record just before it finishes, so the end time can be read from that older record.
 */
const endSeenBelow = (drafts: readonly Draft[], index: number, created: number, next: number | null): number | null => {
	for (const older of drafts.slice(index + 1)) {
		const written = older.status === 'superseded' ? lastHelmWrite(older.record.object) : null;
		if (written !== null && written >= created && (next === null || written <= next)) {
			return written;
		}
	}

	return null;
};

/**
 * Measures from the record's creation to the operation's last write, using server timestamps. `summaries` must be
 * sorted newest first.
 * Returns null for a pending revision, an uninstalled one (its record was rewritten), and a superseded one that did not
 * supersede another, such as a first install.
 */
export const tookOf = (drafts: readonly Draft[], index: number): number | null => {
	const draft = drafts[index];
	if (draft === undefined || draft.created === null) {
		return null;
	}

	const next = drafts[index - 1]?.created ?? null;
	const {status, created} = draft;
	const end = status === 'superseded'
		? endSeenBelow(drafts, index, created, next)
		: (status === 'deployed' || status === 'failed' ? ownEnd(draft, next) : null);
	return end === null || end < created ? null : whole(end - created);
};
