import type {Plan} from '../../core/plan/types.ts';
import {toSavedDiagnosis, type SavedDiagnosis} from '../../core/report/seen.ts';
import {formatUtcTime} from '../../core/text/times.ts';
import type {Session} from '../../ports/session.ts';
import {forwardProgress, type ProgressStep} from '../progress.ts';
import {triageRelease} from '../triage-release.ts';

/**
 * Captures the diagnosis for the backup, since it cannot be reproduced after the action. Returns null if triage fails,
 * which must not block the action.
 */
export async function * capturePriorDiagnosis(session: Session, {release: {namespace, name}}: Plan, signal: AbortSignal): AsyncGenerator<ProgressStep, SavedDiagnosis | null, void> {
	const result = yield * forwardProgress(triageRelease(session, {namespace, name, live: true}, signal));
	return result.ok ? toSavedDiagnosis(result.value.triage, formatUtcTime(session.clock.now())) : null;
}
