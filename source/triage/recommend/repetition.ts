import type {RuleId} from '../../explain/types.ts';
import {getRevisionsVisibleToHelm} from '../../release/history/revisions.ts';
import type {History, Revision} from '../../release/history/types.ts';
import {parseRevisionError} from '../detect/operations/failure.ts';
import {findRollbackSource, isRollback} from '../revisions.ts';
import type {Option} from '../types.ts';

/** Unlike a timeout or an unavailable webhook, these recur until the request or the resource changes. */
const lastingRejections: ReadonlySet<RuleId | undefined> = new Set([
	'object-invalid',
	'immutable-field',
	'apply-conflict',
	'ownership-refused',
]);

/** The failed revisions that nothing else has followed. A failed rollback marks the one before it superseded. */
function listLatestFailures(history: History): readonly Revision[] {
	const revisions = getRevisionsVisibleToHelm(history);
	const end = revisions.findIndex(({completed}) => completed !== false);
	return end === -1 ? revisions : revisions.slice(0, end);
}

/** Whether the option is a rollback that was just rejected, with nothing added that would get it through. */
export function repeatsFailedRollback(history: History, {request}: Option): boolean {
	if (request?.action !== 'rollback' || request.release !== undefined) {
		return false;
	}

	const {to, forceConflicts = false, recreate = []} = request;
	return (
		!forceConflicts &&
		recreate.length === 0 &&
		listLatestFailures(history).some(
			failed =>
				isRollback(failed) &&
				findRollbackSource(history, failed) === to &&
				lastingRejections.has(parseRevisionError(failed)?.row),
		)
	);
}
