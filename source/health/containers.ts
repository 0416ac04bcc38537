import {getTransitionTime, listAt, objectAt, textAt, timeAt} from '../kubernetes/fields.ts';
import {getIntegerField, getSpec} from '../kubernetes/object-fields.ts';
import {formatCount, normalizeStatusMessage} from '../shared/format.ts';
import type {ApiObject} from '../shared/json.ts';
import {joinReasons} from './messages.ts';
import {findFatalProbe, findProbeFailure, getProbeTiming, isProbeMisconfigured} from './probes.ts';
import type {ContainerContext, ContainerRun, EventRecord, HealthStatus, PodHealth, PodProblem} from './types.ts';

/** The status of a pod or container and its cause. */
export type PodDiagnosis = Pick<PodHealth, 'status' | 'reason' | 'container' | 'started' | 'previous'> & {
	readonly headline?: string | undefined;
	/** The failure is permanent, like a missing Secret. Otherwise a kubelet retry may still succeed. */
	readonly isDefinite: boolean;
	/** Also set for a ready container that crashed within the last hour. */
	readonly problem: PodProblem | null;
};

export const createPodDiagnosis = (
	status: HealthStatus,
	reason: string | null,
	problem: PodProblem | null = null,
): PodDiagnosis => ({status, isDefinite: false, reason, problem, container: null, started: false, previous: false});

/** Higher is worse. */
export const getPodSeverity = ({
	status,
	isDefinite,
	reason,
}: Pick<PodDiagnosis, 'status' | 'isDefinite' | 'reason'>): number => {
	const rank: Readonly<Record<HealthStatus, number>> = {failed: 4, unknown: 3, progressing: 2, ready: 0};
	return rank[status] + (isDefinite ? 1 : 0) + (status === 'ready' && reason !== null ? 1 : 0);
};

export const findWorstDiagnosis = (diagnoses: readonly PodDiagnosis[]): PodDiagnosis | null =>
	diagnoses.toSorted((a, b) => getPodSeverity(b) - getPodSeverity(a))[0] ?? null;

/** Shell conventions: 126 and 127 mean that the command could not start, and 128 + N means termination by signal N. */
const exitCodeMeanings: ReadonlyMap<number, string> = new Map([
	[126, 'command not executable'],
	[127, 'command not found'],
	[132, 'SIGILL'],
	[134, 'SIGABRT'],
	[135, 'SIGBUS'],
	[136, 'SIGFPE'],
	[137, 'SIGKILL'],
	[139, 'SIGSEGV'],
	[141, 'SIGPIPE'],
	[143, 'SIGTERM'],
]);

const redundantTerminationReasons = new Set(['Error', 'Completed', 'OOMKilled']);

const appendDetail = (text: string, detail: string): string => (detail === '' ? text : `${text}: ${detail}`);

/** Completes a sentence about a container: `terminated with exit code 1 after 3 s: cannot open /data`. */
function describeRun({memoryLimit}: ContainerContext, run: ContainerRun): string {
	const {signal, reason, message, durationMs} = run;
	const code = run.exitCode ?? 0;
	const duration = durationMs === null ? '' : ` after ${Math.round(durationMs / 1000)} s`;
	if (reason === 'OOMKilled') {
		const limit = memoryLimit === null ? 'allowed' : `its limit of ${memoryLimit}`;
		return `was killed${duration} for using more memory than ${limit} (OOMKilled, exit code ${code})`;
	}

	const status = signal === 0 ? `exit code ${code}` : `signal ${signal}`;
	const meaning = [exitCodeMeanings.get(code) ?? '', redundantTerminationReasons.has(reason) ? '' : reason]
		.filter(part => part !== '')
		.join(', ');
	// A termination message can contain the tail of the log, so only its last line is used.
	return appendDetail(
		`terminated with ${status}${meaning === '' ? '' : ` (${meaning})`}${duration}`,
		normalizeStatusMessage(message.trimEnd().split('\n').at(-1)!),
	);
}

