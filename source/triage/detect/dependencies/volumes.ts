/** Traces the failure of an application to the data on a PersistentVolumeClaim. */
import {listClaimMounts, listClaimNames} from '../../../graph/claims.ts';
import {getLabels, getName, isPodReady, textAt, timeAt} from '../../../kubernetes/fields.ts';
import type {ApiObject} from '../../../shared/json.ts';
import {formatUtcTime} from '../../../shared/time.ts';
import {
	authenticationErrorPattern,
	dataVersionErrorPattern,
	fileModeErrorPattern,
	lockErrorPattern,
	listPaths,
	mentionsPath,
} from '../../facts/failure-kinds.ts';
import {findDependencies} from '../../resources/dependencies.ts';
import {findWorkload, listLive} from '../../resources/lookup.ts';
import {getCreationTime, listRecentRevisions, maxFailureDelayMs} from '../../revisions.ts';
import type {Facts} from '../../types.ts';
import {buildChartFix, formatResource, observe} from '../../causes/cause.ts';
import {createDeadlockCause} from '../rollouts/rollout-deadlock.ts';
import type {Cause, ChangeSearch} from '../../causes/types.ts';
import {explainFailure, quoteError} from './explain-failure.ts';
import {findLogEntry} from './log-search.ts';

/** A failing pod, and the claim that its error is about. */
type ClaimFailure = {readonly cause: Cause; readonly text: string; readonly pod: ApiObject; readonly claim: string};

const toClaim = (name: string) => ({kind: 'PersistentVolumeClaim', name});

/** An error that names only paths outside of a claim is not about it. */
function findClaimInError(pod: ApiObject, {container, text}: NonNullable<Cause['error']>): string | undefined {
	const hasPath = listPaths(text.split('\n')[0]!).length > 0;
	return listClaimMounts(pod).find(
		mount => mount.container === container && (!hasPath || mentionsPath(text, mount.path)),
	)?.claim;
}

/** ReadWriteOnce lets any number of pods on one node mount a volume, so only the application notices. */
function detectSharedClaim(facts: Facts, {cause, text, pod, claim}: ClaimFailure): Cause | null {
	const workload = findWorkload(facts, cause.resource)!;
	const holder = listLive(facts, 'Pod', workload.namespace)?.find(
		other => getName(other) !== getName(pod) && isPodReady(other) && listClaimNames(other).includes(claim),
	);
	// Programs often name the lock first, and then exit with a more general error.
	if (
		holder === undefined ||
		!(lockErrorPattern.test(text) || findLogEntry(facts, workload, line => lockErrorPattern.test(line)))
	) {
		return null;
	}

	const lock = `the lock on ${formatResource(toClaim(claim))}`;
	const isOldPod =
		workload.pods?.some(other => getName(other) === getName(holder)) &&
		getLabels(holder)['pod-template-hash'] !== getLabels(pod)['pod-template-hash'];
	if (isOldPod && (textAt(workload.live, 'spec.replicas') ?? '1') === '1') {
		return createDeadlockCause(facts, workload, [holder], `${lock}, which the old pod holds`);
	}

	return explainFailure(cause, {
		code: 'claim-shared',
		summary: `${formatResource(workload)} cannot get ${lock}, which pod ${getName(holder)} also mounts`,
		suspects: [{resource: cause.resource, path: /^spec\.replicas|\.volumes/u}],
		fixes: [
			buildChartFix(
				'Run one replica, or give each pod a claim of its own',
				'Do not delete the lock file instead: two writers would corrupt the data.',
			),
		],
	});
}

/** Errors about stored files: a full disk, damaged data or a leftover lock. */
const storedDataErrorPattern =
	/no space left|disk (?:is )?full|disk quota exceeded|corrupt|bad file format|wrong signature|invalid (?:magic|checksum)|valid checkpoint|image is malformed|(?:lock|pid) ?file .*(?:exists|is empty)|stale (?:lock|pid)/iu;

function detectUnusableData({cause, text, pod, claim}: ClaimFailure, search: ChangeSearch): Cause | null {
	const isFileMode = fileModeErrorPattern.test(text);
	if (!isFileMode && !storedDataErrorPattern.test(text)) {
		return null;
	}

	// Undoing a changed mount leads back to other files, and the previous version may be able to read these.
	const changes = search.listLikelyChanges(cause);
	if (!isFileMode && changes.some(({path}) => /\.volume|\.image$/u.test(path))) {
		return null;
	}

	const explanation = `The files are on ${formatResource(toClaim(claim))}, which a rollback does not change.`;
	const restoreModes = buildChartFix(
		'Restore the file modes with chmod in an init container',
		'Also set fsGroupChangePolicy: OnRootMismatch, or fsGroup changes the modes at every start.',
	);
	return explainFailure(cause, {
		code: 'volume-data-unusable',
		summary: `${formatResource(cause.resource)} cannot use its data on ${formatResource(toClaim(claim))}: ${quoteError(cause)}`,
		changes,
		survivesRollback: explanation,
		fixes: isFileMode && textAt(pod, 'spec.securityContext.fsGroup') !== null ? [restoreModes] : [],
		avoid: [`Do not expect a rollback to help. ${explanation}`],
	});
}

/** `helm uninstall` keeps the claims of a StatefulSet, and a database keeps the password of its first start. */
function detectLeftoverClaim(facts: Facts, cause: Cause, pod: ApiObject, search: ChangeSearch): Cause | null {
	const text = cause.error?.text ?? '';
	const isLogin = authenticationErrorPattern.test(text);
	const install = listRecentRevisions(facts.history).find(({revision}) => revision.revision === 1);
	if (install === undefined || !(isLogin || dataVersionErrorPattern.test(text))) {
		return null;
	}

	const servers = findDependencies(facts, cause).flatMap(({pods}) => pods ?? []);
	const names = new Set((servers.length > 0 ? servers : [pod]).flatMap(item => listClaimNames(item)));
	const getCreated = (claim: ApiObject): number => timeAt(claim, 'metadata.creationTimestamp') ?? Infinity;
	const claim = facts.related?.claims.find(
		item => names.has(getName(item)) && getCreated(item) < getCreationTime(install),
	);
	const beganLater = (cause.since ?? 0) - getCreationTime(install) > maxFailureDelayMs;
	if (claim === undefined || beganLater || search.listLikelyChanges(cause).length > 0) {
		return null;
	}

	const reference = toClaim(getName(claim));
	return explainFailure(cause, {
		code: 'claim-older-than-release',
		summary: `${formatResource(cause.resource)} fails with "${quoteError(cause)}", and ${formatResource(reference)} is older than the release`,
		evidence: [
			observe(
				reference,
				`created at ${formatUtcTime(getCreated(claim))}, before the install at ${formatUtcTime(getCreationTime(install))}`,
			),
		],
		fixes: [
			buildChartFix(`Use the ${isLogin ? 'credentials' : 'version'} of the installation that wrote the data`),
		],
		avoid: ['Do not reinstall: the claim stays. Delete it only if you do not need its data.'],
	});
}

export function traceToVolume(facts: Facts, cause: Cause, search: ChangeSearch): Cause | null {
	const {error} = cause;
	const pod = findWorkload(facts, cause.resource)?.pods?.find(item => getName(item) === error?.pod);
	if (pod === undefined || error === undefined) {
		return null;
	}

	const claim = findClaimInError(pod, error);
	const failure = claim === undefined ? null : {cause, text: error.text, pod, claim};
	return (
		(failure && (detectSharedClaim(facts, failure) ?? detectUnusableData(failure, search))) ??
		detectLeftoverClaim(facts, cause, pod, search)
	);
}
