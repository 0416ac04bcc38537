import {once, setMaxListeners} from 'node:events';
import {appendFile} from 'node:fs/promises';
import process from 'node:process';
import {formatErrorDetails} from '../../actions/execute/audit.ts';
import {isPending} from '../../release/history/status.ts';
import {packSnapshot} from '../../report/snapshot/archive.ts';
import {takeSnapshot} from '../../report/snapshot/collect.ts';
import type {Session} from '../../session/types.ts';
import {systemClock} from '../../shared/clock.ts';
import {getFileErrorCode, saveFile} from '../../shared/files.ts';
import {defineBooleanFlag, defineValueFlag} from '../../shared/flags.ts';
import {drainSteps} from '../../shared/progress.ts';
import {fail, getErrorExitCode, ok, type Result} from '../../shared/result.ts';
import {safeText, type SafeText} from '../../shared/safe-text.ts';
import {formatDuration} from '../../shared/time.ts';
import {listProblems} from '../../triage/verdict.ts';
import {isRollingOut} from '../../watch/attempt.ts';
import {toCiLogLines} from '../../watch/ci-log.ts';
import {
	concludeInterruptedWatch,
	concludeWatch,
	formatConclusionMarkdown,
	type Conclusion,
} from '../../watch/conclusion.ts';
import {ReleaseFollower} from '../../watch/follow.ts';
import {adoptHelmFlags, checkPluginCommand} from '../../watch/helm-flags.ts';
import {formatSection} from '../../watch/hook-logs.ts';
import {runUserCommand, trapSignals, type CommandExit} from '../../watch/process.ts';
import {unwrap} from '../command-error.ts';
import type {Command, CommandContext} from '../command.ts';
import {formatTriageSummary} from '../output/triage-summary.ts';
import {resolveReleaseArgument, type ReleaseArgument} from '../parse/arguments.ts';

/** How long we may delay the user's command, and its exit code. */
const startLimitMs = 3000;
const finishLimitMs = 20_000;
const flushMs = 100;

/** How long a snapshot may take after a signal. GitHub Actions kills a cancelled step after ten seconds. */
const cancelledReadLimitMs = 5000;

const defaultStartWaitSeconds = 30;

/** How long to wait for the API server, or for a rollout that Helm does not wait for. */
const waitLimitMs = 300_000;

/** `--atomic` marks a revision failed shortly before it starts the rollback. */
const settleMs = 3000;

type Watch = {readonly session: Session; readonly follower: ReleaseFollower};

/** Leaves standard output to the user's command. The prefix keeps quoted text away from the start of a line. */
function printLines({output, trailing}: CommandContext, text: SafeText): void {
	for (const part of toCiLogLines(text)) {
		if (trailing.length > 0) {
			output.remark(part);
		} else {
			output.print(safeText`helm-triage: ${part}`);
		}
	}
}

const report = (context: CommandContext, text: string): void => {
	printLines(context, context.output.text(text));
};

async function openWatch(context: CommandContext, {namespace, name}: ReleaseArgument): Promise<Result<Watch>> {
	const {options, trailing, flags} = context;
	const target = adoptHelmFlags(options, options.demo ? [] : trailing);
	const opened = await context.open(target);
	if (!opened.ok) {
		return opened;
	}

	const session = opened.value;
	const follower = new ReleaseFollower(session, {
		release: {namespace: namespace ?? target.namespace ?? session.location.namespace, name},
		keepsSnapshot: flags.given('snapshot'),
		report(text) {
			report(context, text);
		},
	});
	return ok({session, follower});
}

async function saveSnapshot(
	context: CommandContext,
	{session, follower}: Watch,
	{isEvidenceGone}: Conclusion,
	signal: AbortSignal,
): Promise<void> {
	const file = context.flags.text('snapshot');
	if (file !== null) {
		const earlier = await follower.snapshot;
		const latest =
			isEvidenceGone && earlier?.ok === true
				? earlier
				: await drainSteps(takeSnapshot(session, follower.release, signal));
		const taken = !latest.ok && earlier?.ok === true ? earlier : latest;
		const archive = taken.ok ? packSnapshot(taken.value) : taken;
		const saved = archive.ok ? await saveFile(file, archive.value, context.flags.isSet('overwrite')) : archive;
		const subject = taken === earlier ? 'the failure' : 'the current state';
		report(
			context,
			saved.ok
				? `Saved a snapshot of ${subject}; open it with --from ${file}.`
				: `The snapshot was not saved. ${formatErrorDetails(saved.problem).join(' ')}`,
		);
	}
}