/**
 * Boilerplate that precedes the cause. Newer kubelets repeat the cause in the back-off message; older ones report it
 * only in an event.
 */
const imageErrorPrefixPattern =
	/^(?:Back-off pulling image|Failed to pull image|Failed to apply default image tag|Failed to inspect image) "[^"]*"(?:: )?|^(?:ErrImagePull|ImageInspectError|RegistryUnavailable|InvalidImageName|SignatureValidationFailed): /u;

const extractImagePullCause = (message: string): string => {
	let cause = message;
	for (let before = ''; before !== cause;) {
		before = cause;
		cause = cause.replace(imageErrorPrefixPattern, '');
	}

	return cause === 'Back-off pulling image' ? '' : cause;
};

/** Takes the cause from the container's waiting state, or else from the latest image pull event. */
const findImagePullCause = (waitingMessage: string, events: readonly EventRecord[]): string =>
	[
		waitingMessage,
		...events.map(({message}) => message).filter(text => /^Failed to (?:pull|apply|inspect)/u.test(text)),
	]
		.map(message => extractImagePullCause(message))
		.find(cause => cause !== '') ?? '';

const imagePullReasonPattern = /Image|Registry|Signature/u;
const startFailureReasonPattern = /.Error$|CannotRun/u;
const permanentReasons = new Set(['InvalidImageName', 'ErrImageNeverPull', 'CreateContainerConfigError']);

/** A crash within this window is reported even if the container is ready again. */
const recentCrashWindowMs = 60 * 60_000;

/** The kubelet resets its restart back-off once a container has run for this long. */
export const stableRunMs = 10 * 60_000;

/** How long a running container may take to become ready, beyond what its probes allow. */
export const readinessGracePeriodMs = 120_000;

const crashLoop: PodProblem = {code: 'crash-loop', reason: 'CrashLoopBackOff'};

/** Decides why the latest run ended. */
function classifyLastRun(container: ContainerContext): PodProblem {
	const run = container.lastRun ?? parseRun({});
	const {reason, exitCode, message} = run;
	if (reason === 'OOMKilled') {
		return {code: 'oom-killed', reason};
	}

	if (startFailureReasonPattern.test(reason)) {
		return {code: 'container-start', reason, detail: message};
	}

	const hookEvent = container.events.find(event => event.reason === 'FailedPostStartHook');
	if (hookEvent !== undefined && [0, 2, 137, 143].includes(exitCode ?? 0)) {
		return {code: 'container-start', reason: hookEvent.reason, detail: hookEvent.message};
	}

	const probe = findFatalProbe(container, run);
	if (probe !== null) {
		return {code: `${probe.type}-probe`, reason: 'Unhealthy', detail: probe.message};
	}

	return container.restartPolicy === 'Never'
		? {code: 'container-failed', reason: reason === '' ? 'Error' : reason}
		: crashLoop;
}

const describeProbeFailure = ({reason, detail = ''}: PodProblem): string | null =>
	reason === 'Unhealthy' ? detail.replace(/^[A-Z]/u, letter => letter.toLowerCase()) : null;

