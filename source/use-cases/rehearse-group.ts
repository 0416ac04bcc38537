import type {ActionRequest} from '../actions/action.ts';
import {stillCounts} from '../core/group/already.ts';
import {dependentsOf} from '../core/group/dependencies.ts';
import {groupPlanOf} from '../core/group/group-plan.ts';
import {groupNotes} from '../core/group/notes.ts';
import {orderOf} from '../core/group/order.ts';
import {lastRunOf, type PastRun} from '../core/group/past-run.ts';
import type {GroupAction, GroupMember, GroupPlan} from '../core/group/types.ts';
import {fail, ok, type Result} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {Steps} from '../ports/step.ts';
import {locateAll, type GroupRequest, type Located} from './group/locate.ts';
import {rehearseMember} from './group/rehearse-member.ts';
import {doing, type Progress} from './progress.ts';
import {interrupted} from './rehearsed.ts';

/** A blocker that the user acknowledged for one release of a group. */
type GroupAcknowledgement = {
	/** `NAMESPACE/NAME`. */
	readonly release: string;
	readonly code: string;
};

export type GroupInput = {
	readonly request: ActionRequest;
	readonly releases: readonly GroupRequest[];
	/** Also includes releases that depend on these, according to the config file. */
	readonly withDependents: boolean;
	/** Target revisions from an earlier preview, by release. Used when a release has no explicit revision. */
	readonly chosen: ReadonlyMap<string, number>;
	readonly acknowledge: readonly GroupAcknowledgement[];
};

const furtherOf = (session: Session, releases: readonly string[]): readonly string[] => {
	const known = new Set(releases);
	const all = new Set(releases.flatMap(release => [...dependentsOf(release, session.config.dependencies)]));
	return [...all].filter(release => !known.has(release)).toSorted();
};

const requestOf = (release: string): GroupRequest => {
	const slash = release.indexOf('/');
	return {namespace: release.slice(0, slash), name: release.slice(slash + 1), to: null};
};

/** `absent` lists dependents that are not installed. */
type Found = {readonly located: readonly Located[]; readonly absent: readonly Located[]};

/** Resolves the requested releases and, with `withDependents`, their dependents. */
async function * gather(session: Session, {releases, withDependents}: GroupInput, signal: AbortSignal): AsyncGenerator<Progress, Result<Found>, void> {
	yield doing('finding releases');
	const named = yield * locateAll(session, releases, true, signal);
	if (!named.ok || !withDependents) {
		return named.ok ? ok({located: named.value, absent: []}) : named;
	}

	const further = furtherOf(session, named.value.map(({release}) => release));
	const taken = yield * locateAll(session, further.map(release => requestOf(release)), false, signal);
	if (!taken.ok) {
		return taken;
	}

	return ok({
		located: [...named.value, ...taken.value.filter(({history}) => history !== null)],
		absent: taken.value.filter(({history}) => history === null),
	});
}

/** `journal` is the error message if the journal could not be read. */
type Remembered = {readonly past: PastRun | null; readonly journal: string | null};

const namesOf = (located: readonly Located[]): readonly string[] => located.map(({release}) => release);

const remember = async ({files, place}: Session, {located, absent}: Found, action: GroupAction): Promise<Remembered> => {
	const read = await files.readJournal();
	return read.ok
		? {past: lastRunOf(read.value.entries, {action, releases: namesOf(located), absent: namesOf(absent)}, place), journal: null}
		: {past: null, journal: read.problem.message};
};

/** Rejects an acknowledgement for a release outside the group. */
const strayOf = ({acknowledge}: GroupInput, located: readonly Located[]): ReturnType<typeof fail> | null => {
	const stray = acknowledge.find(({release}) => located.every(one => one.release !== release));
	return stray === undefined ? null : fail('usage', `--acknowledge refers to ${stray.release}, which is not in this group.`, `Releases in this group: ${located.map(({release}) => release).join(', ')}.`);
};

/**
 * Plans one action across several releases, in the dependency order from the config file. Makes no changes.
 * Releases already in the target state are skipped. An interrupted or failed group resumes with the targets recorded in
 * the local journal.
 * Errors: `usage` (duplicate release, or acknowledgement outside the group), `not-found`, `interrupted` and errors from
 * `planGroupMember`.
 */
export async function * rehearseGroup(session: Session, input: GroupInput, signal: AbortSignal): Steps<GroupPlan> {
	const found = yield * gather(session, input, signal);
	if (!found.ok) {
		return found;
	}

	const {request, acknowledge, chosen} = input;
	const action = request.kind;
	const {past: last, journal} = await remember(session, found.value, action);
	const past = last !== null && stillCounts(last, found.value.located, action) ? last : null;
	const wasIn = ({release}: Located): boolean => past?.members.has(release) === true;
	const located = [...found.value.located, ...found.value.absent.filter(one => wasIn(one))];
	const absent = namesOf(found.value.absent.filter(one => !wasIn(one)));
	const stray = strayOf(input, located);
	if (stray !== null) {
		return stray;
	}

	const {dependencies} = session.config;
	const ids = namesOf(located);
	const members: GroupMember[] = [];
	for (const {release, after} of orderOf(ids, dependencies, action)) {
		const one = located.find(candidate => candidate.release === release)!;
		const codes = acknowledge.filter(said => said.release === release).map(({code}) => code);
		const rehearsed = yield * rehearseMember(session, {...one, to: one.to ?? chosen.get(release) ?? null}, {
			request,
			acknowledge: codes,
			alongside: ids,
			past,
		}, signal);
		if (signal.aborted) {
			return interrupted;
		}

		if (!rehearsed.ok) {
			return rehearsed;
		}

		members.push({
			release,
			reference: one.reference,
			after,
			named: one.named,
			...rehearsed.value,
		});
	}

	const resumes = past?.began ?? null;
	return ok(groupPlanOf({
		action,
		members,
		notes: groupNotes({
			action,
			members,
			dependencies,
			absent,
			past,
			withDependents: input.withDependents,
			journal,
		}),
		resumes,
		place: session.place.context ?? session.place.server ?? 'no context',
	}));
}
