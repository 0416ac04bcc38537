import {getLastRevision} from '../ledger/believed.ts';
import {emptyLockSignals, type LockSignals} from '../ledger/lock-signs.ts';
import {isPending} from '../ledger/status.ts';
import {findLatestHelmWrite, listResourceManagers, type HelmWriteSummary} from '../lock/last-work.ts';
import {describeRunningHelm} from '../lock/own-run.ts';
import {buildLockSignals} from '../lock/signs.ts';
import {toKnown, type MaybeKnown} from '../problem/known.ts';
import type {Facts} from './types.ts';

type LockActivityFacts = Pick<Facts, 'history' | 'now' | 'drift' | 'health' | 'samples' | 'runners' | 'localRun'>;

/** Finds Helm's latest write to the live resources of the latest revision. */
export const getLastHelmWrite = ({drift}: Pick<Facts, 'drift'>): MaybeKnown<HelmWriteSummary> => drift.known ? toKnown(findLatestHelmWrite(listResourceManagers(drift.value.report.objects))) : drift;

/**
 * Collects signs that the client holding the lock is still active. Without a pending record, only a local Helm process
 * counts.
 */
export const getLockActivity = ({
	history, now, drift, health, samples, runners, localRun: ownRun,
}: LockActivityFacts): LockSignals => {
	const last = getLastRevision(history);
	const hooks = health.known ? health.value.hooks : [];
	return last === null || !isPending(last.status)
		? {...emptyLockSignals, alive: describeRunningHelm(ownRun)}
		: buildLockSignals(last, {
			samples,
			runners,
			localRun: ownRun,
			work: getLastHelmWrite({drift}),
			hookCreations: hooks.flatMap(({kind, name, created}) => created === null ? [] : [{what: `hook ${kind}/${name}`, at: created}]),
		}, now);
};
