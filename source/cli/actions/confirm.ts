import {getContextToConfirm, listOwnersToConfirm, matchesDigest, minDigestLength} from '../../actions/plan/build.ts';
import {getUnacknowledgedBlockers, type Plan, type PlanBlocker} from '../../actions/plan/types.ts';
import {acknowledgeableBlockerCodes, blockerCodes} from '../../actions/preflight/blocker.ts';
import type {Redactor} from '../../redact/types.ts';
import type {Session} from '../../session/types.ts';
import {defineBooleanFlag, defineValueFlag, type Flag} from '../../shared/flags.ts';
import type {AsyncTask} from '../../shared/progress.ts';
import {fail, ok, type AppError, type ExitCode, type Result} from '../../shared/result.ts';
import {safeText, type SafeText} from '../../shared/safe-text.ts';
import type {CommandContext} from '../command.ts';
import type {Output, SafeJson} from '../output/output.ts';

/** `what` describes the expected input, `text` is its exact value, and `wrong` is the error message for a mismatch. */
type ConfirmationPrompt = {readonly what: SafeText; readonly text: string; readonly inputError: string};

/**
 * Shows each prompt in turn. `deed` completes the sentence "type X to …". Errors: `declined` on a mismatch,
 * `interrupted`.
 */
export const runConfirmationPrompts = async (
	{ask, output, signal}: Pick<CommandContext, 'ask' | 'output' | 'signal'>,
	{where, activity}: {readonly where: string; readonly activity: SafeText},
	prompts: readonly ConfirmationPrompt[],
): Promise<Result<null>> => {
	for (const {what: label, text, inputError: mismatchMessage} of prompts) {
		const typed = await ask(safeText`${output.command(where)}: type ${label} to ${activity}:`);
		if (signal.aborted) {
			return fail('interrupted', 'Interrupted. Nothing was run.');
		}

		if (typed?.trim() !== text) {
			return fail(
				'declined',
				typed === null || typed.trim() === ''
					? 'Not confirmed. Nothing was run.'
					: `${mismatchMessage} Nothing was run.`,
			);
		}
	}

	return ok(null);
};

/** A non-interactive confirmation, given with flags. */
export type Confirmation = {
	readonly name: string;
	readonly digest: string;
	/** As given by `--confirm-context`. */
	readonly context: string | null;
};

/**
 * Parses `--confirm`, `--digest` and `--confirm-context`. Returns null if none is set, which means the user must be
 * prompted.
 * Errors: `usage` if a required flag is missing or the digest is invalid.
 */
export const parseConfirmation = ({flags}: Pick<CommandContext, 'flags'>): Result<Confirmation | null> => {
	const name = flags.text('confirm');
	const digest = flags.text('digest');
	const context = flags.text('confirm-context');
	if (name === null) {
		return digest === null && context === null
			? ok(null)
			: fail(
					'usage',
					`--${digest === null ? 'confirm-context' : 'digest'} requires --confirm NAME.`,
					'Get the digest with --dry-run, then pass --confirm NAME --digest DIGEST.',
				);
	}

	if (digest === null) {
		return fail(
			'usage',
			'--confirm requires the digest of the plan you reviewed.',
			'Pass --digest DIGEST; --dry-run prints it.',
		);
	}

	return digest.length < minDigestLength || !/^[0-9a-f]+$/iv.test(digest)
		? fail(
				'usage',
				`Invalid digest "${digest}": expected at least ${minDigestLength} hexadecimal characters.`,
				'Get the digest with --dry-run.',
			)
		: ok({name, digest, context});
};

/** Parses `--acknowledge`. Errors: `usage` if a blocker code is unknown or cannot be acknowledged. */
const parseAcknowledgedCodes = ({flags}: Pick<CommandContext, 'flags'>): Result<readonly string[]> => {
	const given = flags.list('acknowledge');
	const validCodes: readonly string[] = [...acknowledgeableBlockerCodes];
	const invalidCode = given.find(code => !validCodes.includes(code));
	if (invalidCode === undefined) {
		return ok(given);
	}

	const knownCodes: readonly string[] = blockerCodes;
	return fail(
		'usage',
		knownCodes.includes(invalidCode)
			? `Blocker ${invalidCode} cannot be acknowledged: fix its cause instead.`
			: `Unknown blocker code "${invalidCode}".`,
		`Valid codes: ${validCodes.toSorted().join(', ')}.`,
	);
};

/** Verifies `--confirm-context`. `expected` is null unless the context is protected. Errors: `usage`. */
export const checkConfirmedContext = (given: string | null, expected: string | null, location: string): Result<null> =>
	expected === null || given === expected
		? ok(null)
		: fail(
				'usage',
				given === null
					? `${location} looks like production: its context must be confirmed too.`
					: `--confirm-context is "${given}", but the context is ${expected}.`,
				`Pass --confirm-context ${expected} if this is the intended cluster. Nothing was run.`,
			);