function evaluateWaitingContainer(container: ContainerContext): PodDiagnosis {
	const {title, spec, status, events, restarts, lastRun} = container;
	const reason = textAt(status, 'state.waiting.reason') ?? '';
	const message = normalizeStatusMessage(textAt(status, 'state.waiting.message'));
	const diagnose = (health: HealthStatus, text: string, problem: PodProblem): PodDiagnosis => ({
		...createPodDiagnosis(health, `${title} ${text}`, problem),
		isDefinite: permanentReasons.has(reason),
		started: lastRun !== null || reason === 'CrashLoopBackOff',
		previous: lastRun !== null,
	});

	if (reason === 'CrashLoopBackOff') {
		const problem = classifyLastRun(container);
		const text = appendDetail(
			`is in CrashLoopBackOff (${formatCount(restarts, 'restart')})`,
			lastRun === null ? '' : `its last run ${describeRun(container, lastRun)}`,
		);
		return {
			...diagnose('failed', joinReasons(text, describeProbeFailure(problem)), problem),
			headline: `${title} ${text}`,
		};
	}

	if (imagePullReasonPattern.test(reason)) {
		const image = textAt(spec, 'image') ?? textAt(status, 'image') ?? '';
		const detail = findImagePullCause(message, events);
		return diagnose('failed', appendDetail(`cannot pull image ${image}`, detail), {
			code: 'image-pull',
			reason,
			detail,
		});
	}

	if (startFailureReasonPattern.test(reason)) {
		const text = appendDetail(`cannot be started (${reason})`, message);
		return diagnose('failed', text, {code: 'container-start', reason, detail: message});
	}

	const isCreating = ['', 'ContainerCreating', 'PodInitializing'].includes(reason);
	const text = appendDetail(isCreating ? 'is being created' : `is waiting (${reason})`, message);
	return diagnose('progressing', text, {code: 'pod-not-ready', reason: reason === '' ? null : reason});
}

function evaluateTerminatedContainer(container: ContainerContext, run: ContainerRun): PodDiagnosis {
	const {title, restarts, restartPolicy} = container;
	if ((run.exitCode ?? 0) === 0 && restartPolicy !== 'Always') {
		return createPodDiagnosis('ready', null);
	}

	const count = restarts === 0 ? '' : ` (${formatCount(restarts, 'restart')} so far)`;
	const outlook = restartPolicy === 'Never' ? null : `it will be restarted${count}`;
	const headline = `${title} ${describeRun(container, run)}`;
	return {...createPodDiagnosis('failed', joinReasons(headline, outlook), classifyLastRun(container)), headline};
}

/**
 * Returns `crash` if a running container is still in a crash loop. After repeated crashes, it must run more than twice as
 * long as its previous run and become ready. If its startup grace period ends first, it is reported as not ready instead.
 */
function findCrashLoop(
	{status, spec, restarts, startedAt, wasReady}: ContainerContext,
	runMs: number | null,
	{crash, unready}: {readonly crash: PodProblem; readonly unready: PodProblem | null},
	now: number | null,
): PodProblem | null {
	const isReady = status['ready'] === true;
	if (runMs === null || startedAt === null || now === null) {
		return !isReady && restarts >= 3 ? crash : null;
	}

	// A probe that stopped a short run will stop the next one too, unless that becomes ready.
	const minRestarts = crash.code.endsWith('-probe') && !isReady ? 1 : 2;
	const isRepeated = runMs <= stableRunMs ? restarts >= minRestarts : restarts >= 3 && runMs <= recentCrashWindowMs;
	if (!isRepeated) {
		return null;
	}

	// Many programs exit at once until their database is up. Passing a readiness probe shows that they got further.
	const exitMarginMs = isReady && 'readinessProbe' in spec ? 1000 : 5000;
	const marginMs = crash.code === 'crash-loop' ? exitMarginMs : 30_000;
	if (now - startedAt <= 2 * runMs + marginMs) {
		return crash;
	}

	const mayBeStarting = unready !== null && !wasReady && now < (unready.graceEndsAt ?? startedAt + stableRunMs);
	return mayBeStarting ? {...crash, mayBeRecovering: true} : null;
}

