import type {Health} from '../health/types.ts';
import {told, type ToldLine, type ToldRole} from '../print/told.ts';
import type {Redactor} from '../redact/redactor.ts';
import {counted} from '../text/plural.ts';
import {redactedSides} from './redacted.ts';
import {changeLines, extraLines, foldLines} from './tell-change.ts';
import {healthLines, healthRoles, isSick, podLine, sickLines} from './tell-health.ts';
import type {ObjectDrift, ObjectState} from './types.ts';

export const stateRoles: Readonly<Record<ObjectState, ToldRole>> = {
	equal: 'good', differs: 'attention', missing: 'bad', foreign: 'bad', unlisted: 'attention', unknown: 'quiet',
};

/** A collapsible section for one resource. `body` is always visible, and `hidden` appears when it is expanded. */
export type ToldBlock = {
	readonly address: string;
	/** The short status shown in the heading. */
	readonly word: string;
	/** The counts shown in the heading, such as `2 fields, 5 ignored`. May be empty. */
	readonly counts: string;
	readonly role: ToldRole;
	/** Whether the resource as a whole needs attention, as opposed to individual fields. */
	readonly change: boolean;
	readonly body: readonly ToldLine[];
	readonly hidden: readonly ToldLine[];
};

const listed = (...parts: ReadonlyArray<string | null>): string => parts.filter(part => part !== null).join(', ');

function linesOf<T>(things: readonly T[], tell: (thing: T) => readonly ToldLine[]): readonly ToldLine[] {
	const lines: ToldLine[] = [];
	for (const thing of things) {
		lines.push(...tell(thing));
	}

	return lines;
}

/**
 * Builds the drift section for a resource. Ignored differences and fields added by others are slow to format, so they
 * are included only if `isExpanded` is set. The live resource must already be registered with the redactor.
 */
export function driftBlock(object: ObjectDrift, redactor: Redactor, unfolded: boolean): ToldBlock {
	const {address, state, why, changes, warnings, folded, extras, health} = object;
	const sides = redactedSides(redactor, object);
	const differing = linesOf(changes, change => changeLines(change, sides));
	const harmless = unfolded ? linesOf(folded, fold => foldLines(fold, sides)) : [];
	const added = unfolded ? linesOf(extras, extra => extraLines(extra, sides)) : [];
	const fields = changes.filter(({path}) => path.length > 0).length;
	return {
		address,
		word: state,
		counts: listed(
			fields === 0 ? null : counted(fields, 'field'),
			folded.length === 0 ? null : `${folded.length} ignored`,
			extras.length === 0 ? null : `${extras.length} added by others`,
		),
		role: stateRoles[state],
		change: fields < changes.length || state === 'unknown',
		body: [
			...why === null ? [] : [told(`  ${why}`)],
			...differing,
			...warnings.map(({message}) => told(`  warning: ${message}`, 'attention')),
			...health !== null && isSick(object) ? healthLines(health) : [],
		],
		hidden: [...harmless, ...added],
	};
}

/** Counts the pods for the heading and lists the ready ones for the expanded view. */
const podsOf = (health: Health | null): Pick<ToldBlock, 'counts' | 'hidden'> => {
	const pods = health?.pods ?? [];
	const ready = pods.filter(({reason}) => reason === null);
	const sick = pods.length - ready.length;
	const further = Math.max((health?.podCount ?? 0) - pods.length, 0);
	const folded = ready.length + further;
	return {
		counts: listed(sick === 0 ? null : `${counted(sick, 'pod')} not ready`, folded === 0 ? null : `${counted(folded, sick === 0 ? 'pod' : 'other pod')} hidden`),
		hidden: [...ready.map(pod => podLine(pod)), ...further === 0 ? [] : [told(`    and ${counted(further, 'more pod')} (not checked)`, 'quiet')]],
	};
};

/** Builds the health section for a resource, with its pods, warning events and logs. Ready pods are collapsed. */
export const liveBlock = ({address, state, why, health}: ObjectDrift): ToldBlock => {
	const isThere = state === 'equal' || state === 'differs';
	const status = health?.status ?? 'unknown';
	const {counts, hidden} = podsOf(health);
	const reason = health?.reason ?? null;
	return {
		address,
		word: isThere ? status : listed(state, health?.status ?? null),
		counts,
		role: isThere ? healthRoles[status] : stateRoles[state],
		change: state === 'missing' || isSick({health}),
		body: [
			...why === null ? [] : [told(`  ${why}`)],
			...reason === null ? [] : [told(`  ${reason}`)],
			...health === null ? [] : sickLines(health),
		],
		hidden,
	};
};

const isTold = ({change, body}: ToldBlock): boolean => change || body.length > 0;

/** Moves sections that have something to report to the front, otherwise preserving the order. */
export const toldFirst = <T extends ToldBlock>(blocks: readonly T[]): readonly T[] => [...blocks.filter(block => isTold(block)), ...blocks.filter(block => !isTold(block))];

const healthOrder: readonly string[] = ['failed', 'progressing', 'unknown', 'ready'];

/** Returns a sort key that puts missing resources first, followed by the least healthy. */
export const healthRank = ({state, health}: Pick<ObjectDrift, 'state' | 'health'>): number => state === 'missing' ? -1 : healthOrder.indexOf(health?.status ?? 'unknown');