/**
 * Verifies the confirmation flags against the current plan. Errors: `usage` (wrong release or context), `moved` (digest
 * mismatch).
 */
const checkConfirmation = ({name, digest, context}: Confirmation, plan: Plan): Result<null> => {
	if (name !== plan.release.name) {
		return fail('usage', `--confirm is "${name}", but the release is ${plan.release.name}.`, 'Nothing was run.');
	}

	const contextCheck = checkConfirmedContext(context, getContextToConfirm(plan), plan.where);
	if (!contextCheck.ok) {
		return contextCheck;
	}

	return matchesDigest(digest, plan.digest)
		? ok(null)
		: fail(
				'moved',
				`The plan has changed since it was confirmed: its digest is now ${plan.digest.slice(0, minDigestLength)}.`,
				'The cluster, release records, resources or flags differ. Review the new plan with --dry-run. Nothing was run.',
			);
};

/**
 * Prompts for the names of the context (if protected), each paused GitOps owner and the release. Errors: `declined` on
 * a mismatch.
 */
export const promptForConfirmation = async (
	context: Pick<CommandContext, 'ask' | 'output' | 'signal'>,
	plan: Plan,
	purpose: string,
): Promise<Result<null>> => {
	const createNamePrompt = (subject: string, text: string): ConfirmationPrompt => ({
		what: safeText`the name of the ${context.output.text(subject)}`,
		text,
		inputError: `That is not the name of the ${subject}.`,
	});
	const protectedContext = getContextToConfirm(plan);
	return runConfirmationPrompts(context, {where: plan.where, activity: context.output.line(purpose)}, [
		...(protectedContext === null ? [] : [createNamePrompt('context', protectedContext)]),
		...listOwnersToConfirm(plan).map(owner => createNamePrompt('owner that you paused', owner)),
		createNamePrompt('release', plan.release.name),
	]);
};

export type ConfirmationOptions = {
	readonly acknowledge: readonly string[];
	readonly confirmation: Confirmation | null;
	readonly dryRun: boolean;
};

/** Parses the flags that all actions share. Errors: `usage`. */
export const parseConfirmationOptions = (context: Pick<CommandContext, 'flags'>): Result<ConfirmationOptions> => {
	const acknowledged = parseAcknowledgedCodes(context);
	if (!acknowledged.ok) {
		return acknowledged;
	}

	const confirmation = parseConfirmation(context);
	return confirmation.ok
		? ok({
				acknowledge: acknowledged.value,
				confirmation: confirmation.value,
				dryRun: context.flags.isSet('dry-run'),
			})
		: confirmation;
};

/** Flags shared by every command that changes the cluster. */
export const planFlags: readonly Flag[] = [
	defineBooleanFlag('dry-run', 'Only print the plan; exits 3 if it is blocked, otherwise 0'),
	defineBooleanFlag('full', 'Show every resource, field and step in full'),
	defineValueFlag('confirm NAME', 'text', 'Confirm with the release name instead of a prompt; requires --digest'),
	defineValueFlag('digest DIGEST', 'text', 'Digest of the plan you reviewed (at least 16 characters)'),
	defineValueFlag('confirm-context NAME', 'text', 'Confirm the kube context; required if it looks like production'),
	defineValueFlag('acknowledge CODE', 'list', 'Override one blocker (repeatable)'),
];

type RenderContext = {readonly output: Output; readonly redactor: Redactor; readonly full?: boolean};

/** Displays and confirms a plan for one release or a group. */
export type PlanPresenter<P> = {
	readonly text: (plan: P, context: RenderContext) => SafeText | Promise<SafeText>;
	readonly json: (plan: P, context: RenderContext) => SafeJson;
	/** Whether the plan has nothing to run. */
	readonly isEmpty: (plan: P) => boolean;
	/** Returns the error that prevents the plan from running, or null. */
	readonly whyNot: (plan: P, confirmation: Confirmation | null) => AppError | null;
	/** Prompts the user for confirmation. */
	readonly ask: (context: CommandContext, plan: P) => Promise<Result<null>>;
};

/** The steps that build a plan, and the flags that confirm it. */
type PlanReviewRequest<P> = Pick<ConfirmationOptions, 'confirmation' | 'dryRun'> & {readonly planning: AsyncTask<P>};

/** `outcome` is null if the plan was not run. */
type PlanWithOutcome<P> = {readonly plan: P; readonly outcome: SafeJson};

/** Prints the plan and its outcome if the output format is JSON. */
export const printPlanJson = <P>(
	{json}: Pick<PlanPresenter<P>, 'json'>,
	{plan, outcome}: PlanWithOutcome<P>,
	{redactor}: Pick<Session, 'redactor'>,
	{format, output}: Pick<CommandContext, 'format' | 'output'>,
): void => {
	if (format === 'json') {
		output.json({plan: json(plan, {output, redactor}), outcome});
	}
};

