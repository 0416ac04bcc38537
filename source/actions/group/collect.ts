import {findTransitiveDependents} from '../../config/types.ts';
import {parseReleaseAddress} from '../../release/address.ts';
import type {History, ReleaseReference} from '../../release/history/types.ts';
import {loadHistory} from '../../session/load-history.ts';
import type {Session} from '../../session/types.ts';
import {
	createProgressStep,
	forwardProgress,
	mapPartials,
	type AsyncTask,
	type ProgressStep,
} from '../../shared/progress.ts';
import {fail, ok, type Result} from '../../shared/result.ts';
import type {ActionRequest} from '../action.ts';
import {formatErrorDetails} from '../execute/audit.ts';
import type {PlanBlocker} from '../plan/types.ts';
import {planningInterruptedFailure} from '../preflight/collect.ts';
import {getAction, getGroupSupport, planAction} from '../registry.ts';
import {buildGroupNotes, buildGroupPlan, sortReleasesByDependencies} from './plan.ts';
import {
	findPreviousGroupRun,
	getPreviousRollbackTarget,
	getRollbackSkipReason,
	getUninstallSkipReason,
	isPreviousRunApplicable,
	type PreviousGroupRun,
} from './resume.ts';
import type {GroupAction, GroupMember, GroupPlan} from './types.ts';

export type GroupMemberRequest = {
	/** Null means the current namespace. */
	readonly namespace: string | null;
	readonly name: string;
	/** The rollback target, or null for the recommended revision. Ignored by uninstall. */
	readonly to: number | null;
};

type ResolvedGroupMember = {
	/** `NAMESPACE/NAME`. */
	readonly release: string;
	readonly reference: ReleaseReference;
	readonly namespace: string;
	readonly name: string;
	readonly to: number | null;
	readonly named: boolean;
	/** Null if the release has no records. */
	readonly history: History | null;
	/** The lookup error, if the release was not found. */
	readonly missing: Extract<Result<never>, {readonly ok: false}> | null;
};

/**
 * Loads the history of each release in a group. A missing release is not an error yet, because an earlier run may have
 * uninstalled it.
 * Errors: `usage` for a duplicate release, and read errors.
 */
