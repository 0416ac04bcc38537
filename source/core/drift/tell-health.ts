import type {Health, HealthStatus, PodHealth} from '../health/types.ts';
import {createStyledLine, type StyledLine, type LineStyle} from '../print/told.ts';
import {formatCount} from '../text/plural.ts';
import type {ObjectDrift} from './types.ts';

export const healthStatusStyles: Readonly<Record<HealthStatus, LineStyle>> = {
	ready: 'good', progressing: 'attention', failed: 'bad', unknown: 'quiet',
};

export const isFailedOrProgressing = ({health}: Pick<ObjectDrift, 'health'>): boolean => health !== null && (health.status === 'failed' || health.status === 'progressing');

/** Appends the restart count unless the reason already includes it. */
export const formatPodLine = ({name, restarts, reason}: PodHealth): StyledLine => createStyledLine(`    pod ${name}: ${reason ?? 'ready'}${restarts === 0 || (reason ?? '').includes(formatCount(restarts, 'restart')) ? '' : `, ${formatCount(restarts, 'restart')}`}`);

/** Formats the pods that are not ready, the warning events and the end of a failing container's log. */
export const formatHealthDetails = ({pods, events, log}: Health): readonly StyledLine[] => [
	...pods.filter(({reason}) => reason !== null).map(pod => formatPodLine(pod)),
	...events.map(event => createStyledLine(`    event ${event.reason} on ${event.object}, ${formatCount(event.count, 'time')}: ${event.message}`)),
	...log.map(text => createStyledLine(`    | ${text}`, 'quiet')),
];

export const formatHealthLines = (health: Health): readonly StyledLine[] => [
	createStyledLine(`  ${health.status}${health.reason === null ? '' : `: ${health.reason}`}`, healthStatusStyles[health.status]),
	...formatHealthDetails(health),
];