/**
 * Builds, prints and confirms a plan. Returns the plan if it may run, or else an exit code. A dry run exits 3 if the
 * plan is blocked, otherwise 0.
 */
export const previewAndConfirmPlan = async <P extends {readonly verdict: 'go' | 'stop'}>(
	presenter: PlanPresenter<P>,
	context: CommandContext,
	session: Session,
	{planning, confirmation, dryRun}: PlanReviewRequest<P>,
): Promise<P | ExitCode> => {
	const {output, format} = context;
	const planned = await output.drain(planning);
	if (!planned.ok) {
		return output.problem(planned.problem);
	}

	const plan = planned.value;
	if (format !== 'json') {
		output.print(
			await presenter.text(plan, {output, redactor: session.redactor, full: context.flags.isSet('full')}),
		);
	}

	if (dryRun || presenter.isEmpty(plan)) {
		printPlanJson(presenter, {plan, outcome: null}, session, context);
		return plan.verdict === 'go' ? 0 : 3;
	}

	const planError = presenter.whyNot(plan, confirmation);
	const confirmed = planError === null && confirmation === null ? await presenter.ask(context, plan) : ok(null);
	const error = confirmed.ok ? planError : confirmed.problem;
	if (error === null) {
		return plan;
	}

	printPlanJson(presenter, {plan, outcome: null}, session, context);
	return output.problem(error);
};

/** Returns an error if the plan needs an interactive confirmation but there is no terminal. */
const findMissingTerminalError = (
	{canAsk, options}: Pick<CommandContext, 'canAsk' | 'options'>,
	{dryRun, confirmation}: Pick<ConfirmationOptions, 'dryRun' | 'confirmation'>,
	name: string,
): AppError | null =>
	dryRun || confirmation !== null || canAsk || options.readOnly || options.from !== null
		? null
		: fail(
				'no-terminal',
				'Cannot prompt for confirmation without a terminal.',
				`Review the plan with --dry-run, then pass --confirm ${name} --digest DIGEST.`,
			).problem;

/**
 * Returns the first error that prevents a plan from running, in this order: read-only session, missing or unsupported
 * Helm, confirmation mismatch, preflight blockers.
 * A stale plan is reported before blockers because the caller has not seen the new ones. A blocker's `label` is its
 * `--acknowledge` value.
 */
export const findPlanError = (
	{unavailable, verdict}: Pick<Plan, 'unavailable' | 'verdict'>,
	blockers: ReadonlyArray<PlanBlocker & {readonly label: string}>,
	confirmationCheck: Result<null>,
): AppError | null => {
	if (unavailable !== null) {
		return fail('read-only', unavailable.message).problem;
	}

	const [first] = blockers;
	if (first !== undefined && blockers.every(({code}) => code === 'helm-missing' || code === 'helm-unsupported')) {
		return fail(first.code === 'helm-missing' ? 'helm-missing' : 'helm-unsupported', first.message).problem;
	}

	if (!confirmationCheck.ok) {
		return confirmationCheck.problem;
	}

	if (verdict === 'go') {
		return null;
	}

	const labels = [...new Set(blockers.map(({label}) => label))];
	const canAcknowledge = blockers.every(({acknowledge}) => acknowledge !== null);
	return fail(
		'plan-stopped',
		`The plan is blocked: ${labels.join(', ')}. Nothing was run.`,
		canAcknowledge
			? `To accept the risk and proceed, pass ${labels.map(label => `--acknowledge ${label}`).join(' ')}`
			: null,
	).problem;
};

/** Returns the error that prevents a single-release plan from running, or null. */
export const findReleasePlanError = (plan: Plan, confirmation: Confirmation | null): AppError | null =>
	findPlanError(
		plan,
		getUnacknowledgedBlockers(plan).map(reason => ({...reason, label: reason.code})),
		confirmation === null ? ok(null) : checkConfirmation(confirmation, plan),
	);

/**
 * Opens a session and runs the action, but fails early if neither flags nor a terminal can confirm it. `confirmValue`
 * is the `--confirm` value that the error suggests.
 */
export const withActionSession = async (
	context: CommandContext,
	options: Pick<ConfirmationOptions, 'dryRun' | 'confirmation'>,
	confirmValue: string,
	runAction: (session: Session) => Promise<ExitCode>,
): Promise<ExitCode> => {
	const terminalError = findMissingTerminalError(context, options, confirmValue);
	if (terminalError !== null) {
		return context.output.problem(terminalError);
	}

	const session = await context.open();
	return session.ok ? runAction(session.value) : context.output.problem(session.problem);
};
