import type {ReleaseReference} from '../core/ledger/types.ts';
import {suggestRepairs} from '../core/plan/repair/fixes.ts';
import type {RepairSuggestion} from '../core/plan/repair/types.ts';
import {ok} from '../core/problem/problem.ts';
import type {Session} from '../ports/session.ts';
import type {AsyncTask} from '../ports/step.ts';
import type {ReleaseQuery} from './find-release.ts';
import {forwardProgress} from './progress.ts';
import {collectReleaseFacts} from './triage-release.ts';

type AvailableRepairs = {readonly release: ReleaseReference; readonly offers: readonly RepairSuggestion[]};

/** Lists the repairs that apply to a release, each with its evidence, effect and command. */
export async function * listRepairs(session: Session, {namespace, name}: ReleaseQuery, signal: AbortSignal): AsyncTask<AvailableRepairs> {
	const read = yield * forwardProgress(collectReleaseFacts(session, {namespace, name, live: true}, signal));
	return read.ok ? ok({release: read.value.history.release, offers: suggestRepairs(read.value.facts)}) : read;
}
