import type {RemovedApi, StoredApis} from '../../manifest/removed-apis.ts';
import {notRequested, type MaybeKnown} from '../../shared/result.ts';
import {isMisplacedRecord} from './identity.ts';
import {isScaledToZero} from './replicas.ts';
import {getRevisionManifest, getRevisionsVisibleToHelm, getRollbackTarget} from './revisions.ts';
import {isPending, parseDescription, type DescriptionKind} from './status.ts';
import type {History, Revision} from './types.ts';
import {getLastHelmWriteTime} from './writers.ts';

/** Returns the APIs in a revision's manifest that the cluster no longer serves. Empty if discovery did not run. */
export const getRemovedApisForRevision = (
	{apis}: {readonly apis: MaybeKnown<StoredApis>},
	revision: number | null,
): readonly RemovedApi[] =>
	apis.known ? apis.value.gone.filter(({revisions}) => revision !== null && revisions.includes(revision)) : [];

/** The recommended rollback target. `passedOver` explains why each newer revision was skipped. */
export type Recommendation = {
	readonly revision: number | null;
	readonly why: string;
	readonly passedOver: ReadonlyArray<{readonly revision: number; readonly why: string}>;
};

type SkippedRevision = Recommendation['passedOver'][number];

/** How a revision ended according to its description, regardless of its status. */
const outcomeByDescriptionKind: Readonly<Partial<Record<DescriptionKind, string>>> = {
	'upgrade-failed': 'it failed',
	'rollback-failed': 'it failed',
	'release-failed': 'it failed',
	'marked-failed': 'it was marked failed',
	'install-underway': 'it was interrupted',
	'upgrade-preparing': 'it was interrupted',
	'unlocked-by-flux': 'it was interrupted, then unlocked by Flux',
	deleting: 'it was being uninstalled',
};

const describeUnsuccessfulOutcome = ({status, description}: Revision): string => {
	const outcome =
		outcomeByDescriptionKind[parseDescription(description).kind] ?? (status === 'failed' ? 'it failed' : null);
	return outcome === null
		? `it did not complete (${status ?? 'no status'})`
		: `${outcome}${status === 'superseded' || status === 'deployed' ? `, although its status is ${status}` : ''}`;
};

type TargetContext = {readonly apis: MaybeKnown<StoredApis>} & {readonly last: Revision};

/** Explains why Helm cannot build a manifest on this cluster. Returns null if it can, or if discovery did not run. */
const explainUnbuildable = ({revision}: Revision, context: TargetContext, subject = 'its manifest'): string | null => {
	const [removed] = getRemovedApisForRevision(context, revision);
	return removed === undefined
		? null
		: `${subject} uses ${removed.apiVersion} ${removed.kind}, which the cluster no longer serves`;
};

/** Explains why a revision is not a suitable rollback target, or returns null if it is. */
const findSkipReason = (revision: Revision, context: TargetContext): string | null => {
	const {last} = context;
	if (revision.record.decoded === null) {
		return 'its record body was not read';
	}

	if (isMisplacedRecord(revision)) {
		return 'its record was moved or copied from elsewhere';
	}

	if (isPending(revision.status)) {
		return revision.abandoned === null
			? 'it was interrupted'
			: `it was interrupted, then replaced by revision ${revision.abandoned.releasedBy}`;
	}

	if (revision.completed === false) {
		return describeUnsuccessfulOutcome(revision);
	}

	if (revision.seenFailing !== undefined) {
		return revision.seenFailing;
	}

	if (revision.completed === null) {
		return 'its record does not show whether it succeeded';
	}

	if (isScaledToZero(revision) && !isScaledToZero(last)) {
		return 'it scales every workload to zero';
	}

	return last.status === 'deployed' && getRevisionManifest(revision) === getRevisionManifest(last)
		? `it has the same manifest as revision ${last.revision}`
		: explainUnbuildable(revision, context);
};

const listSkippedRevisions = (revisions: readonly Revision[], context: TargetContext): readonly SkippedRevision[] =>
	revisions.flatMap(revision =>
		revision.revision === null
			? []
			: [
					{
						revision: revision.revision,
						why: findSkipReason(revision, context) ?? 'it succeeded, but is not the intended target',
					},
				],
	);

/**
 * An uninstall supersedes deployed revisions as its last step. A revision superseded longer ago than this was
 * superseded by a successful upgrade instead.
 */
const uninstallSupersedeWindowMs = 5000;

/**
 * Whether the uninstalled revision had succeeded, which is the case if it superseded its predecessor before the
 * uninstall.
 */