async function appendSummary(context: CommandContext, title: string, conclusion: Conclusion): Promise<void> {
	const file = context.flags.text('summary');
	try {
		if (file !== null) {
			// Pipelines often print the file.
			const lines = toCiLogLines(formatConclusionMarkdown(title, conclusion, context.output.text));
			await appendFile(file, `${lines.join('\n')}\n\n`, {mode: 0o600});
		}
	} catch (error) {
		report(context, `Cannot write the summary to ${file} (${getFileErrorCode(error)}). Check the path.`);
	}
}

/** `ending` completes the title of the summary. */
async function finish(
	context: CommandContext,
	watch: Watch,
	{ending, ...conclusion}: Conclusion & {readonly ending: string},
	signal: AbortSignal,
): Promise<void> {
	const {session, follower} = watch;
	const {hasFailed, state, current, captured} = conclusion;
	await appendSummary(
		context,
		`Deploy of ${follower.release.namespace}/${follower.release.name}${ending}`,
		conclusion,
	);
	report(context, `\n${state}`);
	// After a failed deploy, a verdict of "healthy" would be about another revision.
	if (current !== null && (!hasFailed || listProblems(current).length > 0)) {
		const output = {...context.output, color: false};
		printLines(context, formatTriageSummary(current, {output, notes: session.config.runbook}));
	}

	// The diagnosis comes last, where a reader of the pipeline's log starts.
	for (const section of captured.toReversed()) {
		report(context, `\n${formatSection(section)}`);
	}

	if (hasFailed) {
		await saveSnapshot(context, watch, conclusion, signal);
	}
}

/** Resolves when the task does, or when the signal aborts. */
async function waitUntilAborted(task: Promise<unknown>, signal: AbortSignal): Promise<void> {
	if (!signal.aborted) {
		await Promise.race([task, once(signal, 'abort')]);
	}
}

/** Nothing in here may change the command's exit code or keep it from running. */
async function watchUserCommand(context: CommandContext, release: ReleaseArgument): Promise<number> {
	const stop = new AbortController();
	setMaxListeners(0, stop.signal);
	const startLimit = AbortSignal.timeout(startLimitMs);
	const ready = Promise.withResolvers<undefined>();
	let exit = null as (CommandExit & {readonly watchUntil: number}) | null;
	// After a signal, Helm may roll back for minutes, so the evidence does not wait for it.
	const following = new AbortController();
	setMaxListeners(0, following.signal);
	let isInterrupted = false;
	const observe = async (): Promise<void> => {
		const opened = await openWatch(context, release);
		if (!opened.ok) {
			report(context, `Cannot watch the release; the command runs anyway. ${opened.problem.message}`);
			return;
		}

		const {session, follower} = opened.value;
		await follower.readBaseline(false, startLimit);
		ready.resolve(undefined);
		await follower.follow(() => exit !== null && Date.now() >= exit.watchUntil, following.signal);
		if ((exit?.startError ?? null) === null) {
			const ending = `: the command ${exit === null ? 'was interrupted' : `exited with code ${exit.code}`}`;
			const conclusion = isInterrupted
				? concludeInterruptedWatch(follower)
				: await concludeWatch(session, follower, exit?.code !== 0, stop.signal);
			await finish(context, opened.value, {...conclusion, ending}, stop.signal);
		}
	};

	let hasCrashed = false;
	const onCrash = (error: unknown): void => {
		// Report only once, because the error may be a failed write.
		if (!hasCrashed) {
			hasCrashed = true;
			report(context, `Internal error; the command is not affected. Please report this bug: ${String(error)}`);
		}
	};

	process.on('uncaughtException', onCrash);
	let isObserving = true;
	const observing = observe()
		.catch(onCrash)
		.finally(() => {
			isObserving = false;
		});
	await waitUntilAborted(Promise.race([ready.promise, observing]), startLimit);
	const restoreSignals = trapSignals(() => {
		isInterrupted = true;
		following.abort();
		setTimeout(
			() => {
				stop.abort();
			},
			exit === null ? cancelledReadLimitMs : 0,
		).unref();
	});
	const {code, startError} = context.signal.aborted
		? {code: 130, startError: 'Interrupted. The command was not run.'}
		: await runUserCommand(context.trailing, context.options.environment);
	const extraMs = code === 0 ? (context.options.watchFor ?? 0) * 1000 : 0;
	exit = {code, startError, watchUntil: Date.now() + extraMs};
	if (startError === null) {
		await Promise.race([observing, systemClock.sleep(extraMs + finishLimitMs, stop.signal)]);
	} else {
		report(context, startError);
	}

	// Aborted reads still let the observer print what it has captured.
	following.abort();
	stop.abort();
	await waitUntilAborted(observing, AbortSignal.timeout(startLimitMs));
	if (isObserving) {
		report(context, 'Gave up waiting for the cluster or its credential plugin. The release was not checked.');
		// A running credential plugin would keep this process alive.
		setTimeout(() => {
			// eslint-disable-next-line unicorn/no-process-exit
			process.exit(code);
		}, flushMs).unref();
	}

	restoreSignals();
	process.off('uncaughtException', onCrash);
	return code;
}

