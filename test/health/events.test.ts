import {describe, expect, it} from 'vitest';
import {indexWarnings, mergeWarnings, parseWarningEvents} from '../../source/health/events.ts';
import type {JsonValue} from '../../source/shared/json.ts';
import {wording} from '../support/wording.ts';
import {at, event, type JsonObject} from './build.ts';

const createEventsApiEvent = (note: string, rest: JsonObject = {}): JsonObject => ({
	apiVersion: 'events.k8s.io/v1',
	kind: 'Event',
	metadata: {name: 'web-1.1', namespace: 'shop', creationTimestamp: at(10)},
	regarding: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-1', uid: 'uid-Pod'},
	reason: 'FailedScheduling',
	note,
	type: 'Warning',
	eventTime: at(20),
	...rest,
});

const parseAndMerge = (...events: readonly JsonValue[]) => mergeWarnings(parseWarningEvents(events));

describe('warning events', () => {
	it('parses core/v1 events', () => {
		expect(
			parseWarningEvents([
				event('Unhealthy', 'Readiness probe failed: timeout.\n', {
					count: 7,
					lastTimestamp: at(90),
					about: {fieldPath: 'spec.containers{web}'},
				}),
			]),
		).toEqual([
			{
				object: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-1'},
				about: {kind: 'Pod', namespace: 'shop', name: 'web-1', uid: 'uid-Pod'},
				container: 'web',
				reason: 'Unhealthy',
				message: 'Readiness probe failed: timeout',
				count: 7,
				time: at(90),
				at: Date.parse(at(90)),
			},
		]);
	});

	it('parses events.k8s.io events, including series and deprecated fields', () => {
		expect(
			parseWarningEvents([
				createEventsApiEvent('0/2 nodes are available', {
					series: {count: 5, lastObservedTime: '2026-11-02T03:05:00.123456Z'},
				}),
			]),
		).toMatchObject([
			{
				object: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-1'},
				message: '0/2 nodes are available',
				count: 5,
				time: '2026-11-02T03:05:00.123456Z',
			},
		]);
		expect(
			parseWarningEvents([
				createEventsApiEvent('', {deprecatedCount: 3, deprecatedLastTimestamp: at(50), eventTime: null}),
			]),
		).toMatchObject([{count: 3, time: at(50)}]);
		expect(parseWarningEvents([createEventsApiEvent('')])).toMatchObject([{count: 1, time: at(20)}]);
	});

	it('ignores Normal events and invalid input', () => {
		expect(
			parseWarningEvents([event('Pulled', 'Successfully pulled', {type: 'Normal'}), null, 'text', [], {}]),
		).toEqual([]);
	});

	it('tolerates missing fields', () => {
		expect(parseWarningEvents([{type: 'Warning'}])).toEqual([
			{
				object: {apiVersion: '', kind: '', namespace: null, name: ''},
				about: {kind: '', namespace: null, name: '', uid: null},
				container: null,
				reason: '',
				message: '',
				count: 1,
				time: null,
				at: 0,
			},
		]);
		expect(
			parseWarningEvents([event('A', 'b', {lastTimestamp: 'soon', firstTimestamp: null, metadata: {}})]),
		).toMatchObject([{time: null}]);
	});

	it('sorts newest first and undated events last', () => {
		const found = parseAndMerge(
			event('A', 'a', {lastTimestamp: at(10)}),
			event('B', 'b', {lastTimestamp: null, firstTimestamp: null, metadata: {}}),
			event('C', 'c', {lastTimestamp: at(300)}),
		);
		expect(found.map(({reason}) => reason)).toEqual(['C', 'A', 'B']);
	});

	it('merges equivalent events, keeping the latest time and summing counts', () => {
		const backOff = (name: string, uid: string, count: number, seconds: number): JsonObject =>
			event('BackOff', `Back-off restarting failed container web in pod ${name}_shop(${uid})`, {
				about: {name, uid},
				count,
				lastTimestamp: at(seconds),
			});
		expect(parseAndMerge(backOff('web-1', 'uid-1', 3, 10), backOff('web-2', 'uid-2', 4, 30))).toEqual([
			{
				object: {apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: 'web-2'},
				reason: 'BackOff',
				message: wording(),
				count: 7,
				time: at(30),
			},
		]);
	});

	it('merges FailedCreate events that differ only in the pod name', () => {
		const createFailedCreateEvent = (name: string): JsonObject =>
			event('FailedCreate', `Error creating: pods "web-7b6d89978-${name}" is forbidden: exceeded quota: small`, {
				about: {apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-7b6d89978', uid: 'uid-set'},
			});
		const combined = event(
			'FailedCreate',
			'(combined from similar events): Error creating: pods "web-7b6d89978-zzzzz" is forbidden: exceeded quota: small',
			{about: {apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-7b6d89978', uid: 'uid-set'}, count: 9},
		);
		expect(
			parseAndMerge(createFailedCreateEvent('bn6g9'), createFailedCreateEvent('x2k4q'), combined),
		).toMatchObject([
			{object: {apiVersion: 'apps/v1', kind: 'ReplicaSet', namespace: 'shop', name: 'web-7b6d89978'}, count: 11},
		]);
	});

	it('keeps different events separate', () => {
		expect(
			parseAndMerge(
				event('A', 'one'),
				event('A', 'two'),
				event('B', 'one'),
				event('A', 'one', {about: {kind: 'Node'}}),
			),
		).toHaveLength(4);
	});

	it('keeps only the 20 newest events', () => {
		const found = parseAndMerge(
			...Array.from({length: 30}, (_, index) => event('A', `number ${index}`, {lastTimestamp: at(index)})),
		);
		expect(found).toHaveLength(20);
		expect(found[0]?.message).toBe('number 29');
	});

	it('excludes events of an earlier resource with the same name', () => {
		const findWarnings = indexWarnings(
			parseWarningEvents([
				event('A', 'of this pod'),
				event('B', 'of the pod before', {about: {uid: 'uid-before'}}),
				event('C', 'without uid', {about: {uid: ''}}),
				event('D', 'elsewhere', {about: {namespace: 'other'}}),
			]),
		);
		const target = {kind: 'Pod', namespace: 'shop', name: 'web-1', uid: 'uid-Pod'};
		expect(findWarnings(target).map(({reason}) => reason)).toEqual(['A', 'C']);
		expect(findWarnings({...target, uid: null}).map(({reason}) => reason)).toEqual(['A', 'B', 'C']);
		expect(findWarnings({...target, name: 'web-2'})).toEqual([]);
	});
});
