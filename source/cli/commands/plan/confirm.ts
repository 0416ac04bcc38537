import {getContextToConfirm} from '../../../core/plan/context-to-confirm.ts';
import {matchesDigest, minDigestLength} from '../../../core/plan/digest.ts';
import {listOwnersToConfirm} from '../../../core/plan/owners-to-name.ts';
import {acknowledgeableBlockerCodes, blockerCodes} from '../../../core/plan/stops/stop.ts';
import type {Plan} from '../../../core/plan/types.ts';
import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import {safeText} from '../../../core/text/shown.ts';
import type {CommandContext} from '../../command.ts';
import {runConfirmationPrompts, type ConfirmationPrompt} from './type-to-confirm.ts';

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
			: fail('usage', `--${digest === null ? 'confirm-context' : 'digest'} requires --confirm NAME.`, 'Get the digest with --dry-run, then pass --confirm NAME --digest DIGEST.');
	}

	if (digest === null) {
		return fail('usage', '--confirm requires the digest of the plan you reviewed.', 'Pass --digest DIGEST; --dry-run prints it.');
	}

	return digest.length < minDigestLength || !/^[0-9a-f]+$/iv.test(digest)
		? fail('usage', `Invalid digest "${digest}": expected at least ${minDigestLength} hexadecimal characters.`, 'Get the digest with --dry-run.')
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
	return fail('usage', knownCodes.includes(invalidCode) ? `Blocker ${invalidCode} cannot be acknowledged: fix its cause instead.` : `Unknown blocker code "${invalidCode}".`, `Valid codes: ${validCodes.toSorted().join(', ')}.`);
};

/** Verifies `--confirm-context`. `expected` is null unless the context is protected. Errors: `usage`. */
export const checkConfirmedContext = (given: string | null, expected: string | null, location: string): Result<null> => expected === null || given === expected
	? ok(null)
	: fail('usage', given === null ? `${location} looks like production: its context must be confirmed too.` : `--confirm-context is "${given}", but the context is ${expected}.`, `Pass --confirm-context ${expected} if this is the intended cluster. Nothing was run.`);

/**
 * Verifies the confirmation flags against the current plan. Errors: `usage` (wrong release or context), `moved` (digest
 * mismatch).
 */
export const checkConfirmation = ({name, digest, context}: Confirmation, plan: Plan): Result<null> => {
	if (name !== plan.release.name) {
		return fail('usage', `--confirm is "${name}", but the release is ${plan.release.name}.`, 'Nothing was run.');
	}

	const contextCheck = checkConfirmedContext(context, getContextToConfirm(plan), plan.where);
	if (!contextCheck.ok) {
		return contextCheck;
	}

	return matchesDigest(digest, plan.digest)
		? ok(null)
		: fail('moved', `The plan has changed since it was confirmed: its digest is now ${plan.digest.slice(0, minDigestLength)}.`, 'The cluster, release records, resources or flags differ. Review the new plan with --dry-run. Nothing was run.');
};

/**
 * Prompts for the names of the context (if protected), each paused GitOps owner and the release. Errors: `declined` on
 * a mismatch.
 */
export const promptForConfirmation = async (context: Pick<CommandContext, 'ask' | 'output' | 'signal'>, plan: Plan, purpose: string): Promise<Result<null>> => {
	const createNamePrompt = (subject: string, text: string): ConfirmationPrompt => ({what: safeText`the name of the ${context.output.text(subject)}`, text, inputError: `That is not the name of the ${subject}.`});
	const protectedContext = getContextToConfirm(plan);
	return runConfirmationPrompts(context, {where: plan.where, activity: context.output.line(purpose)}, [
		...protectedContext === null ? [] : [createNamePrompt('context', protectedContext)],
		...listOwnersToConfirm(plan).map(owner => createNamePrompt('owner that you paused', owner)),
		createNamePrompt('release', plan.release.name),
	]);
};

export type ConfirmationOptions = {readonly acknowledge: readonly string[]; readonly confirmation: Confirmation | null; readonly dryRun: boolean};

/** Parses the flags that all actions share. Errors: `usage`. */
export const parseConfirmationOptions = (context: Pick<CommandContext, 'flags'>): Result<ConfirmationOptions> => {
	const acknowledged = parseAcknowledgedCodes(context);
	if (!acknowledged.ok) {
		return acknowledged;
	}

	const confirmation = parseConfirmation(context);
	return confirmation.ok ? ok({acknowledge: acknowledged.value, confirmation: confirmation.value, dryRun: context.flags.isSet('dry-run')}) : confirmation;
};
