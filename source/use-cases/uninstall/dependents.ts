import {groupRecordsByRelease, buildReleaseRow} from '../../core/ledger/group-releases.ts';
import type {DependentRelease} from '../../core/plan/uninstall/facts.ts';
import type {Session} from '../../ports/session.ts';
import {findRelease} from '../find-release.ts';
import {drainSteps} from '../progress.ts';
import {withCachedPayload} from '../read-records.ts';

/**
 * Checks record metadata for which of these releases are installed. A failed lookup is included with `seen: false`.
 * Releases uninstalled with `--keep-history` are omitted.
 */
export const findInstalledDependents = async (session: Session, releases: readonly string[], signal: AbortSignal): Promise<readonly DependentRelease[]> => {
	const dependents = await Promise.all(releases.map(async (release): Promise<DependentRelease | null> => {
		const slash = release.indexOf('/');
		const found = await drainSteps(findRelease(session, {namespace: release.slice(0, slash), name: release.slice(slash + 1)}, signal));
		if (!found.ok) {
			return found.problem.code === 'not-found' ? null : {release, seen: false};
		}

		const [summary] = groupRecordsByRelease(found.value.objects.map(object => withCachedPayload(session, object))).map(group => buildReleaseRow(group));
		return summary?.status === 'uninstalled' ? null : {release, seen: true};
	}));
	return dependents.filter(dependent => dependent !== null);
};
