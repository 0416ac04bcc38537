import type {Health, HealthWord, PodHealth} from '../health/types.ts';
import {told, type ToldLine, type ToldRole} from '../print/told.ts';
import {counted} from '../text/plural.ts';
import type {ObjectDrift} from './types.ts';

export const healthRoles: Readonly<Record<HealthWord, ToldRole>> = {
	ready: 'good', progressing: 'attention', failed: 'bad', unknown: 'quiet',
};

export const isSick = ({health}: Pick<ObjectDrift, 'health'>): boolean => health !== null && (health.status === 'failed' || health.status === 'progressing');

/** Appends the restart count unless the reason already includes it. */
export const podLine = ({name, restarts, reason}: PodHealth): ToldLine => told(`    pod ${name}: ${reason ?? 'ready'}${restarts === 0 || (reason ?? '').includes(counted(restarts, 'restart')) ? '' : `, ${counted(restarts, 'restart')}`}`);

/** Formats the pods that are not ready, the warning events and the end of a failing container's log. */
export const sickLines = ({pods, events, log}: Health): readonly ToldLine[] => [
	...pods.filter(({reason}) => reason !== null).map(pod => podLine(pod)),
	...events.map(event => told(`    event ${event.reason} on ${event.object}, ${counted(event.count, 'time')}: ${event.message}`)),
	...log.map(text => told(`    | ${text}`, 'quiet')),
];

export const healthLines = (health: Health): readonly ToldLine[] => [
	told(`  ${health.status}${health.reason === null ? '' : `: ${health.reason}`}`, healthRoles[health.status]),
	...sickLines(health),
];
