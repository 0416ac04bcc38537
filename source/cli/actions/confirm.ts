import {matchesDigest, minDigestLength} from '../../actions/plan/build.ts';
import {failUnverifiedPlan} from '../../actions/plan/read-errors.ts';
import {acknowledgeableBlockerCodes, blockerCodes} from '../../actions/plan/blocker.ts';
import {canAcknowledge, formatAcknowledgement, type PlanSummary} from '../../actions/view/summary.ts';
import {defineBooleanFlag, defineValueFlag, type Flag} from '../../shared/flags.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import {safeText} from '../../shared/safe-text.ts';
import {CommandError} from '../command-error.ts';
import type {CommandContext} from '../command.ts';

/** A non-interactive confirmation, given with flags. */
type Confirmation = {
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
const parseConfirmation = ({flags}: Pick<CommandContext, 'flags'>): Confirmation | null => {
	const name = flags.text('confirm');
	const digest = flags.text('digest');
	const context = flags.text('confirm-context');
	if (name === null) {
		if (digest !== null || context !== null) {
			throw new CommandError(
				'usage',
				`--${digest === null ? 'confirm-context' : 'digest'} requires --confirm NAME.`,
				'Get the digest with --dry-run, then pass --confirm NAME --digest DIGEST.',
			);
		}

		return null;
	}

	if (digest === null) {
		throw new CommandError(
			'usage',
			'--confirm requires the digest of the plan you reviewed.',
			'Pass --digest DIGEST; --dry-run prints it.',
		);
	}

	if (digest.length < minDigestLength || !/^[0-9a-f]+$/iu.test(digest)) {
		throw new CommandError(
			'usage',
			`Invalid digest "${digest}": expected at least ${minDigestLength} hexadecimal characters.`,
			'Get the digest with --dry-run.',
		);
	}

	return {name, digest, context};
};

/** Parses `--acknowledge`. Errors: `usage` if a blocker code is unknown or cannot be acknowledged. */
const parseAcknowledgedCodes = (given: readonly string[]): readonly string[] => {
	const validCodes: readonly string[] = [...acknowledgeableBlockerCodes];
	const invalidCode = given.find(code => !validCodes.includes(code));
	if (invalidCode === undefined) {
		return given;
	}

	const knownCodes: readonly string[] = blockerCodes;
	throw new CommandError(
		'usage',
		knownCodes.includes(invalidCode)
			? `Blocker ${invalidCode} cannot be acknowledged: fix its cause instead.`
			: `Unknown blocker code "${invalidCode}".`,
		`Valid codes: ${validCodes.toSorted().join(', ')}.`,
	);
};

export type ConfirmationOptions = {
	readonly acknowledge: readonly string[];
	readonly confirmation: Confirmation | null;
	readonly dryRun: boolean;
};

/** Parses the flags that all actions share. Errors: `usage`. */
export const parseConfirmationOptions = (
	context: Pick<CommandContext, 'flags'>,
	codes = context.flags.list('acknowledge'),
): ConfirmationOptions => {
	const acknowledged = parseAcknowledgedCodes(codes);
	const confirmation = parseConfirmation(context);
	return {acknowledge: acknowledged, confirmation, dryRun: context.flags.isSet('dry-run')};
};

/** Flags shared by every command that changes the cluster. */
export const planFlags: readonly Flag[] = [
	defineBooleanFlag('dry-run', 'Only print the plan; exits 3 if it is blocked, otherwise 0'),
	defineBooleanFlag('full', 'Show every field, step, setting and note'),
	defineValueFlag('confirm NAME', 'text', 'Confirm with the release name instead of a prompt; requires --digest'),
	defineValueFlag('digest DIGEST', 'text', 'Digest of the plan you reviewed (at least 16 characters)'),
	defineValueFlag('confirm-context NAME', 'text', 'Confirm the kube context; required if it looks like production'),
	defineValueFlag('acknowledge CODE', 'list', 'Override one blocker (repeatable)'),
	defineBooleanFlag('require-recovery', 'Exit 3 unless the release is seen to recover after the action'),
];

/** Errors: `usage` (wrong name or context), `moved` (digest mismatch) and read errors. */
function checkConfirmation(
	given: Confirmation,
	{isGroup, confirm, context, digest, where, plans}: PlanSummary,
): Result<null> {
	const isCurrent = matchesDigest(given.digest, digest);
	const [readError] = plans.flatMap(plan => plan.readError ?? []);
	if (!isCurrent && readError !== undefined) {
		return failUnverifiedPlan(readError);
	}

	// A group's phrase changes with its plan.
	if (given.name !== confirm && (isCurrent || !isGroup)) {
		return fail(
			'usage',
			`--confirm is "${given.name}", but the ${isGroup ? 'plan is for' : 'release is'} ${confirm}.`,
			`${isGroup ? `Pass --confirm '${confirm}' to proceed. ` : ''}Nothing was run.`,
		);
	}

	if (context !== null && given.context !== context && (isCurrent || !isGroup)) {
		return fail(
			'usage',
			given.context === null
				? `${where} looks like production: its context must be confirmed too.`
				: `--confirm-context is "${given.context}", but the context is ${context}.`,
			`Pass --confirm-context ${context} if this is the intended cluster. Nothing was run.`,
		);
	}

	return isCurrent
		? ok(null)
		: fail(
				'moved',
				`The plan has changed since it was confirmed: its digest is now ${digest.slice(0, minDigestLength)}${isGroup ? `, for ${confirm}` : ''}.`,
				'The cluster, release records, resources or flags differ. Review the new plan with --dry-run. Nothing was run.',
			);
}

/** Asks for a protected context, each paused GitOps owner, and the release. Errors: `declined`, `interrupted`. */
async function promptForConfirmation(
	{ask, output, signal}: CommandContext,
	{where, purpose, context, owners, confirm, isGroup}: PlanSummary,
): Promise<Result<null>> {
	const prompts = [
		...(context === null ? [] : [{subject: 'the name of the context', expected: context}]),
		...owners.map(expected => ({subject: 'the name of the owner that you paused', expected})),
		{subject: isGroup ? confirm : 'the name of the release', expected: confirm},
	];
	for (const {subject, expected} of prompts) {
		const answer = await ask(
			safeText`${output.command(where)}: type ${output.command(subject)} to ${output.line(purpose)}:`,
		);
		if (signal.aborted) {
			return fail('interrupted', 'Interrupted. Nothing was run.');
		}

		const typed = answer?.trim() ?? '';
		if (typed !== expected) {
			return fail('declined', `${typed === '' ? 'Not confirmed' : `That is not ${subject}`}. Nothing was run.`);
		}
	}

	return ok(null);
}

/**
 * Checks that the plan may run, and prompts unless flags confirm it. A stale plan is reported before blockers, because
 * the caller has not seen the new ones.
 */
export async function confirmPlan(
	context: CommandContext,
	summary: PlanSummary,
	confirmation: Confirmation | null,
): Promise<Result<null>> {
	if (summary.unavailable !== null) {
		return fail('read-only', summary.unavailable.message);
	}

	const blockers = summary.blockers.filter(({acknowledged}) => !acknowledged);
	const [first] = blockers;
	if (first !== undefined && blockers.every(({code}) => code === 'helm-missing' || code === 'helm-unsupported')) {
		return fail(first.code === 'helm-missing' ? 'helm-missing' : 'helm-unsupported', first.message);
	}

	const confirmed = confirmation && checkConfirmation(confirmation, summary);
	if (confirmed?.ok === false || summary.verdict === 'go') {
		return confirmed ?? promptForConfirmation(context, summary);
	}

	const labels = [...new Set(blockers.map(blocker => formatAcknowledgement(blocker)))];
	const flags = labels.map(label => `--acknowledge ${label}`).join(' ');
	return fail(
		'plan-stopped',
		`The plan is blocked: ${labels.join(', ')}. Nothing was run.`,
		blockers.every(blocker => canAcknowledge(blocker)) ? `To accept the risk and proceed, pass ${flags}` : null,
	);
}
