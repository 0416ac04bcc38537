import type {Health} from '../health/types.ts';
import {createStyledLine, type StyledLine, type LineStyle} from '../print/told.ts';
import type {Redactor} from '../redact/redactor.ts';
import {formatCount} from '../text/plural.ts';
import {createDriftRedactors} from './redacted.ts';
import {formatDriftChange, formatExtraField, formatIgnoredDifference} from './tell-change.ts';
import {formatHealthLines, healthStatusStyles, isFailedOrProgressing, formatPodLine, formatHealthDetails} from './tell-health.ts';
import type {ObjectDrift, DriftState} from './types.ts';

export const driftStateStyles: Readonly<Record<DriftState, LineStyle>> = {
	equal: 'good', differs: 'attention', missing: 'bad', foreign: 'bad', unlisted: 'attention', unknown: 'quiet',
};

/** A collapsible section for one resource. `body` is always visible, and `hidden` appears when it is expanded. */
export type ResourceSection = {
	readonly address: string;
	/** The short status shown in the heading. */
	readonly label: string;
	/** The counts shown in the heading, such as `2 fields, 5 ignored`. May be empty. */
	readonly counts: string;
	readonly role: LineStyle;
	/** Whether the resource as a whole needs attention, as opposed to individual fields. */
	readonly change: boolean;
	readonly body: readonly StyledLine[];
	readonly hidden: readonly StyledLine[];
};

const joinWithCommas = (...parts: ReadonlyArray<string | null>): string => parts.filter(part => part !== null).join(', ');

function formatEach<T>(items: readonly T[], format: (item: T) => readonly StyledLine[]): readonly StyledLine[] {
	const lines: StyledLine[] = [];
	for (const item of items) {
		lines.push(...format(item));
	}

	return lines;
}

/**
 * Builds the drift section for a resource. Ignored differences and fields added by others are slow to format, so they
 * are included only if `isExpanded` is set. The live resource must already be registered with the redactor.
 */
export function buildDriftSection(object: ObjectDrift, redactor: Redactor, isExpanded: boolean): ResourceSection {
	const {address, state, why, changes, warnings, folded, extras, health} = object;
	const redactors = createDriftRedactors(redactor, object);
	const driftLines = formatEach(changes, change => formatDriftChange(change, redactors));
	const ignoredLines = isExpanded ? formatEach(folded, difference => formatIgnoredDifference(difference, redactors)) : [];
	const addedLines = isExpanded ? formatEach(extras, extra => formatExtraField(extra, redactors)) : [];
	const fieldCount = changes.filter(({path}) => path.length > 0).length;
	return {
		address,
		label: state,
		counts: joinWithCommas(
			fieldCount === 0 ? null : formatCount(fieldCount, 'field'),
			folded.length === 0 ? null : `${folded.length} ignored`,
			extras.length === 0 ? null : `${extras.length} added by others`,
		),
		role: driftStateStyles[state],
		change: fieldCount < changes.length || state === 'unknown',
		body: [
			...why === null ? [] : [createStyledLine(`  ${why}`)],
			...driftLines,
			...warnings.map(({message}) => createStyledLine(`  warning: ${message}`, 'attention')),
			...health !== null && isFailedOrProgressing(object) ? formatHealthLines(health) : [],
		],
		hidden: [...ignoredLines, ...addedLines],
	};
}

/** Counts the pods for the heading and lists the ready ones for the expanded view. */
const summarizePods = (health: Health | null): Pick<ResourceSection, 'counts' | 'hidden'> => {
	const pods = health?.pods ?? [];
	const ready = pods.filter(({reason}) => reason === null);
	const notReadyCount = pods.length - ready.length;
	const uncheckedCount = Math.max((health?.podCount ?? 0) - pods.length, 0);
	const folded = ready.length + uncheckedCount;
	return {
		counts: joinWithCommas(notReadyCount === 0 ? null : `${formatCount(notReadyCount, 'pod')} not ready`, folded === 0 ? null : `${formatCount(folded, notReadyCount === 0 ? 'pod' : 'other pod')} hidden`),
		hidden: [...ready.map(pod => formatPodLine(pod)), ...uncheckedCount === 0 ? [] : [createStyledLine(`    and ${formatCount(uncheckedCount, 'more pod')} (not checked)`, 'quiet')]],
	};
};

/** Builds the health section for a resource, with its pods, warning events and logs. Ready pods are collapsed. */
export const buildHealthSection = ({address, state, why, health}: ObjectDrift): ResourceSection => {
	const isPresent = state === 'equal' || state === 'differs';
	const status = health?.status ?? 'unknown';
	const {counts, hidden} = summarizePods(health);
	const reason = health?.reason ?? null;
	return {
		address,
		label: isPresent ? status : joinWithCommas(state, health?.status ?? null),
		counts,
		role: isPresent ? healthStatusStyles[status] : driftStateStyles[state],
		change: state === 'missing' || isFailedOrProgressing({health}),
		body: [
			...why === null ? [] : [createStyledLine(`  ${why}`)],
			...reason === null ? [] : [createStyledLine(`  ${reason}`)],
			...health === null ? [] : formatHealthDetails(health),
		],
		hidden,
	};
};

const needsAttention = ({change, body}: ResourceSection): boolean => change || body.length > 0;

/** Moves sections that have something to report to the front, otherwise preserving the order. */
export const sortSectionsByAttention = <T extends ResourceSection>(blocks: readonly T[]): readonly T[] => [...blocks.filter(block => needsAttention(block)), ...blocks.filter(block => !needsAttention(block))];

const healthOrder: readonly string[] = ['failed', 'progressing', 'unknown', 'ready'];

/** Returns a sort key that puts missing resources first, followed by the least healthy. */
export const getHealthRank = ({state, health}: Pick<ObjectDrift, 'state' | 'health'>): number => state === 'missing' ? -1 : healthOrder.indexOf(health?.status ?? 'unknown');
