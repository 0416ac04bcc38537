import {getGroupSupport} from '../../actions/registry.ts';
import type {GroupAction, GroupMember} from '../../core/group/types.ts';
import type {HelmOutcome} from '../../core/plan/outcome.ts';
import type {Result} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {TaskUpdate} from '../../ports/step.ts';

/** `last` is the latest partial outcome, kept because an error result does not include one. */
type MemberExecutionResult = {readonly result: Result<HelmOutcome>; readonly last: HelmOutcome | null};

/**
 * Runs one release's plan with its own verification, backup and journal entries.
 * `stopSignal` takes effect only before the backup or during the final watch, so that it never leaves a release half
 * changed.
 * @yields Progress and partial outcomes.
 */
export async function * executeMember(session: Session, action: GroupAction, {plan}: GroupMember, stopSignal: AbortSignal): AsyncGenerator<TaskUpdate<HelmOutcome>, MemberExecutionResult, void> {
	const interruption = new AbortController();
	let lastOutcome: HelmOutcome | null = null;
	const onStop = (): void => {
		if (lastOutcome === null || lastOutcome.phase === 'watch') {
			interruption.abort();
		}
	};

	stopSignal.addEventListener('abort', onStop);
	if (stopSignal.aborted) {
		onStop();
	}

	try {
		const steps = getGroupSupport(action).execute(session, {plan: plan!}, interruption.signal);
		for (;;) {
			const step = await steps.next();
			if (step.done) {
				return {result: step.value, last: step.value.ok ? step.value.value : lastOutcome};
			}

			if (step.value.kind === 'partial') {
				lastOutcome = step.value.value;
				if (stopSignal.aborted) {
					onStop();
				}
			}

			yield step.value;
		}
	} finally {
		stopSignal.removeEventListener('abort', onStop);
	}
}