function classifyUnreadyContainer(container: ContainerContext, isStarting: boolean): PodProblem {
	const {spec, role, startedAt} = container;
	if (role === 'init container') {
		return {code: 'init-waiting', reason: 'PodInitializing'};
	}

	const probe = isStarting
		? findProbeFailure(container, 'startup', startedAt)
		: (findProbeFailure(container, 'readiness', startedAt) ?? findProbeFailure(container, 'liveness', startedAt));
	const budgetMs = Math.max(
		getProbeTiming(spec, 'readiness').delay + readinessGracePeriodMs,
		...(['startup', 'liveness', 'readiness'] as const).map(type => getProbeTiming(spec, type).maxBudget),
	);
	const grace = startedAt === null ? {} : {graceEndsAt: startedAt + budgetMs};
	if (probe === null) {
		return {code: 'pod-not-ready', reason: 'ContainersNotReady', ...grace};
	}

	return {
		code: `${probe.type}-probe`,
		reason: 'Unhealthy',
		detail: probe.message,
		...(isProbeMisconfigured(container, probe) ? {graceEndsAt: 0} : grace),
	};
}

/** Excludes a reboot of the node, and programs that exit on purpose from time to time. */
const isCrash = ({reason, exitCode, durationMs}: ContainerRun, {code}: PodProblem): boolean =>
	!reason.endsWith('Unknown') && (exitCode !== 0 || code !== 'crash-loop' || (durationMs ?? 0) <= stableRunMs);

function evaluateRunningContainer(container: ContainerContext, now: number | null): PodDiagnosis {
	const {title, role, spec, status, restarts, lastRun, estimatedRunMs} = container;
	const isStarting = status['started'] === false && 'startupProbe' in spec;
	const unready = status['ready'] === true ? null : classifyUnreadyContainer(container, isStarting);
	const activity =
		role === 'init container' ? 'still running' : isStarting ? 'still starting' : 'running but not ready';
	const headline = `${title} is ${unready === null ? 'ready' : activity}`;
	const state = joinReasons(headline, unready && describeProbeFailure(unready));
	const describeRestarts = (ending: string): string =>
		joinReasons(
			state,
			`it restarted ${restarts === 1 ? 'once' : `${restarts} times`}, and the previous run ${ending}`,
		);
	const crash = lastRun === null ? crashLoop : classifyLastRun(container);
	const findLoop = (runMs: number | null): PodProblem | null =>
		findCrashLoop(container, runMs, {crash, unready}, now);
	const estimatedLoop = estimatedRunMs === null ? null : findLoop(estimatedRunMs);
	if (estimatedLoop !== null) {
		return {...createPodDiagnosis('failed', describeRestarts('is no longer recorded'), estimatedLoop), headline};
	}

	if (lastRun === null) {
		return unready === null
			? createPodDiagnosis('ready', null)
			: {...createPodDiagnosis('progressing', state, unready), headline};
	}

	const reason = describeRestarts(describeRun(container, lastRun));
	const loop = isCrash(lastRun, crash) ? findLoop(lastRun.durationMs) : null;
	if (loop !== null) {
		return {...createPodDiagnosis('failed', reason, loop), headline, previous: true};
	}

	if (unready !== null) {
		return {...createPodDiagnosis('progressing', reason, unready), headline};
	}

	const isRecent = now !== null && now - (lastRun.finishedAt ?? 0) < recentCrashWindowMs;
	return isRecent && isCrash(lastRun, crash) && (lastRun.exitCode !== 0 || crash.code !== 'crash-loop')
		? {...createPodDiagnosis('ready', reason, crash), headline, previous: true}
		: createPodDiagnosis('ready', null);
}

/** Evaluates a container from its state, last run and events. A container without a state counts as being created. */
export function evaluateContainer(container: ContainerContext, now: number | null): PodDiagnosis {
	const {name, status, lastRun} = container;
	const state = objectAt(status, 'state');
	if ('terminated' in state && lastRun !== null) {
		return {...evaluateTerminatedContainer(container, lastRun), container: name, started: true};
	}

	return 'running' in state
		? {...evaluateRunningContainer(container, now), container: name, started: true}
		: {...evaluateWaitingContainer(container), container: name};
}