const ranUntilUninstall = (last: Revision, older: Revision | undefined): boolean => {
	const superseded = older?.status === 'superseded' ? getLastHelmWriteTime(older.record.object) : null;
	const uninstalled = getLastHelmWriteTime(last.record.object);
	return superseded !== null && uninstalled !== null && superseded < uninstalled - uninstallSupersedeWindowMs;
};

const createRecommendation = (
	revision: Revision,
	why: string,
	skipped: readonly SkippedRevision[] = [],
): Recommendation => ({revision: revision.revision, why, passedOver: skipped});

/** Handles the statuses of the latest revision that determine the target without a search through the history. */
const recommendFromLatestStatus = (context: TargetContext, older: readonly Revision[]): Recommendation | null => {
	const {last} = context;
	if (last.status === 'pending-rollback') {
		const targetRevision = getRollbackTarget(last);
		const index = older.findIndex(({revision}) => revision === targetRevision);
		const target = older[index];
		return target === undefined || findSkipReason(target, context) !== null
			? null
			: createRecommendation(
					target,
					`revision ${targetRevision} succeeded and was the target of the interrupted rollback`,
					older
						.slice(0, index)
						.map(revision => ({
							revision: revision.revision ?? 0,
							why: findSkipReason(revision, context) ?? 'the interrupted rollback was reverting it',
						})),
				);
	}

	if (last.status === 'superseded' && last.completed === true) {
		return createRecommendation(last, 'the latest readable revision; it succeeded, and its successor is missing');
	}

	const uninstalled = last.status === 'uninstalled' || last.status === 'uninstalling';
	return uninstalled && (older.length === 0 || ranUntilUninstall(last, older[0]))
		? createRecommendation(last, 'it was running until the uninstall')
		: null;
};

const explainMissingTarget = (older: readonly Revision[], context: TargetContext): string => {
	const candidate = older.find(({completed, status}) => completed !== false && !isPending(status));
	if (candidate !== undefined) {
		return `revision ${candidate.revision} does not qualify because ${findSkipReason(candidate, context)}`;
	}

	return older.length === 0 ? 'there is no older revision' : 'no older revision succeeded';
};

/**
 * Recommends a rollback target: the last successful revision before the latest, which is not always the previous one.
 *
 * If the latest revision is deployed, revisions with the same manifest are skipped because they would change nothing.
 * An interrupted rollback keeps the target that the user chose. A revision with an unknown outcome is the last resort.
 * Every skipped revision is listed with a reason, such as a removed API.
 */
export const recommendRevision = (history: History, apis: MaybeKnown<StoredApis> = notRequested): Recommendation => {
	const [last, ...older] = getRevisionsVisibleToHelm(history);
	if (last === undefined) {
		return {revision: null, why: 'Helm finds no readable record of this release', passedOver: []};
	}

	if (history.anomalies.some(({code}) => code === 'elsewhere')) {
		return {
			revision: null,
			why: 'a record was moved or copied, so Helm would act in the wrong place',
			passedOver: [],
		};
	}

	const context: TargetContext = {apis, last};
	const decided = last.seenFailing === undefined ? recommendFromLatestStatus(context, older) : null;
	if (decided !== null) {
		return decided;
	}

	const index = older.findIndex(revision => findSkipReason(revision, context) === null);
	if (index !== -1) {
		return createRecommendation(
			older[index]!,
			last.status === 'deployed'
				? 'the last successful revision with a different manifest'
				: 'the last successful revision',
			listSkippedRevisions(older.slice(0, index), context),
		);
	}

	const unknown = older.findIndex(
		revision =>
			revision.completed === null &&
			revision.seenFailing === undefined &&
			revision.record.decoded !== null &&
			!isMisplacedRecord(revision) &&
			explainUnbuildable(revision, context) === null,
	);
	return unknown === -1
		? {revision: null, why: explainMissingTarget(older, context), passedOver: listSkippedRevisions(older, context)}
		: createRecommendation(
				older[unknown]!,
				'no older revision is known to have succeeded, but this one may have',
				listSkippedRevisions(older.slice(0, unknown), context),
			);
};

/**
 * Like `recommendRevision`, but returns no target if the latest manifest uses a removed API. Helm 3 and 4 build that
 * manifest for every rollback.
 */
export const recommendTarget = ({
	history,
	apis,
}: {
	readonly history: History;
	readonly apis: MaybeKnown<StoredApis>;
}): Recommendation => {
	const [last] = getRevisionsVisibleToHelm(history);
	const why = last === undefined ? null : explainUnbuildable(last, {apis, last}, 'it');
	return last === undefined || why === null
		? recommendRevision(history, apis)
		: {
				revision: null,
				why: `Helm builds the manifest of revision ${last.revision} for every rollback, and ${why}`,
				passedOver: [],
			};
};
