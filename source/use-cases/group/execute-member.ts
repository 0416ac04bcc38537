import {getGroupSupport} from '../../actions/registry.ts';
import type {GroupAction, GroupMember} from '../../core/group/types.ts';
import type {HelmOutcome} from '../../core/plan/outcome.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {Step} from '../../ports/step.ts';

/** `last` is the latest partial outcome, kept because an error result does not include one. */
type MemberEnd = {readonly result: Result<HelmOutcome>; readonly last: HelmOutcome | null};

/**
 * Runs one release's plan with its own verification, backup and journal entries.
 * `stopSignal` takes effect only before the backup or during the final watch, so that it never leaves a release half
 * changed.
 * @yields Progress and partial outcomes.
 */
export async function * executeMember(session: Session, action: GroupAction, {plan}: GroupMember, stop: AbortSignal): AsyncGenerator<Step<HelmOutcome>, MemberEnd, void> {
	const interruption = new AbortController();
	let last: HelmOutcome | null = null;
	const onStop = (): void => {
		if (last === null || last.phase === 'watch') {
			interruption.abort();
		}
	};

	stop.addEventListener('abort', onStop);
	if (stop.aborted) {
		onStop();
	}

	try {
		const steps = getGroupSupport(action).execute(session, {plan: plan!}, interruption.signal);
		for (;;) {
			const step = await steps.next();
			if (step.done) {
				return {result: step.value, last: step.value.ok ? step.value.value : last};
			}

			if (step.value.kind === 'partial') {
				last = step.value.value;
				if (stop.aborted) {
					onStop();
				}
			}

			yield step.value;
		}
	} finally {
		stop.removeEventListener('abort', onStop);
	}
}
