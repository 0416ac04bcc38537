import type {RepairSuggestion} from '../../core/plan/repair/types.ts';
import {ok} from '../../core/problem/problem.ts';
import type {Session} from '../../ports/session.ts';
import type {AsyncTask} from '../../ports/step.ts';
import {listRepairs} from '../../use-cases/list-repairs.ts';
import {forwardProgress} from '../../use-cases/progress.ts';
import type {ReleaseName} from '../state/effect.ts';

export async function * loadRepairOptions(session: Session, release: ReleaseName, signal: AbortSignal): AsyncTask<readonly RepairSuggestion[]> {
	const result = yield * forwardProgress(listRepairs(session, release, signal));
	return result.ok ? ok(result.value.offers) : result;
}
