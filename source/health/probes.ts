/** Relates probe failures, which appear only in kubelet events, to a container's probe settings. */
import {listAt, objectAt, textAt} from '../kubernetes/fields.ts';
import {getIntegerField} from '../kubernetes/object-fields.ts';
import {capitalize} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import type {ContainerContext, ContainerRun, EventRecord, ProbeType} from './types.ts';

/** Durations are in milliseconds. */
type ProbeTiming = {
	readonly delay: number;
	readonly threshold: number;
	/** The time from a container's start until a probe that never passes reaches its threshold. */
	readonly minBudget: number;
	readonly maxBudget: number;
};

export function getProbeTiming(container: ApiObject, type: ProbeType): ProbeTiming {
	const probe = objectAt(container, `${type}Probe`);
	const delay = (getIntegerField(probe, 'initialDelaySeconds') ?? 0) * 1000;
	const period = (getIntegerField(probe, 'periodSeconds') ?? 10) * 1000;
	const timeout = (getIntegerField(probe, 'timeoutSeconds') ?? 1) * 1000;
	const threshold = getIntegerField(probe, 'failureThreshold') ?? 3;
	return {
		delay,
		threshold,
		minBudget: delay + (threshold - 1) * period,
		maxBudget: delay + threshold * Math.max(period, timeout),
	};
}

type ProbePort = {
	readonly handler: string;
	/** The port number, or its name if the container has no such port. */
	readonly port: string;
	/** The container's first port, if it declares ports but not the probed one. */
	readonly declaredInstead: string | null;
	/** Istio redirects probes to its sidecar, which answers 500 while the application is not listening. */
	readonly isProxied: boolean;
};

export function getProbePort(container: ApiObject, type: ProbeType): ProbePort | null {
	const probe = objectAt(container, `${type}Probe`);
	const handler = ['httpGet', 'tcpSocket', 'grpc'].find(key => key in probe);
	if (handler === undefined) {
		return null;
	}

	const port = textAt(probe, `${handler}.port`) ?? '';
	const ports = listAt(container, 'ports');
	const declared = ports.find(item => item['name'] === port || textAt(item, 'containerPort') === port);
	const isProxied = textAt(probe, 'httpGet.path')?.startsWith('/app-health/') ?? false;
	return {
		handler,
		isProxied,
		port: textAt(declared, 'containerPort') ?? port,
		declaredInstead: declared === undefined && !isProxied ? textAt(ports[0], 'containerPort') : null,
	};
}

/** Once a pod has had 25 warnings, the kubelet reports only one every five minutes. Counts and times then lag. */
const maxEventLagMs = 15 * 60_000;
const maxReliableEventCount = 9;

/** Timestamps have whole seconds, and stopping a container takes a moment. */
const timingToleranceMs = 3000;

export type ProbeFailure = {readonly type: ProbeType; readonly message: string; readonly count: number};

/** Sums the failures of a probe, ignoring those that ended long before `since`. */
export function findProbeFailure(
	{events}: ContainerContext,
	type: ProbeType,
	since: number | null,
): ProbeFailure | null {
	const isRecent = ({at}: EventRecord): boolean => at === 0 || at >= (since ?? 0) - maxEventLagMs;
	const failures = events.filter(
		event => event.reason === 'Unhealthy' && event.message.startsWith(capitalize(type)) && isRecent(event),
	);
	// Probes also fail in other ways while a container starts and stops.
	const latest = failures.filter(({at}) => at >= failures[0]!.at - 20_000).toSorted((a, b) => b.count - a.count)[0];
	return latest === undefined
		? null
		: {type, message: latest.message, count: failures.reduce((sum, {count}) => sum + count, 0)};
}

function wasStoppedByProbe(
	{spec, events, restarts, terminationGraceMs}: ContainerContext,
	{exitCode, durationMs}: ContainerRun,
	{type, count}: ProbeFailure,
): boolean {
	const wasSignaled = exitCode === null || [0, 137, 143].includes(exitCode);
	if (durationMs === null || !(`${type}Probe` in spec)) {
		return wasSignaled && count > 0;
	}

	const {threshold, minBudget, maxBudget} = getProbeTiming(spec, type);
	const endedWithBudget = durationMs <= maxBudget + timingToleranceMs + (exitCode === 137 ? terminationGraceMs : 0);
	if (durationMs < minBudget - 1000 || (type === 'startup' && !wasSignaled && !endedWithBudget)) {
		return false;
	}

	if (events.length === 0) {
		return wasSignaled && endedWithBudget && restarts > 0;
	}

	// A program can answer SIGTERM with any exit code. The probe must then account for every restart.
	return count >= Math.min(threshold * (wasSignaled ? 1 : Math.max(restarts, 1)), maxReliableEventCount);
}

/**
 * Finds the probe for which the kubelet stopped a run. Probes also fail while a container crashes by itself, so the run
 * must have lasted long enough to reach the failure threshold. Without events, the timing alone decides.
 */
export function findFatalProbe(container: ContainerContext, run: ContainerRun): ProbeFailure | null {
	return (
		(['liveness', 'startup'] as const)
			.map(type => findProbeFailure(container, type, run.startedAt) ?? {type, message: '', count: 0})
			.find(failure => wasStoppedByProbe(container, run, failure)) ?? null
	);
}

/** A gRPC probe reports a closed port as a timeout. */
export const isConnectionFailure = (message: string): boolean => /refused|failed to connect service/u.test(message);

/** Whether waiting cannot help, because the application answers and rejects the probe, or the probe cannot work. */
export function isProbeMisconfigured({spec}: ContainerContext, {type, message, count}: ProbeFailure): boolean {
	const {isProxied = false, declaredInstead = null} = getProbePort(spec, type) ?? {};
	const isRejected =
		/statuscode: 40\d|HTTPS client|malformed HTTP|not found|strconv/u.test(message) ||
		(message.includes('statuscode: 500') && !isProxied);
	const isUndeclaredPort = isConnectionFailure(message) && declaredInstead !== null;
	return (isRejected || isUndeclaredPort) && count >= getProbeTiming(spec, type).threshold;
}
