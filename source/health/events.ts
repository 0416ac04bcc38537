import {getIntegerField} from '../kubernetes/object-fields.ts';
import {normalizeStatusMessage} from '../shared/format.ts';
import {
	getNonEmptyStringField,
	getObjectField,
	getStringField,
	isApiObject,
	type ApiObject,
	type JsonValue,
} from '../shared/json.ts';
import type {EventRecord, EventTarget, WarningEvent} from './types.ts';

const maxEventsPerResource = 20;

const eventTimestampKeys = [
	'lastTimestamp',
	'deprecatedLastTimestamp',
	'eventTime',
	'firstTimestamp',
	'deprecatedFirstTimestamp',
] as const;

const getLatestEventTime = (event: ApiObject): Pick<EventRecord, 'time' | 'at'> => {
	let newest: Pick<EventRecord, 'time' | 'at'> = {time: null, at: 0};
	const times = [
		getStringField(getObjectField(event, 'series'), 'lastObservedTime'),
		...eventTimestampKeys.map(key => getStringField(event, key)),
		getStringField(getObjectField(event, 'metadata'), 'creationTimestamp'),
	];
	for (const time of times) {
		const at = Date.parse(time ?? '');
		if (at > newest.at) {
			newest = {time, at};
		}
	}

	return newest;
};

export const parseEvent = (event: ApiObject): EventRecord => {
	const involvedObject = getObjectField(event, Object.hasOwn(event, 'regarding') ? 'regarding' : 'involvedObject');
	const series = getObjectField(event, 'series');
	const target = {
		kind: getStringField(involvedObject, 'kind') ?? '',
		namespace: getNonEmptyStringField(involvedObject, 'namespace'),
		name: getStringField(involvedObject, 'name') ?? '',
	};
	return {
		object: {...target, apiVersion: getStringField(involvedObject, 'apiVersion') ?? ''},
		reason: getStringField(event, 'reason') ?? '',
		message: normalizeStatusMessage(getStringField(event, 'note') ?? getStringField(event, 'message')),
		count: Math.max(
			1,
			getIntegerField(series, 'count') ?? 0,
			getIntegerField(event, 'count') ?? getIntegerField(event, 'deprecatedCount') ?? 0,
		),
		...getLatestEventTime(event),
		about: {...target, uid: getNonEmptyStringField(involvedObject, 'uid')},
		container:
			/^spec\.[A-Za-z]*ontainers\{([^}]*)\}$/u.exec(getStringField(involvedObject, 'fieldPath') ?? '')?.[1] ??
			null,
	};
};

const compareNewestFirst = (a: EventRecord, b: EventRecord): number => b.at - a.at;

/** A field selector cannot list several reasons, so this one excludes the routine events of a pod. */
export const scaleUpEventSelector = [
	'type=Normal',
	'involvedObject.kind=Pod',
	...['Scheduled', 'Pulling', 'Pulled', 'Created', 'Started', 'Killing'].map(reason => `reason!=${reason}`),
].join(',');

/** The cluster autoscaler and Karpenter say in Normal events whether they add a node for a pod. */
export const isScaleUpReason = (reason: string): boolean =>
	/^(?:TriggeredScaleUp|NotTriggerScaleUp|FailedScaleUp|Nominated)$/u.test(reason);

/**
 * Parses the Warning and scale-up events in a list, newest first. Accepts both `v1` (`involvedObject`, `message`, `count`) and
 * `events.k8s.io` (`regarding`, `note`, `series`).
 */
export const parseWarningEvents = (events: readonly JsonValue[]): readonly EventRecord[] =>
	events
		.filter(event => isApiObject(event))
		.filter(event => event['type'] === 'Warning' || isScaleUpReason(getStringField(event, 'reason') ?? ''))
		.map(event => parseEvent(event))
		.toSorted(compareNewestFirst);

/** Names can be reused, so UIDs must match when both are known. */
const isEventForTarget = ({about: involvedObject}: EventRecord, target: EventTarget): boolean =>
	involvedObject.kind === target.kind &&
	involvedObject.name === target.name &&
	involvedObject.namespace === target.namespace &&
	(involvedObject.uid === null || target.uid === null || involvedObject.uid === target.uid);

/** Returns a function that looks up the warning events of a resource, newest first. */
export const indexWarnings = (events: readonly EventRecord[]): ((target: EventTarget) => readonly EventRecord[]) => {
	const byName = Map.groupBy(events, ({about: involvedObject}) =>
		JSON.stringify([involvedObject.namespace, involvedObject.kind, involvedObject.name]),
	);
	return target =>
		(byName.get(JSON.stringify([target.namespace, target.kind, target.name])) ?? []).filter(event =>
			isEventForTarget(event, target),
		);
};

/** Removes a resource name from a message, including the five-character suffix of generated pod names. */
const stripResourceName = (text: string, name: string): string =>
	name === ''
		? text
		: text
				.split(name)
				.map((part, index) => (index === 0 ? part : part.replace(/^-[\da-z]{5}(?![\da-z])/u, '')))
				.join('');

/** Omits the resource name and UID, so the same warning from several replicas has the same key. */
const getDeduplicationKey = ({about: involvedObject, reason, message}: EventRecord): string => {
	const baseMessage = message.replace(/^\(combined from similar events\): /u, '');
	return JSON.stringify([
		involvedObject.kind,
		reason,
		stripResourceName(
			involvedObject.uid === null ? baseMessage : baseMessage.replaceAll(involvedObject.uid, ''),
			involvedObject.name,
		),
	]);
};

/**
 * Merges duplicate warnings, summing their counts and keeping the latest message. Returns the newest first, up to
 * `maxEventsPerResource`.
 */
export const mergeWarnings = (events: readonly EventRecord[]): readonly WarningEvent[] => {
	const merged = new Map<string, WarningEvent>();
	for (const event of events.toSorted(compareNewestFirst)) {
		const {object, reason, message, time} = event;
		const key = getDeduplicationKey(event);
		const existing = merged.get(key) ?? {object, reason, message, time, count: 0};
		merged.set(key, {...existing, count: existing.count + event.count});
	}

	return merged.values().take(maxEventsPerResource).toArray();
};