export function parseRun(terminated: ApiObject): ContainerRun {
	const startedAt = timeAt(terminated, 'startedAt');
	const finishedAt = timeAt(terminated, 'finishedAt');
	// A container that could not start reports the epoch as its start time. One that exits at once may end before it starts.
	const hasDuration = startedAt !== null && finishedAt !== null && startedAt > 0;
	return {
		exitCode: getIntegerField(terminated, 'exitCode'),
		signal: getIntegerField(terminated, 'signal') ?? 0,
		reason: textAt(terminated, 'reason') ?? '',
		message: textAt(terminated, 'message') ?? '',
		startedAt,
		finishedAt,
		durationMs: hasDuration ? Math.max(0, finishedAt - startedAt) : null,
	};
}

/** Whether one of a container's `restartPolicyRules` restarts it after this exit code. */
const matchesRestartRule = (spec: ApiObject, exitCode: number | null): boolean =>
	exitCode !== null &&
	listAt(spec, 'restartPolicyRules').some(rule => {
		const {operator, values} = objectAt(rule, 'exitCodes');
		return (Array.isArray(values) && values.includes(exitCode)) === (operator === 'In');
	});

/** A container's own policy overrides that of its pod. An init container that succeeded is never restarted. */
function resolveRestartPolicy(
	pod: ApiObject,
	{spec, role, lastRun}: Pick<ContainerContext, 'spec' | 'role' | 'lastRun'>,
): string {
	const policy = matchesRestartRule(spec, lastRun?.exitCode ?? null)
		? 'Always'
		: (textAt(spec, 'restartPolicy') ?? textAt(pod, 'spec.restartPolicy') ?? 'Always');
	return role === 'init container' && policy === 'Always' ? 'OnFailure' : policy;
}

/** Pairs container specs with their statuses. Init containers and sidecars come last, in the order that they start. */
export const listContainers = (pod: ApiObject, events: readonly EventRecord[] = []): readonly ContainerContext[] =>
	['container', 'initContainer'].flatMap(type => {
		const specs = listAt(pod, `spec.${type}s`);
		const statuses = listAt(pod, `status.${type}Statuses`);
		const getName = (entry: ApiObject): string => textAt(entry, 'name') ?? '';
		return Array.from(new Set([...specs, ...statuses].map(getName)), (name): ContainerContext => {
			const spec = specs.find(entry => getName(entry) === name) ?? {};
			const status = statuses.find(entry => getName(entry) === name) ?? {};
			const initRole = spec['restartPolicy'] === 'Always' ? 'sidecar' : 'init container';
			const role = type === 'container' ? type : initRole;
			const terminated = [objectAt(status, 'state.terminated'), objectAt(status, 'lastState.terminated')].find(
				state => Object.keys(state).length > 0,
			);
			const lastRun = terminated === undefined ? null : parseRun(terminated);
			const restarts = getIntegerField(status, 'restartCount') ?? 0;
			const [podStart, startedAt] = [timeAt(pod, 'status.startTime'), timeAt(status, 'state.running.startedAt')];
			const hasRecordedRun = lastRun !== null && lastRun.finishedAt !== null;
			const hasRestarted = restarts > 0 && podStart !== null && startedAt !== null && startedAt > podStart;
			return {
				name,
				role,
				title: `${role} ${name}`,
				spec,
				status,
				events: events.filter(({container}) => (container ?? name) === name),
				restartPolicy: resolveRestartPolicy(pod, {spec, role, lastRun}),
				restarts,
				lastRun,
				estimatedRunMs: hasRestarted && !hasRecordedRun ? (startedAt - podStart) / restarts : null,
				startedAt,
				wasReady: (getTransitionTime(pod, 'Ready') ?? 0) > (startedAt ?? Infinity) + 2000,
				// The status has the limit in effect, which differs from the spec during a resize.
				memoryLimit:
					textAt(status, 'resources.limits.memory') ??
					textAt(spec, 'resources.limits.memory') ??
					textAt(pod, 'spec.resources.limits.memory'),
				terminationGraceMs: (getIntegerField(getSpec(pod), 'terminationGracePeriodSeconds') ?? 30) * 1000,
			};
		});
	});
