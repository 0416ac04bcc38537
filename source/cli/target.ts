import {findRelease, type ReleaseQuery} from '../session/find-release.ts';
import {loadHistory} from '../session/load-history.ts';
import type {Session} from '../session/types.ts';
import {ok, type AppErrorCode, type Result, type AppError} from '../shared/result.ts';
import {resolveTarget, resolveReleaseResources, type TriageTarget} from '../triage/target/resolve.ts';
import {describeTarget, toStandInQuery} from '../triage/target/workload.ts';
import type {CommandContext} from './command.ts';
import type {ReleaseArgument} from './parse/arguments.ts';

/** `denial` is set if the release's records cannot be read, and `target` then leads to its live resources. */
type Lookup<T> = {readonly target: TriageTarget | null; readonly found: T | null; readonly denial?: AppError};

/** As a release name, `deploy/api` is in a namespace `deploy` that is missing, denied or in conflict with `-n`. */
const notAReleaseCodes: ReadonlySet<AppErrorCode> = new Set(['not-found', 'forbidden', 'usage']);

/** Whether an argument that is not a valid release name may still name a resource or a URL. */
export const mayNameResource = ({positionals, flags}: Pick<CommandContext, 'positionals' | 'flags'>): boolean =>
	!flags.given('revision') && positionals.length === 1 && /^[^/@]+\/[^@]+$/u.test(positionals[0]!);

/**
 * Reads the release that the argument names or, if there is none, the release that owns the resource or host of that
 * name. `target` is null in the first case, and `found` is null for a resource without a release.
 */
export const readReleaseOrOwner = async <T>(
	session: Session,
	release: Result<ReleaseArgument>,
	{positionals, options, signal}: Pick<CommandContext, 'positionals' | 'options' | 'signal'>,
	read: (query: Pick<ReleaseArgument, 'namespace' | 'name'>) => Promise<Result<T>>,
): Promise<Result<Lookup<T>>> => {
	const direct = release.ok ? await read(release.value) : release;
	if (direct.ok || !notAReleaseCodes.has(direct.problem.code)) {
		return direct.ok ? ok({target: null, found: direct.value}) : direct;
	}

	const resolved = await resolveTarget(session, positionals[0]!, options, signal);
	if (!resolved.ok) {
		// A dotted release name, or a namespace named like a kind, deserves the suggestions for releases.
		const hasSuggestion = resolved.problem.code === 'not-found' && direct.problem.code === 'not-found';
		return hasSuggestion
			? {ok: false, problem: {...resolved.problem, hint: `${resolved.problem.hint}\n${direct.problem.hint}`}}
			: resolved;
	}

	const target = resolved.value;
	const withoutRecords = (found: TriageTarget, denial: AppError): Result<Lookup<T>> =>
		ok({target: {...found, readError: denial.message}, found: null, denial});
	if (target === null) {
		const isDenied = release.ok && direct.problem.code === 'forbidden';
		const live = isDenied ? await resolveReleaseResources(session, release.value, signal) : null;
		return live === null ? direct : withoutRecords(live, direct.problem);
	}

	const owner = target.release === null ? ok(null) : await read(target.release);
	if (owner.ok) {
		return ok({target, found: owner.value});
	}

	return owner.problem.code === 'forbidden' && target.objects.length > 0
		? withoutRecords(target, owner.problem)
		: owner;
};

async function findReleaseOrApplication(
	session: Session,
	query: ReleaseQuery,
	{output, signal}: Pick<CommandContext, 'signal' | 'output'>,
): Promise<Result<ReleaseQuery>> {
	const found = await output.drain(findRelease(session, query, signal));
	if (found.ok) {
		return ok({...query, namespace: found.value.namespace, name: found.value.name ?? query.name});
	}

	const standIn = {type: 'application'} as const;
	const application = notAReleaseCodes.has(found.problem.code)
		? await output.drain(loadHistory(session, {...query, standIn}, signal))
		: found;
	if (!application.ok) {
		return found;
	}

	const {namespace, name} = application.value.history.release;
	return ok({namespace, name, standIn});
}

/** Finds the release, application or workload to open in the UI. */
export const findInitialRelease = async (
	session: Session,
	release: Result<ReleaseArgument>,
	context: Pick<CommandContext, 'positionals' | 'options' | 'signal' | 'output'>,
): Promise<Result<ReleaseArgument & ReleaseQuery & {readonly notice?: string}>> => {
	const lookup = await readReleaseOrOwner(session, release, context, async query =>
		findReleaseOrApplication(session, query, context),
	);
	if (!lookup.ok) {
		return lookup;
	}

	const {target, found} = lookup.value;
	const opened = found ?? (await toStandInQuery(session, target!, context.signal));
	return ok({revision: null, ...opened, ...(target && {notice: describeTarget(target)})});
};
