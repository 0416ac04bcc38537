import {contextToConfirm} from '../../../core/plan/context-to-confirm.ts';
import {matchesDigest, shortestDigest} from '../../../core/plan/digest.ts';
import {ownersToName} from '../../../core/plan/owners-to-name.ts';
import {acknowledgeable, stopCodes} from '../../../core/plan/stops/stop.ts';
import type {Plan} from '../../../core/plan/types.ts';
import {fail, ok, type Result} from '../../../core/problem/problem.ts';
import {shown} from '../../../core/text/shown.ts';
import type {Context} from '../../command.ts';
import {typeToConfirm, type Wanted} from './type-to-confirm.ts';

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
export const readConfirmation = ({flags}: Pick<Context, 'flags'>): Result<Confirmation | null> => {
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

	return digest.length < shortestDigest || !/^[0-9a-f]+$/iv.test(digest)
		? fail('usage', `Invalid digest "${digest}": expected at least ${shortestDigest} hexadecimal characters.`, 'Get the digest with --dry-run.')
		: ok({name, digest, context});
};

/** Parses `--acknowledge`. Errors: `usage` if a blocker code is unknown or cannot be acknowledged. */
const readAcknowledged = ({flags}: Pick<Context, 'flags'>): Result<readonly string[]> => {
	const given = flags.list('acknowledge');
	const liftable: readonly string[] = [...acknowledgeable];
	const wrong = given.find(code => !liftable.includes(code));
	if (wrong === undefined) {
		return ok(given);
	}

	const known: readonly string[] = stopCodes;
	return fail('usage', known.includes(wrong) ? `Blocker ${wrong} cannot be acknowledged: fix its cause instead.` : `Unknown blocker code "${wrong}".`, `Valid codes: ${liftable.toSorted().join(', ')}.`);
};

/** Verifies `--confirm-context`. `expected` is null unless the context is protected. Errors: `usage`. */
export const checkContext = (given: string | null, wanted: string | null, where: string): Result<null> => wanted === null || given === wanted
	? ok(null)
	: fail('usage', given === null ? `${where} looks like production: its context must be confirmed too.` : `--confirm-context is "${given}", but the context is ${wanted}.`, `Pass --confirm-context ${wanted} if this is the intended cluster. Nothing was run.`);

/**
 * Verifies the confirmation flags against the current plan. Errors: `usage` (wrong release or context), `moved` (digest
 * mismatch).
 */
export const checkConfirmation = ({name, digest, context}: Confirmation, plan: Plan): Result<null> => {
	if (name !== plan.release.name) {
		return fail('usage', `--confirm is "${name}", but the release is ${plan.release.name}.`, 'Nothing was run.');
	}

	const held = checkContext(context, contextToConfirm(plan), plan.where);
	if (!held.ok) {
		return held;
	}

	return matchesDigest(digest, plan.digest)
		? ok(null)
		: fail('moved', `The plan has changed since it was confirmed: its digest is now ${plan.digest.slice(0, shortestDigest)}.`, 'The cluster, release records, resources or flags differ. Review the new plan with --dry-run. Nothing was run.');
};

/**
 * Prompts for the names of the context (if protected), each paused GitOps owner and the release. Errors: `declined` on
 * a mismatch.
 */
export const askConfirmation = async (context: Pick<Context, 'ask' | 'output' | 'signal'>, plan: Plan, purpose: string): Promise<Result<null>> => {
	const named = (what: string, text: string): Wanted => ({what: shown`the name of the ${context.output.text(what)}`, text, wrong: `That is not the name of the ${what}.`});
	const guarded = contextToConfirm(plan);
	return typeToConfirm(context, {where: plan.where, deed: context.output.line(purpose)}, [
		...guarded === null ? [] : [named('context', guarded)],
		...ownersToName(plan).map(owner => named('owner that you paused', owner)),
		named('release', plan.release.name),
	]);
};

export type Said = {readonly acknowledge: readonly string[]; readonly confirmation: Confirmation | null; readonly dryRun: boolean};

/** Parses the flags that all actions share. Errors: `usage`. */
export const readSaid = (context: Pick<Context, 'flags'>): Result<Said> => {
	const acknowledged = readAcknowledged(context);
	if (!acknowledged.ok) {
		return acknowledged;
	}

	const confirmation = readConfirmation(context);
	return confirmation.ok ? ok({acknowledge: acknowledged.value, confirmation: confirmation.value, dryRun: context.flags.yes('dry-run')}) : confirmation;
};