async function* resolveGroupMembers(
	session: Session,
	requests: readonly GroupMemberRequest[],
	isExplicit: boolean,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<readonly ResolvedGroupMember[]>, void> {
	const members: ResolvedGroupMember[] = [];
	for (const request of requests) {
		const loaded = yield* forwardProgress(loadHistory(session, request, signal));
		if (!loaded.ok && loaded.problem.code !== 'not-found') {
			return loaded;
		}

		const namespace =
			(loaded.ok ? loaded.value.history.release.namespace : null) ??
			request.namespace ??
			session.location.namespace;
		const {name, to} = request;
		const history = loaded.ok ? loaded.value.history : null;
		const member: ResolvedGroupMember = {
			release: `${namespace}/${name}`,
			reference: history?.release ?? {namespace, name, revision: null, driver: session.driver ?? 'secret'},
			namespace,
			name,
			to,
			named: isExplicit,
			history,
			missing: loaded.ok ? null : loaded,
		};
		if (members.some(({release}) => release === member.release)) {
			return fail(
				'usage',
				`Release ${member.release} is specified more than once.`,
				'Remove the duplicate argument.',
			);
		}

		members.push(member);
	}

	return ok(members);
}

type MemberPlanInput = {
	readonly request: ActionRequest;
	/** Blocker codes that the user acknowledged for this release. */
	readonly acknowledge: readonly string[];
	/** All releases of the group. */
	readonly groupMembers: readonly string[];
	readonly past: PreviousGroupRun | null;
};

type MemberPlanResult = Pick<GroupMember, 'from' | 'to' | 'skip' | 'plan' | 'reasons'>;

const createSkippedMember = (from: number | null, to: number | null, skip: string): MemberPlanResult => ({
	from,
	to,
	skip,
	plan: null,
	reasons: [],
});

const createMissingTargetBlocker = (message: string): PlanBlocker => ({
	code: 'target-missing',
	message,
	object: null,
	acknowledge: null,
	acknowledged: false,
});

/**
 * Plans one release of a group, or returns the reason to skip it. A release with no recommended revision gets a blocker
 * rather than an error, so that it is reported together with the other releases.
 */
async function* planGroupMember(
	session: Session,
	member: ResolvedGroupMember,
	input: MemberPlanInput,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<MemberPlanResult>, void> {
	const {release, history, missing, namespace, name} = member;
	const {request, acknowledge, groupMembers: groupReleases} = input;
	const group = getGroupSupport(request.kind);
	const hasRevision = getAction(request.kind).target === 'revision';
	const previousRun = input.past?.members.get(release) ?? null;
	if (history === null || group.removesRelease) {
		const uninstallSkipReason =
			previousRun === null ? null : getUninstallSkipReason(history, previousRun, input.past!.began);
		if (uninstallSkipReason !== null) {
			return ok(createSkippedMember(previousRun!.from, null, uninstallSkipReason));
		}
	}

	if (history === null) {
		return missing!;
	}

	// The history cannot show that such an action is done, so a resumed group relies on the journal.
	if (!hasRevision && !group.removesRelease && previousRun?.ended === 'succeeded') {
		return ok(
			createSkippedMember(
				previousRun.from,
				null,
				`it was ${group.verb.past} by the run that began at ${input.past!.began}`,
			),
		);
	}

	const to = hasRevision
		? (member.to ?? (previousRun === null ? null : getPreviousRollbackTarget(history, previousRun)))
		: null;
	const rollbackSkipReason = to === null ? null : getRollbackSkipReason(history, to);
	if (rollbackSkipReason !== null) {
		return ok(createSkippedMember(history.helmView.last, to, rollbackSkipReason));
	}

	const memberRequest = group.forMember(request, {to, groupMembers: groupReleases});
	const planning = planAction(session, memberRequest, {namespace, name, acknowledge}, signal);
	const planned = yield* forwardProgress(mapPartials(planning, plan => plan, `${release}: `));
	if (planned.ok) {
		const plan = planned.value;
		return ok({from: plan.from, to: plan.to, skip: null, plan, reasons: plan.reasons});
	}

	const reasons = [createMissingTargetBlocker(formatErrorDetails(planned.problem).join(' '))];
	return planned.problem.code === 'plan-stopped'
		? ok({from: history.helmView.last, to, skip: null, plan: null, reasons})
		: planned;
}

/** A blocker that the user acknowledged for one release of a group. */
type GroupAcknowledgement = {
	/** `NAMESPACE/NAME`. */
	readonly release: string;
	readonly code: string;
};

export type GroupInput = {
	readonly request: ActionRequest;
	readonly releases: readonly GroupMemberRequest[];
	/** Also includes releases that depend on these, according to the config file. */
	readonly withDependents: boolean;
	/** Target revisions from an earlier preview, by release. Used when a release has no explicit revision. */
	readonly chosen: ReadonlyMap<string, number>;
	readonly acknowledge: readonly GroupAcknowledgement[];
};

const listAdditionalDependents = (session: Session, releases: readonly string[]): readonly string[] => {
	const known = new Set(releases);
	const all = new Set(
		releases.flatMap(release => [...findTransitiveDependents(release, session.config.dependencies)]),
	);
	return [...all].filter(release => !known.has(release)).toSorted();
};

const toGroupMemberRequest = (release: string): GroupMemberRequest => ({...parseReleaseAddress(release), to: null});

/** `absent` lists dependents that are not installed. */
type ResolvedGroup = {
	readonly located: readonly ResolvedGroupMember[];
	readonly absent: readonly ResolvedGroupMember[];
};

/** Resolves the requested releases and, with `withDependents`, their dependents. */
async function* resolveGroup(
	session: Session,
	{releases, withDependents}: GroupInput,
	signal: AbortSignal,
): AsyncGenerator<ProgressStep, Result<ResolvedGroup>, void> {
	yield createProgressStep('finding releases');
	const requested = yield* resolveGroupMembers(session, releases, true, signal);
	if (!requested.ok || !withDependents) {
		return requested.ok ? ok({located: requested.value, absent: []}) : requested;
	}

	const dependentNames = listAdditionalDependents(
		session,
		requested.value.map(({release}) => release),
	);
	const dependents = yield* resolveGroupMembers(
		session,
		dependentNames.map(release => toGroupMemberRequest(release)),
		false,
		signal,
	);
	if (!dependents.ok) {
		return dependents;
	}

	return ok({
		located: [...requested.value, ...dependents.value.filter(({history}) => history !== null)],
		absent: dependents.value.filter(({history}) => history === null),
	});
}

/** `journal` is the error message if the journal could not be read. */
type PreviousRunLookup = {readonly past: PreviousGroupRun | null; readonly journal: string | null};

const listMemberNames = (resolved: readonly ResolvedGroupMember[]): readonly string[] =>
	resolved.map(({release}) => release);

const readPreviousGroupRun = async (
	{files, location}: Session,
	{located: resolved, absent}: ResolvedGroup,
	action: GroupAction,
): Promise<PreviousRunLookup> => {
	const read = await files.readJournal();
	return read.ok
		? {
				past: findPreviousGroupRun(
					read.value.entries,
					{action, releases: listMemberNames(resolved), absent: listMemberNames(absent)},
					location,
				),
				journal: null,
			}
		: {past: null, journal: read.problem.message};
};

/** Rejects an acknowledgement for a release outside the group. */
const validateGroupAcknowledgements = (
	{acknowledge}: GroupInput,
	resolved: readonly ResolvedGroupMember[],
): ReturnType<typeof fail> | null => {
	const unmatched = acknowledge.find(({release}) => resolved.every(member => member.release !== release));
	return unmatched === undefined
		? null
		: fail(
				'usage',
				`--acknowledge refers to ${unmatched.release}, which is not in this group.`,
				`Releases in this group: ${resolved.map(({release}) => release).join(', ')}.`,
			);
};

/**
 * Plans one action across several releases, in the dependency order from the config file. Makes no changes.
 * Releases already in the target state are skipped. An interrupted or failed group resumes with the targets recorded in
 * the local journal.
 * Errors: `usage` (duplicate release, or acknowledgement outside the group), `not-found`, `interrupted` and errors from
 * `planGroupMember`.
 */
export async function* planGroup(session: Session, input: GroupInput, signal: AbortSignal): AsyncTask<GroupPlan> {
	const found = yield* resolveGroup(session, input, signal);
	if (!found.ok) {
		return found;
	}

	const {request, acknowledge, chosen} = input;
	const action = request.kind;
	const {past: last, journal: journalError} = await readPreviousGroupRun(session, found.value, action);
	const previousRun = last !== null && isPreviousRunApplicable(last, found.value.located, action) ? last : null;
	const wasInPreviousRun = ({release}: ResolvedGroupMember): boolean => previousRun?.members.has(release) === true;
	const resolved = [...found.value.located, ...found.value.absent.filter(member => wasInPreviousRun(member))];
	const absent = listMemberNames(found.value.absent.filter(member => !wasInPreviousRun(member)));
	const unmatched = validateGroupAcknowledgements(input, resolved);
	if (unmatched !== null) {
		return unmatched;
	}

	const {dependencies} = session.config;
	const ids = listMemberNames(resolved);
	const members: GroupMember[] = [];
	for (const {release, after} of sortReleasesByDependencies(ids, dependencies, action)) {
		const member = resolved.find(candidate => candidate.release === release)!;
		const codes = acknowledge.filter(acknowledgement => acknowledgement.release === release).map(({code}) => code);
		const planned = yield* planGroupMember(
			session,
			{...member, to: member.to ?? chosen.get(release) ?? null},
			{request, acknowledge: codes, groupMembers: ids, past: previousRun},
			signal,
		);
		if (signal.aborted) {
			return planningInterruptedFailure;
		}

		if (!planned.ok) {
			return planned;
		}

		members.push({release, reference: member.reference, after, named: member.named, ...planned.value});
	}

	const resumes = previousRun?.began ?? null;
	return ok(
		buildGroupPlan({
			action,
			members,
			notes: buildGroupNotes({
				action,
				members,
				dependencies,
				absent,
				past: previousRun,
				withDependents: input.withDependents,
				journal: journalError,
			}),
			resumes,
			location: session.location.context ?? session.location.server ?? 'no context',
		}),
	);
}
