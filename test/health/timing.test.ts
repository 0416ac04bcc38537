import {describe, expect, it} from 'vitest';
import {parseWarningEvents} from '../../source/health/events.ts';
import {evaluatePod} from '../../source/health/pods.ts';
import {wording} from '../support/wording.ts';
import {
	at,
	condition,
	event,
	pod,
	terminated,
	waiting,
	type ContainerInput,
	type JsonObject,
	type PodInput,
} from './build.ts';

/** Returns the code of the pod's problem if it counts as a failure. */
function findFailure(input: PodInput, seconds: number, events: readonly JsonObject[] = []): string | undefined {
	const {isFailing, problem} = evaluatePod(pod(input), parseWarningEvents(events), Date.parse(at(seconds)));
	return isFailing ? problem?.code : undefined;
}

const ranFor = (seconds: number, exitCode = 1, rest: JsonObject = {}): JsonObject =>
	terminated(exitCode, {finishedAt: at(seconds), ...rest});
const upSince = (seconds: number): ContainerInput => ({ready: true, state: {running: {startedAt: at(seconds)}}});
const probeEvent = (type: string, count: number, error = 'connection refused'): JsonObject =>
	event('Unhealthy', `${type} probe failed: ${error}`, {count});

describe('a container that crashes after 20 seconds', () => {
	const crashed = {restarts: 3, lastState: ranFor(20)};

	it.each<ContainerInput>([
		{state: ranFor(20)},
		{state: waiting('CrashLoopBackOff')},
		upSince(30),
		{...upSince(30), ready: false},
	])('is in a crash loop in state %j', phase => {
		expect(findFailure({containers: [{...crashed, ...phase}]}, 45)).toBe('crash-loop');
	});

	it.each<[string, ContainerInput, number]>([
		['has outlived its last run', {}, 80],
		['crashed only once', {restarts: 1}, 45],
		['was stopped by a reboot', {lastState: ranFor(20, 255, {reason: 'Unknown'})}, 45],
	])('is not failing if it %s', (_title, change, seconds) => {
		expect(findFailure({containers: [{...crashed, ...upSince(30), ...change}]}, seconds)).toBeUndefined();
	});

	it.each([
		[2, 60, 'crash-loop'],
		[2, 120, undefined],
		[1, 60, undefined],
	])('with %i restarts and no recorded last run, gives at %i seconds: %s', (restarts, seconds, expected) => {
		const input = {containers: [{restarts, ...upSince(52)}], status: {startTime: at(0)}};
		expect(findFailure(input, seconds)).toBe(expected);
	});

	it('is in a crash loop if the status of its last run has no timestamps', () => {
		const lastState = {terminated: {exitCode: 137, reason: 'ContainerStatusUnknown'}};
		const input = {containers: [{restarts: 2, ...upSince(52), lastState}], status: {startTime: at(0)}};
		expect(findFailure(input, 60)).toBe('crash-loop');
		expect(findFailure(input, 120)).toBeUndefined();
	});

	it.each([
		[2, 100, 'crash-loop'],
		[1, 100, undefined],
		[2, 160, 'pod-not-ready'],
	])('when unready after %i restarts, is diagnosed at %i seconds as %s', (restarts, seconds, expected) => {
		const containers = [{...crashed, ...upSince(30), restarts, ready: false}];
		expect(findFailure({containers}, seconds)).toBe(expected);
	});

	it('is reported as failing its readiness probe if it recovered and then became unready', () => {
		const conditions = [{...condition('Ready', 'False', 'ContainersNotReady'), lastTransitionTime: at(90)}];
		const containers = [{...crashed, ...upSince(30), ready: false}];
		expect(findFailure({containers, conditions}, 100, [probeEvent('Readiness', 3)])).toBe('readiness-probe');
	});

	it('is not blamed for being unready a week later', () => {
		expect(findFailure({containers: [{...crashed, ...upSince(30), ready: false}]}, 604_800)).toBe('pod-not-ready');
	});
});

describe('a probe that allows 30 seconds', () => {
	it.each([
		['liveness-probe', ranFor(30, 0), [probeEvent('Liveness', 9)]],
		['liveness-probe', ranFor(30, 1), [probeEvent('Liveness', 9)]],
		['liveness-probe', ranFor(60, 137), []],
		['crash-loop', ranFor(2, 2), [probeEvent('Liveness', 9)]],
		['crash-loop', ranFor(30, 2), [probeEvent('Liveness', 1)]],
		['crash-loop', ranFor(30, 0), [event('BackOff', 'Back-off restarting failed container')]],
	])('gives %s for run %#', (expected, lastState, events) => {
		const container = {state: waiting('CrashLoopBackOff'), restarts: 3, lastState, spec: {livenessProbe: {}}};
		expect(findFailure({containers: [container]}, 70, events)).toBe(expected);
	});
});

describe('an unready container', () => {
	const refused = [probeEvent('Readiness', 20)];

	it('has two minutes to accept connections', () => {
		expect([110, 130].map(seconds => findFailure({}, seconds, refused))).toEqual([undefined, 'readiness-probe']);
	});

	it('has the whole budget of its startup probe', () => {
		const containers = [{started: false, spec: {startupProbe: {failureThreshold: 90}}}];
		expect(findFailure({containers}, 880, [probeEvent('Startup', 88)])).toBeUndefined();
	});

	it('fails at once if it rejects the probe, or was ready before', () => {
		const conditions = [{...condition('Ready', 'False', 'ContainersNotReady'), lastTransitionTime: at(50)}];
		expect(findFailure({}, 60, [probeEvent('Readiness', 3, 'statuscode: 404')])).toBe('readiness-probe');
		expect(findFailure({conditions}, 60, refused)).toBe('readiness-probe');
	});
});

it.each(['Running', 'Failed'])('blames the main container of a %s pod and not its stopped sidecar', phase => {
	const job = pod({
		phase,
		spec: {restartPolicy: 'Never'},
		conditions: [condition('Initialized', 'True')],
		init: [{name: 'proxy', spec: {restartPolicy: 'Always'}, state: terminated(143)}],
		containers: [{state: terminated(1)}],
	});
	expect(evaluatePod(job, [], null)).toMatchObject({container: 'web', problem: {code: 'container-failed'}});
});

it('names a pod-level memory limit', () => {
	const killed = pod({
		spec: {resources: {limits: {memory: '64Mi'}}},
		containers: [{state: terminated(137, {reason: 'OOMKilled'})}],
	});
	expect(evaluatePod(killed, [], null).reason).toEqual(wording('64Mi'));
});
