import {getUnacknowledgedBlockers} from '../../core/plan/reasons.ts';
import type {Plan} from '../../core/plan/types.ts';
import {fail, ok, type Result} from '../../core/problem/problem.ts';
import type {BackupFile} from '../../ports/file-system.ts';
import type {Session} from '../../ports/session.ts';
import {readJobLogs} from './read-job-logs.ts';

const logBackupLimits = {lines: 100_000, bytes: 1024 * 1024};

/**
 * Pod and container names cannot contain `_`, so the file name is unambiguous and cannot collide with a saved record or
 * resource.
 */
const formatLogBackupName = (pod: string, container: string): string => `_log_${pod}_${container}.txt`;

/**
 * Returns backup files with the logs of the Jobs that a plan deletes. Fails with `forbidden` if a log is unreadable,
 * unless the user acknowledged that.
 */
export const collectJobLogBackups = async ({cluster}: Pick<Session, 'cluster'>, plan: Plan, signal: AbortSignal): Promise<Result<readonly BackupFile[]>> => {
	const files: BackupFile[] = [];
	const isAcknowledged = plan.reasons.some(({code, acknowledged}) => code === 'log-unread' && acknowledged) && getUnacknowledgedBlockers(plan).length === 0;
	for (const {patch} of plan.steps) {
		if (cluster === null || patch?.subject !== 'object' || patch.operation !== 'delete' || patch.target.kind !== 'Job') {
			continue;
		}

		const {logs, isUnreadable: hasReadError} = await readJobLogs(cluster, patch.target, logBackupLimits, signal);
		if (hasReadError && !isAcknowledged) {
			return fail('forbidden', `Cannot back up the logs of ${patch.object}: they are no longer readable.`, 'Nothing was deleted. Review the updated plan.');
		}

		files.push(...logs.map(({pod, container, text}) => ({name: formatLogBackupName(pod, container), content: text})));
	}

	return ok(files);
};
