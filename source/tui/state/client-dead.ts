import type {Lock} from '../../release/history/types.ts';
import type {ReleaseName} from './effect.ts';
import type {UiSettings} from './environment.ts';
import type {LockOverride} from './intent.ts';

/**
 * Applies `--client-dead` to a lock. It covers only the release named on the command line, if any, and never a lock
 * taken after the UI started, which the user cannot have known about.
 *
 * `read.time` is the server time at the local time `read.at`, so a wrong local clock does not matter.
 */
export function getStartupOverride(
	{clientDead}: UiSettings,
	{namespace, name}: ReleaseName,
	{revision, since}: Pick<Lock, 'revision' | 'since'>,
	read: {readonly time: number | null; readonly at: number},
): LockOverride | null {
	if (clientDead === undefined) {
		return null;
	}

	const {reason, release, at} = clientDead;
	const isCovered = release === null || (release.name === name && release.namespace === namespace);
	const isNewer = since !== null && read.time !== null && Date.parse(since) > read.time - (read.at - at);
	return isCovered && !isNewer ? {revision, reason} : null;
}
