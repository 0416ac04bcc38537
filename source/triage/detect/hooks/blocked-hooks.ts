import type {Hook} from '../../../helm/types.ts';
import {getLastRevision} from '../../../release/history/revisions.ts';
import {findOperationFailure} from '../operations/failure.ts';
import type {Facts, Option} from '../../types.ts';
import {offerUpgrade} from '../../options/upgrade-options.ts';

export const hasWaitTimedOut = (facts: Facts): boolean =>
	(findOperationFailure(facts, 'wait-timed-out')?.revision ?? null) !== null;

export const offerUpgradeWithoutWait = (facts: Facts, effect: string): Option =>
	offerUpgrade(facts, {title: 'Upgrade without waiting for resources', effect, wait: 'hookOnly'});

export const listHooks = ({history}: Facts, event: RegExp): readonly Hook[] =>
	(getLastRevision(history)?.record.decoded?.release?.hooks ?? []).filter(
		({kind, events}) => ['Job', 'Pod'].includes(kind) && events.some(name => event.test(name)),
	);

export const getPostEvent = ({history}: Facts): string =>
	history.helmView.last === 1 ? 'post-install' : 'post-upgrade';

/** Helm runs post hooks only after `--wait` has succeeded. */
export const listBlockedHooks = (facts: Facts): readonly Hook[] =>
	hasWaitTimedOut(facts)
		? listHooks(facts, /^post/u).filter(
				({events, lastRun}) => events.includes(getPostEvent(facts)) && lastRun.startedAt === null,
			)
		: [];
