/** Builds facts for rule and triage tests. By default Helm 4 is installed and the history is one hour old. */
import {emptyReleasePolicies} from '../../../source/config/policy.ts';
import {resolveAllPolicies} from '../../../source/config/resolve-policy.ts';
import type {HelmBinary} from '../../../source/helm/types.ts';
import {createRedactor} from '../../../source/redact/redactor.ts';
import {evaluateLock} from '../../../source/release/history/lock.ts';
import type {History} from '../../../source/release/history/types.ts';
import {notRequested, toKnown} from '../../../source/shared/result.ts';
import {checkFullyApplied} from '../../../source/triage/detect/live-state.ts';
import {getLockActivity} from '../../../source/triage/detect/locks/evidence.ts';
import type {Facts} from '../../../source/triage/types.ts';
import {start} from './record.ts';

export const helm4: HelmBinary = {path: 'helm', version: 'v4.3.1', major: 4, minor: 3, supported: true};

export const helm3: HelmBinary = {path: 'helm', version: 'v3.22.0', major: 3, minor: 22, supported: true};

type FactsInput = Partial<Omit<Facts, 'release' | 'history' | 'lock' | 'now'>> & {
	/** Seconds after the base time, or null if the time is unknown. */
	readonly now?: number | null;
};

/** Builds the facts for a history and evaluates its lock at the same time. */
export const buildFacts = (history: History, {now = 3600, ...rest}: FactsInput = {}): Facts => {
	const time = {
		now: now === null ? null : start + now * 1000,
		nowIsFloor: rest.nowIsFloor ?? false,
		staleAfter: rest.staleAfter ?? 900,
		clientDead: rest.clientDead ?? null,
	};
	const live = {drift: rest.drift ?? notRequested, health: rest.health ?? notRequested};
	const client = {
		samples: rest.samples ?? notRequested,
		runners: rest.runners ?? notRequested,
		localRun: rest.localRun ?? notRequested,
	};
	return Object.freeze({
		release: history.release,
		history,
		lock: evaluateLock(history, {
			...time,
			live: checkFullyApplied(history, {...live, apis: rest.apis ?? notRequested}),
			signals: getLockActivity({history, now: time.now, ...live, ...client}),
		}),
		owners: [],
		helm: toKnown(helm4),
		...live,
		ownership: notRequested,
		apis: notRequested,
		permissions: notRequested,
		clusterContext: notRequested,
		leftovers: notRequested,
		...client,
		log: notRequested,
		elsewhere: notRequested,
		policies: resolveAllPolicies(
			{context: 'eu', namespace: 'shop', name: history.release.name, isOwned: false},
			emptyReleasePolicies,
		),
		target: {context: 'eu', namespace: 'shop', flags: []},
		connectionFlags: ['--context=eu'],
		redactor: createRedactor(new Uint8Array(32)),
		...rest,
		...time,
	});
};
