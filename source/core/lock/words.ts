import {formatCount} from '../text/plural.ts';
import {formatAge, formatShortDuration} from '../text/times.ts';
import type {ObservedChange, RunnerPod, SampleComparison} from './types.ts';

/** The UI offers to skip the watch while the progress message starts with this text. */
export const lockWatchProgressPrefix = 'watching for Helm activity';

const formatAgeSuffix = (at: number | null, now: number | null): string => at === null || now === null ? '' : `, ${formatAge(at, now, 'sentence')}`;

/** For example, `helm updated ConfigMap/shop/web, 3 s ago`. `now` is the server time in epoch milliseconds. */
export const describeObservedChange = ({what: subject, change, manager, at}: ObservedChange, now: number | null): string => change === 'taken away'
	? `${subject} was deleted`
	: `${manager ?? 'an unknown client'} ${change === 'made' ? 'created' : 'updated'} ${subject}${formatAgeSuffix(at, now)}`;

export const describeRunnerPod = ({label, namespace, pod, tie: matchReason, state, started, ended}: RunnerPod, now: number | null): string => {
	const podLabel = `pod ${namespace}/${pod} (${label})`;
	const matchDescriptions = {
		release: 'targets this release',
		writer: 'wrote the release record',
		time: 'was running when the record was created and may have run Helm',
	};
	return state === 'running'
		? `${podLabel} ${matchDescriptions[matchReason]}; it ${started === null || now === null ? 'is running' : `has been running for ${formatShortDuration((now - started) / 1000, 'sentence')}`}`
		: `${podLabel} ${matchDescriptions[matchReason]}; it terminated${formatAgeSuffix(ended, now)}`;
};

export const describeInactivity = ({seconds, objects}: SampleComparison): string => `no changes to the release records or ${formatCount(objects, 'resource')} in ${seconds} s, but Helm may still be waiting`;
