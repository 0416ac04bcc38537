import type {ActionRequest} from '../actions/action.ts';
import {isPreviousRunApplicable} from '../core/group/already.ts';
import {findTransitiveDependents} from '../core/group/dependencies.ts';
import {buildGroupPlan} from '../core/group/group-plan.ts';
import {buildGroupNotes} from '../core/group/notes.ts';
import {sortReleasesByDependencies} from '../core/group/order.ts';
import {findPreviousGroupRun, type PreviousGroupRun} from '../core/group/past-run.ts';
import type {GroupAction, GroupMember, GroupPlan} from '../core/group/types.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import {resolveGroupMembers, type GroupMemberRequest, type ResolvedGroupMember} from './group/locate.ts';
import {planGroupMember} from './group/rehearse-member.ts';
import {createProgressStep, type ProgressStep} from './progress.ts';
import {planningInterruptedFailure} from './rehearsed.ts';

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
	const all = new Set(releases.flatMap(release => [...findTransitiveDependents(release, session.config.dependencies)]));
	return [...all].filter(release => !known.has(release)).toSorted();
};

const toGroupMemberRequest = (release: string): GroupMemberRequest => {
	const slash = release.indexOf('/');
	return {namespace: release.slice(0, slash), name: release.slice(slash + 1), to: null};
};

/** `absent` lists dependents that are not installed. */
type ResolvedGroup = {readonly located: readonly ResolvedGroupMember[]; readonly absent: readonly ResolvedGroupMember[]};

/** Resolves the requested releases and, with `withDependents`, their dependents. */
async function * resolveGroup(session: Session, {releases, withDependents}: GroupInput, signal: AbortSignal): AsyncGenerator<ProgressStep, Result<ResolvedGroup>, void> {
	yield createProgressStep('finding releases');
	const requested = yield * resolveGroupMembers(session, releases, true, signal);
	if (!requested.ok || !withDependents) {
		return requested.ok ? ok({located: requested.value, absent: []}) : requested;
	}

	const dependentNames = listAdditionalDependents(session, requested.value.map(({release}) => release));
	const dependents = yield * resolveGroupMembers(session, dependentNames.map(release => toGroupMemberRequest(release)), false, signal);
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

const listMemberNames = (resolved: readonly ResolvedGroupMember[]): readonly string[] => resolved.map(({release}) => release);

const readPreviousGroupRun = async ({files, location}: Session, {located: resolved, absent}: ResolvedGroup, action: GroupAction): Promise<PreviousRunLookup> => {
	const read = await files.readJournal();
	return read.ok
		? {past: findPreviousGroupRun(read.value.entries, {action, releases: listMemberNames(resolved), absent: listMemberNames(absent)}, location), journal: null}
		: {past: null, journal: read.problem.message};
};

/** Rejects an acknowledgement for a release outside the group. */
const validateGroupAcknowledgements = ({acknowledge}: GroupInput, resolved: readonly ResolvedGroupMember[]): ReturnType<typeof fail> | null => {
	const unmatched = acknowledge.find(({release}) => resolved.every(member => member.release !== release));
	return unmatched === undefined ? null : fail('usage', `--acknowledge refers to ${unmatched.release}, which is not in this group.`, `Releases in this group: ${resolved.map(({release}) => release).join(', ')}.`);
};

/**
 * Plans one action across several releases, in the dependency order from the config file. Makes no changes.
 * Releases already in the target state are skipped. An interrupted or failed group resumes with the targets recorded in
 * the local journal.
 * Errors: `usage` (duplicate release, or acknowledgement outside the group), `not-found`, `interrupted` and errors from
 * `planGroupMember`.
 */
export async function * planGroup(session: Session, input: GroupInput, signal: AbortSignal): AsyncTask<GroupPlan> {
	const found = yield * resolveGroup(session, input, signal);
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
		const planned = yield * planGroupMember(session, {...member, to: member.to ?? chosen.get(release) ?? null}, {
			request,
			acknowledge: codes,
			groupMembers: ids,
			past: previousRun,
		}, signal);
		if (signal.aborted) {
			return planningInterruptedFailure;
		}

		if (!planned.ok) {
			return planned;
		}

		members.push({
			release,
			reference: member.reference,
			after,
			named: member.named,
			...planned.value,
		});
	}

	const resumes = previousRun?.began ?? null;
	return ok(buildGroupPlan({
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
	}));
}
