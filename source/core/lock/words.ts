import {counted} from '../text/plural.ts';
import {ago, span} from '../text/times.ts';
import type {Movement, Runner, Samples} from './types.ts';

/** The UI offers to skip the watch while the progress message starts with this text. */
export const watching = 'watching for Helm activity';

const since = (at: number | null, now: number | null): string => at === null || now === null ? '' : `, ${ago(at, now, 'sentence')}`;

/** For example, `helm updated ConfigMap/shop/web, 3 s ago`. `now` is the server time in epoch milliseconds. */
export const movementInWords = ({what, change, manager, at}: Movement, now: number | null): string => change === 'taken away'
	? `${what} was deleted`
	: `${manager ?? 'an unknown client'} ${change === 'made' ? 'created' : 'updated'} ${what}${since(at, now)}`;

export const runnerInWords = ({words, namespace, pod, tie, state, started, ended}: Runner, now: number | null): string => {
	const who = `pod ${namespace}/${pod} (${words})`;
	const ties = {
		release: 'targets this release',
		writer: 'wrote the release record',
		time: 'was running when the record was created and may have run Helm',
	};
	return state === 'running'
		? `${who} ${ties[tie]}; it ${started === null || now === null ? 'is running' : `has been running for ${span((now - started) / 1000, 'sentence')}`}`
		: `${who} ${ties[tie]}; it terminated${since(ended, now)}`;
};

export const quietInWords = ({seconds, objects}: Samples): string => `no changes to the release records or ${counted(objects, 'resource')} in ${seconds} s, but Helm may still be waiting`;
