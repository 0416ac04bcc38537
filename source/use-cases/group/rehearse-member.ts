import type {ActionRequest} from '../../actions/action.ts';
import {getAction, getGroupSupport, planAction} from '../../actions/registry.ts';
import {alreadyAt, alreadyGone, chosenBefore} from '../../core/group/already.ts';
import type {PastRun} from '../../core/group/past-run.ts';
import type {GroupMember} from '../../core/group/types.ts';
import type {StopReason} from '../../core/plan/types.ts';
import {ok, type Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import {inside, type Progress} from '../progress.ts';
import type {Located} from './locate.ts';

type MemberInput = {
	readonly request: ActionRequest;
	/** Blocker codes that the user acknowledged for this release. */
	readonly acknowledge: readonly string[];
	/** All releases of the group. */
	readonly alongside: readonly string[];
	readonly past: PastRun | null;
};

type Rehearsed = Pick<GroupMember, 'from' | 'to' | 'skip' | 'plan' | 'reasons'>;

const skipped = (from: number | null, to: number | null, skip: string): Rehearsed => ({
	from,
	to,
	skip,
	plan: null,
	reasons: [],
});

const unplanned = (message: string): StopReason => ({
	code: 'target-missing',
	message,
	object: null,
	acknowledge: null,
	acknowledged: false,
});

const named = (release: string, progress: Progress): Progress => ({...progress, what: `${release}: ${progress.what}`});

/**
 * Plans one release of a group, or returns the reason to skip it. A release with no recommended revision gets a blocker
 * rather than an error, so that it is reported together with the other releases.
 */
export async function * rehearseMember(session: Session, located: Located, input: MemberInput, signal: AbortSignal): AsyncGenerator<Progress, Result<Rehearsed>, void> {
	const {release, history, missing, namespace, name} = located;
	const {request, acknowledge, alongside} = input;
	const group = getGroupSupport(request.kind);
	const hasRevision = getAction(request.kind).target === 'revision';
	const past = input.past?.members.get(release) ?? null;
	if (history === null || group.removesRelease) {
		const gone = past === null ? null : alreadyGone(history, past, input.past!.began);
		if (gone !== null) {
			return ok(skipped(past!.from, null, gone));
		}
	}

	if (history === null) {
		return missing!;
	}

	// The history cannot show that such an action is done, so a resumed group relies on the journal.
	if (!hasRevision && !group.removesRelease && past?.ended === 'succeeded') {
		return ok(skipped(past.from, null, `it was ${group.verb.past} by the run that began at ${input.past!.began}`));
	}

	const to = hasRevision ? located.to ?? (past === null ? null : chosenBefore(history, past)) : null;
	const there = to === null ? null : alreadyAt(history, to);
	if (there !== null) {
		return ok(skipped(history.believed.last, to, there));
	}

	const steps = inside(planAction(session, group.forMember(request, {to, alongside}), {namespace, name, acknowledge}, signal));
	for (;;) {
		const step = await steps.next();
		if (!step.done) {
			yield named(release, step.value);
			continue;
		}

		if (step.value.ok) {
			const plan = step.value.value;
			return ok({
				from: plan.from,
				to: plan.to,
				skip: null,
				plan,
				reasons: plan.reasons,
			});
		}

		const {problem} = step.value;
		return problem.code === 'plan-stopped'
			? ok({
				from: history.believed.last,
				to,
				skip: null,
				plan: null,
				reasons: [unplanned([problem.message, problem.hint].filter(text => text !== null).join(' '))],
			})
			: step.value;
	}
}