async function watchOtherClient(context: CommandContext, release: ReleaseArgument): Promise<number> {
	const {signal} = context;
	const opened = unwrap(await openWatch(context, release));
	const {session, follower} = opened;
	unwrap(await follower.readBaseline(true, signal));
	const {clock, watchFor} = session;
	const seconds = watchFor ?? defaultStartWaitSeconds;
	report(
		context,
		`Following ${release.name}. If no operation is running, it has ${formatDuration(seconds)} to start.`,
	);
	let activeAt = clock.now();
	await follower.follow(() => {
		const {facts, added, failure, readError, hasSeenOperation} = follower;
		const isAbandoned = facts?.lock?.verdict === 'stale' || facts?.lock?.verdict === 'final-write-lost';
		const isActive = facts !== null && !isAbandoned && isPending(added[0]?.status ?? null);
		activeAt = isActive ? clock.now() : activeAt;
		const isFinishing =
			facts !== null &&
			!isAbandoned &&
			(added[0]?.status === 'uninstalling' || (failure === null && isRollingOut(facts)));
		const limit = readError !== null || isFinishing ? waitLimitMs : hasSeenOperation ? settleMs : seconds * 1000;
		return clock.now() - activeAt >= limit;
	}, signal);
	const limit = AbortSignal.timeout(signal.aborted ? cancelledReadLimitMs : finishLimitMs);
	const conclusion = signal.aborted
		? concludeInterruptedWatch(follower)
		: await concludeWatch(session, follower, false, limit);
	await finish(context, opened, {...conclusion, ending: ''}, limit);
	const {hasFailed, readError} = conclusion;
	return signal.aborted ? 130 : hasFailed ? 3 : readError === null ? 0 : getErrorExitCode(readError);
}

export const watchCommand: Command = {
	name: 'watch',
	summary: 'Follow a deploy and keep the evidence if it fails',
	usage: ['watch NAME -- COMMAND…', 'watch NAME'],
	examples: ['watch shop/api -- helm upgrade --install api . -n shop --wait', 'watch shop/api'],
	notes: [
		'Runs COMMAND unchanged and without a shell, forwards signals to it and returns its exit code. ' +
			'Progress and the cause of a failure go to standard error. ' +
			'--watch-for DURATION keeps watching after a command that succeeded.',
		'Without a command, follows an operation that someone else started, and exits 3 if it fails. ' +
			'--watch-for then sets how long to wait for one (default 30s).',
	],
	flags: [
		defineValueFlag('snapshot FILE', 'text', 'On failure, save a snapshot from before the rollback'),
		defineValueFlag('summary FILE', 'text', 'Append a Markdown summary, for example to $GITHUB_STEP_SUMMARY'),
		defineBooleanFlag('overwrite', 'Replace an existing snapshot'),
	],
	outputs: ['text'],
	acceptsCommand: true,
	async run(context) {
		const release = unwrap(
			context.options.from === null
				? resolveReleaseArgument(context, watchCommand, {revisions: false})
				: fail('usage', 'watch needs a cluster, because files do not change.', 'Remove --from.'),
		);
		unwrap(checkPluginCommand(context.options.environment, context.trailing));
		return (context.trailing.length > 0 ? watchUserCommand : watchOtherClient)(context, release);
	},
};
