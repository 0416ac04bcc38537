import {addressOf} from '../manifest/address.ts';
import {filledTextAt, isApiObject, objectAt, textAt, type ApiObject} from '../object/api-value.ts';
import type {JsonValue} from '../record/types.ts';
import {countAt} from './read.ts';
import type {WarningEvent} from './types.ts';
import {tidy} from './words.ts';

/** The `involvedObject` of an event. */
export type EventTarget = {readonly kind: string; readonly namespace: string | null; readonly name: string; readonly uid: string | null};

/** A warning event parsed from either `v1` or `events.k8s.io`. */
export type EventRecord = WarningEvent & {
	readonly about: EventTarget;
	/** Milliseconds since the epoch, or 0 if the event has no timestamp. */
	readonly at: number;
	/** The container named by a `spec.containers{NAME}` field path, if any. */
	readonly container: string | null;
};

const most = 20;

const timeKeys = ['lastTimestamp', 'deprecatedLastTimestamp', 'eventTime', 'firstTimestamp', 'deprecatedFirstTimestamp'] as const;

const newestTime = (event: ApiObject): Pick<EventRecord, 'time' | 'at'> => {
	let newest: Pick<EventRecord, 'time' | 'at'> = {time: null, at: 0};
	const times = [textAt(objectAt(event, 'series'), 'lastObservedTime'), ...timeKeys.map(key => textAt(event, key)), textAt(objectAt(event, 'metadata'), 'creationTimestamp')];
	for (const time of times) {
		const at = Date.parse(time ?? '');
		if (at > newest.at) {
			newest = {time, at};
		}
	}

	return newest;
};

const readEvent = (event: ApiObject): EventRecord => {
	const about = objectAt(event, Object.hasOwn(event, 'regarding') ? 'regarding' : 'involvedObject');
	const series = objectAt(event, 'series');
	const target = {
		kind: textAt(about, 'kind') ?? '',
		namespace: filledTextAt(about, 'namespace'),
		name: textAt(about, 'name') ?? '',
		uid: filledTextAt(about, 'uid'),
	};
	return {
		object: addressOf({...target, apiVersion: textAt(about, 'apiVersion') ?? ''}),
		reason: textAt(event, 'reason') ?? '',
		message: tidy(textAt(event, 'note') ?? textAt(event, 'message')),
		count: Math.max(1, countAt(series, 'count') ?? 0, countAt(event, 'count') ?? countAt(event, 'deprecatedCount') ?? 0),
		...newestTime(event),
		about: target,
		container: /^spec\.[A-Za-z]*ontainers\{([^\}]*)\}$/v.exec(textAt(about, 'fieldPath') ?? '')?.[1] ?? null,
	};
};

const byNewest = (one: EventRecord, other: EventRecord): number => other.at - one.at;

/**
 * Parses the Warning events in a list, newest first. Accepts both `v1` (`involvedObject`, `message`, `count`) and
 * `events.k8s.io` (`regarding`, `note`, `series`).
 */
export const readWarnings = (events: readonly JsonValue[]): readonly EventRecord[] => events
	.filter(event => isApiObject(event))
	.filter(event => textAt(event, 'type') === 'Warning')
	.map(event => readEvent(event))
	.toSorted(byNewest);

/** Names can be reused, so UIDs must match when both are known. */
const isAbout = ({about}: EventRecord, target: EventTarget): boolean =>
	about.kind === target.kind
	&& about.name === target.name
	&& about.namespace === target.namespace
	&& (about.uid === null || target.uid === null || about.uid === target.uid);

/** Returns a function that looks up the warning events of a resource, newest first. */
export const indexWarnings = (events: readonly EventRecord[]): ((target: EventTarget) => readonly EventRecord[]) => {
	const byName = Map.groupBy(events, ({about}) => JSON.stringify([about.namespace, about.kind, about.name]));
	return target => (byName.get(JSON.stringify([target.namespace, target.kind, target.name])) ?? []).filter(event => isAbout(event, target));
};

/** Removes a resource name from a message, including the five-character suffix of generated pod names. */
const withoutName = (text: string, name: string): string => name === '' ? text : text.split(name).map((part, index) => index === 0 ? part : part.replace(/^-[\da-z]{5}(?![\da-z])/v, '')).join('');

/** Omits the resource name and UID, so the same warning from several replicas has the same key. */
const gist = ({about, reason, message}: EventRecord): string => {
	const said = message.replace(/^\(combined from similar events\): /v, '');
	return JSON.stringify([about.kind, reason, withoutName(about.uid === null ? said : said.replaceAll(about.uid, ''), about.name)]);
};

/**
 * Merges duplicate warnings, summing their counts and keeping the latest message. Returns the newest first, up to
 * `maxEventsPerResource`.
 */
export const mergeWarnings = (events: readonly EventRecord[]): readonly WarningEvent[] => {
	const merged = new Map<string, WarningEvent>();
	for (const event of events.toSorted(byNewest)) {
		const {object, reason, message, time} = event;
		const key = gist(event);
		const known = merged.get(key) ?? {object, reason, message, time, count: 0};
		merged.set(key, {...known, count: known.count + event.count});
	}

	return merged.values().take(most).toArray();
};
