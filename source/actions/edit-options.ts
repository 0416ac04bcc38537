import {createCachedSession} from '../session/cache.ts';
import type {ReleaseQuery} from '../session/find-release.ts';
import type {Session} from '../session/types.ts';
import {forwardProgress, mapPartials, type AsyncTask} from '../shared/progress.ts';
import {ok} from '../shared/result.ts';
import {collectReleaseFacts} from '../triage/pipeline.ts';
import {detectEdit} from '../triage/repairs.ts';
import type {Option, Triage} from '../triage/types.ts';
import {diagnoseFacts} from './diagnose.ts';

const getOptions = ({findings}: Triage): readonly Option[] => findings.find(({row}) => row === 'drift')?.options ?? [];

/**
 * Lists the planned options to revert or keep the edits of one resource.
 * @yields The revert, while renders still look for the values that keep the edit.
 */
export async function* listEditOptions(
	session: Session,
	{address, ...release}: ReleaseQuery & {readonly address: string},
	signal: AbortSignal,
): AsyncTask<readonly Option[]> {
	const cachedSession = createCachedSession(session);
	const query = {...release, live: true, sampleLogs: false, findsClient: false, followsDependencies: false};
	const read = yield* forwardProgress(collectReleaseFacts(session, query, signal, cachedSession));
	if (!read.ok) {
		return read;
	}

	const diagnosis = yield* mapPartials(
		diagnoseFacts(cachedSession, read.value, signal, {scope: 'all', detect: facts => detectEdit(facts, address)}),
		partial => getOptions(partial).filter(({id}) => id === 'repair'),
	);
	return diagnosis.ok ? ok(getOptions(diagnosis.value)) : diagnosis;
}
