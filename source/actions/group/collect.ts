import {findTransitiveDependents} from '../../config/types.ts';
import {parseReleaseAddress, type ReleaseAddress} from '../../release/address.ts';
import type {History} from '../../release/history/types.ts';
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
import {toPlanBlocker} from '../plan/blocker.ts';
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
import type {GroupMember, GroupPlan} from './types.ts';

export type GroupMemberRequest = {
	/** Null means the current namespace. */
	readonly namespace: string | null;
	readonly name: string;
	/** The rollback target, or null for the recommended revision. Ignored by uninstall. */
	readonly to: number | null;
};

type ResolvedGroupMember = Pick<GroupMember, 'release' | 'reference' | 'to' | 'named'> &
	ReleaseAddress & {
		/** Null if the release has no records. */
		readonly history: History | null;
		/** The lookup error, if the release was not found. */
		readonly missing: ReturnType<typeof fail> | null;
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

const skip = (from: number | null, to: number | null, reason: string): Result<MemberPlanResult> =>
	ok({from, to, skip: reason, plan: null, reasons: []});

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
		const uninstallSkipReason = previousRun && getUninstallSkipReason(history, previousRun, input.past!.began);
		if (uninstallSkipReason !== null) {
			return skip(previousRun!.from, null, uninstallSkipReason);
		}
	}

	if (history === null) {
		return missing!;
	}

	// The history cannot show that such an action is done, so a resumed group relies on the journal.
	if (!hasRevision && !group.removesRelease && previousRun?.ended === 'succeeded') {
		return skip(previousRun.from, null, `it was ${group.verb.past} by the run that began at ${input.past!.began}`);
	}

	const to = hasRevision
		? (member.to ?? (previousRun === null ? null : getPreviousRollbackTarget(history, previousRun)))
		: null;
	const rollbackSkipReason = to === null ? null : getRollbackSkipReason(history, to);
	if (rollbackSkipReason !== null) {
		return skip(history.helmView.last, to, rollbackSkipReason);
	}

	const memberRequest = group.forMember(request, {to, groupMembers: groupReleases});
	const planning = planAction(session, memberRequest, {namespace, name, acknowledge}, signal);
	const planned = yield* forwardProgress(mapPartials(planning, plan => plan, `${release}: `));
	if (planned.ok) {
		const plan = planned.value;
		return ok({from: plan.from, to: plan.to, skip: null, plan, reasons: plan.reasons});
	}

	const reasons = [
		toPlanBlocker({code: 'target-missing', message: formatErrorDetails(planned.problem).join(' ')}, []),
	];
	return planned.problem.code === 'plan-stopped'
		? ok({from: history.helmView.last, to, skip: null, plan: null, reasons})
		: planned;
}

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

const listMemberNames = (resolved: readonly ResolvedGroupMember[]): readonly string[] =>
	resolved.map(({release}) => release);

/** `absent` lists dependents that are not installed. */
type ResolvedGroup = {
	readonly located: readonly ResolvedGroupMember[];
	readonly absent: readonly ResolvedGroupMember[];
};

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

	const known = new Set(listMemberNames(requested.value));
	const all = new Set(
		[...known].flatMap(release => [...findTransitiveDependents(release, session.config.dependencies)]),
	);
	const added = [...all.difference(known)].toSorted().map(release => ({...parseReleaseAddress(release), to: null}));
	const dependents = yield* resolveGroupMembers(session, added, false, signal);
	if (!dependents.ok) {
		return dependents;
	}

	return ok({
		located: [...requested.value, ...dependents.value.filter(({history}) => history !== null)],
		absent: dependents.value.filter(({history}) => history === null),
	});
}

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
	const journal = await session.files.readJournal();
	const query = {action, releases: listMemberNames(found.value.located), absent: listMemberNames(found.value.absent)};
	const last = journal.ok ? findPreviousGroupRun(journal.value.entries, query, session.location) : null;
	const previousRun = last !== null && isPreviousRunApplicable(last, found.value.located, action) ? last : null;
	const wasInPreviousRun = ({release}: ResolvedGroupMember): boolean => previousRun?.members.has(release) === true;
	const resolved = [...found.value.located, ...found.value.absent.filter(member => wasInPreviousRun(member))];
	const absent = listMemberNames(found.value.absent.filter(member => !wasInPreviousRun(member)));
	const ids = listMemberNames(resolved);
	const unmatched = acknowledge.find(({release}) => !ids.includes(release));
	if (unmatched !== undefined) {
		return fail(
			'usage',
			`--acknowledge refers to ${unmatched.release}, which is not in this group.`,
			`Releases in this group: ${ids.join(', ')}.`,
		);
	}

	const {dependencies} = session.config;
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

	const context = {action, members, past: previousRun, absent, withDependents: input.withDependents};
	const notes = buildGroupNotes({...context, dependencies, journal: journal.ok ? null : journal.problem.message});
	const location = session.location.context ?? session.location.server ?? 'no context';
	return ok(buildGroupPlan({action, members, notes, resumes: previousRun?.began ?? null, location}));
}
