import {lastRevision} from '../ledger/believed.ts';
import {noSigns, type LockSigns} from '../ledger/lock-signs.ts';
import {isPending} from '../ledger/status.ts';
import {lastWork, writtenObjects, type WorkSeen} from '../lock/last-work.ts';
import {describeRunningHelm} from '../lock/own-run.ts';
import {lockSigns} from '../lock/signs.ts';
import {known, type Known} from '../problem/known.ts';
import type {Facts} from './types.ts';

type Read = Pick<Facts, 'history' | 'now' | 'drift' | 'health' | 'samples' | 'runners' | 'ownRun'>;

/** Finds Helm's latest write to the live resources of the latest revision. */
export const workOf = ({drift}: Pick<Facts, 'drift'>): Known<WorkSeen> => drift.known ? known(lastWork(writtenObjects(drift.value.report.objects))) : drift;

/**
 * Collects signs that the client holding the lock is still active. Without a pending record, only a local Helm process
 * counts.
 */
export const signsOf = ({
	history, now, drift, health, samples, runners, ownRun,
}: Read): LockSigns => {
	const last = lastRevision(history);
	const hooks = health.known ? health.value.hooks : [];
	return last === null || !isPending(last.status)
		? {...noSigns, alive: describeRunningHelm(ownRun)}
		: lockSigns(last, {
			samples,
			runners,
			ownRun,
			work: workOf({drift}),
			hooksMade: hooks.flatMap(({kind, name, created}) => created === null ? [] : [{what: `hook ${kind}/${name}`, at: created}]),
		}, now);
};
